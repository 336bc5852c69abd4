/** Chunked snapshot transfer between nodes. The receiver tells the sender which offset to send next. */
import type {
  LogIndex,
  StateMachineRequest,
  Milliseconds,
  NodeId,
  ReplicaTransition,
  SnapshotMetadata,
} from './replica.ts';

type SnapshotTransition = Extract<ReplicaTransition, { kind: 'snapshot' }>;

export interface IncomingSnapshot<Metadata extends SnapshotMetadata = SnapshotMetadata> {
  readonly mark: Metadata;
  /** The size of the whole snapshot in bytes. */
  readonly total: number;
  readonly parts: Uint8Array[];
  received: number;
  /** True once all chunks have arrived and the state machine is storing them. */
  keeping: boolean;
  /** The node that sent the latest chunk, to which replies go. Replies echo that chunk's offset and round. */
  from: NodeId;
  offset: number;
  round: number;
}

export function createIncomingSnapshot<Metadata extends SnapshotMetadata>(
  mark: Metadata,
  total: number,
): IncomingSnapshot<Metadata> {
  return { mark, total, parts: [], received: 0, keeping: false, from: '', offset: 0, round: 0 };
}

/**
 * True if the metadata matches the snapshot that is being received. The transfer can then resume, even from a
 * different sender.
 */
export function isSameSnapshot(incoming: IncomingSnapshot, mark: SnapshotMetadata, total: number): boolean {
  const { index, term, hash } = incoming.mark;
  return index === mark.index && term === mark.term && hash === mark.hash && incoming.total === total;
}

/** Appends a chunk to the incoming snapshot. Returns false if the chunk is not at the expected offset. */
export function appendChunk(incoming: IncomingSnapshot, offset: number, data: Uint8Array): boolean {
  if (offset !== incoming.received) return false;
  incoming.parts.push(data);
  incoming.received += data.length;
  return true;
}

export function describeReceivedChunk({ mark, from, received, total }: IncomingSnapshot): SnapshotTransition {
  const { index, term, hash } = mark;
  return { kind: 'snapshot', stage: 'receiving', index, term, hash, peer: from, bytes: received, total };
}

export function describeInstalledSnapshot({ mark, from, total }: IncomingSnapshot): SnapshotTransition {
  const { index, term, hash } = mark;
  return { kind: 'snapshot', stage: 'installed', index, term, hash, peer: from, bytes: total };
}

export function describeAbandonedSnapshot({ mark }: IncomingSnapshot, reason: string): SnapshotTransition {
  const { index, term, hash } = mark;
  return { kind: 'snapshot', stage: 'abandoned', index, term, hash, reason };
}

export interface OutgoingSnapshot<Metadata extends SnapshotMetadata = SnapshotMetadata> {
  readonly mark: Metadata;
  /** The offset of the next chunk to send. */
  offset: number;
  /**
   * The time at which the replica asked the state machine to read the pending chunk. Null if no chunk is
   * being read or in flight.
   */
  busySince: Milliseconds | null;
}

/** The parts of a replica's state that decide which snapshots it can send. */
interface SnapshotSender {
  readonly snapshot: SnapshotMetadata | null;
  readonly log: { readonly start: { readonly index: LogIndex } };
}

/**
 * True if finishing the transfer lets the receiver catch up, because the sender's log still continues from
 * that snapshot. Switching to each newer snapshot would starve a receiver behind a slow link.
 */
export function canFinishTransfer(sender: SnapshotSender, { mark }: OutgoingSnapshot): boolean {
  return mark.index === sender.snapshot?.index || mark.index >= sender.log.start.index;
}

/** Returns the reason why the operator's command cannot save a snapshot now, or undefined if it can. */
export function explainCannotSave(
  replica: Pick<SnapshotSender, 'snapshot'> & {
    readonly applied: LogIndex;
    readonly savingSnapshot: LogIndex;
  },
  unit: 'entry' | 'slot',
): string | undefined {
  const { snapshot, applied, savingSnapshot } = replica;
  if (savingSnapshot > 0) return `a snapshot at ${unit} ${savingSnapshot} is already being saved`;
  if (applied > (snapshot?.index ?? 0)) return undefined;
  return snapshot === null
    ? 'nothing has been applied yet'
    : `nothing has been applied since the snapshot at ${unit} ${snapshot.index}`;
}

/** Returns the request to save a snapshot, which names the images that transfers in progress still read. */
export function requestSave(
  sender: SnapshotSender,
  index: LogIndex,
  transfers: Iterable<OutgoingSnapshot | null>,
): StateMachineRequest {
  const sending = [...transfers].flatMap((outgoing) =>
    outgoing !== null && canFinishTransfer(sender, outgoing) ? [outgoing.mark.index] : [],
  );
  return sending.length === 0 ? { kind: 'save-snapshot', index } : { kind: 'save-snapshot', index, sending };
}

/** Marks the transfer as busy and returns the request that reads its next chunk. */
export function requestNextChunk(
  outgoing: OutgoingSnapshot,
  peer: NodeId,
  bytesMax: number,
  now: Milliseconds,
): StateMachineRequest {
  outgoing.busySince = now;
  return { kind: 'read-chunk', index: outgoing.mark.index, offset: outgoing.offset, bytesMax, peer };
}

/**
 * True if a reply is about the chunk in flight. Only such a reply may cause the next chunk. Otherwise, each
 * duplicate would start another stream of chunks.
 */
export function answersPendingChunk(
  { mark, offset }: OutgoingSnapshot,
  reply: { readonly lastIndex: LogIndex; readonly offset: number },
): boolean {
  return reply.lastIndex === mark.index && reply.offset === offset;
}

/** True if no chunk is pending, or if the pending chunk has timed out and should be sent again. */
export function shouldSendChunk(
  { busySince }: OutgoingSnapshot,
  now: Milliseconds,
  timeoutMs: Milliseconds,
): boolean {
  return busySince === null || now - busySince >= timeoutMs;
}
