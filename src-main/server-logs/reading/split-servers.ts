/**
 * Splits lines that no wrapper tells apart into the logs of single servers. Files may have been joined one
 * after the other, or merged by time.
 */
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { findRepeatedHour } from '../clocks/daylight-saving.ts';
import type { MemberRef } from '../facts/facts.ts';
import { getMemberRefKind, type MemberRefKind } from '../servers/member-registry.ts';
import { JITTER_US } from './line-order.ts';

export interface AttributedLine {
  readonly atUs: number;
  /** The id or address by which the line refers to its own server, if any. */
  readonly writer: MemberRef | null;
  /** True if the line marks the start of a process, which may come with a new id or address. */
  readonly isStart: boolean;
}

/** Consecutive lines of one server, by position. */
export interface LineRange {
  readonly skip: number;
  readonly count: number;
}

type ServerSplit =
  | { readonly kind: 'consecutive'; readonly ranges: readonly LineRange[] }
  | { readonly kind: 'interleaved'; readonly writers: readonly MemberRef[]; readonly unattributed: number };

interface Piece {
  readonly skip: number;
  count: number;
  readonly firstUs: number;
  /** The time of the second line, if there is one. */
  secondUs?: number;
  lastUs: number;
  readonly writers: Set<MemberRef>;
  /** True if the piece begins because time went back, rather than because another server wrote a line. */
  readonly isAfterJump: boolean;
}

/** The largest step back that is taken for a clock adjustment when the lines do not identify their server. */
const CLOCK_STEP_MAX_US = 60_000_000;

export function splitByServer(lines: Iterable<AttributedLine>): ServerSplit {
  const pieces: Piece[] = [];
  const current = new Map<MemberRefKind, MemberRef>();
  const sinceJump = new Set<MemberRef>();
  const restarted = new Set<MemberRefKind>();
  let isInterleaved = false;
  let position = 0;
  let unattributed = 0;
  for (const { atUs, writer, isStart } of lines) {
    let piece = pieces.at(-1);
    const isAfterJump = piece === undefined || atUs < piece.lastUs - JITTER_US;
    if (isAfterJump) for (const known of [current, sinceJump]) known.clear();
    if (isStart) restarted.add('id').add('address');
    let isOtherWriter = false;
    if (writer !== null) {
      const kind = getMemberRefKind(writer);
      const differs = (current.get(kind) ?? writer) !== writer;
      isOtherWriter = !restarted.delete(kind) && differs;
      // Once the writer has changed without a start, a start no longer explains that an earlier one returns.
      isInterleaved ||= differs && sinceJump.has(writer) && (isOtherWriter || piece?.isAfterJump === false);
      if (isOtherWriter) current.clear();
      current.set(kind, writer);
      sinceJump.add(writer);
    }
    if (piece === undefined || (!isInterleaved && (isAfterJump || isOtherWriter))) {
      piece = { skip: position, count: 0, firstUs: atUs, lastUs: atUs, writers: new Set(), isAfterJump };
      pieces.push(piece);
    }
    if (writer !== null) piece.writers.add(writer);
    else unattributed++;
    piece.lastUs = Math.max(piece.lastUs, atUs);
    if (++piece.count === 2) piece.secondUs = atUs;
    position++;
  }
  if (isInterleaved)
    return {
      kind: 'interleaved',
      writers: [...new Set(pieces.flatMap(({ writers }) => [...writers]))],
      unattributed,
    };
  return { kind: 'consecutive', ranges: joinClockSteps(pieces).map(({ skip, count }) => ({ skip, count })) };
}

/** Returns the error for a file whose lines cannot be attributed to their servers. */
export function createMixedLinesError(file: string): ExchangeError {
  return new ExchangeError(
    `${file} mixes the lines of several nodes, and does not say which node wrote each line. Export the log with host names, or provide a separate log for each node.`,
  );
}

/** Joins the pieces that were separated only because their server's clock was set back. */
function joinClockSteps(pieces: readonly Piece[]): Piece[] {
  const joined: Piece[] = [];
  for (const piece of pieces) {
    const previous = joined.at(-1);
    if (previous === undefined || !isClockStep(previous, piece)) {
      joined.push(piece);
      continue;
    }
    previous.count += piece.count;
    previous.lastUs = piece.lastUs;
    for (const writer of piece.writers) previous.writers.add(writer);
  }
  return joined;
}

function isClockStep(before: Piece, after: Piece): boolean {
  if (!after.isAfterJump) return false;
  const isSameWriter = [...after.writers].some((writer) => before.writers.has(writer));
  // Lines that go back to the beginning or earlier are another file: a rotated log, or a second copy. A single
  // such line only has a wrong time.
  if (after.firstUs <= before.firstUs) return isSameWriter && (after.secondUs ?? -Infinity) > before.lastUs;
  if (before.writers.size > 0 && after.writers.size > 0) return isSameWriter;
  if (findRepeatedHour(before.lastUs, after.firstUs) !== undefined) return true;
  const stepUs = before.lastUs - after.firstUs;
  return stepUs <= CLOCK_STEP_MAX_US && stepUs < (before.lastUs - before.firstUs) / 2;
}
