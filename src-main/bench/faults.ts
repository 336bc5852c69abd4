/**
 * Measures from a trace whether delay, loss, one-way partitions and rate limits behave as configured on real
 * processes.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { tryRemoveFolder } from '../runtime/busy-files.ts';
import { Cluster } from '../cluster/cluster.ts';
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { NodeId } from '../consensus/replica.ts';
import { formatDropReason } from '../node/faults/link-filter.ts';
import { formatPercent } from '../text/amounts.ts';
import type { FaultId, Nanoseconds } from '../trace/model/events.ts';
import type { Fault } from '../trace/model/faults/fault.ts';
import { listAllLinks } from '../trace/model/faults/links.ts';
import { openDatabase } from '../trace/sqlite.ts';
import { createRunHeader } from '../scenarios/header.ts';
import { findLeader, AwaitableClusterState } from '../control/live-state.ts';
import { readProfile } from '../scenarios/profile.ts';

interface MeanAndDeviation {
  readonly meanMs: number;
  readonly deviationMs: number;
}

export interface FaultBenchResult {
  /**
   * The measured message delay, for a fault configured as 20 ms ± 5 ms, normally distributed. `timersLate` is
   * how late the nodes' timers fired during the test, beyond their 1 ms resolution.
   */
  readonly delay: MeanAndDeviation & { messages: number; inOrder: boolean; timersLate: MeanAndDeviation };
  /**
   * The measured packet loss, for a fault configured to drop 10% of messages. `otherwise` counts messages
   * lost for other reasons.
   */
  readonly loss: { messages: number; share: number; otherwise: number };
  /**
   * Message counts for a one-way partition. No message should be delivered in the blocked direction
   * (`along`), and all should be delivered in the other (`back`).
   */
  readonly oneWay: Record<'along' | 'back', { messages: number; delivered: number }>;
  /** The configured rate, and the rate measured while messages were queued. */
  readonly rate: { bytesPerSecond: number; measuredBytesPerSecond: number; seconds: number };
}

interface Copy {
  readonly sender: NodeId;
  readonly receiver: NodeId;
  readonly sentNs: number;
  readonly deliveredNs: number | null;
  readonly fate: string;
  readonly reason: string | null;
  readonly bytes: number;
}

interface Trial {
  readonly options?: Partial<ProtocolOptions>;
  readonly clients: number;
  /** The target operation rate. If absent, clients send requests without pausing. */
  readonly perSecond?: number;
  readonly valueBytes?: number;
  readonly fault: (leader: NodeId, follower: NodeId) => Fault;
  /** The number of messages to send while the fault is active. */
  readonly messages: number;
  /** The minimum duration of the fault, even if a fast machine sends the messages sooner. */
  readonly nsMin?: Nanoseconds;
}

interface Outcome {
  readonly fault: FaultId;
  readonly leader: NodeId;
  readonly follower: NodeId;
  /** The time at which the fault ended. */
  readonly endedNs: Nanoseconds;
  /** The messages sent while the fault was active, in order. */
  readonly copies: readonly Copy[];
  readonly timersLateMs: readonly number[];
}

const NODES = 3;
const KEYS = 20;
const VALUE_BYTES = 64;
const WAIT_MS_MAX = 120_000;
const SNAPSHOTS_PER_SECOND = 10;
/**
 * Messages sent within this margin of the fault's start or end are ignored, because the fault may not have
 * affected them.
 */
const EDGE_NS = 50_000_000;
/** Node.js timers have a resolution of 1 ms. */
const TIMER_MS = 1;

/**
 * Measures each fault on its own cluster. `folder` must exist, and files created in it are removed
 * afterwards.
 */
export async function benchmarkFaults(
  folder: string,
  onProgress: (line: string) => void,
): Promise<FaultBenchResult> {
  const delay = await measureDelay(folder);
  onProgress(`delay: ${delay.meanMs.toFixed(2)} ms ± ${delay.deviationMs.toFixed(2)} ms`);
  const loss = await measurePacketLoss(folder);
  onProgress(`loss: ${formatPercent(loss.share, 2)}`);
  const oneWay = await measureOneWayPartition(folder);
  onProgress(
    `one-way partition: ${oneWay.along.delivered} delivered forward, ${oneWay.back.delivered} in reverse`,
  );
  const rate = await measureRateLimit(folder);
  onProgress(`rate: ${Math.round(rate.measuredBytesPerSecond)} bytes per second`);
  return { delay, loss, oneWay, rate };
}

