import type { Nanoseconds } from '../../../model/events.ts';
import { MANUAL_CLIENT } from '../../../model/fates/write-fate.ts';
import {
  getLatencyBucketIndex,
  summarizeHistograms,
  summarizeOperations,
} from '../../../model/queries/latency.ts';
import type { QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { OperationBucket } from '../../../model/queries/timeline-rows.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildKeyValueArraySql, readColumns, buildValueArraySql } from '../columns.ts';
import {
  getBucketAt,
  getBucketForTimeSlot,
  hasAtMostRows,
  listBuckets,
  splitTimeRange,
} from '../timeline/time-slots.ts';
import type { BucketedRange, TimeSlotRange } from '../timeline/time-slots.ts';

const ROWS_MAX = 50_000;

/**
 * The assumed maximum duration of a client operation while the trace is still being recorded. Clients time
 * out within this period. Operations that never completed are queried separately.
 */
const LASTS_NS_MAX = 120_000_000_000;
/** Caches the duration of the longest operation for each finished trace. */
const longestNs = new WeakMap<QueryableTrace, Nanoseconds>();

/**
 * The SQL index contains both the invocation and the completion time, so only operations that overlap the
 * range are fetched.
 */
const COMPLETED = `FROM operation INDEXED BY operation_by_completion
  WHERE completed_ns >= @from AND completed_ns <= @until AND invoked_ns < @to`;
const NEVER_COMPLETED = `FROM operation INDEXED BY operation_by_completion
  WHERE completed_ns IS NULL AND invoked_ns < @to`;
export const AND_IS_WRITE = `AND call <> 'get'`;
/** Uses the index of the ids, which begin with the name of the client. */
export const IS_MANUAL = `id > '${MANUAL_CLIENT}/' AND id < '${MANUAL_CLIENT}0'`;
export const OPERATION_COLUMNS = `id, client, call, op_key AS key, value, due_ns AS dueNs, invoked_ns AS invokedNs,
  completed_ns AS completedNs, outcome, log_index AS "index", node, result, error`;

/** Implements the `operations` query: the operations that overlap the time range, in invocation order. */
export function queryOperations(
  trace: QueryableTrace,
  params: QueryParams<'operations'>,
): QueryResult<'operations'> {
  const { fromNs: from, toNs: to } = params;
  const window = { from, to, until: to + maxOperationNs(trace), client: params.client ?? null };
  const limit = Math.min(params.limit, ROWS_MAX);
  const ofClient = params.client === undefined ? '' : 'AND client = @client';
  const [completed, neverCompleted] = [`${COMPLETED} ${ofClient}`, `${NEVER_COMPLETED} ${ofClient}`];
  const count = (): number =>
    trace
      .statement(`SELECT (SELECT count(*) ${completed}) + (SELECT count(*) ${neverCompleted})`)
      .pluck()
      .get(window) as number;
  if (params.allOrNone) {
    const total = count();
    if (total > limit) return { operations: [], total };
  }
  const rows = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} ${completed} UNION ALL SELECT ${OPERATION_COLUMNS} ${neverCompleted} ORDER BY invokedNs LIMIT @limit`,
    )
    .all({ ...window, limit }) as OperationRow[];
  return { operations: rows, total: rows.length < limit ? rows.length : count() };
}

/** Counts the operations that overlap the time range, by outcome. */
export function countOutcomesInRange(
  trace: QueryableTrace,
  { fromNs: from, toNs: to }: TimeInterval,
): Record<OperationRow['outcome'], number> {
  return trace
    .statement(
      `SELECT count(*) FILTER (WHERE outcome = 'ok') AS ok, count(*) FILTER (WHERE outcome = 'fail') AS fail,
        count(*) FILTER (WHERE outcome = 'unknown') AS unknown, (SELECT count(*) ${NEVER_COMPLETED}) AS open
      ${COMPLETED}`,
    )
    .get({ from, to, until: to + maxOperationNs(trace) }) as Record<OperationRow['outcome'], number>;
}

/**
 * Returns the longest duration of any operation, which limits how far past a range to search. It is cached,
 * because it scans every operation.
 */
export function maxOperationNs(trace: QueryableTrace): Nanoseconds {
  if (trace.shared) return LASTS_NS_MAX;
  let longest = longestNs.get(trace);
  if (longest === undefined) {
    longest = trace
      .statement(
        `SELECT coalesce(max(completed_ns - invoked_ns), 0) FROM operation INDEXED BY operation_by_completion
        WHERE completed_ns >= 0`,
      )
      .pluck()
      .get() as number;
    longestNs.set(trace, longest);
  }
  return longest;
}

/**
 * The maximum number of operations to read individually. Beyond that, the precomputed histograms are used,
 * and percentiles are within 2.2%.
 */
const LOOKED_AT_MAX = 4_000;
export const INVOKED =
  'FROM operation INDEXED BY operation_by_invocation WHERE invoked_ns >= ? AND invoked_ns < ?';

/** The operations of one bucket. */
interface OperationTally {
  readonly counts: { invoked: number; failed: number; unknown: number };
  /** The latencies of the acknowledged operations that were read as rows. */
  readonly latenciesNs: Nanoseconds[];
  /** The latency histograms of the time slots (see `summarizeHistograms`). */
  readonly histograms: number[][];
  maxNs: Nanoseconds;
}

/** Implements the `operationBuckets` query. It reads time slots if the range has more than `rowsMax` operations. */
export function queryOperationBuckets(
  trace: QueryableTrace,
  params: QueryParams<'operationBuckets'>,
  rowsMax = LOOKED_AT_MAX,
): { buckets: OperationBucket[] } {
  const { fromNs, toNs } = params;
  if (toNs <= fromNs) return { buckets: [] };
  const tallies = listBuckets(params).map((span) => ({ span, ...createTally() }));
  const { slots, rows } = splitTimeRange(trace, params, {
    widthsNs: params.writesOnly ? [] : COARSE_SLOT_WIDTHS_NS,
    hasFewRows: () => hasAtMostRows(trace, INVOKED, [fromNs, toNs], rowsMax),
  });
  for (const part of slots) addSlots(trace, params, part, tallies);
  for (const part of rows) addRows(trace, params, part, tallies);
  return {
    buckets: tallies.map(({ span, counts, latenciesNs, histograms, maxNs }) => {
      if (histograms.length === 0) return summarizeOperations(span, counts, latenciesNs);
      for (const ns of latenciesNs) histograms.push([getLatencyBucketIndex(ns), 1]);
      return summarizeHistograms(span, counts, histograms, maxNs);
    }),
  };
}

function createTally(): OperationTally {
  return { counts: { invoked: 0, failed: 0, unknown: 0 }, latenciesNs: [], histograms: [], maxNs: 0 };
}

function addSlots(
  trace: QueryableTrace,
  range: BucketedRange,
  { slotNs, first, end }: TimeSlotRange,
  tallies: readonly OperationTally[],
): void {
  const [slots = [], invoked = [], failed = [], unknown = [], maxNs = [], histograms = []] = readColumns(
    trace,
    [
      ...['slot', 'invoked', 'failed', 'unknown', 'max_ns'].map(buildValueArraySql),
      buildKeyValueArraySql('latencies'),
    ],
    'FROM operation_density WHERE slot_ns = ? AND slot >= ? AND slot < ?',
    [slotNs, first, end],
  ) as [number[], number[], number[], number[], number[], number[][]];
  for (const [row, slot] of slots.entries()) {
    const tally = tallies[getBucketForTimeSlot(slot, slotNs, range)];
    if (tally === undefined) continue;
    tally.counts.invoked += invoked[row] ?? 0;
    tally.counts.failed += failed[row] ?? 0;
    tally.counts.unknown += unknown[row] ?? 0;
    tally.maxNs = Math.max(tally.maxNs, maxNs[row] ?? 0);
    tally.histograms.push(histograms[row] ?? []);
  }
}

function addRows(
  trace: QueryableTrace,
  range: QueryParams<'operationBuckets'>,
  { fromNs, toNs }: TimeInterval,
  tallies: readonly OperationTally[],
): void {
  const filter = range.writesOnly ? AND_IS_WRITE : '';
  const [invoked = []] = readColumns(trace, [buildValueArraySql('invoked_ns')], `${INVOKED} ${filter}`, [
    fromNs,
    toNs,
  ]) as [number[]];
  for (const atNs of invoked) {
    const tally = tallies[getBucketAt(atNs, range)];
    if (tally) tally.counts.invoked++;
  }
  const [completed = [], outcomes = [], due = []] = readColumns(
    trace,
    ['completed_ns', 'outcome', 'due_ns'].map(buildValueArraySql),
    `FROM operation INDEXED BY operation_by_completion WHERE completed_ns >= ? AND completed_ns < ? ${filter}`,
    [fromNs, toNs],
  ) as [number[], string[], (number | null)[]];
  for (const [row, atNs] of completed.entries()) {
    const tally = tallies[getBucketAt(atNs, range)];
    if (tally === undefined) continue;
    if (outcomes[row] === 'ok') {
      const latencyNs = atNs - (due[row] ?? atNs);
      tally.latenciesNs.push(latencyNs);
      tally.maxNs = Math.max(tally.maxNs, latencyNs);
    } else if (outcomes[row] === 'fail') tally.counts.failed++;
    else tally.counts.unknown++;
  }
}
