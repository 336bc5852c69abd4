/** Generates latency experiments whose right values can be computed by hand, and judges their results. */
import { stringify } from 'yaml';
import { readRow } from '../../src-main/experiments/conclusion/rows.ts';
import { parseExperiment } from '../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../src-main/experiments/trials/simulated-trial.ts';
import { Random } from '../twins/random.ts';

interface GeneratedRow {
  readonly scenario: object;
  readonly name: string;
  readonly latencyMs: number;
  /** The cluster's answer if no client is ever idle. */
  readonly busyClientsMs: number;
  /** The clients' capacity divided by the rate. */
  readonly headroom: number;
}

export interface JudgedRow {
  readonly name: string;
  readonly verdict:
    | 'within 10%'
    | 'marked'
    | 'queue shown apart'
    | 'wrong value'
    | 'marked, but keeps up'
    | 'not marked';
  readonly detail: string;
}

const TRIALS = 3;
/** The simulation's links between a client and the leader, and between two nodes, take this long there and back. */
const BASE_ROUND_TRIP_MS = 0.7;
const BASE_SYNC_MS = 0.6;

function generateRow(random: Random, kind: string, perSecond: number): GeneratedRow {
  const nodes = random.pick([3, 5]);
  const delayMs = kind.includes('links') ? random.integer(5, 150) : 0;
  const intervalMs = 1_000 / perSecond;
  // A disk is either idle between writes or far behind them. In between, its batches depend on the nodes' phases.
  const isBusy = kind === 'disks' && perSecond >= 50 && random.pick([true, false]);
  const [leastMs, mostMs] = isBusy ? [4 * intervalMs, 200] : [2, Math.floor(0.6 * intervalMs)];
  const diskMs = kind.includes('disks') ? random.integer(leastMs, mostMs) : 0;
  const zoneMs = kind === 'zones' ? random.integer(10, 300) : 0;
  const isLeaderNear = random.pick([true, false]);
  const syncMs = diskMs + BASE_SYNC_MS;
  const commitMs = 2 * delayMs + zoneMs + syncMs + BASE_ROUND_TRIP_MS;
  // The leader applies an entry only when the sync of a later write has ended.
  const applyMs = kind === 'links and disks' ? Math.max(0, syncMs - (commitMs % intervalMs)) : 0;
  // On a busy disk, a typical write waits for half an earlier sync, and for a whole later one.
  const busyMs = isBusy ? 1.5 * syncMs : 0;
  const latencyMs = commitMs + applyMs + busyMs + (isLeaderNear ? 0 : zoneMs) + BASE_ROUND_TRIP_MS;
  // Jitter decides whether a commit just before the next write waits for that write's sync.
  if (kind === 'links and disks' && (commitMs + 1) % intervalMs < 2)
    return generateRow(random, kind, perSecond);
  const needed = (perSecond * latencyMs) / 1_000;
  const clients = random.pick([true, false])
    ? Math.min(256, Math.ceil(needed * random.pick([0.3, 0.7, 0.9, 1.3, 2])))
    : undefined;
  const roundTrip = `${zoneMs}ms`;
  const zones = {
    nodes: { a: 1, b: (nodes - 1) / 2, c: (nodes - 1) / 2 },
    roundTrips: { a: { b: roundTrip, c: roundTrip }, b: { c: roundTrip } },
    clients: 'a',
  };
  const steps = [
    zoneMs > 0 && { transfer: isLeaderNear ? 'n1' : 'n2' },
    // A transfer under load would leave a queue behind.
    { workload: { perSecond, ...(clients && { clients }) } },
    delayMs > 0 && { delay: { on: 'all', by: `${delayMs}ms` } },
    diskMs > 0 && { slowDisk: { node: 'all', write: `${diskMs}ms` } },
    { after: `${random.integer(5, 10)}s`, end: 'run' },
  ].filter(Boolean);
  return {
    scenario: {
      cluster: {
        nodes,
        profile: 'raft-paper',
        options: { electionTimeoutMs: { min: 2_000, max: 4_000 } },
        ...(zoneMs > 0 && { zones }),
      },
      steps,
    },
    name: `${JSON.stringify(steps)}${zoneMs > 0 ? `, ${roundTrip} between ${nodes} nodes` : ''}`,
    latencyMs,
    // Such clients send in step with a busy disk's batches, so a write waits for a whole earlier sync.
    busyClientsMs: latencyMs + (isBusy ? 0.5 * syncMs : 0),
    headroom: (clients ?? 256) / needed,
  };
}

/** Runs the experiment of a seed, which has two rows. */
export async function judgeGeneratedLoad(seed: number): Promise<JudgedRow[]> {
  const random = new Random(seed);
  const kind = random.pick(['links', 'zones', 'disks', 'links and disks']);
  const perSecond = random.pick([5, 20, 50, 100, 200]);
  const rows = [generateRow(random, kind, perSecond), generateRow(random, kind, perSecond)];
  const head = { format: 'quorum-lab/scenario', version: 1, title: 'Generated' };
  const experiment = parseExperiment(
    'generated.yaml',
    stringify({
      format: 'quorum-lab/experiment',
      version: 1,
      title: 'Generated',
      seed,
      scenario: '<row>',
      grid: {
        row: Object.fromEntries(rows.map(({ scenario }, at) => [`row${at}`, { ...head, ...scenario }])),
      },
      trials: TRIALS,
      quantiles: [50],
      measures: ['writeLatency'],
    }),
  );
  const judged: JudgedRow[] = [];
  for (const [point, { name, latencyMs, busyClientsMs, headroom }] of rows.entries()) {
    const trials = [];
    for (let number = 1; number <= TRIALS; number++)
      trials.push(await runSimulatedTrial({ ...experiment, checkRules: false }, { point, number }));
    const row = readRow({}, trials, 'writeLatency');
    const isClose = (ms: number | null | undefined, expectedMs = latencyMs): boolean =>
      Math.abs((ms ?? NaN) / expectedMs - 1) <= 0.1;
    // The computed latency is itself only accurate to a few percent.
    const marked = headroom > 1.03 ? 'marked, but keeps up' : 'marked';
    // Clients that only just keep up have a real queue, which the computed latency leaves out.
    const isExplained = [latencyMs, busyClientsMs].some(
      (ms) => (headroom * latencyMs) / ms < 1.15 && isClose(row.latencyParts?.answerMs, ms),
    );
    const value = isClose(row.median) ? 'within 10%' : isExplained ? 'queue shown apart' : 'wrong value';
    const unmarked = headroom < 0.97 ? 'not marked' : value;
    judged.push({
      name,
      verdict: row.overload ? marked : unmarked,
      detail: `expected ${latencyMs.toFixed(1)} ms with a headroom of ${headroom.toFixed(2)}, got ${JSON.stringify({ median: row.median, ...row.latencyParts, ...row.overload })}`,
    });
  }
  return judged;
}

export function isRight({ verdict }: JudgedRow): boolean {
  return ['within 10%', 'marked', 'queue shown apart'].includes(verdict);
}
