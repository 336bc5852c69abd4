<script setup lang="ts">
import { computed } from 'vue';
import type { Palette } from '../../../../src-main/explain/drawing/palette.ts';
import { layoutLogTail, type LogCell, type LogTail } from '../topology/log-tail.ts';

/** The last entries of a log as SVG cells that show their term and value. The last index follows if they are not all. */
const props = defineProps<{
  log: LogTail;
  width: number;
  height: number;
  palette: Palette;
  /** True for the log of a node that is down. */
  isFaded?: boolean;
}>();

const hasText = computed(() => props.height >= 16);
const row = computed(() => layoutLogTail(props.log, props.width, hasText.value, props.palette.words));
const shown = computed(() => row.value.cells.map((placed) => ({ ...placed, ...getLook(placed.cell) })));

function getLook({ term, isCommitted }: LogCell): {
  fill: string;
  ink: string;
  stroke?: string;
  dash?: string;
} {
  const { palette } = props;
  if (term === null) return { fill: 'none', stroke: palette.t3, dash: '1 2', ink: palette.t1 };
  const { hue, solid, tint } = palette.term(term);
  if (!isCommitted) return { fill: 'none', stroke: hue, dash: '3 2', ink: palette.t1 };
  return props.isFaded ? tint : solid;
}
</script>

<template>
  <g aria-hidden="true" pointer-events="all">
    <template v-for="(one, at) in shown" :key="at">
      <rect
        :x="one.x"
        :width="one.width"
        :height="height"
        :rx="hasText ? 3 : 2"
        :fill="one.fill"
        :stroke="one.stroke"
        :stroke-dasharray="one.dash"
      />
      <text
        v-if="hasText"
        :x="one.x + one.width / 2"
        :y="height / 2 + 4.3"
        text-anchor="middle"
        :fill="one.ink"
      >
        <tspan>{{ one.term }}</tspan>
        <tspan v-if="one.value" font-weight="600" style="font-variant-ligatures: none">{{
          ` ${one.value}`
        }}</tspan>
      </text>
    </template>
    <text v-if="row.label" :x="row.labelX" :y="height / 2 + 4.3" :fill="palette.t3">{{ row.label }}</text>
  </g>
</template>
