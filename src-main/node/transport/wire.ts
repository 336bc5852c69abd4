/**
 * The payload formats used after the handshake. A peer message is `u32 incarnation, f64 seq, f64 sentNs,
 * msgpack [type, term, body, entries?]`. `incarnation` (which start of the sender's process) and `seq`
 * identify the trace event that recorded the send at time `sentNs`. Client requests and replies are batched,
 * with many per frame. Log entries, requests and replies are encoded as described in `flat-rows.ts`.
 */
import { Packr, RESERVE_START_SPACE, Unpackr } from 'msgpackr';
import type { Entry, Message, NodeId, Term } from '../../consensus/replica.ts';
import type {
  ClientReply,
  ClientLink,
  MessageEnvelope,
  PackedMessage,
  ClientReadMode,
  IncomingClientRequest,
} from '../host/ports.ts';
import { FlatRowReader, FlatRowWriter, type FlatEncodedRows } from './flat-rows.ts';
import { frameHeaderBytes, writeFrameHeader } from './frame.ts';

/** A frame that holds a serialized message. Its message id is filled in later, just before it is sent. */
export interface TcpPackedMessage extends PackedMessage {
  readonly frame: Buffer;
}

/**
 * A client request as it is sent over the network. It omits the client's connection, which the receiving node
 * adds.
 */
type WireRequest = Omit<IncomingClientRequest, 'client' | 'cause'> & {
  readonly invokeIncarnation: number;
  readonly invokeSeq: number;
};

/** A log entry on the wire. Some Paxos messages also include the ballot in which it was accepted. */
type WireEntry = Entry & { readonly ballot?: Term };

const idBytes = 20;
const packr = new Packr({ useRecords: false });
const unpackr = new Unpackr({ useRecords: false, mapsAsObjects: true });
const kinds: readonly Entry['kind'][] = ['command', 'no-op', 'configuration'];
const outcomes: readonly ClientReply['outcome'][] = ['ok', 'fail', 'refused', 'uncertain'];
const reads: readonly ClientReadMode[] = ['log', 'read-index', 'lease', 'stale'];

export function packMessage({ type, term, body }: Message): TcpPackedMessage {
  const { entries } = body as { readonly entries?: readonly WireEntry[] };
  const parts =
    entries === undefined || entries.length === 0
      ? [type, term, body]
      : [type, term, { ...body, entries: null }, flatEntries(entries)];
  const frame = packr.pack(parts, RESERVE_START_SPACE | (frameHeaderBytes + idBytes));
  return { frame, bytes: frame.length };
}

function flatEntries(entries: readonly WireEntry[]): FlatEncodedRows {
  const writer = new FlatRowWriter();
  for (const { index, term, kind, data, id, ballot } of entries) {
    writer.number(index);
    writer.number(term);
    writer.number(kinds.indexOf(kind));
    writer.text(data);
    writer.text(id ?? null);
    writer.number(ballot ?? null);
  }
  return writer.rows;
}

/**
 * Decodes log entries, or returns undefined if the encoding is malformed. Checking that the entries are
 * consistent is left to the protocol code.
 */
function readEntries(rows: unknown): WireEntry[] | undefined {
  const reader = new FlatRowReader(rows);
  const entries: WireEntry[] = [];
  while (reader.hasMore) {
    const index = reader.number();
    const term = reader.number();
    const kind = kinds[reader.number() ?? kinds.length];
    const data = reader.text();
    const id = reader.text();
    const ballot = reader.number();
    if (index === null || term === null || kind === undefined || data === null) return undefined;
    const entry = id === null ? { index, term, kind, data } : { index, term, kind, data, id };
    entries.push(ballot === null ? entry : { ...entry, ballot });
  }
  return reader.wasValid ? entries : undefined;
}

/** Writes the message id and send time into a serialized message, and returns the complete frame. */
export function finalizeMessageFrame(
  { frame }: TcpPackedMessage,
  { incarnation, seq, sentNs }: MessageEnvelope,
): Buffer {
  frame.writeUInt32LE(incarnation, frameHeaderBytes);
  frame.writeDoubleLE(seq, frameHeaderBytes + 4);
  frame.writeDoubleLE(sentNs, frameHeaderBytes + 12);
  return writeFrameHeader(frame);
}

/**
 * Decodes a message from a peer. Returns an error message if the payload is invalid or was not sent by the
 * given incarnation (process instance) of node `from`.
 */
