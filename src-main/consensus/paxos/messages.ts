/**
 * The Paxos message types and their validation. A message's `term` field holds the ballot that it refers to.
 * In catch-up messages, it holds the sender's promised ballot.
 */
import { validateConfiguration } from '../configuration.ts';
import type { ChainHash, Configuration, Entry, LogIndex, Message, Term } from '../replica.ts';

/**
 * The maximum number of slots by which the log may extend past its chosen prefix. A leader keeps fewer slots
 * than this in flight, so only a badly lagging node reaches the limit. That node must catch up before it
 * accepts more values.
 */
export const MAX_SLOTS_PAST_CHOSEN_PREFIX = 1_000_000;

/** A value and the ballot in which the sender last accepted it. */
export interface AcceptedEntry extends Entry {
  readonly ballot: Term;
}

/** An inclusive range of log slots. */
export type SlotRange = readonly [first: LogIndex, last: LogIndex];

/** Phase 1a: requests a promise for all slots from `from` onwards, or only up to `to` if it is set. */
interface PrepareBody {
  readonly from: LogIndex;
  readonly to?: LogIndex;
  /** Set if an operator requested the ballot, so that acceptors ignore leader stickiness unless it protects a lease. */
  readonly forced?: true;
}

/** Phase 1b: reports the values accepted from slot `from` onwards. */
export interface PromiseBody {
  /** The first slot requested, copied from the Prepare. */
  readonly from: LogIndex;
  /** The accepted values, in slot order. An omitted slot was never accepted or has been compacted. */
  readonly entries: readonly AcceptedEntry[];
  /**
   * All slots up to this index are chosen. The receiver may use this index to mark only the entries in this
   * message as chosen, not those from earlier parts of a multi-part promise.
   */
  readonly chosenTo: LogIndex;
  /** Set if more values remain. The proposer requests the next part from this slot. */
  readonly next?: LogIndex;
}

/** Phase 2a: asks an acceptor to accept values. */
interface AcceptBody {
  /** The values to accept, in slot order. */
  readonly entries: readonly Entry[];
  readonly chosenTo: LogIndex;
  /** The number of the leader's latest round of heartbeats. The reply echoes it. */
  readonly round: number;
}

/** Phase 2b: acknowledges the slots that an acceptor has accepted. */
interface AcceptedBody {
  readonly slots: readonly SlotRange[];
  readonly round: number;
  /**
   * The slot up to which the sender knows all values to be chosen. Set only if it left slots out of this
   * reply because it has compacted them.
   */
  readonly chosenTo?: LogIndex;
}

interface RejectBody {
  /** The type of the rejected message. */
  readonly what: string;
  /** The highest ballot that the sender has promised. */
  readonly promised: Term;
  readonly reason: string;
  /** Set if a changed rule refused a ballot that is not lower than the promise. */
  readonly byRule?: true;
}

interface HeartbeatBody {
  readonly chosenTo: LogIndex;
  readonly round: number;
}

interface HeartbeatReplyBody {
  readonly round: number;
}

/** Requests the chosen values from slot `from` onwards. */
interface LearnRequestBody {
  readonly from: LogIndex;
}

interface ChosenMessageBody {
  /** The chosen values of consecutive slots, without gaps. */
  readonly entries: readonly AcceptedEntry[];
  readonly chosenTo: LogIndex;
}

/** One chunk of a snapshot, sent to a node that requested compacted slots. */
interface InstallSnapshotBody {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly hash: ChainHash;
  readonly configuration: Configuration;
  /** The highest ballot in which any slot covered by the snapshot was accepted. */
  readonly ballot: Term;
  readonly offset: number;
  readonly data: Uint8Array;
  /** The size of the whole snapshot in bytes. */
  readonly total: number;
}

export interface InstallSnapshotReplyBody {
  readonly lastIndex: LogIndex;
  /** The `offset` of the chunk that this message replies to. */
  readonly offset: number;
  /** The offset of the first missing byte. */
  readonly next: number;
  readonly installed: boolean;
  readonly reason?: string;
}

interface ReadIndexBody {
  readonly context: number;
}

