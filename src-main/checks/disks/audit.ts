/**
 * Checks that every write acknowledged to a client is really on disk, without relying on the code that
 * acknowledged it. A write counts as lost unless a quorum of the final configuration stores it. A node stores
 * a write if its log has it at the acknowledged index or, after compaction, if its key-value state matches
 * the committed entries.
 */
import { createVoterConfiguration } from '../../consensus/configuration.ts';
import { KeyValueStore } from '../../consensus/kv/store.ts';
import type { Configuration, LogIndex, NodeId, OperationId } from '../../consensus/replica.ts';
import { readForcedChanges } from '../../trace/forced-changes.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { getDiscardedRangeEndNs } from '../../trace/reader/discarded-range.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import { ChosenLog } from './chosen-log.ts';
import { CommittedLog } from './committed-log.ts';
import { usedClientSessions, readProtocol, readRunQuorums } from '../../trace/run-row.ts';
import { hasBallots, getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { readDisk, type AuditedDisk } from './disk.ts';
import type { DiskAuditResult } from './audit-messages.ts';
import { formsQuorum } from '../../trace/model/quorums.ts';

interface AcknowledgedWrite {
  id: OperationId;
  log_index: LogIndex | null;
}

/** The result of comparing the disks with the committed entries. */
interface DiskComparison {
  /**
   * The nodes whose state does not match the committed entries up to their applied index, each with the
   * difference.
   */
  readonly flaws: ReadonlyMap<NodeId, string>;
  /** The nodes whose compacted log differs from the committed log. */
  readonly strays: ReadonlySet<NodeId>;
  /** Acknowledged writes that are not in the committed log at their acknowledged index. */
  readonly misplaced: Set<OperationId>;
}

/**
 * Audits the disks against a trace. `disks` are the folders of all nodes that ever ran, and none of them may
 * be running. Throws if a file cannot be read.
 */
export function auditDiskFolders(traceFile: string, disks: readonly string[]): DiskAuditResult {
  return auditDisks(traceFile, disks.map(readDisk));
}

/** Like {@link auditDiskFolders}, but for disks that have already been read. */
export function auditDisks(traceFile: string, read: readonly AuditedDisk[]): DiskAuditResult {
  const trace = openDatabase(traceFile, { readonly: true });
  try {
    // Outside a transaction, each of the many small reads would lock and unlock the file.
    trace.exec('BEGIN');
    const isWhole = getDiscardedRangeEndNs(trace) === 0;
    const { entry } = getVocabulary(readProtocol(trace));
    const forcedAt = readForcedChanges(trace).map(({ atNs }) => atNs);
    const { current, removed } = groupByCluster(trace, read, forcedAt);
    const compareDisks = (disks: readonly AuditedDisk[], beforeNs?: Nanoseconds): DiskComparison =>
      isWhole ? compareWithLog(trace, disks, entry, beforeNs) : compareWithEachOther(disks, entry);
    const compared = compareDisks(current);
    const flaws = new Map(compared.flaws);
    for (const [atNs, disks] of removed)
      for (const [node, flaw] of compareDisks(disks, atNs).flaws) flaws.set(node, flaw);
    const configuration = lastConfiguration(trace, forcedAt.at(-1) ?? 0);
    const quorum = readRunQuorums(trace).commit;
    const lost: DiskAuditResult['lost'] = [];
    let acknowledgedWrites = 0;
    // A forced new cluster may have discarded the acknowledged entry of a retry, but kept its first attempt.
    const isForced = forcedAt.length > 0;
    const keptAt = isForced ? findEntries(trace, compared.misplaced) : new Map<OperationId, LogIndex>();
    for (const id of keptAt.keys()) compared.misplaced.delete(id);
    const isDiscarded = ({ id }: AcknowledgedWrite): boolean => isForced && compared.misplaced.has(id);
    for (const { id, log_index: index } of writesIn(trace)) {
      acknowledgedWrites++;
      if (!isWhole) continue;
      const write = { id, log_index: keptAt.get(id) ?? index };
      const holders = current.filter((disk) => holds(disk, write, compared)).map(({ node }) => node);
      if (formsQuorum(configuration, quorum, (node) => holders.includes(node))) continue;
      const isUncertain = !isDiscarded(write) && current.some((disk) => mayHold(disk, write, compared));
      lost.push({
        operation: write.id,
        index: write.log_index,
        holders: holders.length,
        ...(isUncertain && { isUncertain }),
      });
    }
    const facts = read.map(({ node, snapshot, compacted, last, applied }) => {
      return { node, snapshot, compacted, last, applied, stateFlaw: flaws.get(node) ?? null };
    });
    return { isWhole, acknowledgedWrites, lost, configuration, disks: facts };
  } finally {
    trace.close();
  }
}

/**
 * Separates the disks of the last cluster from those that forced changes removed, which are listed by the time of the
 * change. A disk belongs to the cluster in which its node last ran.
 */
function groupByCluster(
  trace: SqliteDatabase,
  disks: readonly AuditedDisk[],
  forcedAt: readonly Nanoseconds[],
): { current: readonly AuditedDisk[]; removed: Map<Nanoseconds, AuditedDisk[]> } {
  const removed = new Map<Nanoseconds, AuditedDisk[]>();
  if (forcedAt.length === 0) return { current: disks, removed };
  const lastEvent = trace.prepare('SELECT max(at_ns) FROM event WHERE source = ?').pluck();
  const current = disks.filter((disk) => {
    const lastNs = lastEvent.get(disk.node) as Nanoseconds;
    const atNs = forcedAt.find((time) => time > lastNs);
    if (atNs !== undefined) removed.set(atNs, [...(removed.get(atNs) ?? []), disk]);
    return atNs === undefined;
  });
  return { current, removed };
}

/** Returns the index of each of the operations that is in the committed log. */
function findEntries(trace: SqliteDatabase, ids: ReadonlySet<OperationId>): Map<OperationId, LogIndex> {
  const found = new Map<OperationId, LogIndex>();
  for (const { id, index } of new CommittedLog(trace).entries())
    if (id !== undefined && ids.has(id) && !found.has(id)) found.set(id, index);
  return found;
}

function holds(
  disk: AuditedDisk,
  { id, log_index: index }: AcknowledgedWrite,
  { flaws, strays, misplaced }: DiskComparison,
): boolean {
  if (index === null) return false;
  if (index > disk.compacted) return disk.operationAt(index) === id;
  return !flaws.has(disk.node) && !strays.has(disk.node) && !misplaced.has(id);
}

/** A state that differs from the committed entries does not show which of the compacted writes it lacks. */
function mayHold(disk: AuditedDisk, write: AcknowledgedWrite, compared: DiskComparison): boolean {
  return !holds(disk, write, compared) && (write.log_index ?? Infinity) <= disk.compacted;
}

/**
 * Nodes that all applied a retried operation again do not differ, and the check `exactly-once` reports them. So if no
 * node ever recorded that it skipped a retry, the disks may also match a replay without client sessions.
 */
function compareWithLog(
  trace: SqliteDatabase,
  disks: readonly AuditedDisk[],
  place: string,
  beforeNs?: Nanoseconds,
): DiskComparison {
  const hasSessions = usedClientSessions(trace);
  const compared = compare(trace, disks, new KeyValueStore(hasSessions), place, beforeNs);
  if (!hasSessions || compared.flaws.size === 0 || hasSkippedRetries(trace)) return compared;
  const repeated = compare(trace, disks, new KeyValueStore(false), place, beforeNs);
  return repeated.flaws.size <= compared.flaws.size ? repeated : compared;
}

function hasSkippedRetries(trace: SqliteDatabase): boolean {
  const sql = "SELECT 1 FROM event WHERE kind = 'apply' AND json_array_length(body, '$.skipped') > 0 LIMIT 1";
  return trace.prepare(sql).get() !== undefined;
}

/**
 * Compares the disks with the committed entries in a single pass, because the entries of a long run do not
 * fit in memory.
 *
 * @param store An empty state, to which the entries are applied.
 * @param place The protocol's word for a log position, such as "entry" or "slot".
 */
function compare(
  trace: SqliteDatabase,
  disks: readonly AuditedDisk[],
  store: KeyValueStore,
  place: string,
  beforeNs?: Nanoseconds,
): DiskComparison {
  const log = hasBallots(readProtocol(trace)) ? new ChosenLog(trace) : new CommittedLog(trace, beforeNs);
  const flaws = new Map<NodeId, string>();
  const strays = new Set(disks.filter(({ compacted }) => compacted > log.lastIndex).map(({ node }) => node));
  const misplaced = new Set<OperationId>();
  const writes = writesIn(trace, 'ORDER BY log_index')[Symbol.iterator]();
  let write = writes.next();
  let hash = EMPTY_LOG_HASH;
  const lookAt = (index: LogIndex, id: OperationId | undefined): void => {
    for (; !write.done && (write.value.log_index ?? 0) <= index; write = writes.next())
      if (write.value.log_index !== index || write.value.id !== id) misplaced.add(write.value.id);
    for (const { node, applied, pairs, compacted, compactedHash } of disks) {
      if (compacted === index && compactedHash !== hash) strays.add(node);
      const flaw = applied === index ? difference(pairs, store.pairs) : undefined;
      if (flaw !== undefined) flaws.set(node, `the state of ${node} at ${place} ${applied}: ${flaw}`);
    }
  };
  lookAt(0, undefined);
  for (const entry of log.entries()) {
    ({ hash } = entry);
    store.apply(entry);
    lookAt(entry.index, entry.id);
  }
  for (; !write.done; write = writes.next()) misplaced.add(write.value.id);
  return { flaws, strays, misplaced };
}

/** Compares the disks with each other. Nodes with the same applied index must have the same state. */
function compareWithEachOther(disks: readonly AuditedDisk[], place: string): DiskComparison {
  const flaws = new Map<NodeId, string>();
  const byApplied = new Map<LogIndex, AuditedDisk>();
  for (const disk of disks) {
    const { node, applied, pairs } = disk;
    const other = byApplied.get(applied) ?? disk;
    byApplied.set(applied, other);
    const flaw = difference(pairs, other.pairs);
    if (flaw !== undefined)
      flaws.set(
        node,
        `the state of ${node} at ${place} ${applied} differs from the state of ${other.node}: ${flaw}`,
      );
  }
  return { flaws, strays: new Set(), misplaced: new Set() };
}

function difference(
  held: ReadonlyMap<string, string>,
  expected: ReadonlyMap<string, string>,
): string | undefined {
  for (const [key, value] of expected) {
    if (held.get(key) !== value) return `${key} holds ${shown(held.get(key))} instead of ${shown(value)}`;
  }
  for (const [key, value] of held) {
    if (!expected.has(key)) return `${key} holds ${shown(value)} instead of nothing`;
  }
  return undefined;
}

function shown(value: string | undefined): string {
  if (value === undefined) return 'nothing';
  return value.length <= 40 ? `"${value}"` : `"${value.slice(0, 39)}…"`;
}

function writesIn(trace: SqliteDatabase, order = ''): Iterable<AcknowledgedWrite> {
  return trace
    .prepare(
      `SELECT id, log_index FROM operation WHERE outcome = 'ok' AND call IN ('put', 'delete', 'cas') ${order}`,
    )
    .iterate() as Iterable<AcknowledgedWrite>;
}

/** Returns the last committed configuration, or the run's initial nodes if none was committed. `fromNs` is the time of the last forced change. */
function lastConfiguration(trace: SqliteDatabase, fromNs: Nanoseconds): Configuration {
  const committed = trace
    .prepare(
      `SELECT body ->> '$.configuration' FROM event WHERE kind = 'configuration' AND at_ns >= ?
         AND (body ->> '$.stage' = 'committed' OR body ->> '$.forced')
       ORDER BY CAST(body ->> '$.index' AS INTEGER) DESC LIMIT 1`,
    )
    .pluck()
    .get(fromNs) as string | undefined;
  if (committed !== undefined) return JSON.parse(committed) as Configuration;
  return createVoterConfiguration(
    JSON.parse(trace.prepare('SELECT nodes FROM run').pluck().get() as string) as NodeId[],
  );
}
