/**
 * Before trace version 11, an import did not notice that a majority of etcd's members had started with empty data folders.
 * Its warnings then blame the one member that still has the data. The trace lacks the lines that would prove the empty
 * restart, so those warnings become ones that blame no member.
 */
import type { SqliteDatabase } from '../sqlite.ts';
import { isFromServerLogs } from './stored-logs.ts';

/** Leaves out the events that verification reports as damaged. */
const EVENTS = 'SELECT key, source, at_ns, kind, body FROM event WHERE json_valid(body)';
const isAbout = (kinds: string): string => `kind = 'complaint' AND body ->> '$.about' IN (${kinds})`;
const BLAMES = isAbout("'data-mismatch', 'corruption-alarm'");

export function withholdFalseDamage(database: SqliteDatabase): void {
  if (!isFromServerLogs(database)) return;
  const list = (column: string, condition: string): unknown[] =>
    database.prepare(`SELECT DISTINCT ${column} FROM (${EVENTS}) WHERE ${condition}`).pluck().all();
  const blamed = list('key', BLAMES);
  // A later import has recognized the case, and its diagnosis is right.
  if (blamed.length === 0 || list('key', isAbout("'empty-restart', 'follower-ahead'")).length > 0) return;

  const isEmptyStart = `kind = 'node-started' AND body ->> '$.via' = 'log'
    AND body ->> '$.term' = 0 AND body ->> '$.lastIndex' = 0`;
  const logged = list('source', "body ->> '$.via' = 'log'");
  const created = list('source', isEmptyStart);
  // If every member once started empty, only a start after the first election can have lost data.
  const emptied = logged.every((node) => created.includes(node))
    ? list('source', `${isEmptyStart} AND at_ns > (SELECT min(at_ns) FROM event WHERE kind = 'leader')`)
    : created;
  const nodes = list("body -> '$.nodes'", "kind = 'run-started'").flatMap((json): unknown =>
    JSON.parse(String(json)),
  );
  const holders = nodes.filter((node) => !emptied.includes(node));
  const isMajority = emptied.length > holders.length;
  const isAhead =
    list(
      'key',
      "body LIKE '%revision from follower must be less%' OR body LIKE '%revision % from member %, expected at most %'",
    ).length > 0;
  if (!isMajority && !isAhead) return;

  // A member that compares its data with a peer's names that peer, whichever of the two has kept its data.
  const peer = isMajority ? { peer: holders.length === 1 ? holders[0] : null } : {};
  const update = database.prepare('UPDATE event SET body = json_patch(body, ?) WHERE key = ?');
  for (const key of blamed) update.run(JSON.stringify({ about: 'diverged-data', ...peer }), key);
}
