<script setup lang="ts">
import { Flag } from '@lucide/vue';
import { computed, ref, useTemplateRef } from 'vue';
import { replaceUnprintable } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { chooseTicks } from '../../../src-main/explain/drawing/ticks.ts';
import { runCommand } from '../../commands/registry.ts';
import { useCanvasRedraw, useCanvasSize, useDrawingScale } from '../../components/surface.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import NoteMenu from '../notes/NoteMenu.vue';
import { describeBandState, findBandPeriod } from './band.ts';
import { BAND_TOP_PX, drawTimeBar, findCoveredPeriod } from './draw-time-bar.ts';
import { chooseMark, findGroupAt, groupMarks, selectDrawnMarks, type MarkGroup } from './marks.ts';
import { toThroughputLine } from './throughput.ts';
import { useTimeBarStore } from './time-bar-store.ts';
import TimeHandle from './TimeHandle.vue';
import TimeTooltip from './TimeTooltip.vue';
import VisibleRange from './VisibleRange.vue';

/** The slider of the time bar. */
const emit = defineEmits<{
  /** The pointer is about to move the cursor. */
  grab: [];
  /** A key is about to move the cursor. */
  step: [];
}>();

const run = useRunStore();
const cursor = useCursorStore();
const view = useViewStore();
const displayed = useThrottledClusterStateStore();
const appearance = useAppearanceStore();
const incidents = useIncidentsStore();
const bar = useTimeBarStore();
const when = useTimestampFormatter();
const track = useTemplateRef<HTMLElement>('track');
const size = useCanvasSize(track);
const scale = useDrawingScale();

/** The share of the run by which an arrow key moves the cursor. */
const KEY_SHARE = 1 / 100;
const THROUGHPUT_STEP_PX = 4;
/** Shorter steps count so few operations that the line would zigzag. */
const THROUGHPUT_STEP_NS_MIN = 100e6;
/** Only this share of the ticks that would fit is drawn. */
const TICK_SHARE = 0.5;

/** The end of the bar when the drag began. A live run must not move under the pointer. */
const draggedEndNs = ref<number | null>(null);
const endNs = computed(() => draggedEndNs.value ?? bar.endNs);
const widthPx = computed(() => Math.max(size.value.widthPx, 1));
const groups = computed(() => groupMarks(bar.marks, widthPx.value / endNs.value));
const drawn = computed(() => selectDrawnMarks(bar.marks, widthPx.value / endNs.value));
const covered = computed(() => findCoveredPeriod(bar.band, displayed.atNs, widthPx.value / endNs.value));
const palette = computed(() => createPalette(appearance.tokens, run.words));
const throughput = computed(() =>
  toThroughputLine(
    bar.throughput,
    Math.max((THROUGHPUT_STEP_PX / widthPx.value) * endNs.value, THROUGHPUT_STEP_NS_MIN),
    endNs.value,
    run.info?.forgotten ?? [],
  ),
);

useCanvasRedraw(
  useTemplateRef<HTMLCanvasElement>('canvas'),
  size,
  () => [endNs.value, bar.band, covered.value, incidents.effects, throughput.value, palette.value],
  (context) =>
    drawTimeBar(context, widthPx.value, {
      endNs: endNs.value,
      band: bar.band,
      covered: covered.value,
      effects: incidents.effects,
      throughput: throughput.value,
      ticks:
        run.coverage.times === 'none' || run.endNs === 0
          ? []
          : chooseTicks(
              { fromNs: 0, toNs: endNs.value },
              widthPx.value * TICK_SHARE,
              getDefaultTimeScale(run.info),
            ),
      palette: palette.value,
    }),
);

const valueText = computed(() => {
  const { atNs } = displayed;
  const period = findBandPeriod(bar.band, atNs);
  const effect = incidents.effects.findLast((one) => one.atNs <= atNs && atNs <= (one.toNs ?? Infinity));
  return [
    // A value that keeps changing would be read aloud without end.
    cursor.atEdge ? 'Live.' : `${when.value(atNs)}.`,
    period && `${describeBandState(period, run.words)}.`,
    effect && atNs < incidents.knownUntilNs && replaceUnprintable(bar.describeEffect(effect)),
  ]
    .filter(Boolean)
    .join(' ');
});

/** The pointer's position in logical pixels, while it is over the track. */
const hover = ref<{ x: number; y: number } | null>(null);
const hoveredGroup = computed(() =>
  hover.value && draggedEndNs.value === null ? findGroup(hover.value) : undefined,
);
/** The track's position. It is read once per drag, because reading it forces a layout. */
let origin: DOMRect | undefined;

function locate({ clientX, clientY }: MouseEvent): { x: number; y: number } {
  if (draggedEndNs.value === null) origin = track.value?.getBoundingClientRect();
  return {
    x: (clientX - (origin?.left ?? 0)) / scale.value,
    y: (clientY - (origin?.top ?? 0)) / scale.value,
  };
}

