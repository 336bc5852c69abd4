/** Generates a run with one planted delay and one harmless decoy, and reads which part the lab names. */
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { explainIncrease } from '../../src-main/explain/writes/dominant-part.ts';
import { queryScenario } from '../outages/simulate-scenario.ts';
import { Random } from '../twins/random.ts';

const PROFILES = ['etcd', 'tikv', 'consul', 'nomad', 'cockroachdb', 'vault'];
export const PLANTED_PARTS = ['in-transit', 'leader-disk', 'follower-disk', 'apply'];

export function plantDelay(part: string, seed: number) {
  const random = new Random(seed);
  const ms = (min, max) => `${random.integer(min, max)}ms`;
  const nodes = random.pick([3, 5]);
  const followers = ['$a', '$b', '$c', '$d'].slice(0, nodes - 1);
  const size = random.pick([ms(15, 120), { uniform: { min: ms(10, 30), max: ms(40, 100) } }]);
  const faults = {
    'in-transit': [{ delay: { on: random.pick(['all', 'from $leader', 'to $leader']), by: size } }],
    'leader-disk': [{ slowDisk: { node: '$leader', write: size } }],
    'follower-disk': followers.map((node) => ({ slowDisk: { node, write: size } })),
    apply: [{ slowApply: '$leader', for: ms(200, 1_500) }],
    'cpu-stall': [{ cpuStall: { node: '$leader', busy: ms(60, 90), every: ms(100, 130) } }],
  }[part];
  const decoy = random.pick([
    ...(part === 'follower-disk' ? [] : [{ slowDisk: { node: '$a', write: ms(20, 200) } }]),
    ...(part === 'in-transit' ? [] : [{ delay: { on: 'of $a', by: ms(20, 200) } }]),
    { loss: { on: 'to $a', share: '10%' } },
    { duplicate: { on: 'all', share: '20%' } },
    { slowApply: '$a' },
    { cpuStall: { node: '$a', busy: ms(10, 50), every: '200ms' } },
  ]);
  return {
    cluster: { nodes, profile: random.pick(PROFILES) },
    workload: { clients: random.pick([4, 8, 16]), perSecond: random.pick([20, 40, 100]) },
    steps: [
      { let: { $leader: 'leader' } },
      ...followers.map((name) => ({ let: { [name]: 'other' } })),
      {
        parallel: [
          ...faults.map((fault) => [{ after: '4s', for: '4s', ...fault }]),
          [
            {
              after: random.pick(['4s', ms(1_500, 6_000), ms(1_500, 6_000)]),
              ...decoy,
              for: ms(3_000, 6_000),
            },
          ],
          [{ after: '9s', say: 'over' }],
        ],
      },
      { end: 'run' },
    ],
  };
}

/** Returns true if the legs of a write follow each other from its invocation to its completion. */
export function coversWrite({ operation, legs }): boolean {
  const starts = [operation.invokedNs, ...legs.map(({ toNs }) => toNs)];
  return (
    legs.every(({ fromNs, toNs }, at) => fromNs === starts[at] && toNs > fromNs) &&
    starts.at(-1) === operation.completedNs
  );
}

/** Returns the parts that the lab names for a planted delay, and whether the parts of some writes add up. */
export function readNamedParts(part: string, seed: number) {
  return queryScenario(plantDelay(part, seed), seed, async (ask) => {
    const { slowdowns } = await loadSummary(ask, null);
    const { typical, slowest, slowestWrites, unacknowledged } = await ask('latencyParts', {
      fromNs: 0,
      toNs: 1e12,
    });
    const named = slowdowns.flatMap((slowdown) => slowdown.part ?? []);
    // A stopped state machine delays only one write per client, so it shows in "Typical against slowest".
    const tail = explainIncrease(typical, slowest)?.part;
    if (tail && ['apply', 'cpu-stall'].includes(part)) named.push(tail);
    const writes = [
      typical.example,
      ...slowestWrites,
      ...unacknowledged.writes.filter(({ outcome }) => outcome !== 'open'),
    ];
    const stories = await Promise.all(writes.map(({ id }) => ask('operationStory', { id })));
    const sumsToMean = ({ parts, meanNs }) =>
      Math.abs(parts.reduce((all, { ns }) => all + ns, 0) - meanNs) < 1;
    return {
      named: [...new Set(named)],
      addsUp: stories.every(coversWrite) && [typical, slowest].every(sumsToMean),
    };
  });
}
