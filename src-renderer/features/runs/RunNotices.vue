<script setup lang="ts">
import { refDebounced } from '@vueuse/core';
import { computed } from 'vue';
import { capitalize } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';
import { useRunLibraryStore } from './library-store.ts';
import LibraryError from './LibraryError.vue';
import ProgramNotices from './ProgramNotices.vue';
import ScenarioProgress from './ScenarioProgress.vue';
import { useRerunStore } from './rerun-store.ts';
import { useNewRunNoticeStore } from './notices-store.ts';

/**
 * The notices below the top bar. They report a scenario that is slow to start, list any settings or steps that
 * a new run had to omit, and offer to compare a finished rerun with the original run.
 */
const SLOW_MS = 1_000;
const notices = useNewRunNoticeStore();
const again = useRerunStore();
const runs = useRunsStore();
const run = useRunStore();
const view = useViewStore();
const ended = computed(() => runs.byId.get(again.offered?.second ?? '')?.title);
const stopReason = computed(() => run.summary?.stopReason?.replace(/\.$/, ''));
const library = useRunLibraryStore();
const isStarting = computed(() => library.busy === 'scenario');
const wasStarting = refDebounced(isStarting, SLOW_MS);
const isSlow = computed(() => isStarting.value && wasStarting.value);

const BAR = 'flex min-h-7 shrink-0 items-center gap-3 border-b border-line bg-s2 px-3 py-0.5';
</script>

<template>
  <LibraryError v-if="view.name !== 'home'" class="shrink-0 border-b border-line bg-s2 px-3 py-1.5" />
  <ScenarioProgress v-if="isSlow" :class="BAR" />
  <p
    v-if="stopReason && view.needsRun"
    :class="BAR"
    class="wrap-anywhere"
    role="status"
    data-testid="stop-reason"
  >
    The lab stopped this run. {{ capitalize(stopReason) }}.
  </p>
  <ProgramNotices v-if="run.isProgram && view.needsRun" />
  <div v-if="notices.text && view.needsRun" :class="BAR" data-testid="run-notice">
    <span class="min-w-0 flex-1">{{ notices.text }}</span>
    <button type="button" class="button !min-h-6" @click="notices.dismiss()">Dismiss</button>
  </div>
  <div v-if="again.offered && ended" :class="BAR">
    <span class="min-w-0 flex-1">“{{ ended }}” has ended.</span>
    <button type="button" class="button button-primary !min-h-6" @click="again.show(again.offered)">
      Compare runs
    </button>
    <button type="button" class="button !min-h-6" @click="again.offered = null">Dismiss</button>
  </div>
</template>
