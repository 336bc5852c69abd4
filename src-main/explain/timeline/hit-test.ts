/** Hit testing: finds the Timeline item under the pointer. */
import type { BallotRow } from '../../trace/model/protocols/ballots.ts';
import type { EventDetail, FindingRow, MessageRow, OperationRow } from '../../trace/model/queries/rows.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import { getElectionEndNs } from '../drawing/spans.ts';
import type { MessageArrow } from './arrows.ts';
import { findArrowAtPosition } from './arrows.ts';
import { findBallotAtPosition, type MergedBallots } from './ballots.ts';
import { layoutOperations } from './clients.ts';
import { REJECTED_MARKER_RADIUS_PX, type PositionedLabel } from './draw-spans.ts';
import type { SyncSpan } from './faults/slow-syncs.ts';
import { findMarkerAtPosition } from './lane-marks.ts';
import type { PositionedMarker } from './lane-marks.ts';
import { SPAN_ROW_HEIGHT_PX, findLaneAtY } from './layout.ts';
import type { TimelineData } from './load-timeline.ts';
import type { TimelineDrawing } from './paint.ts';
import { findSegmentAtTime } from './segments.ts';

export type TimelineHitTestResult =
  | PositionedLabel['hit']
  | { readonly kind: 'message'; readonly message: MessageRow; readonly arrow: MessageArrow }
  | { readonly kind: 'ballot'; readonly ballot: BallotRow }
  | { readonly kind: 'ballots'; readonly run: MergedBallots }
  | { readonly kind: 'refused'; readonly detail: EventDetail }
  | { readonly kind: 'mark'; readonly placed: PositionedMarker }
  | { readonly kind: 'sync'; readonly span: SyncSpan }
  | { readonly kind: 'segment'; readonly segment: LaneSegment }
  | { readonly kind: 'finding'; readonly finding: FindingRow }
  | { readonly kind: 'operation'; readonly operation: OperationRow }
  | { readonly kind: 'clients'; readonly atNs: number }
  | { readonly kind: 'ruler'; readonly atNs: number };

/** The parts of the Timeline's layout and data that hit testing needs. */
export type HitTestInput = Pick<
  TimelineDrawing,
  'layout' | 'axis' | 'arrows' | 'marks' | 'ballots' | 'faults' | 'edgeNs' | 'syncs' | 'names'
> & {
  readonly data: Pick<
    TimelineData,
    'segments' | 'elections' | 'interruptions' | 'contests' | 'findings' | 'refused' | 'operations'
  > | null;
};

const REACH_PX = 3;
/** Half the width of the marker for a rule violation. */
const FLAG_PX = 7;

/**
 * Returns the item at a point. `x` is measured from the left edge of the plot, and `y` from the top of the
 * canvas.
 */
export function hitTest(scene: HitTestInput, x: number, y: number): TimelineHitTestResult | undefined {
  const { layout, axis, data } = scene;
  if (x < 0 || x > layout.plotPx) return undefined;
  const atNs = axis.timeAt(x);
  if (y < layout.electionsPx) return { kind: 'ruler', atNs };
  const within = (fromNs: number, toNs: number): boolean =>
    x >= axis.x(fromNs) - REACH_PX && x <= axis.x(toNs) + REACH_PX;
  if (y < layout.faultsPx) {
    const election = data?.elections.findLast((row) => within(row.startedNs, getElectionEndNs(row)));
    if (election) return { kind: 'election', election };
    const period = data?.interruptions.findLast((row) => within(row.fromNs, row.toNs ?? row.fromNs));
    if (period) return { kind: 'interruption', period };
    const contest = data?.contests.findLast((row) => within(row.fromNs, row.toNs ?? Infinity));
    return contest ? { kind: 'contest', contest } : nameAt(scene, x, y);
  }
  const finding =
    Math.abs(y - layout.lanesPx) < FLAG_PX
      ? data?.findings.findLast((row) => Math.abs(axis.x(row.atNs) - x) <= FLAG_PX)
      : undefined;
  if (finding) return { kind: 'finding', finding };
  if (y < layout.lanesPx) {
    const refused =
      y < layout.faultsPx + SPAN_ROW_HEIGHT_PX
        ? data?.refused.findLast(
            ({ event }) => Math.abs(axis.x(event.atNs) - x) <= REJECTED_MARKER_RADIUS_PX + 1,
          )
        : undefined;
    if (refused) return { kind: 'refused', detail: refused };
    const wanted = Math.floor((y - layout.faultsPx) / SPAN_ROW_HEIGHT_PX);
    const found = scene.faults.findLast(
      ({ fromNs, toNs, row }) => row === wanted && within(fromNs, toNs ?? Math.max(scene.edgeNs, fromNs)),
    );
    return found?.item ?? nameAt(scene, x, y);
  }
  if (y >= layout.clients.topPx && layout.clients.heightPx > 0) {
    const operation = data?.operations ? hitOperation(scene, data.operations, x, y) : undefined;
    return operation ? { kind: 'operation', operation } : { kind: 'clients', atNs };
  }
  const placed = findMarkerAtPosition(scene.marks, x, y);
  if (placed) return { kind: 'mark', placed };
  const span = scene.syncs.find(
    (one) => x >= one.x && x <= one.x + one.width && y >= one.y && y <= one.y + one.height,
  );
  if (span) return { kind: 'sync', span };
  const lane = findLaneAtY(layout, y);
  const isOnBar = lane !== undefined && Math.abs(y - lane.centerPx) <= lane.leaderPx / 2 + 2;
  const ballot = isOnBar ? findBallotAtPosition(scene.ballots, lane.node, x) : undefined;
  // Ballots take priority over the message arrows that cross them, because the arrows can still be clicked in
  // the space between the nodes' rows.
  if (ballot)
    return 'row' in ballot ? { kind: 'ballot', ballot: ballot.row } : { kind: 'ballots', run: ballot };
  const arrow = findArrowAtPosition(scene.arrows, x, y);
  if (arrow) return { kind: 'message', message: arrow.row, arrow };
  if (!isOnBar) return undefined;
  const segment = findSegmentAtTime(data?.segments ?? [], lane, axis.timeAt(x, lane.node));
  return segment && { kind: 'segment', segment };
}

/** Returns the item whose label is at this point. */
function nameAt({ names = [] }: HitTestInput, x: number, y: number): TimelineHitTestResult | undefined {
  return names.findLast(
    ({ fromPx, toPx, topPx }) => x >= fromPx && x <= toPx && y >= topPx && y < topPx + SPAN_ROW_HEIGHT_PX,
  )?.hit;
}

function hitOperation(
  scene: HitTestInput,
  operations: readonly OperationRow[],
  x: number,
  y: number,
): OperationRow | undefined {
  return layoutOperations(operations, scene.layout, scene.axis).findLast(
    (one) => x >= one.x - 1 && x <= one.x + one.width + 1 && y >= one.y - 1 && y <= one.y + one.height + 1,
  )?.row;
}
