/** Lays out the path of one write as a waterfall. */
import { formatDuration } from '../../text/time-format.ts';
import type { OperationLifecycle } from '../../trace/model/queries/lifecycles.ts';
import { getTotalDurationNs } from '../../trace/model/time-intervals.ts';
import { listQueueLegs, sumParts } from '../../trace/model/writes/sum-parts.ts';
import type { ParallelWork, WriteLeg, WritePart } from '../../trace/model/writes/write-path.ts';
import { describeLeg } from './describe-leg.ts';
import { findDominantPart } from './dominant-part.ts';

export interface WaterfallRow {
  /** For example, "n3's disk, this entry". */
  readonly label: string;
  readonly part: WritePart;
  readonly fromNs: number;
  readonly toNs: number;
  /** The text beside the bar, such as "61.2 ms, not needed". */
  readonly text: string;
  /** False for work that ran meanwhile and did not delay the write. It can end after the write. */
  readonly isOnPath: boolean;
  /** False if the entry was committed without this row, which is then drawn in grey. */
  readonly isNeeded: boolean;
}

export interface Waterfall {
  /** For example, "This write spent 54 of its 56 ms waiting for the disk of n3". */
  readonly sentence: string;
  /** The rows on the path come first, in time order, and cover the write without gaps or overlaps. */
  readonly rows: readonly WaterfallRow[];
}

type Row = Omit<WaterfallRow, 'text'>;

/** A minor part gets no row of its own if it is below both this share of the write and this time. */
const OWN_ROW_SHARE = 0.02;
const OWN_ROW_NS = 250_000;
/** Applying and replying share a row below this share of the write. */
const SHARED_ROW_SHARE = 0.25;
const MINOR_PARTS: readonly WritePart[] = [
  'leader',
  'follower',
  'send-queue',
  'retry',
  'no-leader',
  'unknown',
];

/** Returns null if the operation has no path, as for a read or in Paxos. */
export function layOutWaterfall(story: OperationLifecycle): Waterfall | null {
  const { operation, meanwhile } = story;
  if (story.legs.length === 0) return null;
  const fromNs = operation.dueNs;
  const legs = [...listQueueLegs(operation), ...story.legs];
  const totalNs = getTotalDurationNs(legs);
  // One unit and one precision for all rows let the reader add them.
  const digits = totalNs < 1e7 ? 2 : 1;
  const format = (ns: number): string => `${(ns / 1e6).toFixed(digits)} ms`;
  // Rounding the ends of the rows, and not their lengths, keeps the sum.
  const round = (atNs: number): number => Number(((atNs - fromNs) / 1e6).toFixed(digits)) * 1e6;
  return {
    sentence: describeWrite(operation, legs),
    rows: [
      ...joinLegs(legs, totalNs).map((row) => ({
        ...row,
        text: format(round(row.toNs) - round(row.fromNs)),
      })),
      ...meanwhile
        .map((work) => toParallelRow(work, format))
        .sort((a, b) => Number(b.isNeeded) - Number(a.isNeeded)),
    ],
  };
}

function joinLegs(legs: readonly WriteLeg[], totalNs: number): Row[] {
  // A sync or a forwarding node can interrupt applying, and only the legs after that end the write.
  const ending = legs.slice(legs.findLastIndex(({ step, part }) => part !== 'apply' && step !== 'reply') + 1);
  const isEndingShort = getTotalDurationNs(ending) < totalNs * SHARED_ROW_SHARE;
  const getLabel = (leg: WriteLeg, at: number): string => {
    if (isEndingShort && ending.includes(leg)) return 'Apply and reply';
    const isInterrupted =
      leg.part === 'apply' &&
      legs.slice(at + 1).some(({ part, node }) => part === 'apply' && node === leg.node);
    return isInterrupted ? `Waiting for ${leg.node} to apply it` : describeLeg(leg);
  };
  const rows = joinRows(
    legs.map((leg, at): Row => {
      const { part, fromNs, toNs } = leg;
      return { label: getLabel(leg, at), part, fromNs, toNs, isOnPath: true, isNeeded: true };
    }),
  );
  return joinRows(
    rows,
    ({ part, fromNs, toNs }) =>
      (MINOR_PARTS.includes(part) || (part === 'apply' && fromNs < (ending[0]?.fromNs ?? Infinity))) &&
      toNs - fromNs < Math.min(OWN_ROW_NS, totalNs * OWN_ROW_SHARE),
  );
}

/** Adds a row to the one before it if it has the same label, or is negligible. */
function joinRows(rows: readonly Row[], isNegligible?: (row: Row) => boolean): Row[] {
  const joined: Row[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    if (last && (last.label === row.label || isNegligible?.(row)))
      joined.splice(-1, 1, { ...last, toNs: row.toNs });
    else joined.push(row);
  }
  return joined;
}

function toParallelRow(
  { node, part, fromNs, toNs, outcome, isPartial }: ParallelWork,
  format: (ns: number) => string,
): WaterfallRow {
  const took = format(toNs - fromNs);
  const absence = isPartial ? `${outcome} for ${took}` : outcome;
  const text = {
    early: took,
    late: `${took}, not needed`,
    unfinished: 'no reply yet, not needed',
    down: absence,
    paused: absence,
  }[outcome];
  const isNeeded = outcome === 'early';
  return {
    label: `${isNeeded ? 'Also in the quorum' : 'Meanwhile'}: ${node}${part === 'leader-disk' ? "'s disk" : ''}`,
    part,
    fromNs,
    toNs,
    text,
    isOnPath: false,
    isNeeded,
  };
}

function describeWrite({ outcome }: OperationLifecycle['operation'], legs: readonly WriteLeg[]): string {
  const totalNs = getTotalDurationNs(legs);
  const total = formatDuration(totalNs);
  const parts = sumParts([legs]);
  const dominant = findDominantPart(parts);
  const ended = outcome === 'ok' ? '' : outcome === 'fail' ? 'failed' : 'was not acknowledged';
  const subject = ended ? `This write ${ended}. It` : 'This write';
  if (dominant) {
    const spent = formatDuration(dominant.ns);
    const [number, unit] = spent.split(/ (.*)/);
    const share = spent === total ? '' : `${total.endsWith(` ${unit}`) ? number : spent} of `;
    return `${subject} spent ${share}its ${total} ${dominant.wait}`;
  }
  const largest = parts.find(({ ns }) => ns > totalNs / 2)?.part;
  if (largest === 'unknown')
    return `${subject} took ${total}, and the trace does not show where most of that time went`;
  if (largest === 'to-and-from-leader')
    return `${subject} took ${total}, mostly before the leader read it or after the leader replied`;
  return `${subject} took ${total}, spread over several steps`;
}
