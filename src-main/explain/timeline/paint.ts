/**
 * Lays out and paints the Timeline from plain data, without using any store. It serves the Timeline view,
 * report images and both sides of a comparison.
 */
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { createTimeAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import type { TimeScale } from '../drawing/ruler.ts';
import { chooseTicks } from '../drawing/ticks.ts';
import type { Viewport } from '../drawing/viewport.ts';
import type { FollowedItem } from '../following/followed-item.ts';
import type { MessageArrow } from './arrows.ts';
import { layOutMessageArrows } from './arrows.ts';
import type { LogicalClocks } from './causal.ts';
import { createCausalAxis, computeCausalAxisTicks } from './causal.ts';
import { EMPTY_BALLOT_LAYOUT, layoutBallots } from './ballots.ts';
import type { BallotLayout } from './ballots.ts';
import { drawBallotLabels, drawBallots, drawPreemptions } from './draw-ballots.ts';
import { drawClientOperationsRow } from './draw-clients.ts';
import { drawSleeps } from './draw-sleeps.ts';
import { drawPaxosSlotsRow } from './draw-slots.ts';
import { drawElections, drawQuorumLossPeriods } from './draw-elections.ts';
import { drawFollowedItem } from './draw-followed.ts';
import { drawLaneBars, drawLaneLabels } from './draw-lanes.ts';
import { drawArrows } from './draw-messages.ts';
import type { PositionedTick } from './draw-ruler.ts';
import { drawRuler, layoutTicks } from './draw-ruler.ts';
import { drawFaultShading, drawFaults, drawFindings, drawRejectedUserCommands } from './draw-spans.ts';
import type { PositionedLabel } from './draw-spans.ts';
import type { FaultBar } from './faults/fault-rows.ts';
import { drawSlowSyncs, layoutSlowSyncs, type SyncSpan } from './faults/slow-syncs.ts';
import { drawLeases, drawLogActivity } from './draw-log-activity.ts';
import { drawMessageHeatMap } from './message-heat-map.ts';
import type { PositionedMarker } from './lane-marks.ts';
import { drawLaneMarkers, layoutLaneMarkers } from './lane-marks.ts';
import type { TimelineLayout } from './layout.ts';
import type { TimelineData } from './load-timeline.ts';
import type { LaneRect } from './segments.ts';
import { layoutLaneSegments } from './segments.ts';

/** The Timeline's data laid out in pixels, for painting and hit testing. */
export interface TimelineDrawing {
  readonly layout: TimelineLayout;
  readonly view: Viewport;
  readonly axis: TimelineAxis;
  readonly data: TimelineData | null;
  /**
   * The time at which to end items that are still in progress. This is the end of the loaded data, which may
   * lag behind a live run.
   */
  readonly edgeNs: number;
  readonly ticks: readonly PositionedTick[];
  readonly bars: readonly LaneRect[];
  readonly arrows: readonly MessageArrow[];
  readonly marks: readonly PositionedMarker[];
  readonly ballots: BallotLayout;
  readonly faults: readonly FaultBar[];
  readonly syncs: readonly SyncSpan[];
  /** The followed entry or operation, which is highlighted. */
  readonly followed?: FollowedItem | null;
  /** The operations per second of a full-height client bar. By default, the tallest bar has the full height. */
  readonly fullBarRate?: number | undefined;
  /** The positions of the election and fault labels. Only known after painting. */
  readonly names?: readonly PositionedLabel[];
}

/**
 * The opacity of message arrows when ballots are also drawn. The arrows are faded so that the ballots stand
 * out.
 */
const BEHIND_BALLOTS = 0.35;
/** A time beyond the end of any run. */
const FAR_NS = 1e16;

/** The result of one paint. */
interface PaintResult {
  /** The number of node rows in which at least one role bar was drawn. */
  readonly lanes: number;
  /** The number of shapes and labels drawn. */
  readonly primitives: number;
  readonly names: readonly PositionedLabel[];
}

interface TimelineDrawingInput {
  readonly layout: TimelineLayout;
  readonly view: Viewport;
  readonly data: TimelineData | null;
  readonly edgeNs: number;
  readonly scale: TimeScale;
  /**
   * If set, the x axis shows logical time (causal order) instead of real time. Logical time is counted from
   * the ruler's origin or from `cursorNs`.
   */
  readonly clocks: LogicalClocks | null;
  readonly cursorNs: number;
  readonly faults: readonly FaultBar[];
}

export function layoutTimelineDrawing(given: TimelineDrawingInput): TimelineDrawing {
  const { layout, view, data, edgeNs, scale, clocks, faults } = given;
  const axis = clocks ? createCausalAxis(clocks, view, layout.plotPx) : createTimeAxis(view, layout.plotPx);
  const stepZeroNs = scale.mode === 'relative' ? scale.zeroNs : given.cursorNs;
  return {
    layout,
    view,
    axis,
    data,
    edgeNs,
    ticks: clocks
      ? computeCausalAxisTicks(clocks, view, layout.plotPx, stepZeroNs)
      : layoutTicks(chooseTicks(view, layout.plotPx, scale), axis),
    bars: layoutLaneSegments(clocks ? unclipped(data) : (data?.segments ?? []), layout, axis, edgeNs),
    arrows: data ? layOutMessageArrows(data.messages, layout, axis, data.flightNs) : [],
    marks: layoutLaneMarkers(data?.marks ?? [], layout, axis),
    ballots: data ? layoutBallots(data, layout, axis, edgeNs) : EMPTY_BALLOT_LAYOUT,
    faults,
    syncs: layoutSlowSyncs(data?.slowSyncs ?? [], layout, axis),
  };
}

/**
 * Extends the first and last bar of each node's row beyond the loaded time range. In causal order the rows
 * are shifted relative to each other, so the view can show part of a row that is outside that range. The node
 * is assumed to keep its state there.
 */
function unclipped(data: TimelineData | null): LaneSegment[] {
  if (!data) return [];
  const { fromNs, toNs } = data.loaded.window;
  return data.segments.map((segment) => ({
    ...segment,
    fromNs: segment.fromNs <= fromNs ? -FAR_NS : segment.fromNs,
    toNs: segment.toNs !== null && segment.toNs >= toNs ? FAR_NS : segment.toNs,
  }));
}

/**
 * Paints everything except the column of row labels. `context` must be cleared and scaled to logical pixels,
 * with the origin at the top left.
 */
export function paintTimeline(
  context: CanvasRenderingContext2D,
  picture: TimelineDrawing,
  palette: Palette,
): PaintResult {
  const { layout, axis, data, edgeNs, bars } = picture;
  context.save();
  context.translate(layout.gutterPx, 0);
  context.beginPath();
  context.rect(0, 0, layout.plotPx, layout.heightPx);
  context.clip();
  const names: PositionedLabel[] = [];
  let primitives = drawRuler(context, layout, picture.ticks, palette);
  const isContended = picture.ballots !== EMPTY_BALLOT_LAYOUT;
  if (data) {
    primitives += drawFaultShading(context, picture.faults, layout, axis, edgeNs, palette);
    if (data.haze && axis.arrangement === 'time')
      primitives += drawMessageHeatMap(context, data.haze, layout, axis, palette);
    if (layout.hasLogActivity) primitives += drawLogActivity(context, data.logs, layout, axis, palette);
    primitives += drawLaneBars(context, bars, palette);
    primitives += drawLeases(context, data.leases, layout, axis, edgeNs, palette);
    primitives += drawArrows(context, picture.arrows, palette, isContended ? BEHIND_BALLOTS : 1);
    primitives += drawSlowSyncs(context, picture.syncs, picture.marks, layout.plotPx, palette);
    primitives += drawBallots(context, picture.ballots, palette);
    if (!picture.followed) primitives += drawLaneLabels(context, bars, palette);
    primitives += drawPreemptions(context, picture.ballots, palette);
    primitives += drawBallotLabels(context, picture.ballots, layout.plotPx, palette);
    primitives += drawLaneMarkers(context, picture.marks, palette);
    primitives += drawElections(context, data, layout, axis, palette, names);
    primitives += drawQuorumLossPeriods(context, data, layout, axis, palette, names);
    primitives += drawPaxosSlotsRow(context, data.contests, layout, axis, edgeNs, palette, names);
    primitives += drawFaults(context, picture.faults, layout, axis, edgeNs, palette, names);
    primitives += drawRejectedUserCommands(context, data.refused, layout, axis, palette);
    primitives += drawSleeps(context, data.sleeps, layout, axis, palette);
    primitives += drawFindings(context, data.findings, layout, axis, palette);
    if (layout.clients.heightPx > 0)
      primitives += drawClientOperationsRow(
        context,
        { ...data, fullBarRate: picture.fullBarRate },
        layout,
        axis,
        palette,
      );
  }
  if (picture.followed) drawFollowedItem(context, picture.followed, bars, layout, axis, palette);
  context.restore();
  return { lanes: new Set(bars.map(({ segment }) => segment.node)).size, primitives, names };
}
