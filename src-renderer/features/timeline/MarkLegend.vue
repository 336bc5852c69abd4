<script setup lang="ts">
import { computed } from 'vue';
import { getAbilities } from '../../../src-main/api/index.ts';
import RoleLegend from '../../components/RoleLegend.vue';
import { useRunStore } from '../../stores/run.ts';
import {
  BALLOT_SYMBOLS,
  getLaneLegendSymbols,
  LOG_CAUSE_SYMBOL,
  PROGRAM_SYMBOLS,
  SLEEP_SYMBOL,
  SLOW_SYNC_SYMBOL,
  TIMELINE_SYMBOLS,
} from '../../wording/legend-symbols.ts';

/**
 * The legend for the bars and markers in the nodes' rows, drawn in the same colours and shapes as in
 * the Timeline.
 */
const run = useRunStore();
const forms = computed(() =>
  [
    ...(run.words.isLed ? [] : BALLOT_SYMBOLS),
    ...TIMELINE_SYMBOLS,
    ...(run.hasServerClocks ? [LOG_CAUSE_SYMBOL] : []),
    ...(run.hasServerClocks || run.coverage.syncs === 'full' ? [SLOW_SYNC_SYMBOL] : []),
    ...(run.isProgram ? PROGRAM_SYMBOLS : getLaneLegendSymbols(run.words)),
    ...(run.info?.groups ? [SLEEP_SYMBOL] : []),
  ].filter(
    ({ command }) => command === undefined || getAbilities({ protocol: run.protocol })[command] === undefined,
  ),
);
</script>

<template>
  <section
    class="flex max-h-1/4 shrink-0 flex-wrap items-center gap-x-4 gap-y-1 overflow-y-auto border-t border-line px-4 py-2 text-small text-t2"
    aria-label="Timeline symbols"
    tabindex="0"
  >
    <RoleLegend class="flex-wrap !gap-y-1" />
    <span v-for="form in forms" :key="form.word" class="flex items-center gap-1.5" :title="form.means">
      <svg
        viewBox="0 0 12 12"
        class="size-3 fill-none"
        :class="form.tone"
        stroke-width="1.5"
        aria-hidden="true"
      >
        <path :d="form.path" />
      </svg>
      {{ form.word }}
    </span>
  </section>
</template>
