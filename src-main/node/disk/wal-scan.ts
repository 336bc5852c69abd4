/**
 * Scans a SQLite write-ahead log (WAL) before SQLite opens it. SQLite treats the first frame with a bad
 * checksum as the end of the WAL and silently drops all later transactions. This scan distinguishes such
 * corruption from a torn tail, which is the normal result of a crash during an unsynced write.
 *
 * A bad frame is corruption if a valid commit frame with the same salts follows it, because a transaction is
 * written only after the previous one was synced. Otherwise, it is a torn tail.
 *
 * Source: the SQLite file format, §4 "The Write-Ahead Log".
 */
import { computeWalChecksum } from './wal-checksum.ts';
import type { WalChecksum } from './wal-checksum.ts';

export const walHeaderBytes = 32;
export const walFrameHeaderBytes = 24;
const magic = 0x377f0682;
const formatVersion = 3007000;

interface WalDamage {
  /** The 1-based number of the damaged frame, or 0 if the WAL header is damaged. */
  readonly frame: number;
  /** The byte offset of the damaged frame in the file. */
  readonly offset: number;
  readonly found: string;
}

export interface WalScanResult {
  /** The number of WAL frames up to the end of the last transaction that SQLite will accept. */
  readonly committedFrames: number;
  readonly salt1: number;
  readonly salt2: number;
  readonly tail: 'clean' | 'torn';
  readonly damage?: WalDamage;
}

interface WalLayout {
  readonly view: DataView;
  readonly pageBytes: number;
  readonly littleEndian: boolean;
  readonly salt1: number;
  readonly salt2: number;
  readonly frames: number;
}

/**
 * Scans a whole `-wal` file. `pageBytes` is the database's page size, which is needed if the WAL header is
 * corrupt.
 */
export function scanWal(wal: Uint8Array, pageBytes: number): WalScanResult {
  const view = new DataView(wal.buffer, wal.byteOffset, wal.byteLength);
  if (wal.byteLength < walHeaderBytes) {
    return { committedFrames: 0, salt1: 0, salt2: 0, tail: wal.byteLength === 0 ? 'clean' : 'torn' };
  }
  const wrong = headerFault(view, pageBytes);
  return wrong === undefined
    ? scanFrames(layoutOf(view, pageBytes, headerIsLittleEndian(view)))
    : scanHeadless(view, pageBytes, wrong);
}

function headerIsLittleEndian(view: DataView): boolean {
  return (view.getUint32(0) & 1) === 0;
}

function headerFault(view: DataView, pageBytes: number): string | undefined {
  const found = view.getUint32(0);
  if (found >>> 1 !== magic >>> 1) return `its magic number is ${hex(found)}`;
  if (view.getUint32(4) !== formatVersion) return `its format version is ${view.getUint32(4)}`;
  if (view.getUint32(8) !== pageBytes)
    return `its page size is ${view.getUint32(8)}, but the database's is ${pageBytes}`;
  const sum = computeWalChecksum(view, 0, 24, { s0: 0, s1: 0 }, headerIsLittleEndian(view));
  return sum.s0 === view.getUint32(24) && sum.s1 === view.getUint32(28)
    ? undefined
    : 'its checksum does not match';
}

function layoutOf(view: DataView, pageBytes: number, littleEndian: boolean): WalLayout {
  return {
    view,
    pageBytes,
    littleEndian,
    salt1: view.getUint32(16),
    salt2: view.getUint32(20),
    frames: Math.floor((view.byteLength - walHeaderBytes) / (walFrameHeaderBytes + pageBytes)),
  };
}

