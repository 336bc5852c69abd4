/** Builds given logs on real processes. */
import { afterAll, expect, it } from 'vitest';
import { sized } from '../../support/full-size.ts';
import {
  FIGURE_7,
  keyOf,
  listElectable,
  logsOf,
  samplePossibleCases,
} from '../../unit/scenarios/given-logs/raft-model.ts';
import { expectLogs, scenarioOf } from '../../unit/scenarios/given-logs/scenario-text.ts';
import { runCli } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

const CASES = [logsOf('1 / 2 / 1 1 3'), FIGURE_7, ...samplePossibleCases(sized(3, 4), sized(2, 10))];

it.each(CASES.map((logs, at) => ({ logs, at, key: keyOf(logs) })))(
  'the logs $key are built, and a node wins only if the election restriction allows it',
  async ({ logs, at }) => {
    const winners = listElectable(logs);
    const losers = [...logs.keys()].filter((node) => !winners.includes(node));
    // A lost election changes no log, so one run can try all losers before a winner.
    for (const winner of sized(winners.slice(-1), winners)) {
      const steps = [
        expectLogs(logs),
        ...losers.flatMap((node) => [
          { campaign: `n${node + 1}` },
          ...logs.map((_, other) => ({ wait: `n${other + 1} has reached the term of n${node + 1}` })),
        ]),
        expectLogs(logs),
        { campaign: `n${winner + 1}` },
        { wait: `n${winner + 1} is leader` },
        { end: 'run' },
      ];
      const file = folder.write('logs.yaml', scenarioOf(logs, steps, { expect: [{ noFinding: true }] }));
      const { result } = await folder.run(file, [], `run-${at}-${winner}`);
      expect(result).toMatchObject({ failure: null, ok: true, leaderless: [] });
      expect(result.elections.map(({ leader }) => leader)).toEqual([`n${winner + 1}`]);
      expect(result).toMatchObject({ lostCampaigns: losers.map((node) => ({ candidate: `n${node + 1}` })) });
      const { rounds } = result.elections[0]!;
      expect(rounds.map(({ candidates }) => candidates)).toEqual(
        [...losers, winner].map((node) => [`n${node + 1}`]),
      );
    }
  },
);

it('a fork of given logs does not wait for a leader that no timer would elect', async () => {
  const file = folder.write('idle.yaml', scenarioOf(logsOf('1 / 1 / 1 2')));
  await folder.run(file, [], 'idle');
  const { stdout } = await runCli('trace', 'info', folder.trace('idle'), '--json');
  const at = `${Math.ceil(JSON.parse(stdout).givenLogs.builtNs / 1e6)}ms`;
  const forked = await runCli(
    'fork',
    folder.trace('idle'),
    '--at',
    at,
    '--for',
    '1s',
    '--trace',
    folder.trace('fork'),
  );
  expect(forked).toMatchObject({ code: 0, stdout: expect.stringContaining('There was no leader') });
});

it('prints who refused a campaign, and why', async () => {
  const file = folder.write('lost.yaml', scenarioOf(logsOf('1 2 / 1 2 / 1'), [{ campaign: 'n3' }]));
  const { stdout } = await runCli('run', file, '--engine', 'simulation', '--trace', folder.trace('lost'));
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(
    'campaign n3 loses the election of term 3. It needs 2 votes, and gets only its own. n1 and n2 refuse: the log of n3 ends in an older term (1, not 2).',
  );
});

it('logs without a history end with exit code 2, the reason and the line', async () => {
  const { code, stderr } = await runCli('run', folder.write('bad.yaml', scenarioOf(logsOf('1 / 2 / 3'))));
  expect(code).toBe(2);
  expect(stderr).toMatch(
    /bad\.yaml:1:\d+: these logs are impossible with three nodes\. The leader of term 3 could not .* The logs are possible in a cluster of five or more\. To use that size, add "n4: \[\]" and "n5: \[\]" \(in cluster\.logs\)\./,
  );
});
