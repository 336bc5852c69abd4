<script setup lang="ts">
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import { drawFigure, toSvgPath, toSvgText, VISIBLE_CURVES_MAX } from '../../../src-main/api/index.ts';
import type { Figure } from '../../../src-main/api/index.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** Shows a figure as a chart that fills its container, in the colours of the theme, without its title and note. */
const props = defineProps<{
  figure: Figure;
  label: string;
  /** If set, each marker of a grid point is a button with this name. */
  namePoint?: (gridPoint: number) => string;
}>();
const emit = defineEmits<{ choose: [gridPoint: number] }>();
const appearance = useAppearanceStore();
const { width, height } = useElementSize(useTemplateRef<HTMLElement>('box'));
/** At this scale, the smallest text of a figure is 12 px high. */
const POINTS_PER_REM = 9.3;

const drawing = computed(() => {
  const { tokens } = appearance;
  const { t1, t3, s0, line } = tokens.colour;
  const series = Array.from({ length: VISIBLE_CURVES_MAX }, (_, at) => tokens.curve(at + 1));
  const scale = POINTS_PER_REM / tokens.rem;
  return drawFigure(
    { ...props.figure, title: '', note: '' },
    {
      width: width.value * scale,
      height: height.value * scale,
      style: 'colour',
      isOnScreen: true,
      palette: { ink: t1, ground: s0, grid: line, faint: t3, series },
    },
  );
});
</script>

<template>
  <div ref="box" class="relative size-full">
    <svg
      v-if="width > 0"
      class="absolute inset-0 size-full text-t2"
      role="img"
      :aria-label="label"
      :viewBox="`0 0 ${drawing.width} ${drawing.height}`"
      fill="currentColor"
    >
      <path v-for="(path, at) in drawing.paths" :key="at" v-bind="toSvgPath(path)" />
      <text v-for="(text, at) in drawing.texts" :key="at" v-bind="toSvgText(text)">{{ text.text }}</text>
    </svg>
    <template v-if="width > 0 && namePoint">
      <button
        v-for="{ gridPoint, at: [x, y] } in drawing.targets"
        :key="gridPoint"
        type="button"
        class="absolute size-6 -translate-1/2 cursor-pointer rounded-full border-accent hover:border-2"
        :style="{ left: `${(100 * x) / drawing.width}%`, top: `${(100 * y) / drawing.height}%` }"
        :aria-label="namePoint(gridPoint)"
        :title="namePoint(gridPoint)"
        @click="emit('choose', gridPoint)"
      ></button>
    </template>
  </div>
</template>