/**
 * Measures the delay fault on a cluster that sends only heartbeats. Heartbeats cause no disk writes, so disk
 * latency does not distort the result.
 */
export async function measureDelay(folder: string, messages = 3_000): Promise<FaultBenchResult['delay']> {
  const delay = { kind: 'normal', meanMs: 20, deviationMs: 5 } as const;
  const { copies, timersLateMs } = await runWithFault(folder, {
    options: { heartbeatMs: 10, electionTimeoutMs: { min: 1_000, max: 2_000 } },
    clients: 0,
    fault: () => ({ type: 'delay', links: everyLink(), delay }),
    messages,
  });
  const took = copies.flatMap(({ sentNs, deliveredNs }) =>
    deliveredNs === null ? [] : [(deliveredNs - sentNs) / 1e6],
  );
  const inOrder = everyLink().every((link) => {
    const along = copies.filter(({ sender, receiver }) => `${sender}>${receiver}` === link);
    return along.every(
      ({ deliveredNs }, at) => (deliveredNs ?? Infinity) >= (along[at - 1]?.deliveredNs ?? -Infinity),
    );
  });
  return { messages: took.length, ...spreadOf(took), inOrder, timersLate: spreadOf(timersLateMs) };
}

export async function measurePacketLoss(
  folder: string,
  messages = 12_000,
): Promise<FaultBenchResult['loss']> {
  const { copies, fault } = await runWithFault(folder, {
    // Lost messages are resent with the next heartbeat. A short heartbeat interval therefore lets the
    // benchmark collect enough messages in seconds.
    options: { heartbeatMs: 5, electionTimeoutMs: { min: 1_000, max: 2_000 } },
    clients: 8,
    fault: () => ({ type: 'loss', links: everyLink(), share: 0.1 }),
    messages,
  });
  const lost = copies.filter(({ fate }) => fate !== 'delivered');
  const byFault = formatDropReason({ id: fault, fault: { type: 'loss' } });
  const otherwise = lost.filter(({ reason }) => reason !== byFault).length;
  return { messages: copies.length, share: (lost.length - otherwise) / copies.length, otherwise };
}

export async function measureOneWayPartition(
  folder: string,
  messages = 1_000,
): Promise<FaultBenchResult['oneWay']> {
  const { copies, leader, follower } = await runWithFault(folder, {
    clients: 2,
    fault: (to, from) => ({ type: 'partition', links: [`${from}>${to}`] }),
    messages,
    nsMin: 1_500_000_000,
  });
  const count = (from: NodeId, to: NodeId) => {
    const along = copies.filter(({ sender, receiver }) => sender === from && receiver === to);
    return {
      messages: along.length,
      delivered: along.filter(({ deliveredNs }) => deliveredNs !== null).length,
    };
  };
  return { along: count(follower, leader), back: count(leader, follower) };
}

export async function measureRateLimit(folder: string, messages = 400): Promise<FaultBenchResult['rate']> {
  const bytesPerSecond = 20_000;
  const { copies, endedNs, leader, follower } = await runWithFault(folder, {
    // Heartbeats queue behind entries on the slow link. Use long timeouts and PreVote so that the follower
    // does not depose the leader during the measurement.
    options: { electionTimeoutMs: { min: 1_000, max: 2_000 }, preVote: true, checkQuorum: true },
    clients: 8,
    // Throttle the clients so that entries are sent one at a time, but still at over twice the link's
    // capacity. Otherwise entries would be batched, and one batch would take longer to transfer than the
    // whole measurement.
    perSecond: 40,
    valueBytes: 1_024,
    fault: (from, to) => ({ type: 'rate', links: [`${from}>${to}`], bytesPerSecond }),
    messages,
    nsMin: 2_500_000_000,
  });
  // Exclude the queued messages that were all delivered at once when the rate limit was lifted.
  const along = copies.filter(
    ({ sender, receiver, deliveredNs }) =>
      sender === leader && receiver === follower && deliveredNs !== null && deliveredNs < endedNs - EDGE_NS,
  );
  // For a message that queued behind another, the interval between their deliveries is its transfer time.
  let bytes = 0;
  let ns = 0;
  for (const [at, { sentNs, deliveredNs, bytes: size }] of along.entries()) {
    const aheadNs = along[at - 1]?.deliveredNs ?? 0;
    if (deliveredNs === null || aheadNs < sentNs) continue;
    bytes += size;
    ns += deliveredNs - aheadNs;
  }
  return { bytesPerSecond, measuredBytesPerSecond: bytes / (ns / 1e9), seconds: ns / 1e9 };
}

