<script setup lang="ts">
import { useExperimentsStore } from '../experiments-store.ts';
import { STUDIES } from './studies.ts';

/** The ready-made studies, one card each. One click runs a study's experiment or opens its page. */
const experiments = useExperimentsStore();
</script>

<template>
  <ul
    class="grid gap-x-12 gap-y-7 @min-[34rem]:grid-cols-2 @min-[52rem]:grid-cols-3"
    aria-labelledby="studies"
  >
    <li
      v-for="study in STUDIES"
      :key="study.id"
      class="row-span-5 grid grid-rows-subgrid gap-y-1.5"
      :aria-labelledby="`study-${study.id}`"
    >
      <component :is="study.icon" class="size-6 text-accent" :stroke-width="1.5" aria-hidden="true" />
      <h3 :id="`study-${study.id}`" class="text-title font-semibold text-balance">
        {{ study.text }}
      </h3>
      <p class="text-t2">{{ study.measures }}</p>
      <p class="text-t3">{{ study.takes }}</p>
      <div class="mt-1 flex items-center gap-4">
        <button
          v-if="study.preset"
          type="button"
          class="button"
          :disabled="experiments.obstacle !== null"
          :title="experiments.obstacle ?? undefined"
          :aria-describedby="`study-${study.id}`"
          @click="experiments.startPreset(study.preset)"
        >
          Run
        </button>
        <button
          type="button"
          :class="study.page ? 'button' : 'link'"
          :aria-describedby="`study-${study.id}`"
          @click="experiments.show(study.id)"
        >
          {{ study.page ? study.button : 'Options' }}
        </button>
      </div>
    </li>
  </ul>
</template>
