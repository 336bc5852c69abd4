/**
 * Measures the operations per second of a real cluster for increasing numbers of clients, with and without
 * tracing.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import type { RunningCluster } from '../cluster/running-cluster.ts';
import { Cluster } from '../cluster/cluster.ts';
import { allowForElection } from '../control/command-deadline.ts';
import type { WorkloadMetrics } from '../node/node-messages.ts';
import { generateRandomSeed, createRunHeader } from '../scenarios/header.ts';
import { readProfile } from '../scenarios/profile.ts';
import { adaptToSystem, readSystem } from '../scenarios/system-setup.ts';
import type { RunSystem } from '../trace/model/coverage/run-system.ts';
import { getHeadlessSettings, getOperationTimeoutMs } from '../scenarios/run-scenario.ts';
import { readAwakeMs } from '../runtime/sleep/awake-clock.ts';
import { tryRemoveFolder } from '../runtime/busy-files.ts';

interface ThroughputBenchPlan {
  nodes: number;
  /** The numbers of closed-loop clients. Each is measured separately. */
  clients: readonly number[];
  /** The duration of each measurement. */
  seconds: number;
  /**
   * The warm-up time before each measurement, with at least {@link WARM_UP_CLIENTS} clients, so that the JIT
   * compiler has optimised the processes. With 0, the measurement includes their slow start, as a scenario does.
   */
  warmUpSeconds: number;
  /** The default is the lab's own nodes. Without tracing, the members of another system connect directly. */
  system?: RunSystem | undefined;
  profile: string;
  /** The default is the profile's protocol. */
  protocol?: ProtocolId | undefined;
  /** An existing folder for the clusters' disks and temporary event files, which are removed afterwards. */
  folder: string;
}

export interface ThroughputMeasurement {
  /** The number of closed-loop clients. */
  clients: number;
  /** Acknowledged puts per second. */
  opsPerSecond: number;
  /** The median latency from invocation to acknowledgement, measured in the client process. */
  p50Ms: number | null;
  p99Ms: number | null;
  /** The number of acknowledged operations. */
  acknowledged: number;
  /** The number of operations that failed or have an unknown outcome. */
  failed: number;
}

export interface TracedThroughputMeasurement extends ThroughputMeasurement {
  /** The number of events in the whole run, including the warm-up. */
  events: number;
  /** The number of gaps in the trace. */
  gaps: number;
  /** The raw result of the checks that ran during the measurement. Absent if they could not finish. */
  verdict?: object;
}

export interface ThroughputResult {
  /** The number of nodes. */
  nodes: number;
  /** The size of each value. */
  valueBytes: number;
  /** The number of keys. */
  keys: number;
  /** The duration of each measurement. */
  seconds: number;
  /** The warm-up time before each measurement. */
  warmUpSeconds: number;
  /** Absent for the lab's own nodes. */
  system?: RunSystem;
  protocol: ProtocolId;
  /** The profile that set the timers and options. */
  profile: string;
  /** The versions of the lab and its runtime. */
  versions: Record<string, string>;
  machine: { os: string; cpu: string; cores: number };
  /** The results with tracing on, one for each number of clients. */
  traced: TracedThroughputMeasurement[];
  /** The results with tracing off. */
  untraced: ThroughputMeasurement[];
}

export type TracingMode = 'traced' | 'untraced';

const VALUE_BYTES = 128;
const KEYS = 1_000;
/** How long to wait for a new cluster to acknowledge its first operation. */
const FIRST_MS_MAX = 60_000;
const FIRST_LOOK_MS = 100;
const WARM_UP_CLIENTS = 16;
/** The delay between the last workload change and the start of the measurement. */
const SETTLE_MS = 500;

/**
 * Measures each number of clients with and without tracing, each time on a new cluster that is started as
 * `quorum-lab run` starts it. The order of the two modes alternates, so that background load affects both equally. Rejects if
 * a cluster cannot start or acknowledges nothing, or if `signal` is aborted.
 */
