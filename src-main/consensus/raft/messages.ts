/**
 * The Raft message types and their validation: the four messages of Figure 2, InstallSnapshot (Figure 13),
 * and the dissertation's PreVote (§9.6), TimeoutNow (§3.10) and ReadIndex (§6.4).
 */
import type {
  ChainHash,
  Configuration,
  Entry,
  LogIndex,
  Message,
  NodeId,
  StorageId,
  Term,
} from '../replica.ts';
import { validateConfiguration } from '../configuration.ts';

/** The body of RequestVote and PreVote. A PreVote carries the term that the pre-candidate would enter. */
export interface RequestVoteBody {
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /**
   * Set if the leader requested this election, so that voters ignore leader stickiness (dissertation §4.2.3).
   */
  readonly transfer?: true;
  /** The candidate's priority. Defaults to 0. */
  readonly priority?: number;
  /**
   * The voter's disk id, as recorded in the candidate's configuration. A voter with a different disk denies
   * the vote. If absent, any disk is allowed.
   */
  readonly disk?: StorageId;
}

export interface RequestVoteReplyBody {
  readonly granted: boolean;
  /** A human-readable reason for a rejection. */
  readonly reason?: string;
}

export interface AppendEntriesBody {
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  /** Consecutive entries after `prevLogIndex`. Empty in a heartbeat. */
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
  /** The number of the leader's latest round of heartbeats. The reply echoes it. */
  readonly round: number;
}

export interface AppendEntriesReplyBody {
  readonly success: boolean;
  /** The `prevLogIndex` of the request that this message replies to. */
  readonly prevLogIndex: LogIndex;
  /** The follower's durable log matches the leader's up to this index. 0 in a rejection. */
  readonly matchIndex: LogIndex;
  /** The heartbeat round number copied from the request, or 0 if the request is from an earlier term. */
  readonly round: number;
  /**
   * Where the leader should retry: the first entry of `conflictTerm`, or the index after the end of the
   * follower's log if that is too short.
   */
  readonly conflictIndex?: LogIndex;
  /** The term that the follower has at `prevLogIndex` instead of `prevLogTerm`. */
  readonly conflictTerm?: Term;
  /** The id of the follower's disk, which lets the leader detect that the disk was replaced. */
  readonly disk?: StorageId;
  /** A human-readable reason for a rejection. */
  readonly reason?: string;
}

/** Sent during a leadership transfer. It tells the target to start an election immediately. */
type TimeoutNowBody = Readonly<Record<string, never>>;

/** One chunk of a snapshot (Figure 13). */
export interface InstallSnapshotBody {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly hash: ChainHash;
  readonly configuration: Configuration;
  /** The byte offset of `data` in the snapshot. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** The size of the whole snapshot in bytes. */
  readonly total: number;
  readonly round: number;
}

export interface InstallSnapshotReplyBody {
  readonly lastIndex: LogIndex;
  /** The `offset` of the chunk that this message replies to. */
  readonly offset: number;
  /** The next offset that the follower needs, or `total` once everything has arrived. */
  readonly next: number;
  /** True if the follower's log or snapshot durably holds everything up to `lastIndex`. */
  readonly installed: boolean;
  readonly round: number;
  /** The id of the follower's disk, which lets the leader detect that the disk was replaced. */
  readonly disk?: StorageId;
  /** A human-readable reason for a rejection. */
  readonly reason?: string;
}

/** A follower's request for the leader's commit index, which it needs to serve reads. */
export interface ReadIndexBody {
  /** The request id, chosen by the follower. */
  readonly context: number;
}

export interface ReadIndexReplyBody {
  readonly context: number;
  /**
   * The index that the follower must apply before it serves the reads, or null if the request was rejected.
   */
  readonly index: LogIndex | null;
  readonly reason?: string;
}

interface Envelope<Type extends string, Body extends object> {
  readonly type: Type;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly body: Body;
}

