/** Generates pairs of runs that differ in one slow disk or link, and checks that the slower run is never judged milder. */
import type { TraceQueryFunction } from '../../src-main/api/index.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { Random } from '../twins/random.ts';
import { queryScenario } from './simulate-scenario.ts';

/** From the mildest to the gravest. */
const VERDICTS = ['no effect', 'unclear', 'slowdown', 'outage without a timeout', 'outage'] as const;
export type Verdict = (typeof VERDICTS)[number];

export interface PairResult {
  readonly errors: string[];
  /** The verdicts without and with the additional fault. */
  readonly verdicts: readonly [Verdict, Verdict];
}

const DELAYS_MS = [3, 20, 100, 200, 300, 450, 700, 1_200];

function generatePair(seed: number): { toScenario: (faults: object[]) => object; faults: object[] } {
  const random = new Random(seed);
  const nodes = Array.from({ length: random.pick([3, 3, 5]) }, (_, at) => `n${at + 1}`);
  const commonMs = random.pick(DELAYS_MS);
  const delay = (): string => `${random.pick([commonMs, commonMs, random.pick(DELAYS_MS)])}ms`;
  const links = nodes.slice(1).flatMap((node) => [`n1>${node}`, `${node}>n1`]);
  const all = [
    ...nodes.map((node) => ({ slowDisk: { node, write: delay() } })),
    ...links.slice(0, random.pick([0, 4, 8])).map((link) => ({ delay: { on: [link], by: delay() } })),
  ];
  const faults = Array.from(
    { length: random.integer(2, Math.min(all.length, 7)) },
    () => all.splice(random.integer(0, all.length - 1), 1)[0] ?? {},
  );
  const cluster = {
    nodes: nodes.length,
    ...random.pick([
      { profile: 'etcd' },
      { profile: 'nomad' },
      { profile: 'cockroachdb' },
      { profile: 'raft-paper' },
      { profile: 'raft-paper', protocol: 'paxos' },
    ]),
    awaitLeader: false,
    // No timer runs out, so n1 leads throughout.
    options: { electionTimeoutMs: { min: 600_000, max: 600_000 } },
  };
  const workload = { clients: random.pick([1, 4, 8]), perSecond: random.pick([10, 20, 40]) };
  const patience = random.pick(['1s', '10s', '10s']);
  const toScenario = (some: object[]): object => ({
    cluster,
    workload,
    patience,
    steps: [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { after: '3s', say: 'The faults begin.' },
      ...some.map((fault) => ({ ...fault, for: '8s' })),
      { after: '14s', end: 'run' },
    ],
  });
  return { toScenario, faults };
}

async function readVerdict(ask: TraceQueryFunction): Promise<Verdict> {
  const { elections } = await ask('elections', {});
  if (elections.length !== 1) throw new Error(`The run had ${elections.length} leaders instead of one.`);
  const { incidents, slowdowns } = await loadSummary(ask, null);
  const { invoked, acknowledged } = (await ask('totals', {})).operations;
  if (incidents.some(({ outage }) => outage !== null))
    return acknowledged === invoked ? 'outage without a timeout' : 'outage';
  if (slowdowns.length > 0) return 'slowdown';
  const effects = incidents.flatMap(({ faults }) => faults.map(({ effect }) => effect.kind));
  return effects.every((kind) => kind === 'none') ? 'no effect' : 'unclear';
}

/** Also runs the slow links with a hung disk on the leader, which must be an outage. */
export async function compareSlowPair(seed: number): Promise<PairResult> {
  const { toScenario, faults } = generatePair(seed);
  const judge = (some: object[]): Promise<Verdict> => queryScenario(toScenario(some), seed, readVerdict);
  const verdicts = [await judge(faults.slice(1)), await judge(faults)] as const;
  const hung = await judge([
    ...faults.filter((fault) => 'delay' in fault),
    { slowDisk: { node: 'n1', write: '60s' } },
  ]);
  const errors = [
    VERDICTS.indexOf(verdicts[1]) < VERDICTS.indexOf(verdicts[0]) &&
      `${JSON.stringify(faults[0])} turns "${verdicts[0]}" into "${verdicts[1]}".`,
    verdicts.includes('outage without a timeout') &&
      'Every write was answered, but the verdict is an outage.',
    !hung.startsWith('outage') && `A hung disk is "${hung}".`,
  ].filter((error) => error !== false);
  return { errors: errors.map((error) => `${error} ${JSON.stringify(toScenario(faults))}`), verdicts };
}
