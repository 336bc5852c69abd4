import type { Nanoseconds } from '../../model/events.ts';
import { summarizeHistograms, summarizeOperations } from '../../model/latency.ts';
import type { QueryResult, QueryParams } from '../../model/queries.ts';
import type { TimeInterval } from '../../model/time-intervals.ts';
import type { OperationBucket } from '../../model/timeline-rows.ts';
import type { OperationRow } from '../../model/rows.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { buildKeyValueArraySql, readColumns, buildValueArraySql } from './columns.ts';
import {
  getBucketForTimeSlot,
  hasAtMostRows,
  overlapsDiscardedRange,
  selectTimeSlots,
} from './time-slots.ts';
import type { TimeSlotRange } from './time-slots.ts';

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
export const OPERATION_COLUMNS = `id, client, call, op_key AS key, value, invoked_ns AS invokedNs, completed_ns AS completedNs, outcome,
  log_index AS "index", node, result, error`;

/** Implements the `operations` query: the operations that overlap the time range, in invocation order. */
export function queryOperations(
  trace: QueryableTrace,
  params: QueryParams<'operations'>,
): QueryResult<'operations'> {
  const { fromNs: from, toNs: to } = params;
  const window = { from, to, until: to + maxOperationNs(trace) };
  const limit = Math.min(params.limit, ROWS_MAX);
  const count = (): number =>
    trace
      .statement(`SELECT (SELECT count(*) ${COMPLETED}) + (SELECT count(*) ${NEVER_COMPLETED})`)
      .pluck()
      .get(window) as number;
  if (params.allOrNone) {
    const total = count();
    if (total > limit) return { operations: [], total };
  }
  const rows = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} ${COMPLETED} UNION ALL SELECT ${OPERATION_COLUMNS} ${NEVER_COMPLETED} ORDER BY invokedNs LIMIT @limit`,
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
const INVOKED = 'FROM operation INDEXED BY operation_by_invocation WHERE invoked_ns >= ? AND invoked_ns < ?';

export function queryOperationBuckets(
  trace: QueryableTrace,
  params: QueryParams<'operationBuckets'>,
): { buckets: OperationBucket[] } {
  const { fromNs, toNs } = params;
  if (toNs <= fromNs) return { buckets: [] };
  const slots = selectTimeSlots(params, COARSE_SLOT_WIDTHS_NS);
  if (slots === undefined) return exactly(trace, params);
  const isExact =
    hasAtMostRows(trace, INVOKED, [fromNs, toNs], LOOKED_AT_MAX) &&
    !overlapsDiscardedRange(trace, params, slots.slotNs);
  return isExact ? exactly(trace, params) : bySlots(trace, params, slots);
}

function bySlots(
  trace: QueryableTrace,
  params: QueryParams<'operationBuckets'>,
  { slotNs, first, end }: TimeSlotRange,
): { buckets: OperationBucket[] } {
  const { fromNs, toNs, buckets } = params;
  const [at = [], invoked = [], failed = [], unknown = [], maxNs = [], classes = []] = readColumns(
    trace,
    [
      ...['slot', 'invoked', 'failed', 'unknown', 'max_ns'].map(buildValueArraySql),
      buildKeyValueArraySql('latencies'),
    ],
    `FROM (SELECT * FROM operation_density WHERE slot_ns = ? AND slot >= ? AND slot < ? ORDER BY slot)`,
    [slotNs, first, end],
  ) as [number[], number[], number[], number[], number[], number[][]];
  const widthNs = (toNs - fromNs) / buckets;
  let row = 0;
  return {
    buckets: Array.from({ length: buckets }, (_, bucket) => {
      const counts = { invoked: 0, failed: 0, unknown: 0 };
      let longestNs = 0;
      const firstRow = row;
      for (; row < at.length && getBucketForTimeSlot(at[row] ?? 0, slotNs, params) <= bucket; row++) {
        counts.invoked += invoked[row] ?? 0;
        counts.failed += failed[row] ?? 0;
        counts.unknown += unknown[row] ?? 0;
        longestNs = Math.max(longestNs, maxNs[row] ?? 0);
      }
      const span = {
        fromNs: Math.round(fromNs + bucket * widthNs),
        toNs: Math.round(fromNs + (bucket + 1) * widthNs),
      };
      return summarizeHistograms(span, counts, classes.slice(firstRow, row), longestNs);
    }),
  };
}

function exactly(
  trace: QueryableTrace,
  { fromNs, toNs, buckets }: QueryParams<'operationBuckets'>,
): { buckets: OperationBucket[] } {
  const widthNs = (toNs - fromNs) / buckets;
  const counts = Array.from({ length: buckets }, () => ({ invoked: 0, failed: 0, unknown: 0 }));
  const latenciesNs: number[][] = Array.from({ length: buckets }, () => []);
  const positionOf = (atNs: Nanoseconds): number =>
    Math.min(buckets - 1, Math.floor((atNs - fromNs) / widthNs));

  const [invoked = []] = readColumns(trace, [buildValueArraySql('invoked_ns')], INVOKED, [fromNs, toNs]) as [
    number[],
  ];
  for (const atNs of invoked) {
    const bucket = counts[positionOf(atNs)];
    if (bucket) bucket.invoked++;
  }
  const [completed = [], outcomes = [], began = []] = readColumns(
    trace,
    ['completed_ns', 'outcome', 'invoked_ns'].map(buildValueArraySql),
    'FROM operation INDEXED BY operation_by_completion WHERE completed_ns >= ? AND completed_ns < ?',
    [fromNs, toNs],
  ) as [number[], string[], (number | null)[]];
  for (const [row, atNs] of completed.entries()) {
    const at = positionOf(atNs);
    const bucket = counts[at];
    if (outcomes[row] === 'ok') latenciesNs[at]?.push(atNs - (began[row] ?? atNs));
    else if (bucket && outcomes[row] === 'fail') bucket.failed++;
    else if (bucket) bucket.unknown++;
  }
  return {
    buckets: counts.map((count, at) => {
      const span = {
        fromNs: Math.round(fromNs + at * widthNs),
        toNs: Math.round(fromNs + (at + 1) * widthNs),
      };
      return summarizeOperations(span, count, latenciesNs[at] ?? []);
    }),
  };
}
