/** Measures what clients experienced: how long they waited, and how their operations ended. */
import type { OperationId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { ClientImpact, QueryParams, RunHighlights } from '../../model/queries.ts';
import type { TimeInterval } from '../../model/time-intervals.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { buildValueArraySql, readColumns } from './columns.ts';
import { countOutcomesInRange, maxOperationNs } from './operations.ts';

const WHOLE_RUN: TimeInterval = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
const ACKNOWLEDGED = `SELECT completed_ns FROM operation INDEXED BY operation_by_completion WHERE outcome = 'ok'`;

export function queryClientImpact(trace: QueryableTrace, range: QueryParams<'clientImpact'>): ClientImpact {
  const find = (sql: string, atNs: Nanoseconds): Nanoseconds | undefined =>
    trace.statement(`${ACKNOWLEDGED} AND ${sql} LIMIT 1`).pluck().get(atNs) as Nanoseconds | undefined;
  // A wait can begin before the range and end after it, so search between the acknowledgements on both sides.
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

/**
 * Finds the longest period in which clients were waiting and got no reply, among those that overlap
 * `range`. Only operations that completed within `completions` are read. They are scanned from last
 * to first, so that at each reply the invocation times of the operations still pending are already known.
 */
export function findLongestUnanswered(
  trace: QueryableTrace,
  range = WHOLE_RUN,
  completions = WHOLE_RUN,
): RunHighlights['unanswered'] {
  const [completed = [], invoked = [], answered = []] = readColumns(
    trace,
    [
      buildValueArraySql('completed_ns'),
      buildValueArraySql('invoked_ns'),
      buildValueArraySql("outcome = 'ok'"),
    ],
    `FROM (SELECT completed_ns, invoked_ns, outcome FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns BETWEEN ? AND ? ORDER BY completed_ns DESC)`,
    [completions.fromNs, completions.toNs],
  ) as [number[], number[], number[]];
  let longest: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds } | null = null;
  let toNs = completed[0] ?? 0;
  let waitingSinceNs = Infinity;
  for (const [at, completedNs] of completed.entries()) {
    if (answered[at] === 1) {
      const fromNs = Math.max(completedNs, waitingSinceNs);
      const overlaps = fromNs < range.toNs && toNs > range.fromNs;
      if (overlaps && toNs - fromNs > (longest === null ? 0 : longest.toNs - longest.fromNs))
        longest = { fromNs, toNs };
      toNs = completedNs;
    }
    waitingSinceNs = Math.min(waitingSinceNs, invoked[at] ?? Infinity);
  }
  const wasAnswered = answered.includes(1);
  const period = wasAnswered || completed.length === 0 ? longest : { fromNs: waitingSinceNs, toNs };
  return period && { ...period, operation: answeredAt(trace, period.toNs) };
}

function answeredAt(trace: QueryableTrace, ns: Nanoseconds): OperationId | null {
  const id = trace
    .statement(
      "SELECT id FROM operation INDEXED BY operation_by_completion WHERE completed_ns = ? AND outcome = 'ok' LIMIT 1",
    )
    .pluck()
    .get(ns) as OperationId | undefined;
  return id ?? null;
}
