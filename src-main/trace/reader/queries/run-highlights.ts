/** Finds the highlights of a run, such as its first rule violation. */
import type { Nanoseconds } from '../../model/events.ts';
import type { RunHighlights } from '../../model/queries/queries.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readRunBounds } from './run-bounds.ts';

export function queryRunHighlights(trace: QueryableTrace): RunHighlights {
  const firstFinding = trace
    .statement('SELECT rule, at_ns AS atNs, event, text FROM finding ORDER BY at_ns, key LIMIT 1')
    .get() as RunHighlights['firstFinding'] | undefined;
  return {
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
