/** Reads the overview of a run with many Raft groups. Replay pages run this code, so it must not load the native SQLite. */
import { GROUP_CHANGES_MAX, parseGroupOverview } from '../model/group-schema.ts';
import { GROUPS_MAX, type GroupOverview, type GroupTally } from '../model/groups.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { parseStoredJson } from '../stored-json.ts';

/**
 * Returns the overview of a trace, or null if its run had one group.
 *
 * @throws If the tables do not hold a valid overview.
 */
export function readGroupOverview(database: SqliteDatabase): GroupOverview | null {
  const groups = selectGroups(database);
  if (groups === undefined) return null;
  return parseGroupOverview({
    ...groups,
    countsStalls: select(database, "SELECT 1 FROM coverage WHERE aspect = 'rangeStalls'", 1).length > 0,
    changes: select(
      database,
      'SELECT group_id AS "group", at_ns AS atNs, leader, asleep FROM group_change ORDER BY key',
      GROUP_CHANGES_MAX,
    ).map((row) => ({ ...row, isAsleep: row['asleep'] === 1 })),
    nodeChanges: select(
      database,
      'SELECT node, at_ns AS atNs, status FROM group_node_change ORDER BY key',
      GROUP_CHANGES_MAX,
    ),
  });
}

/** Like {@link readGroupOverview}, but does not read the changes. Returns undefined if the run had one group. */
export function readGroupTally(database: SqliteDatabase): GroupTally | undefined {
  const stored = selectGroups(database);
  if (stored === undefined) return undefined;
  const { selected, groups, nodes } = parseGroupOverview({ ...stored, changes: [], nodeChanges: [] });
  return {
    count: groups.length,
    nodes: nodes.length,
    selected,
    violated: groups.filter(({ violations }) => (violations ?? 0) > 0).map(({ id }) => id),
    unchecked: groups.filter(({ violations }) => violations === null).map(({ id }) => id),
  };
}

function selectGroups(database: SqliteDatabase): object | undefined {
  const [run] = select(database, 'SELECT selected, nodes, end_ns AS endNs FROM group_run', 1);
  return (
    run && {
      ...run,
      nodes: parseStoredJson(run['nodes']),
      groups: select(
        database,
        'SELECT id, start_key AS startKey, members, violations FROM raft_group ORDER BY id',
        GROUPS_MAX,
      ).map((row) => ({ ...row, members: parseStoredJson(row['members']) })),
    }
  );
}

/** Reads one row more than `rowsMax`, so that validation rejects a table that is too long. */
function select(database: SqliteDatabase, sql: string, rowsMax: number): Record<string, unknown>[] {
  return database.prepare(`${sql} LIMIT ?`).all(rowsMax + 1) as Record<string, unknown>[];
}
