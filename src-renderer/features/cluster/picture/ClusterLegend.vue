<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed } from 'vue';
import RoleLegend from '../../../components/RoleLegend.vue';
import { useRunStore } from '../../../stores/run.ts';
import { getClusterMarks } from './legend-marks.ts';

/** A panel that explains every mark in the picture of the cluster. */
defineProps<{ isClosable: boolean }>();
defineEmits<{ close: [] }>();
const run = useRunStore();
const groups = computed(() => getClusterMarks(run.words, run.coverage));
</script>

<template>
  <section
    class="w-90 max-w-[40%] shrink-0 overflow-y-auto border-l border-line bg-s1 px-3 py-1 text-small leading-4"
    tabindex="0"
    aria-label="Legend"
    data-tour="legend"
  >
    <div class="flex items-center justify-between">
      <h2 class="font-semibold">Roles</h2>
      <button
        v-if="isClosable"
        type="button"
        class="button button-bare"
        aria-label="Close the legend"
        @click="$emit('close')"
      >
        <X class="size-4" :stroke-width="1.5" aria-hidden="true" />
      </button>
    </div>
    <RoleLegend class="flex-wrap !gap-y-0.5" is-complete />
    <template v-for="[heading, marks] in groups" :key="heading">
      <h2 class="mt-2 mb-0.5 font-semibold">{{ heading }}</h2>
      <ul class="flex flex-wrap gap-x-3 gap-y-px text-t2">
        <li v-for="mark in marks" :key="mark.word" class="flex gap-1.5" :class="mark.means && 'w-full'">
          <svg viewBox="0 0 16 16" class="size-4 shrink-0" aria-hidden="true">
            <path :class="mark.look" :d="mark.path" />
          </svg>
          <span><span class="text-t1">{{ mark.word }}</span>{{ mark.means && `: ${mark.means}` }}</span>
        </li>
      </ul>
    </template>
  </section>
</template>
