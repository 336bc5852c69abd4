/**
 * Flags the Raft terms that the importer guessed, in traces that were imported from server logs before trace
 * version 6. Earlier importers did not flag them.
 */
import type { EventPayload, SourceId } from '../model/events.ts';
import { readRunJsonColumn, readRunOptions } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { inferCoverageFromRunHeader } from './infer-coverage.ts';

/**
 * True if a trace imported from server logs may contain Raft terms that the importer guessed. Traces from
 * etcd logs do not, because etcd logs every term. A redacted trace no longer shows which system wrote the
 * logs, so it is always assumed to contain guessed terms.
 */
export function mayHaveTermsGuessedByImporter(run: { options: object; versions: object }): boolean {
  const { imported } = run.options as { imported?: { written?: unknown } };
  return inferCoverageFromRunHeader(run).terms === 'partial' && !String(imported?.written).startsWith('etcd');
}

/**
 * True if the importer guessed this event's Raft term. hashicorp/raft logs the term only when a node becomes
 * a candidate.
 */
export function isTermAssumed(payload: EventPayload, source: SourceId): boolean {
  if (payload.kind === 'leader') return payload.leader !== null && payload.leader !== source;
  return payload.kind === 'role' && payload.to === 'leader' && payload.from !== 'candidate';
}

export function markAssumedTerms(database: SqliteDatabase): void {
  if (
    !mayHaveTermsGuessedByImporter({
      options: readRunOptions(database),
      versions: readRunJsonColumn(database, 'versions'),
    })
  )
    return;
  database.function('is_term_assumed', (body: unknown, source: unknown) =>
    Number(isTermAssumed((JSON.parse(String(body)) ?? {}) as EventPayload, String(source))),
  );
  database.exec(
    `UPDATE event SET body = json_set(body, '$.termAssumed', json('true'))
    WHERE kind IN ('leader', 'role') AND iif(json_valid(body), is_term_assumed(body, source), FALSE)`,
  );
}