export async function measureThroughput(
  plan: ThroughputBenchPlan,
  onLevel: (mode: TracingMode, level: ThroughputMeasurement) => void,
  signal?: AbortSignal,
): Promise<ThroughputResult> {
  const traced: TracedThroughputMeasurement[] = [];
  const untraced: ThroughputMeasurement[] = [];
  for (const [turn, clients] of plan.clients.entries()) {
    const modes: TracingMode[] = turn % 2 === 0 ? ['traced', 'untraced'] : ['untraced', 'traced'];
    for (const mode of modes) {
      const { events, gaps, ...level } = await measureLevel(plan, clients, mode, signal);
      if (mode === 'traced') traced.push({ ...level, events, gaps });
      else untraced.push(level);
      onLevel(mode, level);
    }
  }
  const { nodes, seconds, warmUpSeconds, profile } = plan;
  const { versions, machine } = headerOf(plan, 'throughput');
  const { protocol } = readProfile(profile, plan.protocol);
  const load = { valueBytes: VALUE_BYTES, keys: KEYS };
  const system = plan.system && { system: plan.system };
  return {
    nodes,
    ...load,
    ...system,
    seconds,
    warmUpSeconds,
    protocol,
    profile,
    versions,
    machine,
    traced,
    untraced,
  };
}

function headerOf(
  { system, profile, protocol: asked, nodes }: ThroughputBenchPlan,
  title: string,
): ReturnType<typeof createRunHeader> {
  const { protocol, options: requested } = readProfile(profile, asked);
  const options = adaptToSystem(readSystem(system?.id), protocol, requested, nodes);
  return createRunHeader({ title, system, protocol, profile, options, nodes, seed: generateRandomSeed() });
}

async function measureLevel(
  plan: ThroughputBenchPlan,
  clients: number,
  mode: TracingMode,
  signal: AbortSignal | undefined,
): Promise<TracedThroughputMeasurement> {
  const header = headerOf(plan, `throughput, ${clients} clients, ${mode}`);
  const options = header.options as ProtocolOptions;
  const folder = path.join(plan.folder, header.runId);
  mkdirSync(folder);
  let recordingError: string | undefined;
  try {
    const cluster = await Cluster.start(
      {
        header,
        options,
        folder,
        traceFile: path.join(folder, 'trace.qlab'),
        untraced: mode === 'untraced',
        ...getHeadlessSettings(),
        operationTimeoutMs: getOperationTimeoutMs(options),
      },
      {
        recordingFailed: (error) => (recordingError = error),
      },
    );
    let measured: WorkloadMetrics;
    let closed: { events: number; gaps: number };
    try {
      measured = await load(cluster, clients, plan, signal);
    } finally {
      closed = await cluster.stop('the measurement finished');
    }
    if (recordingError !== undefined) throw new Error(recordingError);
    const { acknowledged, failed, ms, p50Ms, p99Ms } = measured;
    const opsPerSecond = (acknowledged * 1000) / ms;
    return { clients, opsPerSecond, p50Ms, p99Ms, acknowledged, failed, ...closed };
  } finally {
    tryRemoveFolder(folder);
  }
}

/** Measures from the first acknowledged operation, or after the warm-up. */
async function load(
  cluster: RunningCluster,
  clients: number,
  { seconds, warmUpSeconds }: ThroughputBenchPlan,
  signal: AbortSignal | undefined,
): Promise<WorkloadMetrics> {
  setClients(cluster, warmUpSeconds > 0 ? Math.max(clients, WARM_UP_CLIENTS) : clients);
  await firstAcknowledged(cluster, signal);
  if (warmUpSeconds > 0) {
    await pause(warmUpSeconds * 1000, signal);
    setClients(cluster, clients);
    await pause(SETTLE_MS, signal);
  }
  signal?.throwIfAborted();
  const ended = new Promise<never>((_, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason as Error));
  });
  return Promise.race([cluster.measure(seconds * 1000), ended]);
}

function setClients(cluster: RunningCluster, clients: number): void {
  cluster.setWorkload({ clients, keys: KEYS, valueBytes: VALUE_BYTES, readRatio: 0 });
}

async function firstAcknowledged(cluster: RunningCluster, signal: AbortSignal | undefined): Promise<void> {
  const msMax = allowForElection(FIRST_MS_MAX, cluster.options);
  const deadlineMs = readAwakeMs() + msMax;
  while ((await cluster.measure(FIRST_LOOK_MS)).acknowledged === 0) {
    signal?.throwIfAborted();
    if (readAwakeMs() > deadlineMs) {
      const nodes = cluster.nodes.length;
      throw new Error(`A cluster of ${nodes} nodes acknowledged no operation within ${msMax / 1000} s.`);
    }
  }
}

async function pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
  await wait(ms, undefined, signal ? { signal } : {}).catch(() => signal?.throwIfAborted());
}
