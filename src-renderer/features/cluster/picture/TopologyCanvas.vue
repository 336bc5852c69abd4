<script setup lang="ts">
import { useDocumentVisibility } from '@vueuse/core';
import { computed, onMounted, onUnmounted, useTemplateRef, watch } from 'vue';
import { isUnderHeavyLoad } from '../../../../src-main/api/index.ts';
import { getDesynchronizedCanvasContext } from '../../../components/surface.ts';
import { useAppearanceStore } from '../../../stores/appearance.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useRunStore } from '../../../stores/run.ts';
import { formatPartitionGroups } from '../../faults/partitions.ts';
import { findChangedArea, type TopologyPicture } from '../topology/changed-area.ts';
import { formatOperationLabel, hasOneServingNode, locateClient } from '../topology/draw-client.ts';
import {
  drawTopology,
  LABELLED_RATE_MAX,
  selectVisibleFlights,
  type TopologyFrame,
} from '../topology/draw.ts';
import { LiveAnimator } from '../topology/live-animator.ts';
import { isElectionMessage } from '../topology/message-animation.ts';
import type { LinkFocus, TopologyScene } from '../topology/scene.ts';
import type { TrafficFrame } from '../topology/traffic.ts';
import { canDrawClient, useRecordedTraffic } from './recorded-traffic.ts';

/**
 * The canvas behind the nodes, with the links, the messages and the client. It is redrawn only while something
 * changes, at most 30 times per second, and never while the page is hidden.
 */
const props = defineProps<{ scene: TopologyScene; focus: LinkFocus }>();
const run = useRunStore();
const cursor = useCursorStore();
const displayed = useThrottledClusterStateStore();
const appearance = useAppearanceStore();
const visibility = useDocumentVisibility();
const canvas = useTemplateRef('canvas');
const recorded = useRecordedTraffic();

/** The least time between frames. */
const FRAME_MS_MIN = { normal: 34, idle: 50, underLoad: 66 };

let live = new LiveAnimator();
let clientNode: string | undefined;
/** What the canvas shows. Undefined if all of it must be repainted. */
let shown: TopologyPicture | undefined;
let isScheduled = false;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The earliest time of the next frame. */
let dueMs = 0;

/** Waits with a timer, because each animation frame that is requested and then skipped costs CPU time too. */
function requestDraw(): void {
  if (isScheduled || visibility.value !== 'visible') return;
  isScheduled = true;
  timer = setTimeout(() => requestAnimationFrame(onFrame), dueMs - performance.now());
}

function repaintAll(): void {
  shown = undefined;
  requestDraw();
}

function getFrameMs(): number {
  const state = run.live ? run.snapshot?.state : undefined;
  if (state && isUnderHeavyLoad(state)) return FRAME_MS_MIN.underLoad;
  const { flights = [], client } = shown?.frame ?? {};
  const hasOnlyHeartbeats =
    !client?.operation && flights.every(({ row }) => row.entries === 0 && !isElectionMessage(row));
  return cursor.atEdge && state?.clients === 0 && hasOnlyHeartbeats ? FRAME_MS_MIN.idle : FRAME_MS_MIN.normal;
}

function onFrame(): void {
  isScheduled = false;
  if (!canvas.value) return;
  const nowMs = performance.now();
  // A frame that is a little late does not delay the following ones.
  const frameMs = getFrameMs();
  dueMs = Math.max(dueMs + frameMs, nowMs + frameMs / 2);
  draw(canvas.value, nowMs);
  if (cursor.atEdge && live.isBusy(nowMs) && !appearance.reducedMotion) requestDraw();
}

/** With reduced motion, a live run shows only election messages and the client's operation, standing still. */
function getLiveTraffic(nowMs: number): TrafficFrame {
  const { flights, operation } = live.getFrame(nowMs);
  if (!appearance.reducedMotion) return { flights, operation };
  return {
    flights: flights.filter(({ row }) => isElectionMessage(row)).map((one) => ({ ...one, progress: 0.5 })),
    operation: operation && { ...operation, progress: 0.5 },
  };
}

/** The client appears with the first operation of the run. */
const hasClient = computed(() => canDrawClient(run) && (displayed.state?.operations.invoked ?? 0) > 0);

function getFrame(nowMs: number): TopologyFrame {
  const { flights, operation } = cursor.atEdge ? getLiveTraffic(nowMs) : recorded.getFrame();
  const mode = cursor.atEdge ? 'live' : cursor.playing ? 'playing' : 'paused';
  const visible = selectVisibleFlights(props.scene, flights, mode);
  const client =
    hasClient.value || operation
      ? locateClient(props.scene.nodes, operation, clientNode, hasOneServingNode(run))
      : null;
  clientNode = client?.node.id;
  const isSlow = mode === 'paused' || (mode === 'playing' && cursor.rate < LABELLED_RATE_MAX);
  return { flights: visible, client, isLabelled: isSlow };
}

function draw(element: HTMLCanvasElement, nowMs: number): void {
  const { scene, focus } = props;
  const context = getDesynchronizedCanvasContext(element);
  if (!context || scene.size.width === 0) return;
  const scale = window.devicePixelRatio;
  const [width, height] = [Math.round(scene.size.width * scale), Math.round(scene.size.height * scale)];
  if (element.width !== width || element.height !== height) {
    Object.assign(element, { width, height });
    shown = undefined;
  }
  const frame = getFrame(nowMs);
  const picture = { scene, frame, tokens: appearance.tokens, focus };
  const { left, top, right, bottom } = findChangedArea(shown, picture);
  shown = picture;
  // Clip to whole device pixels, because a partly cleared pixel would leave a seam.
  const [x, y] = [Math.floor(left * scale), Math.floor(top * scale)];
  context.save();
  context.beginPath();
  context.rect(x, y, Math.ceil(right * scale) - x, Math.ceil(bottom * scale) - y);
  context.clip();
  context.scale(scale, scale);
  drawTopology(context, scene, frame, appearance.tokens, focus);
  context.restore();

  // Expose what was drawn as data attributes, because tests cannot inspect a canvas.
  const operation = frame.client?.operation;
  const drawn = {
    flights: String(frame.flights.length),
    operation: operation ? formatOperationLabel(operation.row, operation.phase === 'answer') : '',
    sides: formatPartitionGroups(scene.sides),
    stopped: [...scene.troubles].flatMap(([link, { stopped }]) => (stopped ? link : [])).join(),
  };
  for (const [name, value] of Object.entries(drawn))
    if (element.dataset[name] !== value) element.dataset[name] = value;
}

watch(
  [
    () => props.scene,
    () => props.focus,
    () => appearance.tokens,
    () => (cursor.atEdge ? null : cursor.atNs),
    () => cursor.playing,
    visibility,
    recorded.changed,
  ],
  requestDraw,
);
watch(
  () => run.runId,
  () => (live = new LiveAnimator()),
  { flush: 'sync' },
);
watch(
  () => run.snapshot,
  (snapshot) => {
    if (!snapshot || !cursor.atEdge) return;
    live.take(snapshot.traffic, Math.max(snapshot.atNs, snapshot.reachedNs), performance.now());
    if (live.isBusy(performance.now())) requestDraw();
  },
);
onMounted(() => void document.fonts.ready.then(repaintAll));
onUnmounted(() => clearTimeout(timer));
</script>

<template>
  <canvas
    ref="canvas"
    data-testid="topology"
    class="pointer-events-none absolute inset-0 h-full w-full"
    aria-hidden="true"
    @contextrestored="repaintAll"
  ></canvas>
</template>