export type RequestVote = Envelope<'RequestVote', RequestVoteBody>;
export type RequestVoteReply = Envelope<'RequestVoteReply', RequestVoteReplyBody>;
export type PreVote = Envelope<'PreVote', RequestVoteBody>;
export type PreVoteReply = Envelope<'PreVoteReply', RequestVoteReplyBody>;
export type AppendEntries = Envelope<'AppendEntries', AppendEntriesBody>;
export type AppendEntriesReply = Envelope<'AppendEntriesReply', AppendEntriesReplyBody>;
export type TimeoutNow = Envelope<'TimeoutNow', TimeoutNowBody>;
export type InstallSnapshot = Envelope<'InstallSnapshot', InstallSnapshotBody>;
export type InstallSnapshotReply = Envelope<'InstallSnapshotReply', InstallSnapshotReplyBody>;
export type ReadIndex = Envelope<'ReadIndex', ReadIndexBody>;
export type ReadIndexReply = Envelope<'ReadIndexReply', ReadIndexReplyBody>;
export type RaftMessage =
  | RequestVote
  | RequestVoteReply
  | PreVote
  | PreVoteReply
  | AppendEntries
  | AppendEntriesReply
  | TimeoutNow
  | InstallSnapshot
  | InstallSnapshotReply
  | ReadIndex
  | ReadIndexReply;

type Fields = { readonly [field: string]: unknown };

/**
 * Returns the message, without copying it, if it is a valid Raft message. Otherwise, returns an error
 * message.
 */
export function parseRaftMessage(message: Message): RaftMessage | string {
  const { type, term, body } = message;
  if (typeof type !== 'string') return `${formatValue(type)} is not a Raft message`;
  // Term 0 is valid only in a PreVoteReply, because a node that is still in term 0 can reject a PreVote.
  if (!isNonNegativeInteger(term) || (term === 0 && type !== 'PreVoteReply'))
    return `${formatValue(term)} is not a valid term`;
  if (typeof body !== 'object' || body === null) return `malformed ${type}`;
  const flaw = validateBody(type, term, body as Fields);
  return flaw ?? (message as RaftMessage);
}

function validateBody(type: string, term: Term, fields: Fields): string | undefined {
  switch (type) {
    case 'AppendEntries':
      return validateAppendEntries(term, fields);
    case 'AppendEntriesReply':
      return validateAppendEntriesReply(fields);
    case 'RequestVote':
    case 'PreVote':
      return validateRequestVote(type, fields);
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return typeof fields['granted'] === 'boolean' ? undefined : `malformed ${type}`;
    case 'TimeoutNow':
      return undefined;
    case 'InstallSnapshot':
      return validateInstallSnapshot(fields);
    case 'InstallSnapshotReply':
      return validateInstallSnapshotReply(fields);
    case 'ReadIndex':
      return isNonNegativeInteger(fields['context']) ? undefined : 'malformed ReadIndex';
    case 'ReadIndexReply': {
      const { context, index } = fields;
      return isNonNegativeInteger(context) && (index === null || isNonNegativeInteger(index))
        ? undefined
        : 'malformed ReadIndexReply';
    }
    default:
      return `${type} is not a Raft message`;
  }
}

function validateRequestVote(type: string, fields: Fields): string | undefined {
  const { lastLogIndex, lastLogTerm, transfer, priority, disk } = fields;
  const sound =
    isNonNegativeInteger(lastLogIndex) &&
    isNonNegativeInteger(lastLogTerm) &&
    (transfer === undefined || transfer === true) &&
    (priority === undefined || Number.isSafeInteger(priority)) &&
    (disk === undefined || typeof disk === 'string');
  return sound ? undefined : `malformed ${type}`;
}

