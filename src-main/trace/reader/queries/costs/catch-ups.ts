/** Implements the `catchUps` query: the measure `catchUp`, for the last restart of each node. */
import type { NodeId } from '../../../../consensus/replica.ts';
import { getCertaintyFromTraceCoverage } from '../../../model/coverage/certainty.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import { getResultsStartNs } from '../../../model/given-logs-start.ts';
import type { QueryResult } from '../../../model/queries/queries.ts';
import type { CatchUp } from '../../../model/queries/run-metrics.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { queryTraceInfo } from '../overview.ts';
import { overlapsDiscardedRange } from '../timeline/time-slots.ts';
import { HAS_APPLIED_ENTRY, IS_RESTART } from './cost-sql.ts';

/** The highest commit index before a restart is searched among this many of the latest commits. */
const COMMITS_MAX = 10_000;

interface Restart {
  readonly node: NodeId;
  readonly atNs: Nanoseconds;
  readonly restarts: number;
}

export function queryCatchUps(trace: QueryableTrace): QueryResult<'catchUps'> {
  const { coverage, system, nodes, gaps, givenLogs, lastStepNs, durationNs } = queryTraceInfo(trace);
  const certainty = getCertaintyFromTraceCoverage(
    { all: ['faults', 'logs', 'commits'], timed: true },
    coverage,
  );
  // Only the lab's own nodes record when they apply an entry.
  if (certainty !== 'exact' || system !== undefined || gaps > 0) return { catchUps: [] };
  const run = { fromNs: Math.max(0, getResultsStartNs(givenLogs)), toNs: lastStepNs ?? durationNs };
  const restarts = trace
    .statement(
      `SELECT body ->> '$.node' AS node, max(at_ns) AS atNs, count(*) AS restarts FROM event INDEXED BY event_by_kind
      WHERE ${IS_RESTART} AND at_ns BETWEEN @fromNs AND @toNs GROUP BY node ORDER BY atNs, node`,
    )
    .all(run) as Restart[];
  const ofNodes = restarts.filter(({ node }) => nodes.includes(node));
  return { catchUps: ofNodes.flatMap((restart) => measureCatchUp(trace, restart, run) ?? []) };
}

/** Returns undefined if the node had missed nothing, or if the events that would show it were discarded. */
function measureCatchUp(trace: QueryableTrace, restart: Restart, run: TimeInterval): CatchUp | undefined {
  const { node, atNs, restarts } = restart;
  const goal = trace
    .statement(
      `SELECT entry, at_ns AS committedNs FROM (
        SELECT body ->> '$.to' AS entry, at_ns FROM event INDEXED BY event_by_kind
        WHERE kind = 'commit' AND at_ns BETWEEN ? AND ? ORDER BY at_ns DESC LIMIT ${COMMITS_MAX}
      ) ORDER BY entry DESC, at_ns LIMIT 1`,
    )
    .get(run.fromNs, atNs) as { entry: number; committedNs: Nanoseconds } | undefined;
  if (goal === undefined) return undefined;
  const downNs = trace
    .statement(
      `SELECT min(from_ns) FROM lane WHERE node = ? AND from_ns > ? AND from_ns <= ? AND status IN ('killed', 'stopped', 'failed')`,
    )
    .pluck()
    .get(node, atNs, run.toNs) as Nanoseconds | null;
  const endNs = downNs ?? run.toNs;
  const findApplied = trace
    .statement(
      `SELECT at_ns FROM (SELECT @entry AS entry) CROSS JOIN event INDEXED BY event_by_kind
      WHERE kind = @kind AND at_ns BETWEEN @committedNs AND @endNs AND source = @node AND (${HAS_APPLIED_ENTRY})
      ORDER BY at_ns LIMIT 1`,
    )
    .pluck();
  const appliedNs = ['apply', 'restore'].reduce(
    (firstNs, kind) =>
      (findApplied.get({ ...goal, kind, node, endNs: Math.min(firstNs, endNs) }) as
        | Nanoseconds
        | undefined) ?? firstNs,
    Infinity,
  );
  const toNs = Math.min(appliedNs, endNs);
  if (appliedNs <= atNs || overlapsDiscardedRange(trace, { fromNs: goal.committedNs, toNs }))
    return undefined;
  const outcome = appliedNs <= endNs ? 'caught-up' : downNs === null ? 'behind' : 'went-down';
  return { node, atMs: atNs / 1e6, restarts, outcome, ms: (toNs - atNs) / 1e6 };
}
