<script setup lang="ts">
import { computed } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { pluralize, formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { MAX_OVERLAID_CURVES, useOverlaidCurvesStore } from './overlay-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The dialog for choosing the runs and published curves to overlay on the open run. */
const overlay = useOverlaidCurvesStore();
const run = useRunStore();
const runs = useRunsStore();
const others = computed(() =>
  runs.runs.filter(({ runId, status }) => runId !== run.runId && status !== 'refused'),
);
const isFull = computed(() => overlay.count >= MAX_OVERLAID_CURVES);
const isLaid = (runId: string): boolean => overlay.runs.some((other) => other.runId === runId);
</script>

<template>
  <ModalDialog
    :open="overlay.dialogOpen"
    title="Overlay"
    class="top-[10vh] w-[min(42rem,92vw)]"
    @close="overlay.dialogOpen = false"
  >
    <template #description>
      Add up to {{ MAX_OVERLAID_CURVES }} curves to this run’s distribution. Published curves are shown only
      for “Detection + campaign”.
    </template>
    <ErrorMessage v-if="overlay.error" class="mb-2" :text="overlay.error" />
    <div class="grid max-h-[60vh] gap-4 overflow-y-auto" tabindex="-1">
      <fieldset class="min-w-0">
        <legend class="heading mb-1">Runs</legend>
        <p v-if="others.length === 0" class="text-t2">There are no other runs.</p>
        <label
          v-for="other in others"
          :key="other.runId"
          class="flex min-h-7 cursor-pointer items-center gap-2 rounded px-1 hover:bg-s2"
        >
          <input
            type="checkbox"
            :checked="isLaid(other.runId)"
            :disabled="isFull && !isLaid(other.runId)"
            @change="overlay.toggleRun(other.runId, other.title)"
          />
          <span class="min-w-0 flex-1 truncate">{{ other.title }}</span>
          <span class="mono text-t2"
            >{{ formatDateTime(other.startedAt) }} · {{ pluralize(other.elections, 'election') }}</span
          >
        </label>
      </fieldset>
      <fieldset v-for="publication in overlay.published" :key="publication.name" class="min-w-0">
        <legend class="heading mb-1">Published</legend>
        <p class="mb-1.5 text-t2">
          {{ publication.title }}. {{ publication.source }}. {{ publication.licence }}.
        </p>
        <div class="flex flex-wrap gap-1.5">
          <button
            v-for="curve in publication.curves"
            :key="curve.name"
            type="button"
            class="chip mono"
            :aria-pressed="overlay.curves.includes(`${publication.name}/${curve.name}`)"
            :disabled="isFull && !overlay.curves.includes(`${publication.name}/${curve.name}`)"
            @click="overlay.toggleCurve(`${publication.name}/${curve.name}`)"
          >
            {{ curve.name }} ms
          </button>
        </div>
      </fieldset>
    </div>
    <div class="mt-3 flex justify-end">
      <button type="button" class="button button-primary" @click="overlay.dialogOpen = false">Done</button>
    </div>
  </ModalDialog>
</template>
