/** Draws a time range of the Timeline as an SVG image, in the window or outside it. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { SlowSync } from '../../trace/model/queries/timeline-rows.ts';
import type { Palette } from '../drawing/palette.ts';
import { formatRunTime, formatTimeAtZoom, getDefaultTimeScale } from '../drawing/ruler.ts';
import { drawSvgImage } from '../drawing/svg-image.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { clampViewport, getViewportDurationNs } from '../drawing/viewport.ts';
import { buildGutterLabels, drawGutter } from './draw-gutter.ts';
import { drawCursor } from './draw-overlay.ts';
import { arrangeFaultBars, countFaultRows } from './faults/fault-rows.ts';
import { loadLogCauses, type LogCause } from './faults/log-causes.ts';
import { loadSlowSyncs } from './faults/slow-syncs.ts';
import { layoutTimeline, ROW_LABEL_WIDTH_PX } from './layout.ts';
import { loadTimelineData, loadWholeRunAnnotations } from './load-timeline.ts';
import { layoutTimelineDrawing, paintTimeline } from './paint.ts';
import type { Span } from '../../formats/model/lane-picture.ts';
import { spansTouch } from '../drawing/spans.ts';

const WIDTH_PX = 896;
const LANE_PX = 62;
/** The height of the ruler, the elections and one row of faults, and the height of the clients row. */
const ABOVE_LANES_PX = 84;
const CLIENTS_PX = 48;

export interface TimelineImage {
  readonly svg: string;
  readonly widthPx: number;
  readonly heightPx: number;
  /** The alt text and caption. */
  readonly text: string;
}

export interface TimelineImageRange extends Viewport {
  /** If set, the image has a cursor, and its row labels give the state of each node at that time. */
  readonly cursorNs?: number;
}

/** What all images of a run have in common, and takes long to load. */
export interface TimelineImageRun {
  readonly info: TraceInfo;
  readonly causes: readonly LogCause[];
  readonly slowSyncs: readonly SlowSync[];
}

export async function loadTimelineImageRun(
  ask: TraceQueryFunction,
  info: TraceInfo,
  incidents: readonly Incident[],
): Promise<TimelineImageRun> {
  const { syncs } = await loadSlowSyncs(ask, [{ fromNs: 0, toNs: info.durationNs }]);
  return { info, causes: await loadLogCauses(ask, info, incidents), slowSyncs: syncs };
}

export async function renderTimelineImage(
  ask: TraceQueryFunction,
  palette: Palette,
  { fromNs, toNs, cursorNs }: TimelineImageRange,
  { info, causes, slowSyncs }: TimelineImageRun,
): Promise<TimelineImage> {
  const { nodes, durationNs: edgeNs } = info;
  const view = clampViewport({ fromNs, toNs }, edgeNs);
  const scale = getDefaultTimeScale(info);
  const plotPx = WIDTH_PX - ROW_LABEL_WIDTH_PX;
  const request = { view, plotPx, nodes, edgeNs, heartbeats: false, isLed: palette.words.isLed };
  const data = { ...(await loadTimelineData(ask, await loadWholeRunAnnotations(ask), request)), slowSyncs };
  const state = cursorNs === undefined ? null : await ask('stateAt', { atNs: cursorNs });
  const isVisible = (span: Span): boolean => spansTouch(span, view);
  const faults = arrangeFaultBars(data.faults.filter(isVisible), causes.filter(isVisible));
  const layout = layoutTimeline({
    widthPx: WIDTH_PX,
    heightPx: ABOVE_LANES_PX + nodes.length * LANE_PX + (info.coverage.clients === 'none' ? 0 : CLIENTS_PX),
    nodes,
    faultRows: countFaultRows(faults),
    coverage: palette.coverage,
  });
  const picture = layoutTimelineDrawing({
    layout,
    view,
    data,
    edgeNs,
    scale,
    clocks: null,
    cursorNs: cursorNs ?? 0,
    faults,
  });
  const svg = drawSvgImage(layout.widthPx, layout.heightPx, (context) => {
    context.fillStyle = palette.s0;
    context.fillRect(0, 0, layout.widthPx, layout.heightPx);
    const labels = buildGutterLabels(state?.nodes ?? [], state?.clients ?? 0, palette.words);
    drawGutter(context, layout, { ...labels, ruler: scale.name }, palette);
    paintTimeline(context, picture, palette);
    if (cursorNs === undefined) return;
    context.translate(layout.gutterPx, 0);
    const text = formatTimeAtZoom(scale, cursorNs, getViewportDurationNs(view) / layout.plotPx);
    drawCursor(context, layout, picture.axis, { atNs: cursorNs, text, ticks: picture.ticks }, palette);
  });
  const time = (atNs: number): string => formatRunTime(info, Math.min(Math.max(atNs, 0), edgeNs));
  const cursor = cursorNs === undefined ? '' : `, with the cursor at ${time(cursorNs)}`;
  return {
    svg,
    widthPx: layout.widthPx,
    heightPx: layout.heightPx,
    text: `The Timeline from ${time(view.fromNs)} to ${time(view.toNs)}${cursor}.`,
  };
}
