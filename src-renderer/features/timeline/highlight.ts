/** Highlights the hovered and the selected item on top of the Timeline. */
import type { Palette } from '../../../src-main/explain/drawing/palette.ts';
import { getElectionEndNs, findElection, findFault } from '../../../src-main/explain/drawing/spans.ts';
import type { SelectedItem } from '../../../src-main/explain/following/selected-item.ts';
import { layoutOperations } from '../../../src-main/explain/timeline/clients.ts';
import {
  drawArrowHighlight,
  drawBoxHighlight,
  getTimeSpanBounds,
} from '../../../src-main/explain/timeline/draw-overlay.ts';
import { getBallotBounds } from '../../../src-main/explain/timeline/ballots.ts';
import type { TimelineHitTestResult } from '../../../src-main/explain/timeline/hit-test.ts';
import { drawLaneMarker } from '../../../src-main/explain/timeline/lane-marks.ts';
import { SPAN_ROW_HEIGHT_PX } from '../../../src-main/explain/timeline/layout.ts';
import type { TimelineDrawing } from '../../../src-main/explain/timeline/paint.ts';

/** Finds the selected item among the things drawn on the Timeline. Returns undefined if it is not drawn. */
export function findSelectedTimelineItem(
  picture: TimelineDrawing,
  item: SelectedItem | null,
): TimelineHitTestResult | undefined {
  const { data } = picture;
  if (!item || !data) return undefined;
  if (item.kind === 'message') {
    const arrow = picture.arrows.find(({ row }) => row.id === item.id);
    return arrow && { kind: 'message', message: arrow.row, arrow };
  }
  if (item.kind === 'event') {
    const placed = picture.marks.find(({ mark: { id } }) => id === item.id);
    if (placed) return { kind: 'mark', placed };
    const span = picture.syncs.find(({ sync }) => sync.id === item.id);
    if (span) return { kind: 'sync', span };
    return picture.faults.find((bar) => bar.item.kind === 'cause' && bar.item.cause.events[0] === item.id)
      ?.item;
  }
  if (item.kind === 'election') {
    const election = findElection(data.elections, item.id);
    return election && { kind: 'election', election };
  }
  if (item.kind === 'ballot') {
    const ballot = data.ballots.find((row) => String(row.ballot) === item.id);
    return ballot && { kind: 'ballot', ballot };
  }
  if (item.kind === 'fault') return picture.faults.find(({ parts }) => findFault(parts, item.id))?.item;
  if (item.kind === 'operation') {
    const operation = data.operations?.find(({ id }) => id === item.id);
    return operation && { kind: 'operation', operation };
  }
  return undefined;
}

export function drawHighlight(
  context: CanvasRenderingContext2D,
  picture: TimelineDrawing,
  hit: TimelineHitTestResult,
  selected: boolean,
  palette: Palette,
): void {
  const { layout, axis } = picture;
  if (hit.kind === 'message') {
    drawArrowHighlight(context, hit.arrow, selected, palette);
  } else if (hit.kind === 'mark') {
    const { mark, x, y } = hit.placed;
    drawLaneMarker(context, mark.kind, x, y, selected ? 8 : 7, palette);
  } else if (hit.kind === 'election') {
    const { startedNs } = hit.election;
    const box = getTimeSpanBounds(axis, startedNs, getElectionEndNs(hit.election), layout.electionsPx);
    drawBoxHighlight(context, box, selected, palette);
  } else if (hit.kind === 'interruption') {
    const { fromNs, toNs } = hit.period;
    drawBoxHighlight(
      context,
      getTimeSpanBounds(axis, fromNs, toNs ?? fromNs, layout.electionsPx),
      selected,
      palette,
    );
  } else if (hit.kind === 'contest') {
    const { fromNs, toNs } = hit.contest;
    drawBoxHighlight(
      context,
      getTimeSpanBounds(axis, fromNs, toNs ?? Infinity, layout.electionsPx),
      selected,
      palette,
    );
  } else if (hit.kind === 'ballot') {
    const placed = picture.ballots.single.find(({ row }) => row.ballot === hit.ballot.ballot);
    if (placed) drawBoxHighlight(context, getBallotBounds(placed), selected, palette);
  } else if (hit.kind === 'fault' || hit.kind === 'cause') {
    const bar = picture.faults.find(({ item }) => item === hit);
    if (!bar) return;
    const y = layout.faultsPx + bar.row * SPAN_ROW_HEIGHT_PX;
    drawBoxHighlight(
      context,
      getTimeSpanBounds(axis, bar.fromNs, bar.toNs ?? Infinity, y),
      selected,
      palette,
    );
  } else if (hit.kind === 'sync') {
    drawBoxHighlight(context, hit.span, selected, palette);
  } else if (hit.kind === 'operation') {
    const placed = layoutOperations(picture.data?.operations ?? [], layout, axis);
    const box = placed.find(({ row }) => row.id === hit.operation.id);
    if (box) drawBoxHighlight(context, box, selected, palette);
  }
}
