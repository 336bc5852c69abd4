/**
 * Renders the Timeline around a given time as an image for the report, in the light theme and at double
 * resolution.
 */
import type { TraceInfo } from '../../../src-main/api/index.ts';
import type { Palette } from '../../drawing/palette.ts';
import { formatRunTime, getDefaultTimeScale, formatTimeAtZoom } from '../../drawing/ruler.ts';
import { assignSpansToRows } from '../../drawing/spans.ts';
import type { Viewport } from '../../drawing/viewport.ts';
import { clampViewport, getViewportDurationNs } from '../../drawing/viewport.ts';
import { drawGutter, buildGutterLabels } from '../timeline/picture/draw-gutter.ts';
import { drawCursor } from '../timeline/picture/draw-overlay.ts';
import { ROW_LABEL_WIDTH_PX, layoutTimeline } from '../timeline/picture/layout.ts';
import { loadWholeRunAnnotations, loadTimelineData } from '../timeline/picture/load-timeline.ts';
import { paintTimeline, layoutTimelineDrawing } from '../timeline/picture/paint.ts';
import type { ReportTraceQueryFunction, ReportImage, TimelineImageRange } from './report-data.ts';

const WIDTH_PX = 896;
const SCALE = 2;
const LANE_PX = 62;
/** The height of everything except the node lanes: the ruler, elections, one row of faults, and clients. */
const AROUND_LANES_PX = 132;
/** The time to show before and after a bookmark if the time range saved with it is missing or unsuitable. */
const AROUND_NS = 1e9;
/**
 * The longest time range saved with a bookmark that is used for its image. A longer range would not show
 * enough detail.
 */
const CLOSE_NS_MAX = 4e9;

export async function renderTimelineImage(
  ask: ReportTraceQueryFunction,
  palette: Palette,
  moment: TimelineImageRange,
  info: TraceInfo,
): Promise<ReportImage | null> {
  const { nodes, durationNs: edgeNs } = info;
  const { atNs } = moment;
  const view = viewAround(moment, info);
  const scale = getDefaultTimeScale(info);
  const facts = await loadWholeRunAnnotations(ask);
  const wish = {
    view,
    plotPx: WIDTH_PX - ROW_LABEL_WIDTH_PX,
    nodes,
    edgeNs,
    heartbeats: false,
    isLed: palette.words.isLed,
  };
  const data = await loadTimelineData(ask, facts, wish);
  const state = await ask('stateAt', { atNs });
  const faults = assignSpansToRows(
    data.faults,
    ({ fromNs }) => fromNs,
    ({ toNs }) => toNs ?? Infinity,
  );
  const layout = layoutTimeline({
    widthPx: WIDTH_PX,
    heightPx: AROUND_LANES_PX + nodes.length * LANE_PX,
    nodes,
    faultRows: faults.reduce((rows, { row }) => Math.max(rows, row + 1), 1),
    coverage: palette.coverage,
  });
  const canvas = document.createElement('canvas');
  canvas.width = layout.widthPx * SCALE;
  canvas.height = layout.heightPx * SCALE;
  const context = canvas.getContext('2d', { alpha: false });
  if (!context) return null;
  await document.fonts.ready;
  context.scale(SCALE, SCALE);
  context.fillStyle = palette.s0;
  context.fillRect(0, 0, layout.widthPx, layout.heightPx);
  const picture = layoutTimelineDrawing({
    layout,
    view,
    data,
    edgeNs,
    scale,
    clocks: null,
    cursorNs: atNs,
    faults,
  });
  const names = {
    ...buildGutterLabels(state.nodes, state.clients, palette.words),
    ruler: scale.name,
  };
  drawGutter(context, layout, names, palette);
  paintTimeline(context, picture, palette);
  context.translate(layout.gutterPx, 0);
  const text = formatTimeAtZoom(scale, atNs, getViewportDurationNs(view) / layout.plotPx);
  drawCursor(context, layout, picture.axis, { atNs, text, ticks: picture.ticks }, palette);
  return {
    dataUrl: canvas.toDataURL('image/png'),
    widthPx: layout.widthPx,
    heightPx: layout.heightPx,
    text: `The Timeline from ${formatRunTime(info, view.fromNs)} to ${formatRunTime(info, view.toNs)}, with the cursor at ${formatRunTime(info, atNs)}.`,
  };
}

/**
 * Returns the time range to draw: the range saved with the bookmark if it contains the bookmark's time and is
 * narrow enough, or else one second on either side of that time.
 */
function viewAround(
  { atNs, fromNs, toNs, isWhole = false }: TimelineImageRange,
  { durationNs }: TraceInfo,
): Viewport {
  const shown =
    fromNs !== null &&
    toNs !== null &&
    fromNs <= atNs &&
    atNs <= toNs &&
    (isWhole || toNs - fromNs <= CLOSE_NS_MAX);
  const wanted = shown ? { fromNs, toNs } : { fromNs: atNs - AROUND_NS, toNs: atNs + AROUND_NS };
  return clampViewport(wanted, durationNs);
}
