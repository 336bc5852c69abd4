<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { formatDuration, hasTimesOfDay } from '../../../src-main/api/index.ts';
import { useDrawingScale, useCanvasRedraw, useCanvasSize } from '../../components/surface.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { createTimeScale, formatTimeAtZoom } from '../../../src-main/explain/drawing/ruler.ts';
import {
  getViewportDurationNs,
  resizeViewport,
  viewportContains,
} from '../../../src-main/explain/drawing/viewport.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import NoteFlags from '../notes/NoteFlags.vue';
import NoteMenu from '../notes/NoteMenu.vue';
import { isFrameLogEnabled, recordDrawnFrame } from './frame-log.ts';
import HiddenRows from './HiddenRows.vue';
import { drawHighlight, findSelectedTimelineItem } from './highlight.ts';
import { isLoadedAtCurrentZoom } from '../../../src-main/explain/timeline/loaded-ranges.ts';
import { computeLogicalClocks } from '../../../src-main/explain/timeline/causal.ts';
import { drawGutter, buildGutterLabels } from '../../../src-main/explain/timeline/draw-gutter.ts';
import {
  drawCursor,
  drawSelectedEventMarker,
  drawRangeSelection,
} from '../../../src-main/explain/timeline/draw-overlay.ts';
import type { PositionedLabel } from '../../../src-main/explain/timeline/draw-spans.ts';
import { arrangeFaultBars, countFaultRows } from '../../../src-main/explain/timeline/faults/fault-rows.ts';
import { formatLogCause } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { hitTest } from '../../../src-main/explain/timeline/hit-test.ts';
import { layoutTimeline } from '../../../src-main/explain/timeline/layout.ts';
import type { TimelineData } from '../../../src-main/explain/timeline/load-timeline.ts';
import { paintTimeline, layoutTimelineDrawing } from '../../../src-main/explain/timeline/paint.ts';
import { createPlotGestures } from './pointer-actions.ts';
import { usePlotPointer } from './pointer.ts';
import { useTimelineDependencies } from './scope.ts';
import { useThrottledRef } from './throttled-ref.ts';
import { describeMessagesForScreenReader } from './omitted-messages.ts';
import { buildTooltipText } from './tooltip.ts';
import { spansTouch } from '../../../src-main/explain/drawing/spans.ts';

/**
 * Draws the Timeline on three canvases, so that each is redrawn only when needed. The main canvas changes
 * with the visible range and the data. The overlay changes with the cursor and the pointer. The canvas with
 * the row labels rarely changes.
 */
const props = defineProps<{
  data: TimelineData | null;
  /** Allows lower rows, and leaves the notes out, for a view with two timelines. */
  isCompact?: boolean;
  /** The operations per second of a full-height client bar, if the scale is shared with another timeline. */
  fullBarRate?: number;
}>();
const emit = defineEmits<{ plotWidth: [px: number]; minHeight: [cssPx: number] }>();

/** The minimum time between updates of the accessible description. */
const DESCRIPTION_MS = 150;

const scope = useTimelineDependencies();
const { run, cursor, selection, timeline, moment, diagnosis, following } = scope;
const appearance = useAppearanceStore();

const frame = ref<HTMLElement | null>(null);
const stage = ref<HTMLElement | null>(null);
const sceneCanvas = ref<HTMLCanvasElement | null>(null);
const overlayCanvas = ref<HTMLCanvasElement | null>(null);
const gutterCanvas = ref<HTMLCanvasElement | null>(null);
const visible = useCanvasSize(frame);
const scale = useDrawingScale();
const palette = computed(() => createPalette(appearance.tokens, run.words, run.coverage));

const faultRows = computed(() => props.data?.faults ?? []);
const faults = computed(() => arrangeFaultBars(faultRows.value, diagnosis.causes));
/**
 * The number of rows that the faults need. It is a separate computed value, so that the layout is recomputed
 * only when this number changes.
 */
const faultRowCount = computed(() => countFaultRows(faults.value));
const layout = computed(() =>
  layoutTimeline({
    ...visible.value,
    nodes: run.nodes,
    faultRows: faultRowCount.value,
    coverage: run.coverage,
    isCompact: props.isCompact,
  }),
);
watch(
  () => layout.value.plotPx,
  (px) => emit('plotWidth', px),
  { immediate: true },
);
watch(
  () => layout.value.minHeightPx * scale.value,
  (px) => emit('minHeight', px),
  { immediate: true },
);

const size = computed(() => ({ widthPx: layout.value.widthPx, heightPx: layout.value.heightPx }));
const edgeNs = computed(() => props.data?.loaded.edgeNs ?? run.endNs);
/** While following a live run, the cursor is drawn at the end of the loaded data. */
const cursorNs = computed(() => (cursor.atEdge ? edgeNs.value : cursor.atNs));
const clocks = computed(() => {
  const { data } = props;
  if (timeline.arrangement !== 'causal' || !data) return null;
  return computeLogicalClocks({ nodes: run.nodes, ...data, window: data.loaded.window });
});
/**
 * The time that the ruler labels as zero when it shows relative time or causal order. In the other modes it
 * is always 0, so that moving the cursor does not redraw the main canvas.
 */
