/** `quorum-lab bench NAME`: benchmarks the lab on this machine. */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { NODES_MAX, NODES_MIN } from '../../cluster/cluster.ts';
import { benchmarkFaults, type FaultBenchResult } from '../../bench/faults.ts';
import { createScratchFolder, type ScratchFolder } from '../../runtime/scratch.ts';
import { describeIgnoredOptions } from '../../scenarios/cluster-setup.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { findRunSystem, readMeasurableSystem } from '../../scenarios/system-setup.ts';
import { countSplitVotes, type SplitVoteCountResult } from '../../experiments/split-votes/count-splits.ts';
import {
  measureThroughput,
  type ThroughputResult,
  type ThroughputMeasurement,
} from '../../bench/throughput.ts';
import { benchmarkTrace, type TraceBenchResult } from '../../bench/traces.ts';
import { formatPercent } from '../../text/amounts.ts';
import { pluralizePlain, formatList } from '../../text/words.ts';
import { getProtocolName } from '../../trace/model/protocols/protocols.ts';
import { openDataRoot } from '../../lab/files/data-root.ts';
import { onInterrupt } from '../interruptible.ts';
import { parseProtocolFlag } from '../run/option-flag.ts';
import { print, printJson, printProgress, UsageError, parseIntegerFlag, printWarning } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { BENCHMARKS } from '../definitions/constants.ts';
import { suggestName } from '../../text/nearest-name.ts';
import { validateTracePath } from '../../lab/runs/run-location.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { assertTraceReplaceable } from '../earlier-outputs.ts';

interface BenchFlags {
  nodes: string;
  clients: string;
  seconds: string;
  warmUp: string;
  system?: string;
  profile?: string;
  protocol?: string;
  events: string;
  seed: string;
  trials: string;
  trace?: string;
  force?: boolean;
  json?: boolean;
}

const CLIENTS_MAX = 1_024;
const SECONDS_MAX = 3_600;
const SPLIT_TRIALS_MAX = 10_000_000;
const EVENTS_MIN = 10_000;
const EVENTS_MAX = 100_000_000;

export async function bench(name: string, flags: BenchFlags): Promise<number> {
  if (name === 'trace') return runTraceBench(flags);
  if (name === 'faults') return runFaultBench(flags);
  if (name === 'split-votes') return runSplitVoteBench(flags);
  if (name !== 'throughput')
    throw new UsageError(
      `Unknown benchmark "${name}". Use ${formatList(BENCHMARKS, 'or')}.${suggestName(name, BENCHMARKS)}`,
    );
  const nodes = parseIntegerFlag('--nodes', flags.nodes, NODES_MIN, NODES_MAX);
  const seconds = parseIntegerFlag('--seconds', flags.seconds, 1, SECONDS_MAX);
  const warmUpSeconds = parseIntegerFlag('--warm-up', flags.warmUp, 0, SECONDS_MAX);
  const clients = flags.clients
    .split(',')
    .map((text) => parseIntegerFlag('--clients', text.trim(), 1, CLIENTS_MAX));
  const chosen = readMeasurableSystem(flags.system);
  const system = await findRunSystem(chosen);
  const profile = flags.profile ?? chosen.profile ?? 'raft-paper';
  const protocol = parseProtocolFlag(flags.protocol);
  // `readProfile` throws with the list of valid profiles if the name is unknown.
  const leftOut = describeIgnoredOptions(readProfile(profile, protocol));
  if (leftOut !== undefined) printWarning(leftOut);
  const { folder, remove } = makeFolder();
  const ended = new AbortController();
  const stopListening = onInterrupt(() =>
    ended.abort(new Error('The benchmark was interrupted, so there are no results.')),
  );
  try {
    const plan = {
      nodes,
      clients,
      seconds,
      warmUpSeconds,
      system,
      profile,
      protocol,
      folder,
    };
    const result = await measureThroughput(
      plan,
      (mode, level) => printProgress(line(mode, level)),
      ended.signal,
    );
    if (flags.json) printJson<'bench throughput'>(result);
    else print(describe(result));
    return result.traced.every(({ gaps }) => gaps === 0) ? 0 : 1;
  } finally {
    stopListening();
    remove();
  }
}

async function runTraceBench(flags: BenchFlags): Promise<number> {
  const { events, seed, trace, json } = flags;
  await assertTraceReplaceable(flags, []);
  const count = parseIntegerFlag('--events', events, EVENTS_MIN, EVENTS_MAX);
  const { folder, remove } = makeFolder();
  try {
    const file = trace === undefined ? path.join(folder, 'bench.qlab') : validateTracePath(trace);
    const plan = { events: count, seed: parseIntegerFlag('--seed', seed, 0, 2 ** 48), folder, file };
    removeTrace(file);
    const result = await benchmarkTrace(plan, printProgress);
    if (json) printJson<'bench trace'>(result);
    else print(describeTrace(result));
    return 0;
  } finally {
    remove();
  }
}

/** Returns exit code 0 if every fault behaved as configured. */
async function runFaultBench({ json }: BenchFlags): Promise<number> {
  const { folder, remove } = makeFolder();
  try {
    const result = await benchmarkFaults(folder, printProgress);
    if (json) printJson<'bench faults'>(result);
    else print(describeFaults(result));
    const { delay, loss, oneWay, rate } = result;
    const holds =
      Math.abs(delay.meanMs - 20) <= 1 &&
      Math.abs(delay.deviationMs - 5) <= 1 &&
      delay.inOrder &&
      loss.messages >= 10_000 &&
      Math.abs(loss.share - 0.1) <= 0.01 &&
      oneWay.along.delivered === 0 &&
      oneWay.back.delivered === oneWay.back.messages &&
      Math.abs(rate.measuredBytesPerSecond / rate.bytesPerSecond - 1) <= 0.05;
    return holds ? 0 : 1;
  } finally {
    remove();
  }
}

