import { expect, it } from 'vitest';
import { isWaitLikeOutage } from '../../../src-main/explain/wording/client-wait.ts';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

it.each([1, 2, 3])('gives one duration for one failover (seed %i)', async (seed) => {
  const scenario = {
    cluster: { nodes: 3, profile: 'raft-paper' },
    workload: { clients: 2, perSecond: 50 },
    steps: [
      { after: '500ms', kill: 'leader' },
      { after: '1500ms', end: 'run' },
    ],
  };
  const { headline, outcome, summary, incidents } = (await diagnoseScenario(scenario, seed)).summary;
  // The last sentence about the clients labels each of its numbers.
  const prose = summary.filter((sentence) => !sentence.startsWith('Write latency:'));
  const shown = [headline, outcome, prose, incidents.map(({ row, effect }) => [row, effect])];
  expect([...new Set(JSON.stringify(shown).match(/[\d.]+ ms/g))]).toHaveLength(1);
});

it.each([
  [336, 291, true],
  [11_000, 10_000, true],
  [900, 200, false],
  [500, 10_000, false],
  [400, 0, false],
])('takes a wait of %i ms for an outage of %i ms: %s', (waitMs, outageMs, isLike) => {
  expect(isWaitLikeOutage(waitMs, outageMs)).toBe(isLike);
});