const zeroNs = computed(() =>
  clocks.value || timeline.rulerMode === 'relative' ? (timeline.originNs ?? cursorNs.value) : 0,
);
const timeScale = computed(() =>
  createTimeScale(timeline.rulerMode, {
    view: timeline.view,
    originNs: zeroNs.value,
    startedAt: run.startedAt,
    sleeps: props.data?.sleeps,
  }),
);
const picture = computed(() =>
  layoutTimelineDrawing({
    layout: layout.value,
    view: timeline.view,
    data: props.data,
    edgeNs: edgeNs.value,
    scale: timeScale.value,
    clocks: clocks.value,
    cursorNs: zeroNs.value,
    faults: faults.value,
  }),
);

const names = shallowRef<readonly PositionedLabel[]>([]);
/** The Timeline layout together with the label positions found while painting it, for hit testing. */
const scene = computed(() => ({ ...picture.value, names: names.value }));

const isCursorVisible = computed(
  () => (cursor.atEdge && timeline.follow !== 'none') || viewportContains(timeline.view, cursorNs.value),
);
/**
 * The row labels. The live state arrives 30 times per second, so the labels' canvas is redrawn only when
 * their text changes.
 */
const rowWords = computed(() => ({
  ...buildGutterLabels(
    isCursorVisible.value ? moment.nodes : [],
    isCursorVisible.value ? moment.clients : 0,
    run.words,
  ),
  ...(run.coverage.clients === 'none' ? { clients: 'unknown' } : {}),
  ruler: clocks.value ? 'causal steps' : timeScale.value.name,
}));
const rowWordsText = computed(() => JSON.stringify(rowWords.value));

useCanvasRedraw(
  gutterCanvas,
  computed(() => ({ widthPx: layout.value.gutterPx, heightPx: layout.value.heightPx })),
  () => [layout.value, palette.value, rowWordsText.value],
  (context) => drawGutter(context, layout.value, rowWords.value, palette.value),
);

useCanvasRedraw(
  sceneCanvas,
  size,
  () => [picture.value, palette.value, following.followed, props.fullBarRate],
  (context) => {
    const atMs = performance.now();
    const { names: written, ...painted } = paintTimeline(
      context,
      { ...picture.value, followed: following.followed, fullBarRate: props.fullBarRate },
      palette.value,
    );
    names.value = written;
    if (!isFrameLogEnabled()) return;
    const { view, data } = picture.value;
    recordDrawnFrame({
      ...view,
      ...painted,
      atMs,
      drawMs: performance.now() - atMs,
      isRight: data !== null && isLoadedAtCurrentZoom(data.loaded, view, layout.value.plotPx, run.endNs),
    });
  },
);

const gestures = createPlotGestures(scope, () => scene.value);
/** The viewport at the last click. */
let clickedView: Viewport | null = null;
function click(x: number, y: number): void {
  clickedView = timeline.view;
  gestures.click(x, y);
}
// A click may open or close the inspector. Keep the scale then, so that the clicked item stays under the pointer.
watch(
  () => layout.value.plotPx,
  (px, beforePx) => {
    if (timeline.view !== clickedView || !viewportContains(timeline.view, cursor.atNs)) return;
    timeline.look(resizeViewport(timeline.view, beforePx, px, cursor.atNs));
    clickedView = timeline.view;
  },
);

const { hover, selectedRange, dragging } = usePlotPointer(
  stage,
  {
    scale: () => scale.value,
    gutterPx: () => layout.value.gutterPx,
    rulerPx: () => layout.value.electionsPx,
  },
  { ...gestures, click },
);

const hovered = computed(() =>
  hover.value ? hitTest(scene.value, hover.value.x, hover.value.y) : undefined,
);
const tip = computed(() =>
  hovered.value
    ? buildTooltipText(
        hovered.value,
        props.data?.buckets ?? [],
        (atNs) => formatTimeAtZoom(timeScale.value, atNs, nsPerPx.value),
        run.words,
        run.coverage,
      )
    : null,
);
/** Positions the tooltip next to the pointer, on the side with more room. */
const tipPlace = computed(() => {
  const at = hover.value;
  if (!at) return {};
  const plan = layout.value;
  const x = (at.x + plan.gutterPx) * scale.value;
  const y = at.y * scale.value;
  return {
    ...(at.x > plan.plotPx * 0.6
      ? { right: `${plan.widthPx * scale.value - x + 14}px` }
      : { left: `${x + 14}px` }),
    ...(at.y > plan.heightPx * 0.6
      ? { bottom: `${plan.heightPx * scale.value - y + 14}px` }
      : { top: `${y + 14}px` }),
  };
});
const selected = computed(() => findSelectedTimelineItem(picture.value, selection.item));
const nsPerPx = computed(() => getViewportDurationNs(timeline.view) / layout.value.plotPx);
const cursorText = computed(() =>
  timeline.rulerMode === 'relative' && timeline.originNs === null
    ? formatTimeAtZoom(
        createTimeScale(hasTimesOfDay(run.coverage) ? 'wall' : 'absolute', {
          view: timeline.view,
          originNs: 0,
          startedAt: run.startedAt,
          sleeps: props.data?.sleeps,
        }),
        cursorNs.value,
        nsPerPx.value,
      )
    : formatTimeAtZoom(timeScale.value, cursorNs.value, nsPerPx.value),
);

