/** Writes the tables that hold the overview of a run with many Raft groups. */
import { parseGroupOverview } from './model/group-schema.ts';
import type { GroupOverview } from './model/groups.ts';
import { enableFullSync, openDatabase, type SqliteDatabase } from './sqlite.ts';

/**
 * Adds the overview to a finished trace that does not have one yet.
 *
 * @throws If the overview is invalid or too large, or the file cannot be written.
 */
export function storeGroupOverview(traceFile: string, overview: GroupOverview): void {
  const valid = parseGroupOverview(overview);
  const database = openDatabase(traceFile);
  try {
    enableFullSync(database);
    database.transaction(() => insertGroupOverview(database, valid))();
  } finally {
    database.close();
  }
}

function insertGroupOverview(database: SqliteDatabase, overview: GroupOverview): void {
  database
    .prepare('INSERT INTO group_run (id, selected, nodes, end_ns) VALUES (1, ?, ?, ?)')
    .run(overview.selected, JSON.stringify(overview.nodes), overview.endNs);
  const addGroup = database.prepare(
    'INSERT INTO raft_group (id, start_key, members, violations) VALUES (?, ?, ?, ?)',
  );
  for (const { id, startKey, members, violations } of overview.groups)
    addGroup.run(id, startKey, JSON.stringify(members), violations);
  replaceGroupChanges(database, overview.changes);
  if (overview.countsStalls)
    database.exec("INSERT INTO coverage (aspect, extent) VALUES ('rangeStalls', 'full')");
  const addNodeChange = database.prepare(
    'INSERT INTO group_node_change (node, at_ns, status) VALUES (?, ?, ?)',
  );
  for (const { node, atNs, status } of overview.nodeChanges) addNodeChange.run(node, atNs, status);
}

export function replaceGroupChanges(database: SqliteDatabase, changes: GroupOverview['changes']): void {
  database.exec('DELETE FROM group_change');
  const addChange = database.prepare(
    'INSERT INTO group_change (group_id, at_ns, leader, asleep) VALUES (?, ?, ?, ?)',
  );
  for (const { group, atNs, leader, isAsleep } of changes)
    addChange.run(group, atNs, leader, Number(isAsleep));
}
