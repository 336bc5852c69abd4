/**
 * The format of a spool, the append-only file to which a process writes its events. It is a sequence of
 * frames, each `u32 length, u32 CRC32 of the body, body` (little endian). The first frame is the file header,
 * and each later one holds the events of one write.
 */
import { crc32 } from 'node:zlib';
import type { SourceId } from '../model/events.ts';

export const FRAME_HEADER_BYTES = 8;
/** A longer frame is treated as corrupt, before any memory is allocated for it. */
export const FRAME_BODY_BYTES_MAX = 64 * 1024 * 1024;

const FORMAT = 'quorum-lab-spool';
const VERSION = 2;
/** A spool of version 1 remains if an older release was killed during a run. */
const READABLE_VERSIONS: readonly unknown[] = [1, VERSION];

/** The contents of a spool's first frame, stored as JSON. */
export interface SpoolHeader {
  source: SourceId;
  incarnation: number;
  /** The value of `readAwakeNs()` at the start of the run. */
  originNs: bigint;
}

type FrameCheckResult =
  /** A complete frame. `next` is the offset after it. */
  | { state: 'whole'; bodyFrom: number; next: number }
  /** The data ends inside the frame: it is still being written, or its writer died. */
  | { state: 'torn' }
  /** The length or checksum is invalid. */
  | { state: 'damaged' };

/** Checks the frame that starts at `offset`. `end` is the end of the valid data in `bytes`. */
export function checkFrame(bytes: Buffer, offset: number, end: number): FrameCheckResult {
  if (end - offset < FRAME_HEADER_BYTES) return { state: 'torn' };
  const length = bytes.readUInt32LE(offset);
  if (length === 0 || length > FRAME_BODY_BYTES_MAX) return { state: 'damaged' };
  const bodyFrom = offset + FRAME_HEADER_BYTES;
  const next = bodyFrom + length;
  if (next > end) return { state: 'torn' };
  if (crc32(bytes.subarray(bodyFrom, next)) !== bytes.readUInt32LE(offset + 4)) return { state: 'damaged' };
  return { state: 'whole', bodyFrom, next };
}

/** Writes the length and checksum of the frame whose body is in `bytes[8 … end)`. */
export function writeSpoolFrameHeader(bytes: Buffer, end: number): void {
  bytes.writeUInt32LE(end - FRAME_HEADER_BYTES, 0);
  bytes.writeUInt32LE(crc32(bytes.subarray(FRAME_HEADER_BYTES, end)), 4);
}

export function serializeSpoolHeader(header: SpoolHeader): string {
  const { source, incarnation, originNs } = header;
  return JSON.stringify({
    format: FORMAT,
    version: VERSION,
    source,
    incarnation,
    originNs: String(originNs),
  });
}

/** Builds the first frame of a spool. */
export function createHeaderFrame(header: SpoolHeader): Buffer {
  const body = Buffer.from(serializeSpoolHeader(header));
  const frame = Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), body]);
  writeSpoolFrameHeader(frame, frame.length);
  return frame;
}

/**
 * Parses a spool header.
 *
 * @throws If the text is not a header or has an unsupported version.
 */
export function parseSpoolHeader(text: string): SpoolHeader {
  const value: unknown = JSON.parse(text);
  if (typeof value !== 'object' || value === null) throw new Error('the spool has no header');
  const { format, version, source, incarnation, originNs } = value as Record<string, unknown>;
  if (format !== FORMAT || typeof source !== 'string' || typeof incarnation !== 'number') {
    throw new Error('the spool has no header');
  }
  if (!READABLE_VERSIONS.includes(version))
    throw new Error(
      `the spool has version ${String(version)}, but this version of Quorum Lab reads versions up to ${VERSION}`,
    );
  return { source, incarnation, originNs: BigInt(String(originNs)) };
}