useCanvasRedraw(
  overlayCanvas,
  size,
  () => [
    picture.value,
    palette.value,
    cursorNs.value,
    cursorText.value,
    hovered.value,
    selected.value,
    selection.item,
    selectedRange.value,
  ],
  (context) => {
    const plan = layout.value;
    const { axis, ticks } = picture.value;
    context.save();
    context.translate(plan.gutterPx, 0);
    context.beginPath();
    context.rect(-1, 0, plan.plotPx + 1, plan.heightPx);
    context.clip();
    if (hovered.value) drawHighlight(context, picture.value, hovered.value, false, palette.value);
    if (selected.value) drawHighlight(context, picture.value, selected.value, true, palette.value);
    const atNs = cursorNs.value;
    const lane =
      selection.item?.kind === 'event' &&
      // The cursor can be anywhere in the span of such an event, so the span is marked instead.
      !['sync', 'cause'].includes(selected.value?.kind ?? '') &&
      plan.lanes.find(({ node }) => selection.item?.id.startsWith(`${node}/`));
    if (lane) drawSelectedEventMarker(context, lane, axis.x(atNs, lane.node), palette.value);
    drawCursor(context, plan, axis, { atNs, text: cursorText.value, ticks }, palette.value);
    if (selectedRange.value) {
      const { fromX, toX } = selectedRange.value;
      const length = formatDuration(Math.abs(axis.timeAt(toX) - axis.timeAt(fromX)));
      drawRangeSelection(context, plan, fromX, toX, length, palette.value);
    }
    context.restore();
  },
);

function getTimeAt({ clientX }: MouseEvent): number {
  const x =
    (clientX - (stage.value?.getBoundingClientRect().left ?? 0)) / scale.value - layout.value.gutterPx;
  return picture.value.axis.timeAt(Math.max(x, 0));
}

const viewed = (): Viewport => timeline.view;

/** The accessible name of the drawing. */
const summary = useThrottledRef(() => {
  const write = (atNs: number): string => formatTimeAtZoom(timeScale.value, atNs, nsPerPx.value);
  const { fromNs, toNs } = timeline.view;
  const how = clocks.value ? ' in causal order' : '';
  return `Timeline${how} from ${write(fromNs)} to ${write(toNs)}, ${run.nodes.length} lanes. Press T for a table view.`;
}, DESCRIPTION_MS);
const description = computed(() => {
  if (!props.data) return undefined;
  const causes = diagnosis.causes.filter((cause) => spansTouch(cause, timeline.view));
  const titles = [...new Set(causes.map(formatLogCause))].map((title) => `${title}.`);
  return [...titles, describeMessagesForScreenReader(props.data, run.words)].join(' ');
});
</script>

<template>
  <div class="relative h-full bg-s0">
    <div ref="frame" class="relative h-full overflow-x-hidden overflow-y-auto">
      <NoteMenu :get-time-at="getTimeAt" :is-disabled="isCompact">
        <div
          ref="stage"
          role="img"
          tabindex="0"
          :aria-label="summary"
          :aria-description="description"
          :data-followed="following.followed?.messages.size"
          class="relative touch-none select-none focus-visible:-outline-offset-2"
          :class="
            dragging
              ? 'cursor-grabbing'
              : hovered && hovered.kind !== 'clients'
                ? 'cursor-pointer'
                : 'cursor-default'
          "
          :style="{ height: `${size.heightPx * scale}px` }"
        >
          <canvas ref="sceneCanvas" class="absolute inset-0 h-full w-full" />
          <canvas ref="overlayCanvas" class="absolute inset-0 h-full w-full" />
          <canvas
            ref="gutterCanvas"
            class="absolute top-0 left-0 h-full"
            :style="{ width: `${layout.gutterPx * scale}px` }"
          />
          <div
            v-if="tip"
            data-testid="pointer-tip"
            class="pointer-events-none absolute z-20 max-w-80 rounded border border-line bg-s1 px-2.5 py-1.5 shadow-lg"
            :style="tipPlace"
          >
            <div class="font-semibold">{{ tip.title }}</div>
            <div v-for="line in tip.lines" :key="line" :class="['text-t2', !tip.isProse && 'mono']">
              {{ line }}
            </div>
          </div>
        </div>
      </NoteMenu>
      <NoteFlags
        v-if="!clocks && !isCompact"
        :range="viewed"
        :left-px="layout.gutterPx * scale"
        :width-px="layout.plotPx * scale"
        :top-px="layout.bookmarksPx * scale"
      />
    </div>
    <HiddenRows :frame="frame" :layout="layout" :height-px="visible.heightPx" />
  </div>
</template>