async function runWithFault(folder: string, trial: Trial): Promise<Outcome> {
  const here = path.join(folder, 'run');
  const traceFile = path.join(here, 'run.qlab');
  mkdirSync(here);
  const live = new AwaitableClusterState();
  let sent = 0;
  const options = { ...readProfile('raft-paper').options, ...trial.options };
  const cluster = await Cluster.start(
    {
      header: createRunHeader({ title: 'faults', profile: 'raft-paper', options, nodes: NODES, seed: 1 }),
      options,
      folder: here,
      traceFile,
      operationTimeoutMs: 2_000,
    },
    {
      snapshot: (snapshot) => {
        sent = snapshot.messages;
        live.take(snapshot);
      },
    },
  );
  try {
    cluster.watch(SNAPSHOTS_PER_SECOND);
    const leader = await live.until(findLeader, WAIT_MS_MAX);
    const follower = nodes().find((node) => node !== leader);
    if (leader === undefined || follower === undefined) throw new Error('No leader was elected');
    const { clients, perSecond, valueBytes = VALUE_BYTES } = trial;
    cluster.setWorkload({ clients, perSecond, keys: KEYS, valueBytes, readRatio: 0 });
    const fault = await cluster.inject(trial.fault(leader, follower));
    const enough = sent + trial.messages;
    const untilNs = cluster.nowNs + (trial.nsMin ?? 0);
    if (!(await live.until(({ atNs }) => (sent >= enough && atNs >= untilNs) || undefined, WAIT_MS_MAX)))
      throw new Error(`Fewer than ${trial.messages} messages were sent within ${WAIT_MS_MAX / 1000} s`);
    await cluster.endFault(fault);
    await cluster.stop('the measurement finished');
    return { fault, leader, follower, ...readOutcome(traceFile, fault) };
  } finally {
    await cluster.stop('the measurement failed').catch(() => undefined);
    tryRemoveFolder(here);
  }
}

function readOutcome(
  traceFile: string,
  fault: FaultId,
): Pick<Outcome, 'copies' | 'endedNs' | 'timersLateMs'> {
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const copies = database.prepare(
      `SELECT sender, receiver, sent_ns AS sentNs, delivered_ns AS deliveredNs, message.fate, reason, bytes
      FROM message JOIN fault ON fault.id = ?
      WHERE sent_ns > fault.from_ns + ${EDGE_NS} AND sent_ns < fault.to_ns - ${EDGE_NS} ORDER BY sent_ns`,
    );
    const late = database.prepare(
      `SELECT body ->> '$.lateNs' AS lateNs FROM event WHERE kind = 'timer-fired'`,
    );
    const ended = database.prepare('SELECT to_ns FROM fault WHERE id = ?').pluck();
    return {
      copies: copies.all(fault) as Copy[],
      endedNs: ended.get(fault) as number,
      timersLateMs: (late.all() as { lateNs: number }[]).map(({ lateNs }) =>
        Math.max(0, lateNs / 1e6 - TIMER_MS),
      ),
    };
  } finally {
    database.close();
  }
}

function nodes(): NodeId[] {
  return Array.from({ length: NODES }, (_none, at) => `n${at + 1}`);
}

function everyLink(): string[] {
  return listAllLinks(nodes());
}

function spreadOf(values: readonly number[]): MeanAndDeviation {
  const meanMs = values.reduce((sum, value) => sum + value, 0) / values.length;
  const squares = values.reduce((sum, value) => sum + (value - meanMs) ** 2, 0);
  return { meanMs, deviationMs: Math.sqrt(squares / values.length) };
}
