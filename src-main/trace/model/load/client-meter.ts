/**
 * Measures what clients experienced: latency, the longest wait and throughput. Runs, expectations, views and
 * experiments all get them here. The manual's page `measures.md` has the definitions.
 */
import { sortAscending } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import { getTotalDurationNs, type TimeInterval } from '../time-intervals.ts';
import { createWait, WaitFinder, type ClientWait } from './client-waits.ts';
import {
  countOperations,
  getPercentile,
  MATERIAL_SHARE,
  type Latency,
  type LatencySample,
} from './latency.ts';
import type { MeasuredWindow } from './measured-window.ts';
import type { ClientRecord } from './client-record.ts';
import type { OperationTable } from './operation-table.ts';
import { countDueBy, listUnsentOperations, type UnsentOperations } from './unsent-operations.ts';
import type { MeasuredTime } from '../../../text/measured-time.ts';

/** The writes, or the reads, that were due or still unanswered in the measured time. */
export interface OperationMeasures {
  /** Includes the operations that were never sent, as does `unanswered`. */
  readonly count: number;
  readonly unanswered: number;
  readonly unsent: number;
  readonly acknowledged: number;
  /** The percentiles are null if `count` is 0. */
  readonly p50: Latency | null;
  readonly p99: Latency | null;
  readonly max: Latency | null;
}

export interface ClientMeasures {
  readonly writes: OperationMeasures;
  readonly reads: OperationMeasures;
  /** The longest wait of a read or a write. */
  readonly longestWait: ClientWait | null;
  /** The writes acknowledged per second while a workload ran. Null if no client was active. */
  readonly throughput: number | null;
}

export interface WindowMeasures extends ClientMeasures {
  readonly window: MeasuredWindow;
}

export function toMeasuredTime({ window, writes, reads }: WindowMeasures): MeasuredTime {
  return {
    ms: (window.toNs - window.fromNs) / 1e6,
    opening: window.opening,
    writes: writes.count,
    reads: reads.count,
    unanswered: writes.unanswered + reads.unanswered,
  };
}

interface RecordLimits {
  /** True if the record has only some of the workload's operations, as the trace of one of many groups does. */
  readonly isPartial?: boolean;
  /** The operations outside this time may have been discarded. */
  readonly kept?: TimeInterval;
}

/** Create a new meter when the record has changed. */
export class ClientMeter {
  readonly #operations: OperationTable;
  readonly #waits: WaitFinder;
  readonly #unsent: readonly UnsentOperations[];
  readonly #active: readonly TimeInterval[];
  readonly #isOver: boolean;

  /** @param endNs The last step or, without one, the time of the latest event. */
  constructor(
    { operations, history }: ClientRecord,
    endNs: Nanoseconds,
    { isPartial, kept = { fromNs: 0, toNs: endNs } }: RecordLimits = {},
  ) {
    const workloads = history.listWorkloads(kept.fromNs, endNs);
    const allNs = operations.length > 0 ? [{ fromNs: operations.getInvokedNs(0), toNs: endNs }] : [];
    this.#operations = operations;
    this.#waits = new WaitFinder(operations, endNs);
    this.#unsent = workloads
      .filter(({ toNs }) => !isPartial && toNs <= kept.toNs)
      .flatMap((period) => listUnsentOperations(operations, period));
    this.#active = workloads.length > 0 ? workloads : allNs;
    this.#isOver = history.end !== undefined;
  }

  /** @param ranges The measured time. The ranges must not overlap. */
  measure(ranges: readonly TimeInterval[]): ClientMeasures {
    const rows = this.#listRows(ranges);
    const unsent = this.#listUnsent(ranges);
    return {
      writes: this.#measureKind(rows, unsent, false),
      reads: this.#measureKind(rows, unsent, true),
      longestWait: this.#findLongest(rows, unsent),
      throughput: this.#measureThroughput(rows, ranges),
    };
  }

  /** Returns the longest wait that overlaps a time range, or null if no operation does. */
  findLongestWait(range: TimeInterval): ClientWait | null {
    return this.#findLongest(this.#listRows([range]), this.#listUnsent([range]));
  }

  /** Returns the latencies from which `measure` takes its percentiles. */
  listLatencies(ranges: readonly TimeInterval[], isRead: boolean): LatencySample {
    return this.#toSample(this.#listRows(ranges), this.#listUnsent(ranges), isRead);
  }

  #listRows(ranges: readonly TimeInterval[]): Uint32Array {
    const operations = this.#operations;
    const [first, end] = operations.findRows(
      ranges.reduce((least, { fromNs }) => Math.min(least, fromNs), Infinity),
      ranges.reduce((most, { toNs }) => Math.max(most, toNs), -Infinity),
    );
    const rows = new Uint32Array(Math.max(end - first, 0));
    let [count, slowestNs] = [0, 0];
    for (let row = first; row < end; row++) {
      const [dueNs, endedNs] = [operations.getDueNs(row), operations.getEndedNs(row)];
      if (!ranges.some(({ fromNs, toNs }) => dueNs <= toNs && endedNs >= fromNs)) continue;
      rows[count++] = row;
      if (operations.isAnswered(row)) slowestNs = Math.max(slowestNs, endedNs - dueNs);
    }
    const found = rows.subarray(0, count);
    if (this.#isOver || operations.firstInFlight >= end) return found;
    // A run that continues always has operations in flight. They are news only if they are overdue.
    return found.filter(
      (row) =>
        operations.getEndedNs(row) !== Infinity || this.#waits.getUnansweredWait(row).waitedNs > slowestNs,
    );
  }

