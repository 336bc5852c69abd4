/**
 * Lays out basic Paxos ballots in their proposers' rows of the Timeline. Ballots that are too narrow to tell
 * apart are merged into blocks, and if there are thousands, only their counts are loaded. This keeps the
 * number of shapes lower than the plot's width in pixels.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { BallotOutcomeBucket, BallotRow } from '../../trace/model/protocols/ballots.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { NodeLaneLayout, TimelineLayout } from './layout.ts';

export interface PositionedBallot {
  readonly row: BallotRow;
  readonly lane: NodeLaneLayout;
  /** The start and end in pixels from the left edge of the plot. They may be outside the plot. */
  readonly x: number;
  readonly endX: number;
  /** The x position at which the ballot's Accept phase starts. Equals `endX` if no value was proposed. */
  readonly proposedX: number;
  /**
   * The x position at which the proposer's backoff after this ballot ends. Equals `endX` if there was no
   * backoff.
   */
  readonly pauseX: number;
}

/** Adjacent narrow ballots that are drawn as one block. */
export interface MergedBallots {
  readonly lane: NodeLaneLayout;
  readonly fromNs: number;
  readonly toNs: number;
  readonly x: number;
  readonly endX: number;
  readonly chosen: number;
  readonly outbid: number;
  readonly columns: readonly BallotColumn[];
}

interface BallotColumn {
  readonly x: number;
  readonly width: number;
  /** Of the ballots that ended in this pixel column, the fraction that were preempted (0 to 1). */
  readonly outbidShare: number;
}

export interface BallotLayout {
  readonly single: readonly PositionedBallot[];
  readonly runs: readonly MergedBallots[];
}

/** The minimum width of a ballot that is drawn individually. A narrower box could not show its outcome. */
const SINGLE_PX_MIN = 9;
/** The maximum gap between two ballots that are merged into the same block. */
const GAP_PX_MAX = 4;

export const EMPTY_BALLOT_LAYOUT: BallotLayout = { single: [], runs: [] };

export function layoutBallots(
  {
    ballots,
    crowds,
  }: { readonly ballots: readonly BallotRow[]; readonly crowds: readonly BallotOutcomeBucket[] },
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
): BallotLayout {
  if (ballots.length === 0 && crowds.length === 0) return EMPTY_BALLOT_LAYOUT;
  const single: PositionedBallot[] = [];
  const runs: MergedBallots[] = [];
  for (const lane of layout.lanes) {
    const narrow: Narrow[] = crowds
      .filter(({ node }) => node === lane.node)
      .map((crowd) => inLane(crowd, axis));
    for (const row of ballots) {
      if (row.proposer !== lane.node) continue;
      const placed = placeOne(row, lane, axis, edgeNs);
      if (placed.pauseX < 0 || placed.x > layout.plotPx) continue;
      if (placed.endX - placed.x >= SINGLE_PX_MIN || row.end === null) single.push(placed);
      else narrow.push(narrowOf(placed));
    }
    runs.push(...runsOf(narrow, lane, layout.plotPx));
  }
  return { single, runs };
}

function placeOne(
  row: BallotRow,
  lane: NodeLaneLayout,
  axis: TimelineAxis,
  edgeNs: number,
): PositionedBallot {
  const at = (ns: number): number => axis.x(ns, lane.node);
  const endNs = row.endedNs ?? Math.max(edgeNs, row.begunNs);
  return {
    row,
    lane,
    x: at(row.begunNs),
    endX: at(endNs),
    proposedX: row.value === null ? at(endNs) : at(row.value.proposedNs),
    pauseX: at(endNs + row.pauseMs * 1e6),
  };
}

interface Narrow {
  readonly fromNs: number;
  readonly toNs: number;
  readonly x: number;
  readonly endX: number;
  readonly chosen: number;
  readonly outbid: number;
}

function inLane({ node, fromNs, toNs, chosen, outbid }: BallotOutcomeBucket, axis: TimelineAxis): Narrow {
  return { fromNs, toNs, x: axis.x(fromNs, node), endX: axis.x(toNs, node), chosen, outbid };
}

function narrowOf({ row, x, endX }: PositionedBallot): Narrow {
  const { begunNs, endedNs, end } = row;
  const counts = { chosen: Number(end === 'chosen'), outbid: Number(end === 'outbid') };
  return { fromNs: begunNs, toNs: endedNs ?? begunNs, x, endX, ...counts };
}

/**
 * Merges adjacent narrow ballots into blocks.
 * @param narrow The ballots, in time order.
 */
function runsOf(narrow: readonly Narrow[], lane: NodeLaneLayout, plotPx: number): MergedBallots[] {
  const runs: Narrow[][] = [];
  let endX = -Infinity;
  for (const one of narrow) {
    if (one.endX < 0 || one.x > plotPx) continue;
    const last = runs.at(-1);
    if (last === undefined || one.x > endX + GAP_PX_MAX) runs.push([one]);
    else last.push(one);
    endX = Math.max(endX, one.endX);
  }
  return runs.flatMap((members) => {
    const [first] = members;
    const last = members.at(-1);
    if (first === undefined || last === undefined) return [];
    const columns = columnsOf(members);
    return {
      lane,
      fromNs: first.fromNs,
      toNs: last.toNs,
      x: first.x,
      endX: Math.max(last.endX, first.x + 1),
      chosen: sum(members, 'chosen'),
      outbid: sum(members, 'outbid'),
      columns,
    };
  });
}

/** Merges the ballots that fall on the same pixel into one column. */
function columnsOf(members: readonly Narrow[]): BallotColumn[] {
  const columns: { x: number; endX: number; chosen: number; outbid: number }[] = [];
  for (const { x, endX, chosen, outbid } of members) {
    const last = columns.at(-1);
    if (last !== undefined && x < last.x + 1) {
      last.endX = Math.max(last.endX, endX);
      last.chosen += chosen;
      last.outbid += outbid;
    } else columns.push({ x, endX, chosen, outbid });
  }
  return columns.map(({ x, endX, chosen, outbid }) => ({
    x,
    width: Math.max(endX - x, 1),
    outbidShare: chosen + outbid === 0 ? 0 : outbid / (chosen + outbid),
  }));
}

function sum(members: readonly Narrow[], of: 'chosen' | 'outbid'): number {
  return members.reduce((total, one) => total + one[of], 0);
}

export function getBallotBounds({ lane, x, endX }: PositionedBallot): {
  x: number;
  y: number;
  width: number;
  height: number;
} {
  return { x, y: lane.centerPx - lane.leaderPx / 2, width: endX - x - 1, height: lane.leaderPx };
}

/**
 * Returns the ballot or block of merged ballots at `x` (pixels from the left edge of the plot) in a node's
 * lane.
 */
export function findBallotAtPosition(
  { single, runs }: BallotLayout,
  node: NodeId,
  x: number,
): PositionedBallot | MergedBallots | undefined {
  const isThere = (one: PositionedBallot | MergedBallots): boolean =>
    one.lane.node === node && x >= one.x - 1 && x <= Math.max(one.endX, one.x + 1) + 1;
  return single.findLast(isThere) ?? runs.findLast(isThere);
}
