<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { getVocabulary, type TraceInfo } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { drawLanePicture } from '../../../src-main/explain/summary-layout/draw-lane-picture.ts';
import type { LanePicture, Span } from '../../../src-main/explain/summary-layout/lane-picture.ts';
import { useCanvasSize } from '../../components/surface.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** One lane per member, with the leaders, the outages and the evidence, as a report shows it. */
const props = defineProps<{ picture: LanePicture; info: TraceInfo; highlights?: readonly Span[] }>();

const WIDTH_PX_MIN = 320;
const appearance = useAppearanceStore();
const size = useCanvasSize(useTemplateRef('box'));
const widthPx = computed(() => Math.max(size.value.widthPx, WIDTH_PX_MIN));
const drawing = computed(() => {
  const { protocol, coverage } = props.info;
  const palette = createPalette(appearance.tokens, getVocabulary(protocol, coverage), coverage);
  return drawLanePicture(props.picture, props.info, palette, widthPx.value, props.highlights);
});
</script>

<template>
  <div ref="box">
    <svg
      v-if="drawing"
      :viewBox="`0 0 ${drawing.widthPx} ${drawing.heightPx}`"
      :style="{ height: `${drawing.heightPx / 16}rem` }"
      class="block w-full"
      role="img"
      :aria-label="drawing.text"
    >
      <component
        :is="tag"
        v-for="({ tag, attributes, text, title }, at) in drawing.shapes"
        :key="at"
        v-bind="attributes"
      >
        <title v-if="title">{{ title }}</title>
        <template v-else>{{ text }}</template>
      </component>
    </svg>
  </div>
</template>
