<script setup lang="ts">
import { computed, ref } from 'vue';
import type { Palette } from '../../../../src-main/explain/drawing/palette.ts';
import { describeElectionTimer } from '../../../../src-main/explain/wording/nodes.ts';
import type { TopologyLayout } from '../topology/layout.ts';
import type { NodeModel } from '../topology/node-model.ts';
import CauseLabel from './CauseLabel.vue';
import { explainLog, TIMER_EXPLANATION } from './legend-marks.ts';
import NodePicture from './NodePicture.vue';

/** One node in the cluster diagram: a button around a `NodePicture`, with its tooltips and its faults. */
const props = defineProps<{
  model: NodeModel;
  layout: Pick<TopologyLayout, 'form' | 'units'>;
  palette: Palette;
  /** See `NodePicture`. */
  aheadNs?: number;
  selected: boolean;
  /** The name of the node's zone, if the run has zones. */
  zone?: string | undefined;
  /** The node's value of the key that an exercise is about, such as `colour = red`. */
  value?: string | undefined;
  /** True while another node is being dragged over this one. */
  beside?: boolean;
}>();

/** The part of the picture that is under the pointer. */
const part = ref<string | null>(null);
function onPointerOver({ target }: PointerEvent): void {
  const found = target instanceof Element ? target.closest('[data-tour-part]') : null;
  part.value = found?.getAttribute('data-tour-part') ?? 'box';
}
const tooltip = computed(() => {
  const { node, timer, isTimerOff, summary, log } = props.model;
  if (part.value === null) return undefined;
  if (part.value === 'timer' && timer)
    return `Election timer: ${describeElectionTimer(timer)}.\nIt ${TIMER_EXPLANATION}.`;
  if (part.value === 'log') return log ? explainLog(log, props.palette.words) : undefined;
  return `${node.id}: ${summary}${isTimerOff ? '\nIts election timer is off.' : ''}`;
});
</script>

<template>
  <button
    type="button"
    class="absolute cursor-pointer rounded-[0.625rem] focus-visible:outline-offset-7 focus-visible:outline-t1 focus-visible:outline-dotted"
    :class="[
      selected &&
        'before:pointer-events-none before:absolute before:-inset-1.25 before:rounded-[0.9375rem] before:border-2 before:border-accent',
      beside && 'outline-2 outline-offset-4 outline-fault outline-dashed',
    ]"
    :title="tooltip"
    :aria-pressed="selected"
    :aria-description="model.description"
    :data-node="model.node.id"
    :data-tour-node="model.node.id"
    :data-role="model.node.role"
    :data-status="model.node.status"
    :data-term="model.node.term"
    :data-standing="model.membership ?? undefined"
    @pointerover="onPointerOver"
    @pointerleave="part = null"
  >
    <span class="sr-only">{{ model.name }}</span>
    <svg :viewBox="`0 0 ${layout.units.width} ${layout.units.height}`" class="size-full" aria-hidden="true">
      <NodePicture :model="model" :layout="layout" :palette="palette" :ahead-ns="aheadNs" />
    </svg>
    <span
      v-if="zone"
      class="absolute bottom-full left-1/2 mb-1.5 max-w-full -translate-x-1/2 truncate rounded bg-s0 px-1 text-small text-t2"
      data-testid="node-zone"
      >zone {{ zone }}</span
    >
    <span
      v-if="value"
      class="absolute right-1.5 -bottom-3 max-w-[90%] truncate rounded-full border border-line bg-s0 px-2 text-small font-semibold"
      data-testid="node-value"
      >{{ value }}</span
    >
    <span
      v-if="model.faults || model.causes.length > 0"
      class="absolute top-full left-1/2 mt-1 flex -translate-x-1/2 flex-col items-center gap-0.5"
      aria-hidden="true"
    >
      <span
        v-if="model.faults"
        class="max-w-48 truncate rounded-full border border-fault bg-s0 px-2 text-small text-fault"
        :title="model.faults"
        data-testid="node-fault"
        >{{ model.faults }}</span
      >
      <CauseLabel v-for="cause in model.causes" :key="cause" :text="cause" />
    </span>
  </button>
</template>
