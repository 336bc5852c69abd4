/** Reads and validates the state that a replica persisted before it restarted (see `persistence.ts`). */
import type { ChainHash, Entry, NodeId, StorageRow, SnapshotMetadata, Term } from '../replica.ts';
import { readConfiguration } from '../configuration.ts';
import type { LogStart } from '../status.ts';
import type { RaftLog } from './log.ts';
import { isEntryKind, isNonNegativeInteger } from './messages.ts';

interface RestoredReplica {
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly snapshot: SnapshotMetadata | null;
}

interface SnapshotRow extends SnapshotMetadata {
  readonly start: LogStart;
}

/**
 * Loads the persisted entries into `log`, and returns the term, vote and snapshot metadata. An empty disk
 * gives term 0. The rows may be in any order.
 *
 * @throws Error that names the row if one is missing, is malformed or breaks the hash chain.
 */
export function restoreReplica(rows: readonly StorageRow[], log: RaftLog): RestoredReplica {
  let meta: { term: Term; votedFor: NodeId | null } = { term: 0, votedFor: null };
  let snapshot: SnapshotRow | null = null;
  const logRows: StorageRow[] = [];
  for (const row of rows) {
    if (row.space === 'log') logRows.push(row);
    else if (row.space === 'meta' && row.key === 0) meta = readMeta(row.value);
    else if (row.space === 'snapshot' && row.key === 0) snapshot = readSnapshot(row.value);
    else throw new Error(`Row ${row.space}/${row.key} is not a Raft row`);
  }
  if (snapshot !== null) log.restartAt(snapshot.start);
  logRows.sort((left, right) => left.key - right.key);
  for (const row of logRows) restoreEntry(row, log);
  assertConsistent(meta.term, snapshot, log);
  return { ...meta, snapshot: snapshot === null ? null : withoutStart(snapshot) };
}

function assertConsistent(term: Term, snapshot: SnapshotRow | null, log: RaftLog): void {
  if (log.lastTerm > term)
    throw new Error(`Row meta/0 holds term ${term}, but the log has an entry from term ${log.lastTerm}`);
  if (snapshot === null) return;
  const { index, hash } = snapshot;
  if (index > log.lastIndex)
    throw new Error(`Row log/${log.lastIndex + 1} is missing: the snapshot is at entry ${index}`);
  if (log.hashAt(index) !== hash)
    throw new Error(`Row snapshot/0 does not match the log: their chain hashes differ at entry ${index}`);
}

function withoutStart({ index, term, hash, configuration }: SnapshotRow): SnapshotMetadata {
  return { index, term, hash, configuration };
}

function readMeta(value: unknown): { term: Term; votedFor: NodeId | null } {
  const { term, votedFor } = fieldsOf(value, 'meta/0');
  if (!isNonNegativeInteger(term) || (votedFor !== null && typeof votedFor !== 'string'))
    throw new Error('Row meta/0 is malformed: it needs a term and a votedFor');
  return { term, votedFor };
}

function readSnapshot(value: unknown): SnapshotRow {
  const { index, term, hash, configuration, start } = fieldsOf(value, 'snapshot/0');
  const from = fieldsOf(start, 'snapshot/0');
  const sound =
    isNonNegativeInteger(index) &&
    isNonNegativeInteger(term) &&
    isNonNegativeInteger(hash) &&
    isNonNegativeInteger(from['index']) &&
    isNonNegativeInteger(from['term']) &&
    isNonNegativeInteger(from['hash']) &&
    from['index'] <= index;
  if (!sound)
    throw new Error('Row snapshot/0 is malformed: it needs index, term, hash and the start of the log');
  const known = { index: from['index'], term: from['term'], hash: from['hash'] } as LogStart;
  return { index, term, hash, configuration: readConfiguration(configuration), start: known };
}

function restoreEntry(row: StorageRow, log: RaftLog): void {
  const name = `log/${row.key}`;
  const index = log.lastIndex + 1;
  if (row.key !== index) throw new Error(`Row log/${index} is missing: the next row is ${name}`);
  const { term, kind, data, id, hash } = fieldsOf(row.value, name);
  const typed =
    isNonNegativeInteger(term) &&
    term > 0 &&
    isEntryKind(kind) &&
    typeof data === 'string' &&
    (id === undefined || typeof id === 'string');
  if (!typed || term < log.lastTerm) throw new Error(`Row ${name} is malformed`);
  const entry: Entry = id === undefined ? { index, term, kind, data } : { index, term, kind, data, id };
  const found: ChainHash = log.append(entry);
  if (found !== hash)
    throw new Error(`Row ${name} does not follow from the earlier entries: its chain hash does not match`);
}

function fieldsOf(value: unknown, name: string): { readonly [field: string]: unknown } {
  if (typeof value !== 'object' || value === null)
    throw new Error(`Row ${name} is malformed: it is not an object`);
  return value as { readonly [field: string]: unknown };
}