function validateAppendEntriesReply(fields: Fields): string | undefined {
  const { success, prevLogIndex, matchIndex, round, conflictIndex, conflictTerm, disk } = fields;
  if (
    typeof success !== 'boolean' ||
    !isNonNegativeInteger(prevLogIndex) ||
    !isNonNegativeInteger(matchIndex) ||
    !isNonNegativeInteger(round)
  )
    return 'malformed AppendEntriesReply';
  if (conflictIndex !== undefined && !isNonNegativeInteger(conflictIndex)) return 'malformed conflictIndex';
  if (conflictTerm !== undefined && !isNonNegativeInteger(conflictTerm)) return 'malformed conflictTerm';
  if (disk !== undefined && typeof disk !== 'string') return 'malformed disk';
  return undefined;
}

function validateAppendEntries(leaderTerm: Term, fields: Fields): string | undefined {
  const { prevLogIndex, prevLogTerm, leaderCommit, entries, round } = fields;
  if (
    !isNonNegativeInteger(prevLogIndex) ||
    !isNonNegativeInteger(prevLogTerm) ||
    !isNonNegativeInteger(leaderCommit) ||
    !isNonNegativeInteger(round) ||
    !Array.isArray(entries)
  )
    return 'malformed AppendEntries';
  if (prevLogTerm > leaderTerm || (prevLogIndex === 0) !== (prevLogTerm === 0))
    return `the previous entry ${prevLogIndex} cannot have term ${prevLogTerm}`;
  let index = prevLogIndex;
  let term = prevLogTerm;
  for (const entry of entries as readonly (Partial<Entry> | null)[]) {
    index += 1;
    if (typeof entry !== 'object' || entry === null) return `entry ${index} is malformed`;
    if (entry.index !== index) return `expected entry ${index}, but its index is ${formatValue(entry.index)}`;
    if (!isNonNegativeInteger(entry.term) || entry.term < term || entry.term > leaderTerm)
      return `entry ${index} has the invalid term ${formatValue(entry.term)} after term ${term}`;
    if (!isEntryKind(entry.kind) || typeof entry.data !== 'string') return `entry ${index} is malformed`;
    if (entry.id !== undefined && typeof entry.id !== 'string') return `entry ${index} has a malformed id`;
    if (entry.kind === 'configuration') {
      const flaw = validateConfiguration(entry.data);
      if (flaw !== undefined) return `entry ${index} has an invalid configuration: ${flaw}`;
    }
    term = entry.term;
  }
  return undefined;
}

function validateInstallSnapshot(fields: Fields): string | undefined {
  const { lastIndex, lastTerm, hash, configuration, offset, data, total, round } = fields;
  const sound =
    isNonNegativeInteger(lastIndex) &&
    lastIndex > 0 &&
    isNonNegativeInteger(lastTerm) &&
    isNonNegativeInteger(hash) &&
    isNonNegativeInteger(offset) &&
    isNonNegativeInteger(total) &&
    isNonNegativeInteger(round) &&
    data instanceof Uint8Array &&
    offset + data.length <= total;
  if (!sound) return 'malformed InstallSnapshot';
  const flaw = validateConfiguration(configuration);
  return flaw === undefined ? undefined : `the snapshot has an invalid configuration: ${flaw}`;
}

function validateInstallSnapshotReply(fields: Fields): string | undefined {
  const { lastIndex, offset, next, installed, round, disk } = fields;
  const sound =
    isNonNegativeInteger(lastIndex) &&
    isNonNegativeInteger(offset) &&
    isNonNegativeInteger(next) &&
    typeof installed === 'boolean' &&
    isNonNegativeInteger(round) &&
    (disk === undefined || typeof disk === 'string');
  return sound ? undefined : 'malformed InstallSnapshotReply';
}

/** Formats an unexpected value for an error message. */
function formatValue(value: unknown): string {
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

export function isEntryKind(kind: unknown): kind is Entry['kind'] {
  return kind === 'command' || kind === 'no-op' || kind === 'configuration';
}

export function isNonNegativeInteger(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}
