import type { Nanoseconds } from '../../../model/events.ts';
import type { LogEvidence } from '../../../model/fates/judge-fate.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

/** Returns a function that says how completely the logs are recorded from a given time up to `atNs`. */
export function readLogEvidence(
  trace: QueryableTrace,
  atNs: Nanoseconds,
): (fromNs: Nanoseconds) => LogEvidence {
  const isPartial = trace.coverage.logs !== 'full' || trace.coverage.commits !== 'full';
  // Both kinds of event are recorded at the start of what is missing. A gap ends at the next event of its process.
  const endNs = trace
    .statement(
      `SELECT max(coalesce(body ->> '$.toNs', (
        SELECT at_ns FROM event WHERE source = missing.body ->> '$.of'
          AND incarnation = missing.body ->> '$.ofIncarnation' AND seq = (missing.body ->> '$.toSeq') + 1
      ), at_ns))
      FROM event AS missing INDEXED BY event_by_kind
      WHERE kind IN ('gap', 'forgotten') AND at_ns <= ? AND coalesce(body ->> '$.of', '') NOT IN ('lab', 'load')`,
    )
    .pluck()
    .get(atNs) as Nanoseconds | null;
  return (fromNs) => (endNs !== null && fromNs <= endNs ? 'gapped' : isPartial ? 'partial' : 'complete');
}
