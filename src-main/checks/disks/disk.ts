/** Reads a node's databases independently of the code that wrote them. The node must be down. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import type { ChainHash, Entry, LogIndex, NodeId, OperationId } from '../../consensus/replica.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';

export interface AuditedDisk {
  readonly node: NodeId;
  readonly snapshot: LogIndex | null;
  /** The last entry removed by compaction. */
  readonly compacted: LogIndex;
  readonly last: LogIndex;
  /** The cumulative hash of the log up to `compacted`. */
  readonly compactedHash: ChainHash;
  /** Returns the operation id of the entry at an index, if there is one. */
  operationAt(index: LogIndex): OperationId | undefined;
  readonly applied: LogIndex;
  readonly pairs: ReadonlyMap<string, string>;
}

/**
 * Reads a node's disk. A node that never created its files is treated as empty. Throws if a file cannot be
 * read.
 */
export function readDisk(folder: string): AuditedDisk {
  const log = readFile(path.join(folder, 'log.db'), readLog) ?? {
    snapshot: null,
    start: LOG_START,
    rows: [],
  };
  const state = readFile(path.join(folder, 'state.db'), readState) ?? { applied: 0, pairs: new Map() };
  return createAuditedDisk(path.basename(folder), log, state);
}

/** Combines a node's log and key-value state into the object that the audit checks. */
export function createAuditedDisk(
  node: NodeId,
  log: LogDatabaseContents,
  state: StateDatabaseContents,
): AuditedDisk {
  const compacted = log.start.index;
  const held: (OperationId | undefined)[] = [];
  for (const { index, value } of log.rows) held[index - compacted - 1] = value.id;
  return {
    node,
    snapshot: log.snapshot,
    compacted,
    last: compacted + held.length,
    compactedHash: log.start.hash,
    operationAt: (index) => held[index - compacted - 1],
    ...state,
  };
}

const LOG_START = { index: 0, hash: EMPTY_LOG_HASH };

export interface LogDatabaseContents {
  readonly snapshot: LogIndex | null;
  readonly start: { readonly index: LogIndex; readonly hash: ChainHash };
  readonly rows: readonly { readonly index: LogIndex; readonly value: Omit<Entry, 'index'> }[];
}

interface StateDatabaseContents {
  readonly applied: LogIndex;
  readonly pairs: ReadonlyMap<string, string>;
}

function readLog(log: SqliteDatabase): LogDatabaseContents {
  const mark = log.prepare('SELECT value FROM snapshot WHERE key = 0').pluck().get() as string | undefined;
  const found = log.prepare('SELECT key, value FROM log ORDER BY key').raw().all();
  const rows = (found as [LogIndex, string][]).map(([key, value]) => ({
    index: key,
    value: JSON.parse(value) as Omit<Entry, 'index'>,
  }));
  if (mark === undefined) return { snapshot: null, start: LOG_START, rows };
  const { index, start } = JSON.parse(mark) as { index: LogIndex; start: LogDatabaseContents['start'] };
  return { snapshot: index, start, rows };
}

function readState(state: SqliteDatabase): StateDatabaseContents {
  const applied = state.prepare('SELECT position FROM applied').pluck().get() as number;
  return {
    applied,
    pairs: new Map(state.prepare('SELECT key, value FROM pair').raw().all() as [string, string][]),
  };
}

function readFile<T>(file: string, read: (database: SqliteDatabase) => T): T | undefined {
  if (!existsSync(file)) return undefined;
  const database = openDatabase(file);
  try {
    const tables = database.prepare('SELECT count(*) FROM sqlite_schema').pluck().get();
    return tables === 0 ? undefined : read(database);
  } finally {
    database.close();
  }
}
