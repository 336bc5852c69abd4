<script setup lang="ts">
import { useFocus } from '@vueuse/core';
import { computed, shallowRef, useId, useTemplateRef } from 'vue';
import type { GroupOverview } from '../../../src-main/api/index.ts';
import { describeRangeState } from '../../../src-main/explain/ranges/range-states.ts';
import type { RangeStates } from '../../../src-main/explain/ranges/range-states.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { drawRanges } from '../../../src-main/explain/ranges/draw-ranges.ts';
import {
  findTileAt,
  findNeighbourTile,
  layOutRanges,
} from '../../../src-main/explain/ranges/range-layout.ts';
import type { ReplicaTile } from '../../../src-main/explain/ranges/range-layout.ts';
import { useCanvasRedraw, useCanvasSize, useDrawingScale } from '../../components/surface.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useRangesStore } from './ranges-store.ts';

/** The replicas of all ranges, node by node. A click or Enter opens a replica's range. */
const props = defineProps<{ overview: GroupOverview; states: RangeStates }>();

const ranges = useRangesStore();
const appearance = useAppearanceStore();
const announcer = useAnnouncer();
const box = useTemplateRef('box');
const canvas = useTemplateRef('canvas');
const hintId = useId();
const scale = useDrawingScale();
const room = useCanvasSize(box);
const { focused } = useFocus(box);
const palette = computed(() => createPalette(appearance.tokens));
const layout = computed(() =>
  layOutRanges(props.overview, props.states, room.value.widthPx, room.value.heightPx, ranges.zones),
);
const size = computed(() => ({ widthPx: room.value.widthPx, heightPx: layout.value.height }));

const pointer = shallowRef<{ x: number; y: number } | null>(null);
const hovered = computed(() => pointer.value && findTileAt(layout.value, pointer.value.x, pointer.value.y));
/** The replica that the keyboard last selected. Its tile moves when its state changes. */
const chosen = shallowRef<Pick<ReplicaTile, 'group' | 'node'> | null>(null);
const current = computed(() => {
  const { group: wanted, node: on } = chosen.value ?? { group: props.overview.selected, node: undefined };
  return layout.value.tiles.find(({ group, node }) => group === wanted && node === (on ?? node));
});
const pointed = computed(() => hovered.value ?? (focused.value ? current.value : undefined));
const describe = ({ group }: ReplicaTile): string => describeRangeState(props.overview, props.states, group);

useCanvasRedraw(
  canvas,
  size,
  () => [props.states, layout.value, pointed.value, palette.value],
  (context) =>
    drawRanges(
      context,
      { ...props, layout: layout.value, zones: ranges.zones, pointed: pointed.value },
      palette.value,
    ),
);

function hover({ offsetX, offsetY }: MouseEvent): void {
  pointer.value = { x: offsetX / scale.value, y: offsetY / scale.value };
}

function onClick(event: MouseEvent): void {
  hover(event);
  if (!hovered.value) return;
  chosen.value = hovered.value;
  ranges.open(hovered.value.group);
}

const MOVES: Readonly<Record<string, (from: ReplicaTile) => ReplicaTile | undefined>> = {
  ArrowLeft: (from) => findNeighbourTile(layout.value, from, 'x', -1),
  ArrowRight: (from) => findNeighbourTile(layout.value, from, 'x', 1),
  ArrowUp: (from) => findNeighbourTile(layout.value, from, 'y', -1),
  ArrowDown: (from) => findNeighbourTile(layout.value, from, 'y', 1),
  Home: () => layout.value.tiles[0],
  End: () => layout.value.tiles.at(-1),
  Enter: (from) => from,
};

function onKey(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const to = pointed.value && MOVES[event.key]?.(pointed.value);
  if (!to) return;
  event.preventDefault();
  pointer.value = null;
  chosen.value = to;
  if (event.key === 'Enter') return ranges.open(to.group);
  box.value?.scrollTo({ top: (to.y - room.value.heightPx / 2) * scale.value });
  announcer.announce(`On ${to.node}. ${describe(to)}`, 'screen-readers');
}
</script>

<template>
  <div class="flex min-h-0 flex-col">
    <div
      ref="box"
      class="min-h-0 flex-1 overflow-x-hidden overflow-y-auto"
      role="application"
      aria-label="Replicas of all ranges, by node"
      :aria-describedby="hintId"
      tabindex="0"
      data-testid="range-grid"
      @keydown="onKey"
    >
      <canvas
        ref="canvas"
        class="block w-full"
        :class="hovered && 'cursor-pointer'"
        :style="{ height: `${size.heightPx * scale}px` }"
        aria-hidden="true"
        @pointermove="hover"
        @pointerleave="pointer = null"
        @click="onClick"
      ></canvas>
    </div>
    <p
      :id="hintId"
      class="min-h-6 truncate pt-1.5"
      :class="!pointed && 'text-t3'"
      data-testid="range-caption"
    >
      <template v-if="pointed">
        {{ describe(pointed) }}
        <span class="sr-only">The arrow keys select a replica, and Enter opens its range.</span>
      </template>
      <template v-else
        >Each mark is one replica. Point at it for details{{
          ranges.obstacle ? '' : ', or click it to open its range'
        }}.</template
      >
    </p>
  </div>
</template>