function findGroup({ x, y }: { x: number; y: number }): MarkGroup | undefined {
  return y < BAND_TOP_PX - 2 ? findGroupAt(groups.value, x, widthPx.value / endNs.value) : undefined;
}

/** A note on a mark belongs to that mark's row. */
function getTimeAt(event: MouseEvent): number {
  const place = locate(event);
  return findGroup(place)?.marks[0]?.atNs ?? (place.x / widthPx.value) * endNs.value;
}

function onPointerDown(event: PointerEvent): void {
  if (event.button !== 0) return;
  emit('grab');
  const group = findGroup(locate(event));
  if (group) {
    chooseMark(group, cursor.atNs)?.go();
    return;
  }
  draggedEndNs.value = bar.endNs;
  track.value?.setPointerCapture(event.pointerId);
  onPointerMove(event);
}

function onPointerMove(event: PointerEvent): void {
  const { x, y } = locate(event);
  hover.value = { x: Math.min(Math.max(x, 0), widthPx.value), y };
  if (draggedEndNs.value !== null) cursor.pauseAt((hover.value.x / widthPx.value) * endNs.value);
}

function onRelease(): void {
  if (draggedEndNs.value !== null && run.live && (hover.value?.x ?? 0) >= widthPx.value - 1) cursor.toEdge();
  draggedEndNs.value = null;
}

function stepBy(direction: 1 | -1): void {
  const atNs = cursor.atNs + direction * KEY_SHARE * endNs.value;
  if (run.live && atNs >= run.endNs) cursor.toEdge();
  else cursor.pauseAt(atNs);
}

const KEYS: Readonly<Record<string, () => unknown>> = {
  ArrowLeft: () => stepBy(-1),
  ArrowDown: () => stepBy(-1),
  ArrowRight: () => stepBy(1),
  ArrowUp: () => stepBy(1),
  Home: () => runCommand('playback.start'),
  End: () => runCommand('playback.end'),
  ' ': () => runCommand('playback.toggle'),
};

/** Keys with a modifier, and all other keys, remain shortcuts of the window. */
function onKeydown(event: KeyboardEvent): void {
  const action = KEYS[event.key];
  if (!action || event.shiftKey || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  emit('step');
  action();
}

const TRIANGLE = 'top-4 h-2 w-2.5 -translate-x-1/2 [clip-path:polygon(0_0,100%_0,50%_100%)]';
const LOOKS = {
  effect: `${TRIANGLE} bg-fault`,
  trouble: `${TRIANGLE} bg-t3`,
  violation:
    'top-px size-3.5 -translate-x-1/2 rounded-full bg-violation text-center text-small leading-3.5 font-bold text-on-term',
  note: 'top-px -translate-x-0.5 text-accent',
};
</script>

<template>
  <NoteMenu :get-time-at="getTimeAt">
    <div
      ref="track"
      role="slider"
      tabindex="0"
      aria-label="Time"
      aria-valuemin="0"
      :aria-valuemax="endNs / 1e9"
      :aria-valuenow="Math.min(displayed.atNs, endNs) / 1e9"
      :aria-valuetext="valueText"
      aria-description="Page Up goes to the next incident, and Page Down to the previous one."
      class="group/track relative min-w-0 flex-1 cursor-pointer touch-none outline-none select-none max-sm:order-first max-sm:ml-1.5 max-sm:h-16 max-sm:basis-full"
      @mousedown.prevent
      @pointerdown="onPointerDown"
      @pointermove="onPointerMove"
      @pointerleave="hover = null"
      @lostpointercapture="onRelease"
      @keydown="onKeydown"
    >
      <canvas ref="canvas" class="absolute size-full" />
      <VisibleRange
        v-if="view.name === 'timeline' || view.name === 'compare'"
        :end-ns="endNs"
        :width-px="widthPx * scale"
      />
      <TimeHandle :end-ns="endNs" :width-px="widthPx * scale" />
      <span
        v-for="({ kind, atNs }, at) in drawn"
        :key="at"
        class="absolute"
        :class="LOOKS[kind]"
        :style="{ left: `${Math.round(Math.min(atNs / endNs, 1) * widthPx * scale)}px` }"
        :data-testid="`${kind}-mark`"
      >
        <Flag v-if="kind === 'note'" class="size-3.5" fill="currentColor" />
        <template v-else-if="kind === 'violation'">!</template>
      </span>
      <TimeTooltip
        v-if="hover && draggedEndNs === null"
        :share="(hoveredGroup?.x ?? hover.x) / widthPx"
        :end-ns="endNs"
        :marks="hoveredGroup?.marks"
        :throughput="throughput"
      />
    </div>
  </NoteMenu>
</template>