interface ReadIndexReplyBody {
  readonly context: number;
  /** The index that must be applied before the read is served, or null if the read cannot be served. */
  readonly index: LogIndex | null;
  readonly reason?: string;
}

interface Envelope<Type extends string, Body extends object> extends Message {
  readonly type: Type;
  readonly body: Body;
}

export type PrepareMessage = Envelope<'Prepare', PrepareBody>;
export type PromiseMessage = Envelope<'Promise', PromiseBody>;
export type AcceptMessage = Envelope<'Accept', AcceptBody>;
export type AcceptedMessage = Envelope<'Accepted', AcceptedBody>;
export type RejectMessage = Envelope<'Reject', RejectBody>;
export type Heartbeat = Envelope<'Heartbeat', HeartbeatBody>;
export type HeartbeatReply = Envelope<'HeartbeatReply', HeartbeatReplyBody>;
export type LearnRequest = Envelope<'Learn', LearnRequestBody>;
export type ChosenMessage = Envelope<'Chosen', ChosenMessageBody>;
export type InstallSnapshot = Envelope<'InstallSnapshot', InstallSnapshotBody>;
export type InstallSnapshotReply = Envelope<'InstallSnapshotReply', InstallSnapshotReplyBody>;
export type ReadIndex = Envelope<'ReadIndex', ReadIndexBody>;
export type ReadIndexReply = Envelope<'ReadIndexReply', ReadIndexReplyBody>;

export type PaxosMessage =
  | PrepareMessage
  | PromiseMessage
  | AcceptMessage
  | AcceptedMessage
  | RejectMessage
  | Heartbeat
  | HeartbeatReply
  | LearnRequest
  | ChosenMessage
  | InstallSnapshot
  | InstallSnapshotReply
  | ReadIndex
  | ReadIndexReply;

type Fields = { readonly [field: string]: unknown };

/**
 * Returns the message, without copying it, if it is a valid Paxos message. Otherwise, returns an error
 * message.
 */
export function parsePaxosMessage(message: Message): PaxosMessage | string {
  const { type, term, body } = message;
  if (typeof type !== 'string') return 'not a Paxos message';
  if (!isNonNegativeInteger(term)) return 'invalid ballot';
  if (typeof body !== 'object' || body === null) return `malformed ${type}`;
  return validateBody(type, term, body as Fields) ?? (message as PaxosMessage);
}

function validateBody(type: string, term: Term, fields: Fields): string | undefined {
  switch (type) {
    case 'Prepare':
      return requireValid(type, term > 0 && isSlot(fields['from']) && maybe(fields['to']));
    case 'Promise':
      return validatePromise(fields);
    case 'Accept':
      return (
        requireValid(type, term > 0 && hasProgress(fields)) ??
        validateEntries(type, fields['entries'], Number(fields['chosenTo']), term)
      );
    case 'Accepted':
      return requireValid(
        type,
        isRanges(fields['slots']) && isNonNegativeInteger(fields['round']) && maybe(fields['chosenTo']),
      );
    case 'Reject':
      return requireValid(
        type,
        typeof fields['what'] === 'string' &&
          isNonNegativeInteger(fields['promised']) &&
          typeof fields['reason'] === 'string',
      );
    case 'Heartbeat':
      return requireValid(type, term > 0 && hasProgress(fields));
    case 'HeartbeatReply':
      return requireValid(type, isNonNegativeInteger(fields['round']));
    case 'Learn':
      return requireValid(type, isSlot(fields['from']));
    case 'Chosen':
      return (
        requireValid(type, isNonNegativeInteger(fields['chosenTo'])) ??
        validateEntries(type, fields['entries'], Number(fields['chosenTo']))
      );
    case 'InstallSnapshot':
      return validateInstallSnapshot(fields);
    case 'InstallSnapshotReply':
      return requireValid(
        type,
        isNonNegativeInteger(fields['lastIndex']) &&
          isNonNegativeInteger(fields['offset']) &&
          isNonNegativeInteger(fields['next']) &&
          typeof fields['installed'] === 'boolean',
      );
    case 'ReadIndex':
      return requireValid(type, isNonNegativeInteger(fields['context']));
    case 'ReadIndexReply':
      return requireValid(
        type,
        isNonNegativeInteger(fields['context']) &&
          (fields['index'] === null || isNonNegativeInteger(fields['index'])),
      );
    default:
      return `${type} is not a Paxos message`;
  }
}

