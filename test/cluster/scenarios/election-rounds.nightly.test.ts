/** Checks the rounds in `run --json` for planted failures of real processes. */
import { afterAll, expect, it } from 'vitest';
import { PLANTED_ROUNDS, plantElection } from '../../elections/planted-elections.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { listFailures, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

async function run(name, fields) {
  const { result } = await folder.run(folder.write(`${name}.yaml`, formatScenario(fields)), [], name);
  expect(listFailures(result)).toEqual([]);
  return result;
}

it.each(Object.entries(PLANTED_ROUNDS))(
  'finds a planted %s',
  { timeout: SCENARIO_MS_MAX },
  async (outcome, steps) => {
    const { elections, openElection } = await run(outcome, plantElection(steps));
    const { rounds, waitMs, firstCommitMs, leaderlessMs } = elections.at(-1);
    expect(rounds).toMatchObject([
      { term: 2, outcome },
      { term: 3, outcome: 'won', candidates: ['n2'] },
    ]);
    expect(waitMs + rounds[0].ms + rounds[1].ms + firstCommitMs).toBeCloseTo(leaderlessMs, 6);
    expect(openElection).toBeUndefined();
  },
);

it('explains a kill and a lost majority of a real etcd', { timeout: SCENARIO_MS_MAX }, async (context) => {
  skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
  const { elections, leaderless, openElection } = await run('etcd', {
    cluster: { nodes: 3, profile: 'etcd', system: 'etcd' },
    steps: [
      { put: { key: 'x', value: '1', node: 'leader' } },
      { kill: 'leader' },
      { when: 'leader elected', put: { key: 'x', value: '2', node: 'leader' } },
      { let: { $last: 'follower' } },
      { kill: 'leader' },
      { wait: '$last is pre-candidate' },
      { end: 'run' },
    ],
  });
  const listDown = ({ candidacies }) =>
    candidacies[0].votes.filter(({ status }) => status === 'down').map(({ voter }) => voter);
  const killed = leaderless.slice(-2).map(({ leader }) => leader);
  const { rounds, leader } = elections.at(-1);
  expect(rounds).toContainEqual(expect.objectContaining({ pre: true, outcome: 'won', candidates: [leader] }));
  expect(rounds.at(-1)).toMatchObject({ outcome: 'won', candidates: expect.arrayContaining([leader]) });
  expect(listDown(rounds.at(-1))).toEqual([killed[0]]);
  expect(openElection.rounds[0]).toMatchObject({ pre: true, outcome: 'no-quorum' });
  expect(listDown(openElection.rounds[0]).sort()).toEqual(killed.sort());
});
