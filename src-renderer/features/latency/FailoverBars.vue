<script setup lang="ts">
import { computed } from 'vue';
import {
  PART_COLOURS,
  sumSegmentsMs,
  type FailoverBar,
} from '../../../src-main/explain/charts/failover-chart.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** One horizontal bar for each failover, on a common scale. */
const props = defineProps<{
  bars: readonly FailoverBar[];
  selectedNs: number | undefined;
  /** True while the last bar gets longer. */
  isGrowing: boolean;
}>();
const emit = defineEmits<{ choose: [at: number] }>();
const appearance = useAppearanceStore();
const GROWING_SCALE_MS_MIN = 2_000;
const scaleMs = computed(() => {
  const lengths = props.bars.map(({ segments }) => sumSegmentsMs(segments));
  const longest = Math.max(Number.EPSILON, ...lengths);
  // A bar that always filled the scale would not be seen to grow, so the scale doubles instead.
  const needsRoom = props.isGrowing && longest === lengths.at(-1);
  return needsRoom ? 2 ** Math.ceil(Math.log2(Math.max(longest, GROWING_SCALE_MS_MIN))) : longest;
});
</script>

<template>
  <div class="grid grid-cols-[max-content_fit-content(30%)_minmax(0,1fr)] gap-x-5 gap-y-0.5">
    <button
      v-for="(bar, at) in bars"
      :key="bar.startedNs"
      type="button"
      class="col-span-full grid min-h-7 cursor-pointer grid-cols-subgrid items-center rounded-md px-2.5 text-left hover:bg-s2 aria-pressed:bg-s2"
      :aria-pressed="bar.startedNs === selectedNs"
      data-testid="failover"
      @click="emit('choose', at)"
    >
      <span class="tabular-nums">{{ bar.start }}</span>
      <span class="truncate @3xl:min-w-36" :title="bar.label">{{ bar.label }}</span>
      <span class="flex items-center" :class="bars.every(({ isExact }) => isExact) ? 'pr-22' : 'pr-34'">
        <!-- A label that does not fit wraps to a second line, which is hidden. -->
        <span
          v-for="({ part, label, ms }, place) in bar.segments"
          :key="place"
          class="flex h-5 shrink-0 flex-wrap overflow-hidden rounded-xs bg-clip-padding leading-5 whitespace-nowrap text-on-term before:h-5 before:w-px"
          :class="part === 'successful rounds' ? 'min-w-0.75' : 'border-r border-transparent'"
          :style="{
            width: `${(ms / scaleMs) * 100}%`,
            backgroundColor: appearance.tokens.colour[PART_COLOURS[part]],
          }"
          :title="label"
        >
          <span class="pr-0.5 pl-1.5">{{ label }}</span>
        </span>
        <b class="ml-2 font-semibold whitespace-nowrap tabular-nums">{{ bar.time }}</b>
      </span>
    </button>
  </div>
</template>
