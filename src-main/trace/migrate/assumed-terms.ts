/** Before version 6, the importer of server logs did not mark the terms that it had to assume. */
import { importedFrom } from '../model/imported.ts';
import { optionsOf } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/** etcd logs every term. hashicorp/raft logs only the term of a candidacy, so the term of any other leadership was assumed. */
export function markAssumedTerms(database: SqliteDatabase): void {
  const options = optionsOf(database) as { imported?: { written?: unknown } };
  if (importedFrom(options) !== 'server-logs' || String(options.imported?.written).startsWith('etcd')) return;
  database.exec(
    `UPDATE event SET body = json_set(body, '$.termAssumed', json('true'))
    WHERE kind IN ('leader', 'role') AND CASE
      WHEN NOT json_valid(body) THEN FALSE
      WHEN kind = 'leader' THEN body ->> '$.leader' <> source
      ELSE body ->> '$.to' = 'leader' AND body ->> '$.from' <> 'candidate'
    END`,
  );
}