function scanFrames(wal: WalLayout): WalScanResult {
  const { view, salt1, salt2 } = wal;
  let sum: WalChecksum = { s0: view.getUint32(24), s1: view.getUint32(28) };
  let committedFrames = 0;
  let frame = 1;
  for (; frame <= wal.frames; frame++) {
    if (!hasSalts(wal, frame)) break;
    sum = frameSum(wal, frame, sum);
    if (!sumEquals(sum, storedSum(wal, frame))) break;
    if (isCommit(wal, frame)) committedFrames = frame;
  }
  const rest = view.byteLength > frameOffset(wal, frame);
  if (!rest)
    return { committedFrames, salt1, salt2, tail: committedFrames === wal.frames ? 'clean' : 'torn' };
  const later = laterCommit(wal, frame + 1);
  const leftover = frame > wal.frames || !hasSalts(wal, frame);
  if (later === undefined) {
    return {
      committedFrames,
      salt1,
      salt2,
      tail: leftover && frame === committedFrames + 1 ? 'clean' : 'torn',
    };
  }
  const found = hasSalts(wal, frame) ? 'its checksum does not match' : 'its salts do not match the header';
  const damage = {
    frame,
    offset: frameOffset(wal, frame),
    found: `${found}, but the later commit in frame ${later} is valid, so this is not a torn tail`,
  };
  return { committedFrames, salt1, salt2, tail: 'torn', damage };
}

/**
 * Scans a WAL file whose header is corrupt. If the file contains a commit frame with a valid checksum chain,
 * the header must once have been valid.
 */
function scanHeadless(view: DataView, pageBytes: number, wrong: string): WalScanResult {
  const nothing: WalScanResult = { committedFrames: 0, salt1: 0, salt2: 0, tail: 'torn' };
  for (const littleEndian of [true, false]) {
    const wal = layoutOf(view, pageBytes, littleEndian);
    for (let frame = 1; frame <= wal.frames; frame++) {
      if (!isCommit(wal, frame)) continue;
      if (!sumEquals(frameSum(wal, frame, storedSum(wal, frame - 1)), storedSum(wal, frame))) continue;
      const found = `${wrong}, but the commit in frame ${frame} is valid`;
      return { ...nothing, damage: { frame: 0, offset: 0, found } };
    }
  }
  return nothing;
}

/**
 * Returns the first commit frame at or after `from` that has this WAL's salts and whose checksum follows from
 * the previous frame.
 */
function laterCommit(wal: WalLayout, from: number): number | undefined {
  for (let frame = from; frame <= wal.frames; frame++) {
    if (!isCommit(wal, frame) || !hasSalts(wal, frame)) continue;
    if (sumEquals(frameSum(wal, frame, storedSum(wal, frame - 1)), storedSum(wal, frame))) return frame;
  }
  return undefined;
}

function frameOffset(wal: WalLayout, frame: number): number {
  return walHeaderBytes + (frame - 1) * (walFrameHeaderBytes + wal.pageBytes);
}

function isCommit(wal: WalLayout, frame: number): boolean {
  return wal.view.getUint32(frameOffset(wal, frame) + 4) !== 0;
}

function hasSalts(wal: WalLayout, frame: number): boolean {
  const at = frameOffset(wal, frame);
  return wal.view.getUint32(at + 8) === wal.salt1 && wal.view.getUint32(at + 12) === wal.salt2;
}

/** Returns the checksum stored in a frame's header. Frame 0 stands for the WAL header. */
function storedSum(wal: WalLayout, frame: number): WalChecksum {
  const at = frame === 0 ? 24 : frameOffset(wal, frame) + 16;
  return { s0: wal.view.getUint32(at), s1: wal.view.getUint32(at + 4) };
}

/**
 * Computes the checksum of the first 8 bytes of a frame's header and its page, continuing from the previous
 * frame.
 */
function frameSum(wal: WalLayout, frame: number, seed: WalChecksum): WalChecksum {
  const at = frameOffset(wal, frame);
  const head = computeWalChecksum(wal.view, at, 8, seed, wal.littleEndian);
  return computeWalChecksum(wal.view, at + walFrameHeaderBytes, wal.pageBytes, head, wal.littleEndian);
}

function sumEquals(a: WalChecksum, b: WalChecksum): boolean {
  return a.s0 === b.s0 && a.s1 === b.s1;
}

function hex(value: number): string {
  return `0x${value.toString(16).padStart(8, '0')}`;
}
