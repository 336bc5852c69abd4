/** Measures what clients experienced: how long they waited, and how their operations ended. */
import type { OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { ClientImpact, QueryParams, RunHighlights } from '../../../model/queries/queries.ts';
import { IS_ANSWERED } from '../../../model/state/answers.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { readRunBounds } from '../run-bounds.ts';
import { countOutcomesInRange, maxOperationNs } from './operations.ts';

type Wait = Omit<NonNullable<RunHighlights['unanswered']>, 'operation' | 'isOpen'>;

/** If clients retry after a shorter pause, the same wait continues. The pause does not add to its length. */
const IDLE_NS = 1e9;
const WHOLE_RUN: TimeInterval = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
/** SQLite short-circuits only conditions. As a plain value, this would read every row besides its index entry. */
export const ANSWERED_FLAG = `CASE WHEN ${IS_ANSWERED} THEN 1 ELSE 0 END`;
const ANSWERS = `SELECT completed_ns FROM operation INDEXED BY operation_by_completion WHERE ${IS_ANSWERED}`;

export function queryClientImpact(trace: QueryableTrace, range: QueryParams<'clientImpact'>): ClientImpact {
  const find = (sql: string, atNs: Nanoseconds): Nanoseconds | undefined =>
    trace.statement(`${ANSWERS} AND ${sql} LIMIT 1`).pluck().get(atNs) as Nanoseconds | undefined;
  // A wait can begin before the range and end after it, so search between the answers on both sides.
  const beforeNs = find('completed_ns <= ? ORDER BY completed_ns DESC', range.fromNs);
  const afterNs = find('completed_ns >= ? ORDER BY completed_ns', range.toNs);
  const completions = {
    fromNs: beforeNs ?? 0,
    toNs: afterNs === undefined ? WHOLE_RUN.toNs : afterNs + maxOperationNs(trace),
  };
  return {
    ...countOutcomesInRange(trace, range),
    unanswered: findLongestUnanswered(trace, range, completions),
  };
}

export function queryCasMismatches(trace: QueryableTrace): { count: number } {
  const count = trace
    .statement(
      `SELECT count(*) FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns >= 0 AND outcome = 'fail' AND call = 'cas' AND ${IS_ANSWERED}`,
    )
    .pluck()
    .get() as number;
  return { count };
}

/**
 * Finds the longest period in which clients were waiting and got no reply, among those that overlap
 * `range`. Only operations that completed within `completions` are read. They are scanned from last
 * to first, so that at each reply the invocation times of the operations still pending are already known.
 * A wait also ends if the clients give up and stay idle, and with the last step of the run.
 * The wait for the first reply of a run is the cluster's start-up, unless a fault began before it ended.
 */
export function findLongestUnanswered(
  trace: QueryableTrace,
  range = WHOLE_RUN,
  completions = WHOLE_RUN,
): RunHighlights['unanswered'] {
  const [completed, tookNs, answered] = readColumns(
    trace,
    ['completed_ns', 'completed_ns - invoked_ns', ANSWERED_FLAG].map(buildValueArraySql),
    'FROM operation INDEXED BY operation_by_completion WHERE completed_ns BETWEEN ? AND ?',
    [completions.fromNs, completions.toNs],
  ) as [number[], (number | null)[], number[]];
  let longest: Wait | null = null;
  const lastStepNs = readRunBounds(trace.database).lastStepNs ?? Infinity;
  let toNs = Math.min(completed.at(-1) ?? 0, lastStepNs);
  let waitingSinceNs = Infinity;
  let idleNs = 0;
  const toWait = (fromNs: Nanoseconds): Wait => ({ fromNs, toNs, waitedNs: toNs - fromNs - idleNs });
  const isLongest = ({ waitedNs }: Wait): boolean => waitedNs > (longest?.waitedNs ?? 0);
  const overlaps = (wait: Wait): boolean => wait.fromNs < range.toNs && wait.toNs > range.fromNs;
  for (let at = completed.length - 1; at >= 0; at--) {
    const completedNs = completed[at] ?? 0;
    if (answered[at] === 1 || waitingSinceNs - completedNs > IDLE_NS) {
      const wait = toWait(Math.max(completedNs, waitingSinceNs));
      if (isLongest(wait) && overlaps(wait)) longest = wait;
      toNs = Math.min(completedNs, lastStepNs);
      idleNs = 0;
    } else idleNs += Math.max(Math.min(waitingSinceNs, toNs) - completedNs, 0);
    waitingSinceNs = Math.min(waitingSinceNs, completedNs - (tookNs[at] ?? -Infinity));
  }
  const first = toWait(waitingSinceNs);
  const counts = answered.includes(1)
    ? completions.fromNs === 0 && overlaps(first) && hasFaultBefore(trace, toNs)
    : overlaps(first);
  const period = counts && isLongest(first) ? first : longest;
  if (period === null) return null;
  const operation = answeredAt(trace, period.toNs);
  return { ...period, operation, isOpen: operation === null && period.toNs >= lastStepNs };
}

function hasFaultBefore(trace: QueryableTrace, ns: Nanoseconds): boolean {
  return trace.statement('SELECT 1 FROM fault WHERE from_ns < ? LIMIT 1').get(ns) !== undefined;
}

function answeredAt(trace: QueryableTrace, ns: Nanoseconds): OperationId | null {
  const id = trace
    .statement(
      `SELECT id FROM operation INDEXED BY operation_by_completion WHERE completed_ns = ? AND ${IS_ANSWERED} LIMIT 1`,
    )
    .pluck()
    .get(ns) as OperationId | undefined;
  return id ?? null;
}