export function readMessage(
  payload: Buffer,
  from: NodeId,
  incarnation: number,
  to: NodeId,
): MessageEnvelope | string {
  if (payload.length <= idBytes) return 'a message without a body';
  if (payload.readUInt32LE(0) !== incarnation)
    return `a message from incarnation ${payload.readUInt32LE(0)} instead of ${incarnation}`;
  const seq = payload.readDoubleLE(4);
  const sentNs = payload.readDoubleLE(12);
  const parts = unpack(payload.subarray(idBytes));
  if (!Number.isSafeInteger(seq) || seq < 1 || !Number.isSafeInteger(sentNs) || !Array.isArray(parts))
    return 'a message without an id or a body';
  const [type, term, body, rows] = parts as readonly unknown[];
  if (typeof type !== 'string' || typeof term !== 'number' || typeof body !== 'object' || body === null) {
    return 'a message without type, term or body';
  }
  if (rows !== undefined) {
    const entries = readEntries(rows);
    if (entries === undefined) return 'a message with malformed entries';
    (body as { entries?: readonly WireEntry[] }).entries = entries;
  }
  const message = { type, from, to, term, body };
  return { incarnation, seq, message, bytes: frameHeaderBytes + payload.length, sentNs };
}

/**
 * The maximum number of characters per frame. Even at three bytes per character plus overhead, a frame stays
 * far below the payload size limit.
 */
const frameCharactersMax = 1024 * 1024;

/**
 * Splits a list into consecutive batches that each fit in one frame. `length` returns an item's size in
 * characters.
 */
export function splitIntoFrames<T>(items: readonly T[], length: (item: T) => number): (readonly T[])[] {
  const frames: T[][] = [];
  let run: T[] = [];
  let characters = 0;
  for (const item of items) {
    const more = length(item);
    if (run.length > 0 && characters + more > frameCharactersMax) {
      frames.push(run);
      run = [];
      characters = 0;
    }
    run.push(item);
    characters += more;
  }
  if (run.length > 0) frames.push(run);
  return frames;
}

export function encodeRequestsFrame(requests: readonly WireRequest[]): Buffer {
  const writer = new FlatRowWriter();
  for (const { operation, data, read, invokeIncarnation, invokeSeq } of requests) {
    writer.text(operation);
    writer.text(data);
    writer.number(reads.indexOf(read));
    writer.number(invokeIncarnation);
    writer.number(invokeSeq);
  }
  return frameOfRows(writer);
}

/** Decodes a batch of requests. Returns an error message if the payload is malformed. */
export function readRequests(
  payload: Buffer,
  from: string,
  client: ClientLink,
): IncomingClientRequest[] | string {
  const reader = new FlatRowReader(unpack(payload));
  const requests: IncomingClientRequest[] = [];
  while (reader.hasMore) {
    const operation = reader.text();
    const data = reader.text();
    const read = reads[reader.number() ?? reads.length];
    const incarnation = reader.number();
    const seq = reader.number();
    if (operation === null || operation === '' || data === null)
      return 'a request without operation or command';
    if (read === undefined) return 'a request without a valid read mode';
    if (incarnation === null || seq === null) return 'a request without the id of its invocation';
    requests.push({ operation, data, read, client, cause: `${from}/${incarnation}/${seq}` });
  }
  return reader.wasValid ? requests : 'a malformed list of requests';
}

export function encodeRepliesFrame(answers: readonly ClientReply[]): Buffer {
  const writer = new FlatRowWriter();
  for (const { operation, outcome, value, index, leader, reason, read } of answers) {
    writer.text(operation);
    writer.number(outcomes.indexOf(outcome));
    writer.text(value);
    writer.number(index);
    writer.text(leader);
    writer.text(reason);
    writer.number(reads.indexOf(read));
  }
  return frameOfRows(writer);
}

/** Decodes a batch of replies. Returns an error message if the payload is malformed. */
export function readReplies(payload: Buffer): ClientReply[] | string {
  const reader = new FlatRowReader(unpack(payload));
  const answers: ClientReply[] = [];
  while (reader.hasMore) {
    const operation = reader.text();
    const outcome = outcomes[reader.number() ?? outcomes.length];
    const value = reader.text();
    const index = reader.number();
    const leader = reader.text();
    const reason = reader.text();
    const read = reads[reader.number() ?? reads.length];
    if (operation === null || outcome === undefined || read === undefined) return 'a malformed reply';
    answers.push({ operation, outcome, value, index, leader, reason, read });
  }
  return reader.wasValid ? answers : 'a malformed list of replies';
}

function frameOfRows({ rows }: FlatRowWriter): Buffer {
  return writeFrameHeader(packr.pack(rows, RESERVE_START_SPACE | frameHeaderBytes));
}

/** Decodes msgpack, or returns undefined if the bytes are invalid. */
function unpack(bytes: Uint8Array): unknown {
  try {
    return unpackr.unpack(bytes) as unknown;
  } catch {
    return undefined;
  }
}
