/**
 * Writes the persistent state of a Raft replica (§5.1, Figure 2: currentTerm, votedFor, log[]; §7: snapshot
 * metadata) and tracks when it becomes durable. `restore.ts` reads it back.
 *
 * - `meta/0`: `{ term, votedFor }`.
 * - `log/<index>`: `{ term, kind, data, id?, hash }`.
 * - `snapshot/0`: the metadata of the latest snapshot, with the entry just before the log in `start`.
 */
import type {
  Entry,
  LogIndex,
  OperationId,
  PersistRequest,
  PersistRequestId,
  SnapshotMetadata,
} from '../replica.ts';
import { invariant } from '../invariant.ts';
import { takePendingRowChanges } from '../effect-buffer.ts';
import { rollBackConfigurations } from './membership.ts';
import type { RaftState } from './state.ts';

/** Appends an entry to the in-memory log and queues it to be written to disk. */
export function appendEntry(raft: RaftState, entry: Entry): void {
  const hash = raft.log.append(entry);
  const { term, kind, data, id } = entry;
  const value = id === undefined ? { term, kind, data, hash } : { term, kind, data, id, hash };
  raft.out.puts.push({ space: 'log', key: entry.index, value });
}

/**
 * Records in the trace that entries from `first` to the end of the log were appended, all in one term.
 * `entries` holds their contents, and is passed only on the node that created them.
 */
export function recordAppendedEntries(
  { log, out }: RaftState,
  first: LogIndex,
  entries?: readonly { readonly id?: OperationId; readonly data: string }[],
): void {
  const { lastIndex: last, lastTerm: term } = log;
  const appended = { kind: 'append', first, last, term, hash: log.hashAt(last) } as const;
  out.transitions.push(entries === undefined ? appended : { ...appended, entries });
}

/** Removes entry `first` and all later entries, in memory and on disk. */
export function truncateLog(raft: RaftState, first: LogIndex, reason: string): void {
  invariant(
    raft.role !== 'leader',
    'a leader never removes entries from its own log (Leader Append-Only, §5.3)',
  );
  invariant(first > raft.commitIndex, 'a committed entry is never removed (Leader Completeness, §5.4)');
  dropEntriesFrom(raft, first, reason);
  rollBackConfigurations(raft, first);
}

/** Truncates the log, and ensures that writes in flight do not mark the removed indexes as durable. */
export function dropEntriesFrom(raft: RaftState, first: LogIndex, reason: string): void {
  const last = raft.log.lastIndex;
  raft.out.transitions.push({ kind: 'truncate', first, last, reason });
  raft.out.deletes.push({ space: 'log', from: first, to: last });
  raft.log.truncateFrom(first);
  raft.durableIndex = Math.min(raft.durableIndex, first - 1);
  for (const pending of raft.pendingPersists) pending.durableTo = Math.min(pending.durableTo, first - 1);
}

/** Persists the new snapshot's metadata and deletes the entries up to `to` in the same write. */
export function compactLog(raft: RaftState, to: LogIndex): void {
  const { start } = raft.log;
  if (to > start.index) {
    raft.log.compactTo(to);
    raft.out.deletes.push({ space: 'log', from: start.index + 1, to });
    raft.out.transitions.push({ kind: 'compact', to, term: raft.log.start.term });
    forgetConfigurations(raft);
  }
  putSnapshot(raft);
}

/** Discards the configurations that are older than the snapshot's. */
function forgetConfigurations({ configurations, snapshot }: RaftState): void {
  const upTo = snapshot?.index ?? 0;
  while (configurations.length > 1 && configurations[1]!.index <= upTo) configurations.shift();
}

/** Replaces the whole log with a snapshot from the leader, in one write. */
export function replaceLogWithSnapshot(raft: RaftState, mark: SnapshotMetadata): void {
  const { start, lastIndex } = raft.log;
  if (lastIndex > start.index) raft.out.deletes.push({ space: 'log', from: start.index + 1, to: lastIndex });
  raft.log.restartAt(mark);
  raft.durableIndex = 0;
  for (const pending of raft.pendingPersists) pending.durableTo = 0;
  // Also drop the entries that were queued for writing, because the snapshot replaces them.
  raft.out.puts.length = 0;
  putSnapshot(raft);
}

function putSnapshot(raft: RaftState): void {
  const { snapshot } = raft;
  invariant(snapshot !== null, 'a snapshot exists when its metadata is written');
  raft.out.puts.push({ space: 'snapshot', key: 0, value: { ...snapshot, start: raft.log.start } });
}

/**
 * Returns the disk write that results from handling the current input, or undefined if nothing needs to be
 * written.
 */
export function takePersistRequest(raft: RaftState): PersistRequest | undefined {
  const { metaChanged, out } = raft;
  if (!metaChanged && out.deletes.length === 0 && out.puts.length === 0) return undefined;
  raft.metaChanged = false;
  if (metaChanged)
    out.puts.push({ space: 'meta', key: 0, value: { term: raft.term, votedFor: raft.votedFor } });
  raft.lastPersistId += 1;
  if (raft.pendingPersists.length === 0) raft.writeBeganAt = raft.now;
  raft.pendingPersists.push({
    id: raft.lastPersistId,
    durableTo: raft.log.lastIndex,
    ownVoteInTerm: metaChanged && raft.votedFor === raft.id ? raft.term : 0,
    hasMeta: metaChanged,
  });
  const request = { id: raft.lastPersistId, ...takePendingRowChanges(out) };
  const syncs =
    metaChanged && raft.votedFor !== null ? raft.options.syncsPerVote : raft.options.syncsPerAppend;
  return syncs > 1 ? { ...request, syncs } : request;
}

/**
 * Marks write `id` and all earlier writes as durable.
 *
 * @returns True if this made the replica's vote for itself in the current term durable.
 */
export function markPersisted(raft: RaftState, id: PersistRequestId): boolean {
  invariant(id <= raft.lastPersistId, 'only requested writes are reported as durable');
  raft.writeBeganAt = raft.now;
  let ownVote = false;
  let pending = raft.pendingPersists[0];
  while (pending !== undefined && pending.id <= id) {
    raft.durableIndex = Math.max(raft.durableIndex, pending.durableTo);
    ownVote ||= pending.ownVoteInTerm === raft.term;
    raft.pendingPersists.shift();
    pending = raft.pendingPersists[0];
  }
  return ownVote;
}
