/** Finds the highlights of a run, such as the longest wait of its clients and the first rule violation. */
import { hasClientTimes } from '../../model/coverage/coverage.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { RunHighlights } from '../../model/queries/queries.ts';
import { getDiscardedRangeEndNs } from '../discarded-range.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { findLongestUnanswered } from './clients/client-impact.ts';
import { readRunBounds } from './run-bounds.ts';

export function queryRunHighlights(trace: QueryableTrace): RunHighlights {
  const firstFinding = trace
    .statement('SELECT rule, at_ns AS atNs, event, text FROM finding ORDER BY at_ns, key LIMIT 1')
    .get() as RunHighlights['firstFinding'] | undefined;
  const isDowntimeKnown = hasClientTimes(trace.coverage) && getDiscardedRangeEndNs(trace.database) === 0;
  return {
    unanswered: isDowntimeKnown ? findLongestUnanswered(trace) : null,
    firstFinding: firstFinding ?? null,
    upNs: whenUp(trace),
  };
}

function whenUp(trace: QueryableTrace): Nanoseconds {
  const electedNs = trace.statement('SELECT elected_ns FROM election ORDER BY number LIMIT 1').pluck().get();
  if (typeof electedNs === 'number') return electedNs;
  const builtNs = readRunBounds(trace.database).givenLogs?.builtNs;
  if (typeof builtNs === 'number') return builtNs;
  const startedNs = trace
    .statement(
      `SELECT max(at_ns) FROM (SELECT at_ns FROM event INDEXED BY event_by_kind WHERE kind = 'node-started'
        ORDER BY at_ns LIMIT (SELECT json_array_length(nodes) FROM run))`,
    )
    .pluck()
    .get();
  return typeof startedNs === 'number' ? startedNs : 0;
}
