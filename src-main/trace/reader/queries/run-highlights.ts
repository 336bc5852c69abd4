/** Finds the highlights of a run, such as the first loss of a leader and the first rule violation. */
import type { OperationId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { RunHighlights } from '../../model/queries.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readColumns, buildValueArraySql } from './columns.ts';

export function queryRunHighlights(trace: QueryableTrace): RunHighlights {
  const firstFinding = trace
    .statement('SELECT rule, at_ns AS atNs, event, text FROM finding ORDER BY at_ns, key LIMIT 1')
    .get() as RunHighlights['firstFinding'] | undefined;
  return {
    ...firstLoss(trace),
    unanswered: longestUnanswered(trace),
    firstFinding: firstFinding ?? null,
    upNs: whenUp(trace),
  };
}

function firstLoss(trace: QueryableTrace): Pick<RunHighlights, 'leaderLost' | 'recovered'> {
  const row = trace
    .statement(
      `SELECT from_ns AS fromNs, to_ns AS toNs, leader, ended_by AS endedBy, election,
        (SELECT leader FROM election WHERE number = leaderless.election) AS elected
      FROM leaderless ORDER BY from_ns LIMIT 1`,
    )
    .get() as
    | {
        fromNs: Nanoseconds;
        toNs: Nanoseconds | null;
        leader: string | null;
        endedBy: 'commit' | 'election' | 'quorum' | null;
        election: number | null;
        elected: string | null;
      }
    | undefined;
  if (row === undefined) return { leaderLost: null, recovered: null };
  const { fromNs, toNs, leader, endedBy, election, elected } = row;
  return {
    leaderLost: { atNs: fromNs, leader, election },
    recovered: toNs === null || endedBy === null ? null : { atNs: toNs, by: endedBy, elected },
  };
}

/**
 * Finds the longest period in which clients were waiting and got no reply. Operations are scanned from last
 * to first, so that at each reply the invocation times of the operations still pending are already known.
 */
function longestUnanswered(trace: QueryableTrace): RunHighlights['unanswered'] {
  const [completed = [], invoked = [], answered = []] = readColumns(
    trace,
    [
      buildValueArraySql('completed_ns'),
      buildValueArraySql('invoked_ns'),
      buildValueArraySql("outcome = 'ok'"),
    ],
    `FROM (SELECT completed_ns, invoked_ns, outcome FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns >= 0 ORDER BY completed_ns DESC)`,
    [],
  ) as [number[], number[], number[]];
  let longest: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds } | null = null;
  let toNs = completed[0] ?? 0;
  let waitingSinceNs = Infinity;
  for (const [at, completedNs] of completed.entries()) {
    if (answered[at] === 1) {
      const fromNs = Math.max(completedNs, waitingSinceNs);
      if (toNs - fromNs > (longest === null ? 0 : longest.toNs - longest.fromNs)) longest = { fromNs, toNs };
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

function whenUp(trace: QueryableTrace): Nanoseconds {
  const electedNs = trace.statement('SELECT elected_ns FROM election ORDER BY number LIMIT 1').pluck().get();
  if (typeof electedNs === 'number') return electedNs;
  const startedNs = trace
    .statement(
      `SELECT max(at_ns) FROM (SELECT at_ns FROM event INDEXED BY event_by_kind WHERE kind = 'node-started'
        ORDER BY at_ns LIMIT (SELECT json_array_length(nodes) FROM run))`,
    )
    .pluck()
    .get();
  return typeof startedNs === 'number' ? startedNs : 0;
}