function requireValid(type: string, isSound: boolean): string | undefined {
  return isSound ? undefined : `malformed ${type}`;
}

function hasProgress({ chosenTo, round }: Fields): boolean {
  return isNonNegativeInteger(chosenTo) && isNonNegativeInteger(round);
}

function validatePromise(fields: Fields): string | undefined {
  const { from, chosenTo, next, entries } = fields;
  const isSound =
    isSlot(from) && isNonNegativeInteger(chosenTo) && (next === undefined || (isSlot(next) && next > from));
  return (
    requireValid('Promise', isSound) ??
    validateEntries('Promise', entries, Math.max(Number(from), Number(chosenTo)))
  );
}

/**
 * Validates the entries of a message.
 *
 * @param chosenTo The last slot of the chosen prefix. An entry more than `MAX_SLOTS_PAST_CHOSEN_PREFIX` slots beyond it is
 *   invalid.
 * @param ballot The ballot in which all entries are proposed. If absent, each entry carries its own.
 */
function validateEntries(
  type: string,
  entries: unknown,
  chosenTo: LogIndex,
  ballot?: Term,
): string | undefined {
  if (!Array.isArray(entries)) return `malformed ${type}`;
  let before = 0;
  for (const entry of entries as readonly (Partial<AcceptedEntry> | null)[]) {
    if (typeof entry !== 'object' || entry === null) return `${type} contains a malformed value`;
    const { index, term, kind, data, id } = entry;
    if (!isSlot(index) || index <= before)
      return `the slots in ${type} are out of order after slot ${before}`;
    if (index > chosenTo + MAX_SLOTS_PAST_CHOSEN_PREFIX)
      return `slot ${index} in ${type} is too far ahead of slot ${chosenTo}`;
    const accepted = ballot ?? entry.ballot;
    if (!isNonNegativeInteger(term) || term === 0 || !isNonNegativeInteger(accepted) || term > accepted)
      return `the value of slot ${index} has an invalid ballot, or was accepted before it was first proposed`;
    if ((kind !== 'command' && kind !== 'no-op') || typeof data !== 'string')
      return `the value of slot ${index} is malformed`;
    if (id !== undefined && typeof id !== 'string') return `the value of slot ${index} has a malformed id`;
    before = index;
  }
  return undefined;
}

function validateInstallSnapshot(fields: Fields): string | undefined {
  const { lastIndex, lastTerm, hash, configuration, ballot, offset, data, total } = fields;
  const isSound =
    isSlot(lastIndex) &&
    isNonNegativeInteger(lastTerm) &&
    isNonNegativeInteger(hash) &&
    isNonNegativeInteger(ballot) &&
    isNonNegativeInteger(offset) &&
    isNonNegativeInteger(total) &&
    data instanceof Uint8Array &&
    offset + data.length <= total;
  if (!isSound) return 'malformed InstallSnapshot';
  const flaw = validateConfiguration(configuration);
  return flaw === undefined ? undefined : `the snapshot has an invalid configuration: ${flaw}`;
}

function isRanges(slots: unknown): boolean {
  if (!Array.isArray(slots)) return false;
  return (slots as readonly unknown[]).every(
    (range) =>
      Array.isArray(range) && isSlot(range[0]) && isNonNegativeInteger(range[1]) && range[0] <= range[1],
  );
}

function maybe(value: unknown): boolean {
  return value === undefined || isNonNegativeInteger(value);
}

function isSlot(value: unknown): value is LogIndex {
  return isNonNegativeInteger(value) && value > 0;
}

export function isNonNegativeInteger(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

/** Merges a sorted list of slot numbers into ranges of consecutive slots. */
export function toSlotRanges(slots: readonly LogIndex[]): SlotRange[] {
  const ranges: [LogIndex, LogIndex][] = [];
  for (const slot of slots) {
    const range = ranges[ranges.length - 1];
    if (range?.[1] === slot - 1) range[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
}
