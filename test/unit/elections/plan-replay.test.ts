/** Plans the replays of simulated elections. */
import { afterAll, expect, it } from 'vitest';
import { RAFT_VOCABULARY } from '../../../src-main/api/index.ts';
import { describeRound } from '../../../src-main/explain/elections/describe-round.ts';
import { planElectionReplay } from '../../../src-main/explain/elections/plan-replay.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const STALE_CANDIDATE = [
  { partition: { isolate: 'n2' }, as: 'cut' },
  { put: { key: 'a', value: 'b' } },
  { kill: 'n1' },
  { after: '200ms', heal: 'cut' },
  { campaign: 'n2' },
];

it.each<[string, object[], number, number]>([
  ['two rounds', STALE_CANDIDATE, 2, 30],
  ['two rounds on slow links', [{ delay: { on: 'all', by: '80ms' } }, ...STALE_CANDIDATE], 2, 30],
  ['dozens of rounds', [{ kill: 'n1' }, { kill: 'n2' }, { after: '60s', restart: 'n2' }], 24, 60],
])('replays %s in limited time, and says how each ended', async (_, steps, roundsMin, secondsMax) => {
  const file = await simulate(folder, {
    cluster: { nodes: 3, profile: 'workshop', awaitLeader: false },
    steps: [{ campaign: 'n1' }, { after: '100ms', say: 'Begin' }, ...steps, { after: '5s', end: 'run' }],
  });
  const { election, rounds } = withTrace(file, (trace) => trace.query('electionRounds', { election: 2 }));
  const parts = planElectionReplay(election, rounds, RAFT_VOCABULARY);
  const countSeconds = (some: typeof parts) =>
    some.reduce((sum, { fromNs, untilNs, rate }) => sum + (untilNs - fromNs) / rate / 1e9, 0);
  expect(rounds.length).toBeGreaterThanOrEqual(roundsMin);
  expect(countSeconds(parts)).toBeLessThan(secondsMax);
  const times = parts.flatMap(({ fromNs, untilNs }) => [fromNs, untilNs]);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  if (rounds.length > 14)
    expect(parts.map(({ caption }) => caption).join()).toContain(`Skipping ${rounds.length - 14} rounds`);
  for (const round of [...rounds.slice(0, 7), ...rounds.slice(-7)]) {
    expect(parts.some(({ fromNs, untilNs }) => fromNs <= round.fromNs && round.settledNs <= untilNs)).toBe(
      true,
    );
    const captioned = parts.filter(({ caption }) =>
      caption?.startsWith(describeRound(round, RAFT_VOCABULARY)),
    );
    expect(captioned[0].fromNs).toBe(round.settledNs);
    expect(countSeconds(captioned)).toBeGreaterThanOrEqual(1);
  }
  expect(planElectionReplay(election, [], RAFT_VOCABULARY)).toEqual([]);
});