/** Returns exit code 0 if every split-vote rate agrees with the closed-form prediction. */
async function runSplitVoteBench({ trials, json }: BenchFlags): Promise<number> {
  const count = parseIntegerFlag('--trials', trials, 100, SPLIT_TRIALS_MAX);
  const counted = await countSplitVotes(count, availableParallelism(), (one) =>
    printProgress(
      `${one.alive} of ${one.servers} nodes up: ${one.splits} of ${one.trials} elections had a split vote`,
    ),
  );
  if (json) printJson<'bench split-votes'>({ trials: count, clusters: counted });
  else print(describeSplits(counted));
  return counted.every(({ holds }) => holds) ? 0 : 1;
}

function describeSplits(counted: readonly SplitVoteCountResult[]): string {
  const percent = (share: number): string => formatPercent(share, 2);
  return formatTextTable([
    ['servers', 'up', 'latency/timeout range', 'split votes', 'confidence interval', 'predicted', ''],
    ...counted.map(({ servers, alive, latency, splitVoteRate, from, to, expected, holds }) => [
      servers,
      alive,
      percent(latency),
      percent(splitVoteRate),
      `${percent(from)} to ${percent(to)}`,
      percent(expected),
      holds ? 'holds' : 'DOES NOT HOLD',
    ]),
  ]);
}

function describeFaults({ delay, loss, oneWay, rate }: FaultBenchResult): string {
  const { along, back } = oneWay;
  return formatTextTable([
    ['fault', 'configured', 'measured', 'messages'],
    ['delay', '20 ± 5 ms', `${ms(delay.meanMs)} ± ${ms(delay.deviationMs)} ms`, delay.messages],
    ['loss', '10%', formatPercent(loss.share, 2), loss.messages],
    ['partition', 'blocked direction', `${along.delivered} delivered`, along.messages],
    ['', 'open direction', `${back.delivered} delivered`, back.messages],
    ['rate', `${rate.bytesPerSecond} B/s`, `${whole(rate.measuredBytesPerSecond)} B/s`, ''],
  ]);
}

function describeTrace(result: TraceBenchResult): string {
  const { events, bytesPerEvent, openMs, stateAtMsP95, zooms, verifyMBPerSecond } = result;
  return [
    `${events} events, ${bytesPerEvent} bytes each`,
    `recorded  ${result.recordEventsPerSecond} events/s (${result.recordEventsPerProcessorSecond} per second of CPU time)`,
    `opened    ${ms(openMs)} ms`,
    `state at  ${ms(stateAtMsP95)} ms p95`,
    `verified  ${whole(verifyMBPerSecond)} MB/s`,
    '',
    formatTextTable([
      ['visible range (ms)', 'p50 ms', 'p95 ms'],
      ...zooms.map(({ spanNs, p50Ms, p95Ms }) => [(spanNs / 1e6).toFixed(3), ms(p50Ms), ms(p95Ms)]),
    ]),
  ].join('\n');
}

/**
 * Creates a scratch folder inside the data folder, so that the benchmark uses the same file system as
 * ordinary runs. On another file system an fsync may be much faster or slower.
 */
function makeFolder(): ScratchFolder {
  try {
    return createScratchFolder('bench', openDataRoot().folder);
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

function line(mode: string, { clients, opsPerSecond, p50Ms, p99Ms }: ThroughputMeasurement): string {
  return `${pluralizePlain(clients, 'client')}, ${mode}: ${whole(opsPerSecond)} puts/s, p50 ${ms(p50Ms)} ms, p99 ${ms(p99Ms)} ms`;
}

function describe(result: ThroughputResult): string {
  const { nodes, valueBytes, seconds, system, protocol, profile, machine, traced, untraced } = result;
  const name =
    system === undefined
      ? getProtocolName(protocol)
      : `${readMeasurableSystem(system.id).name} ${system.version}`;
  const start =
    result.warmUpSeconds === 0 ? 'without a warm-up' : `after a warm-up of ${result.warmUpSeconds} s`;
  const rows = traced.map((level, at) => {
    const bare = untraced[at];
    return [
      level.clients,
      whole(level.opsPerSecond),
      ms(level.p50Ms),
      ms(level.p99Ms),
      bare === undefined ? '-' : whole(bare.opsPerSecond),
      bare === undefined ? '-' : ms(bare.p50Ms),
      bare === undefined ? '-' : ms(bare.p99Ms),
      bare === undefined ? '-' : (level.opsPerSecond / bare.opsPerSecond).toFixed(2),
    ];
  });
  const heading = [
    'clients',
    'puts/s',
    'p50 ms',
    'p99 ms',
    'untraced puts/s',
    'p50 ms',
    'p99 ms',
    'traced/untraced',
  ];
  return [
    `Puts of ${valueBytes} bytes to ${pluralizePlain(nodes, `${name} node`)} (profile ${profile}), ${seconds} s per measurement ${start}, on ${machine.cores} × ${machine.cpu}`,
    '',
    formatTextTable([heading, ...rows]),
    ...(system === undefined
      ? []
      : ['', 'Untraced nodes connect directly, without the wire process between them.']),
  ].join('\n');
}

function whole(value: number): number {
  return Math.round(value);
}

function ms(value: number | null): string {
  return value === null ? '-' : value.toFixed(2);
}