  #listUnsent(ranges: readonly TimeInterval[]): UnsentOperations[] {
    return this.#unsent.flatMap((unsent) => {
      const begun = ranges.filter(({ fromNs }) => fromNs <= unsent.stopNs);
      const count = begun.reduce((most, { toNs }) => Math.max(most, countDueBy(unsent, toNs)), 0);
      return count > 0 ? { ...unsent, count } : [];
    });
  }

  #getLatencyNs(row: number): Nanoseconds {
    return this.#operations.getEndedNs(row) - this.#operations.getDueNs(row);
  }

  #toSample(all: Uint32Array, allUnsent: readonly UnsentOperations[], isRead: boolean): LatencySample {
    const operations = this.#operations;
    const latenciesNs = new Float64Array(all.length);
    const waitsNs: Nanoseconds[] = [];
    let answered = 0;
    for (const row of all) {
      if (operations.isRead(row) !== isRead) continue;
      if (operations.isAnswered(row)) latenciesNs[answered++] = this.#getLatencyNs(row);
      else waitsNs.push(this.#waits.getUnansweredWait(row).waitedNs);
    }
    return {
      answeredNs: latenciesNs.subarray(0, answered).sort(),
      unansweredNs: sortAscending(waitsNs),
      unsent: allUnsent.filter((unsent) => unsent.isRead === isRead),
    };
  }

  #measureKind(all: Uint32Array, allUnsent: readonly UnsentOperations[], isRead: boolean): OperationMeasures {
    const operations = this.#operations;
    const sample = this.#toSample(all, allUnsent, isRead);
    let acknowledged = 0;
    for (const row of all)
      if (operations.isRead(row) === isRead && operations.isAcknowledged(row)) acknowledged++;
    const [p50 = null, p99 = null, max = null] = [0.5, 0.99, 1].map((share) => {
      const latency = getPercentile(sample, share);
      return latency && this.#addOperation(latency, all, isRead);
    });
    const count = countOperations(sample);
    const unanswered = count - sample.answeredNs.length;
    return {
      count,
      unanswered,
      unsent: unanswered - sample.unansweredNs.length,
      acknowledged,
      p50,
      p99,
      max,
    };
  }

  #addOperation(latency: Latency, rows: Uint32Array, isRead: boolean): Latency {
    const operations = this.#operations;
    let nearest: number | undefined;
    let limitNs = MATERIAL_SHARE * latency.ns + 1;
    for (const row of rows) {
      const differenceNs = Math.abs(this.#getLatencyNs(row) - latency.ns);
      if (differenceNs < limitNs && operations.isRead(row) === isRead && operations.isAnswered(row))
        [nearest, limitNs] = [row, differenceNs];
    }
    if (nearest === undefined) return latency;
    const { dueNs, invokedNs, endedNs } = operations.get(nearest);
    return { ...latency, operation: { dueNs, queuedNs: invokedNs - dueNs, answerNs: endedNs - invokedNs } };
  }

  #findLongest(rows: Uint32Array, unsent: readonly UnsentOperations[]): ClientWait | null {
    const operations = this.#operations;
    const waits = unsent.map(({ firstDueNs, stopNs }) => createWait(Math.round(firstDueNs), stopNs, true));
    let slowest: number | undefined;
    for (const row of rows) {
      if (!operations.isAnswered(row)) waits.push(this.#waits.getUnansweredWait(row));
      else if (slowest === undefined || this.#getLatencyNs(row) > this.#getLatencyNs(slowest)) slowest = row;
    }
    if (slowest !== undefined)
      waits.push(createWait(operations.getDueNs(slowest), operations.getEndedNs(slowest), false));
    if (waits.length === 0) return null;
    const longest = waits.reduce((most, wait) => (wait.waitedNs > most.waitedNs ? wait : most));
    return { ...longest, isOpen: waits.some(({ isOpen }) => isOpen) };
  }

  #measureThroughput(rows: Uint32Array, ranges: readonly TimeInterval[]): number | null {
    const operations = this.#operations;
    const running = this.#active
      .flatMap((active) =>
        ranges.map(({ fromNs, toNs }) => ({
          fromNs: Math.max(fromNs, active.fromNs),
          toNs: Math.min(toNs, active.toNs),
        })),
      )
      .filter(({ fromNs, toNs }) => fromNs < toNs);
    if (running.length === 0) return null;
    let count = 0;
    for (const row of rows) {
      if (operations.isRead(row) || !operations.isAcknowledged(row)) continue;
      const endedNs = operations.getEndedNs(row);
      if (running.some(({ fromNs, toNs }) => fromNs <= endedNs && endedNs <= toNs)) count++;
    }
    return (count * 1e9) / getTotalDurationNs(running);
  }
}
