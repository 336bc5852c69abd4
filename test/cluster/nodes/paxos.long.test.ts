/**
 * Tests Paxos on real processes. It shares Raft's scenarios, disks and traces, and reports an error for
 * unsupported features.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { callCli } from '../../support/call-cli.ts';
import { listFailures, ScenarioFolder, type ScenarioOutcome } from '../harness/scenario-folder.ts';
import { getAbilities } from '../../../src-main/trace/model/coverage/abilities.ts';

/**
 * The scenario steps that copy a node's disk. Windows cannot pause a node during the copy, so there the node
 * is stopped and restarted.
 */
const COPY_DISK = (
  getAbilities({ platform: process.platform }).pause === undefined
    ? ['copyDisk: n3']
    : ['stop: n3', 'copyDisk: n3', 'restart: n3']
)
  .map((step) => `  - ${step}`)
  .join('\n');

const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Paxos on processes
engines: [process]
cluster: { nodes: 3, profile: raft-paper, options: { preVote: true, snapshotEveryEntries: 200, snapshotKeepEntries: 20 } }
workload: { clients: 4, perSecond: 150, valueBytes: 60 }
steps:
  - wait: { operations: 300 }
  - powerLoss: { node: leader, kept: 0.5 }
    as: off
  - wait: 200 operations acknowledged
  - heal: off
  - wait: everybody is caught up
${COPY_DISK}
  - wait: { operations: 100 }
  - staleDisk: n3
    as: stale
  - heal: stale
    refused: valid but older copy
  - replace: n3
  - wait: { caughtUp: n3 }
  - wipedDisk: n3
    as: wiped
  - heal: wiped
    refused: is missing or empty
  - end: run
expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
  - gaps: 0
`;

describe('a Paxos cluster', () => {
  const folder = new ScenarioFolder();
  let ran: ScenarioOutcome;
  beforeAll(async () => {
    ran = await folder.run(folder.write('paxos.yaml', SCENARIO), ['--protocol', 'paxos', '--seed', '7']);
  });
  afterAll(() => folder.remove());

  it('loses no writes in a power loss, and detects stale and wiped disks', () => {
    expect(listFailures(ran.result)).toEqual([]);
    expect(ran.result).toMatchObject({ protocol: 'paxos', operations: { lost: 0 }, trace: { gaps: 0 } });
    expect(ran.stderr).toContain('Options ignored because Paxos does not have them: preVote');
  });

  it('records the ballot in which each entry was accepted', () => {
    const trace = openTrace(folder.trace());
    const { protocol, durationNs } = trace.query('info', {});
    expect(protocol).toBe('paxos');
    const { nodes, commands } = trace.query('logs', { atNs: durationNs, count: 20 });
    expect(commands.some((command) => command?.startsWith('put') === true)).toBe(true);
    for (const { cells, ballots } of nodes)
      for (const [at, term] of cells.entries())
        if (term !== null) expect(ballots?.[at]).toBeGreaterThanOrEqual(term);
    trace.close();
  });

  it.each([
    [['membership', '--protocol', 'paxos'], 'Paxos membership is fixed when the cluster starts'],
    [
      ['leader-crash', '--protocol', 'paxos', '--option', 'preVote=true'],
      'preVote is not an option of Paxos',
    ],
    [['leader-crash', '--protocol', 'paxos', '--option', 'reads=lease'], 'but checkQuorum is off'],
    [
      ['leader-crash', '--protocol', 'paxos', '--option', 'quorums.prepare=2'],
      'quorums is unsafe: 2 of 5 voters could promise without including any of the 3 that accepted',
    ],
    [
      ['leader-crash', '--protocol', 'paxos', '--bug', 'commit-old-term'],
      'Paxos does not support the planted bug',
    ],
    [['leader-crash', '--bug', 'ballot-reused'], 'Raft does not support the planted bug ballot-reused'],
    [['leader-crash', '--protocol', 'zab'], 'unknown protocol. Available protocols: raft, paxos'],
  ])('rejects unsupported arguments: %j', async (args, why) => {
    const { code, stdout, stderr } = await callCli('run', ...args, '--json');
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(why);
  });
});
