/** Generates a scenario, and rewrites it in ways that do not change the run. */
import { createInitialNodeIds } from '../../src-main/scenarios/language/names.ts';
import { Random } from '../twins/random.ts';
import { drawIdleFault, listDecoys, listSevereFaults } from './generate-episode.ts';

type Step = Record<string, unknown>;

/** A recorded caption delays later steps by a nanosecond. That changes the run if a step coincides with a heartbeat. */
const OFFSET_MS = 0.3;
const CLUSTERS = [
  { profile: 'etcd' },
  { profile: 'nomad' },
  { profile: 'etcd', options: { preVote: false } },
  { profile: 'etcd', protocol: 'paxos' },
];
const CAPTIONS = [
  'n1, n2, n3, n4 and n5 continue',
  'No acknowledged write is lost',
  'entry 5 is in a snapshot',
  'delay',
  'rate',
];
const SLOWDOWNS = [
  { delay: { on: 'all', by: '40ms' } },
  { rate: { on: 'all', bytesPerSecond: 20_000 } },
  { slowDisk: { node: 'leader', write: '60ms' } },
];
/** The faults that can hit all nodes, with the step that ends them. */
const COMMON_FAULTS: [(node: string) => Step, Step][] = [
  [(node) => ({ pause: node }), { resume: 'paused' }],
  [(node) => ({ kill: node }), { restart: 'killed' }],
  [(node) => ({ slowApply: node }), { heal: 'all' }],
  [(node) => ({ slowDisk: { node, write: '300ms' } }), { heal: 'all' }],
  [(node) => ({ slowDisk: { node, write: '3s' } }), { heal: 'all' }],
];

/** Returns the fields of two scenarios with the same run. */
export function generateEqualScenarios(seed: number) {
  const random = new Random(seed);
  const cluster = { ...CLUSTERS[seed % CLUSTERS.length], nodes: random.pick([3, 3, 5]) };
  const nodes = createInitialNodeIds(cluster.nodes);
  const drawDuration = (): Step => ({ for: `${random.integer(600, 3_500)}ms` });
  const [toFault, ending] = random.pick(COMMON_FAULTS);
  const isCommon = random.next() < 0.4;
  const duration = random.pick([{}, drawDuration()]);
  const drawn = Array.from({ length: random.integer(isCommon ? 0 : 1, 2) }, (_, at) => {
    // A step waits for a leader if it names one, so only the first step may.
    const isFirst = at === 0 && !isCommon;
    const node = isFirst ? 'leader' : random.pick(nodes);
    const severe = listSevereFaults(node, random);
    const lists = [
      severe,
      severe,
      listDecoys(node, random),
      ...(isFirst ? [SLOWDOWNS, [{ slowApply: node }]] : []),
    ];
    return { ...random.pick(random.pick(lists)), ...drawDuration(), refused: 'allowed' };
  });
  const listTimed = (targets: string[]) => [
    ...(isCommon
      ? [{ atMs: 2_000, actions: targets.map((node) => ({ ...toFault(node), ...duration })) }]
      : []),
    ...drawn.map((action, at) => ({ atMs: 2_200 + 700 * at, actions: [action] })),
    ...(isCommon && !('for' in duration)
      ? [{ atMs: 5_000, actions: [{ ...ending, refused: 'allowed' }] }]
      : []),
  ];
  const idle = {
    atMs: random.pick([1_000, 2_190, 2_500, 6_000]),
    actions: [drawCompatibleIdleFault(drawn, random.pick(['all', `of ${random.pick(nodes)}`]), random)],
  };
  const toScenario = (steps: Step[]) => ({
    cluster,
    workload: { clients: 8, perSecond: 21, valueBytes: 8 },
    steps: [...steps, { at: '8s', end: 'run' }],
  });
  return {
    plain: toScenario(
      listTimed(['all']).map(({ atMs, actions }) => ({ at: `${atMs + OFFSET_MS}ms`, ...actions[0] })),
    ),
    rewritten: toScenario(
      [...listTimed(nodes), idle]
        .sort((a, b) => a.atMs - b.atMs)
        .flatMap(({ atMs, actions }) =>
          wrap(actions, random).map((step) => ({ at: `${atMs + OFFSET_MS}ms`, ...step })),
        ),
    ),
  };
}

/** Two faults of one type on a link conflict, and so do two that hold back messages. */
function drawCompatibleIdleFault(others: Step[], on: string, random: Random): Step {
  const fault = drawIdleFault(on, random);
  const fields = 'clog' in fault ? ['clog', 'hold', 'halfOpen'] : Object.keys(fault);
  const conflicts = others.some((other) => fields.some((field) => field in other));
  return conflicts ? drawCompatibleIdleFault(others, on, random) : fault;
}

/** Adds captions, and puts the actions into up to two levels of blocks. */
function wrap(actions: Step[], random: Random): Step[] {
  const wrapOnce = (steps: Step[]): Step[] =>
    random.pick([steps, [{ parallel: steps.map((step) => [step]) }], [{ repeat: { times: 1, steps } }]]);
  return wrapOnce(wrapOnce(actions.map((action) => ({ ...action, caption: random.pick(CAPTIONS) }))));
}

/** Returns scenarios that have the same voters when their fault begins, and differ in how they got them. */
export function generateEqualMemberships(seed: number): object[] {
  const random = new Random(seed);
  const [profile, size] = [random.pick(['etcd', 'nomad']), random.pick([3, 4])];
  // Nomad syncs more often. A write must stay well below 2 s, because any longer wait is a stall.
  const write = profile === 'nomad' ? '150ms' : '300ms';
  const slow = (node: string): Step => ({ slowDisk: { node, write } });
  const faults = random.pick([
    [slow('all')],
    createInitialNodeIds(size - 1).map(slow),
    [{ delay: { on: 'all', by: '200ms' } }],
    [{ slowApply: 'n1', for: '1500ms' }],
  ]);
  const routes: [number, Step][] = [
    [size, { say: 'No change' }],
    [size + 1, { remove: `n${size + 1}` }],
    [size - 1, { add: { node: `n${size}`, as: 'voter' } }],
  ];
  return routes.map(([nodes, change]) => ({
    cluster: { nodes, profile },
    workload: { clients: 2, perSecond: 5 },
    steps: [
      { transfer: 'n1' },
      { at: '1s', ...change },
      ...faults.map((fault) => ({ at: '3s', ...fault })),
      { at: '6s', end: 'run' },
    ],
  }));
}
