<script setup lang="ts">
import { Shapes } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed } from 'vue';
import RoleLegend from '../../components/RoleLegend.vue';
import { useRunStore } from '../../stores/run.ts';
import { getClusterMarks } from './legend-marks.ts';

/** A button that opens the legend of every mark in the Cluster view. */
defineOptions({ inheritAttrs: false });
const run = useRunStore();
const groups = computed(() => getClusterMarks(run.words, run.coverage));
</script>

<template>
  <PopoverRoot>
    <PopoverTrigger
      class="button button-bare h-7 shrink-0 text-t2"
      title="Legend"
      aria-label="Legend"
      v-bind="$attrs"
    >
      <Shapes class="size-4" :stroke-width="1.5" aria-hidden="true" />
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent
        class="menu w-120 max-w-[95vw] !p-0"
        align="end"
        :side-offset="6"
        :collision-padding="8"
        aria-label="Cluster symbols"
      >
        <div
          class="max-h-(--reka-popover-content-available-height) overflow-y-auto p-3"
          tabindex="0"
          role="group"
          aria-label="Symbols"
        >
          <h2 class="mb-1 font-semibold">Roles</h2>
          <RoleLegend class="flex-wrap !gap-y-1" is-complete />
          <template v-for="[heading, marks] in groups" :key="heading">
            <h2 class="mt-3 mb-1 font-semibold">{{ heading }}</h2>
            <ul class="grid gap-1 text-t2">
              <li v-for="mark in marks" :key="mark.word" class="flex gap-2">
                <svg viewBox="0 0 16 16" class="mt-px size-4 shrink-0" aria-hidden="true">
                  <path :class="mark.look" :d="mark.path" />
                </svg>
                <span><span class="text-t1">{{ mark.word }}</span>{{ mark.means && `: ${mark.means}` }}</span>
              </li>
            </ul>
          </template>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
