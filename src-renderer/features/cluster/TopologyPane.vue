<script setup lang="ts">
import { useElementSize } from '@vueuse/core';
import { computed, onUnmounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { LinkName, NodeState } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { defineCommand, isNodeShortcut } from '../../commands/registry.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { formatNodeZone } from '../../../src-main/explain/wording/zones.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { usePanel } from '../../stores/panels.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useViewStore } from '../../stores/view.ts';
import { useFaultsStore } from '../faults/faults-store.ts';
import ClusterWideCauses from './ClusterWideCauses.vue';
import { useNodeModels, useTimerLead } from './node-models.ts';
import ClusterLegend from './picture/ClusterLegend.vue';
import HeldMessageButtons from './picture/HeldMessageButtons.vue';
import { useLinkMessageRates } from './picture/link-rates.ts';
import { useNodeDrag } from './picture/node-drag.ts';
import { useNodeValues } from './picture/node-values.ts';
import NodeBox from './picture/NodeBox.vue';
import TopologyCanvas from './picture/TopologyCanvas.vue';
import { getPointAlong, layoutTopology, type Point, type Size } from './topology/layout.ts';
import { findLinksAtPosition } from './topology/links.ts';
import { measureBoxContent } from './topology/node-model.ts';
import { placeMenu } from './topology/place-menu.ts';
import { buildScene, type LinkFocus } from './topology/scene.ts';

/** The picture of the cluster. Nodes are DOM elements; links and messages are drawn on a canvas behind them. */
defineSlots<{
  /** The actions for the selected node or links, which the pane places beside them. */
  menu?: (props: { node: NodeState | null }) => unknown;
}>();
const run = useRunStore();
const cursor = useCursorStore();
const cluster = useClusterState();
const displayed = useThrottledClusterStateStore();
const selection = useSelectionStore();
const faults = useFaultsStore();
const appearance = useAppearanceStore();
const announcer = useAnnouncer();
const view = useViewStore();
const room = useTemplateRef('room');
const { width, height } = useElementSize(room);

const models = useNodeModels();
const values = useNodeValues();
const aheadNs = useTimerLead();
const rem = computed(() => appearance.tokens.rem);
const size = computed(() => ({ width: width.value, height: height.value }));
const palette = computed(() => createPalette(appearance.tokens, run.words, run.coverage));
/** The node ids. The array changes only if they do, so that state updates do not compute the layout again. */
const ids = computed<string[]>((before) => {
  const now = displayed.nodes.map(({ id }) => id);
  return before?.join() === now.join() ? before : now;
});
const layout = computed(() =>
  layoutTopology(ids.value.length, size.value, rem.value, measureBoxContent(ids.value, run)),
);
const scene = computed(() => buildScene(displayed, layout.value, size.value, rem.value));

const hovered = shallowRef<LinkName[]>([]);
const rates = useLinkMessageRates();
const focus = computed<LinkFocus>(() => ({
  chosen: selection.links,
  hovered: hovered.value,
  threatened: faults.cutAfter?.links ?? [],
  rates: cursor.atEdge ? rates.value : null,
}));

function findLinksAt(event: MouseEvent): LinkName[] {
  const corner = room.value?.getBoundingClientRect();
  if (!corner || event.target !== room.value) return [];
  const point = { x: event.clientX - corner.left, y: event.clientY - corner.top };
  return findLinksAtPosition(scene.value.links, point, rem.value);
}
function onPointerMove(event: PointerEvent): void {
  const links = findLinksAt(event);
  if (links.join() !== hovered.value.join()) hovered.value = links;
}
/** Selects the clicked link, or toggles it with Shift. A click on the background clears the selection. */
function onBackgroundClick(event: MouseEvent): void {
  const links = findLinksAt(event);
  if (links.length === 0) return selection.clear();
  if (event.shiftKey) selection.toggleLinks(links);
  else selection.selectLinks(links);
}
/** A double-click selects both directions of a link. */
function onBackgroundDoubleClick(event: MouseEvent): void {
  const [clicked] = findLinksAt(event);
  const link = scene.value.links.find(({ name }) => name === clicked);
  if (link) selection.selectLinks([link.name, link.back]);
}

const moved = ref<Point | null>(null);
const drag = useNodeDrag(room, (by) => (moved.value = by));
function onNode(node: string): void {
  if (!drag.wasDrag()) selection.select('node', node);
}

/** The arrow keys move to the next or previous node. With Shift, they go through the links of this node. */
function onArrow(event: KeyboardEvent, node: string): void {
  const step = event.key === 'ArrowRight' || event.key === 'ArrowDown' ? 1 : -1;
  event.preventDefault();
  event.stopPropagation();
  if (event.shiftKey) return selectNextLink(node, step);
  const next = ids.value.at((ids.value.indexOf(node) + step) % ids.value.length);
  if (next === undefined) return;
  selection.select('node', next);
}
/** Runs before the window's shortcuts, so that they act on the node that has the focus. */
function onNodeKey(event: KeyboardEvent, node: string): void {
  if (selection.nodeId !== node && isNodeShortcut(event)) selection.select('node', node);
}
// The focus follows the selection among the nodes, so the two never name different targets for a shortcut.
watch(
  () => selection.nodeId,
  (node) => {
    if (node !== null && document.activeElement?.matches('button[data-node]'))
      room.value?.querySelector<HTMLElement>(`[data-node="${CSS.escape(node)}"]`)?.focus();
  },
  { flush: 'sync' },
);
function selectNextLink(node: string, step: number): void {
  const own = scene.value.links.filter(({ from }) => from === node);
  const at = own.findIndex(({ name }) => selection.links.includes(name));
  const next = own.at(at < 0 ? Math.min(0, step) : (at + step) % own.length);
  if (!next) return;
  selection.selectLinks([next.name, next.back]);
  announcer.announce(`The link between ${node} and ${next.to} is selected.`, 'screen-readers');
}

/** The only node in the tab order: the selected node, or else the leader, or else the first node. */
const tabStop = computed(() => selection.nodeId ?? cluster.leader?.id ?? ids.value[0]);

/** The box of the selected node, or the label in the middle of the first selected link. */
const anchor = computed<(Point & Size) | null>(() => {
  const centre = layout.value.centres[ids.value.indexOf(selection.nodeId ?? '')];
  if (centre) return { ...centre, ...layout.value.box };
  const link = scene.value.links.find(({ name }) => name === selection.links[0]);
  return link ? { ...getPointAlong(link.line, 0.5), width: 10 * rem.value, height: rem.value } : null;
});
const menuSize = useElementSize(useTemplateRef('menuBox'), undefined, { box: 'border-box' });
const menuCorner = computed(() => {
  if (!anchor.value || faults.dragged) return null;
  const menu = { width: menuSize.width.value, height: menuSize.height.value };
  return placeMenu(layout.value, anchor.value, menu, size.value, rem.value);
});

const hasLegend = usePanel('cluster-legend');
onUnmounted(
  defineCommand({
    id: 'cluster.legend',
    title: 'Show or hide the legend of the cluster',
    group: 'View',
    keys: [],
    menu: 'Legend',
    isOn: () => hasLegend.value,
    run: () => (hasLegend.value = !hasLegend.value),
  }),
);
</script>

<template>
  <div class="flex h-full bg-s0">
    <div
      ref="room"
      class="relative min-w-0 flex-1"
      :class="[hovered.length > 0 && 'cursor-pointer', !moved && 'overflow-hidden']"
      @click.self="onBackgroundClick"
      @dblclick.self="onBackgroundDoubleClick"
      @pointermove="onPointerMove"
      @pointerleave="hovered = []"
    >
      <TopologyCanvas :scene="scene" :focus="focus" />
      <ClusterWideCauses class="pointer-events-none absolute inset-x-4 top-1" />
      <div role="group" aria-label="Cluster nodes">
        <NodeBox
          v-for="(model, at) in models"
          :key="model.node.id"
          :model="model"
          :layout="layout"
          :palette="palette"
          :ahead-ns="aheadNs"
          :value="values.get(model.node.id)"
          :zone="formatNodeZone(run.info?.zones, model.node.id)"
          :selected="selection.nodeId === model.node.id"
          :tabindex="tabStop === model.node.id ? 0 : -1"
          :style="{
            width: `${layout.box.width}px`,
            height: `${layout.box.height}px`,
            left: `${(layout.centres[at]?.x ?? 0) - layout.box.width / 2}px`,
            top: `${(layout.centres[at]?.y ?? 0) - layout.box.height / 2}px`,
            ...(moved && faults.dragged?.node === model.node.id
              ? { transform: `translate(${moved.x}px, ${moved.y}px)`, zIndex: 20 }
              : {}),
          }"
          :beside="faults.dragged?.over?.kind === 'apart' && faults.dragged.over.with === model.node.id"
          @click="onNode(model.node.id)"
          @pointerdown="drag.press($event, model.node.id)"
          @keydown="onNodeKey($event, model.node.id)"
          @keydown.left="onArrow($event, model.node.id)"
          @keydown.right="onArrow($event, model.node.id)"
          @keydown.up="onArrow($event, model.node.id)"
          @keydown.down="onArrow($event, model.node.id)"
        />
      </div>
      <div
        v-if="menuCorner && $slots.menu"
        ref="menuBox"
        class="absolute z-10 flex max-h-full w-max flex-col"
        :style="{ left: `${menuCorner.x}px`, top: `${menuCorner.y}px` }"
      >
        <slot name="menu" :node="displayed.nodes.find(({ id }) => id === selection.nodeId) ?? null" />
      </div>
      <HeldMessageButtons :markers="scene.held" />
    </div>
    <!-- A tour's style sheet shows the hidden legend in a step that highlights it. -->
    <ClusterLegend
      v-if="hasLegend || view.isGuided"
      :class="!hasLegend && 'hidden'"
      :is-closable="hasLegend"
      @close="hasLegend = false"
    />
  </div>
</template>
