<script setup lang="ts">
import { useTimeout } from '@vueuse/core';
import { computed, onUnmounted, watch } from 'vue';
import { formatDuration, replaceUnprintable, MISSING_EVENTS_NOTE } from '../../src-main/api/index.ts';
import { formatViolationCount } from '../../src-main/explain/findings/describe-findings.ts';
import { layoutWarningTable } from '../../src-main/explain/summary-layout/warning-table.ts';
import { pluralize } from '../../src-main/explain/wording/format.ts';
import CommandButton from '../components/CommandButton.vue';
import ProgressBar from '../components/ProgressBar.vue';
import { useChecksStore } from '../features/checks/checks-store.ts';
import VerdictNote from '../features/ending/VerdictNote.vue';
import { useIncidentsStore } from '../features/incidents/incidents-store.ts';
import EffectTable from '../features/summary/EffectTable.vue';
import LanePicture from '../features/summary/LanePicture.vue';
import NamedText from '../components/NamedText.vue';
import OtherWarnings from '../features/summary/OtherWarnings.vue';
import { useSummaryStore } from '../features/summary/summary-store.ts';
import SummaryAppendix from '../features/summary/SummaryAppendix.vue';
import { useRunStore } from '../stores/run.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Summary view: what happened in the run, in the same words as a report. */
const run = useRunStore();
const checks = useChecksStore();
const store = useSummaryStore();
const incidents = useIncidentsStore();
const STILL_CHECKING = 'The rules are still being checked.';
/** The part of the progress bar for the incidents. Their evidence and the picture follow. */
const INCIDENTS_SHARE = 0.8;
const isSlow = useTimeout(300);
const verdict = computed(() => (run.live ? undefined : run.summary?.verdict));
const warnings = computed(() => store.summary && store.info && layoutWarningTable(store.summary, store.info));
/** The live checker can find a violation before the summary has it. */
const alert = computed(
  () => store.summary?.alerts.join(' ') || (checks.violations > 0 ? formatViolationCount(checks.count) : ''),
);

watch(
  () => [run.runId, run.info !== null, run.live, checks.check] as const,
  ([, isOpen, isLive]) => {
    if (!isOpen) return;
    // As in the Checks view, a live run is not checked again, so that its cluster is not slowed down.
    if (!isLive && checks.check === null && checks.progress === null && checks.error === null) checks.begin();
  },
  { immediate: true },
);
store.isShown = true;
onUnmounted(() => {
  store.isShown = false;
  checks.stop();
});
</script>

<template>
  <div
    class="relative h-full overflow-y-auto"
    data-page-scroll
    role="region"
    aria-label="Summary"
    tabindex="0"
  >
    <div
      class="mx-auto grid max-w-285 grid-cols-1 gap-3 px-7.5 py-5 max-sm:px-4 wrap-anywhere break-keep select-text"
      data-testid="summary"
    >
      <ErrorMessage v-if="store.error" :text="store.error" />
      <template v-if="store.summary && store.info">
        <header class="grid grid-cols-1 justify-items-start gap-1.5">
          <h1 class="text-[1.625rem] leading-8 font-bold tracking-tight max-sm:text-large max-sm:leading-7">
            {{ replaceUnprintable(store.summary.headline) }}
          </h1>
          <div class="text-[0.9375rem] leading-5.5 text-t2">
            <p class="mr-1.5 inline">
              <NamedText :text="[store.summary.outcome, ...store.summary.facts].join(' ')" />
            </p>
            <p v-if="store.isChecking" class="inline" data-testid="summary-checking">{{ STILL_CHECKING }}</p>
          </div>
          <p v-if="store.summary.caveats.length > 0" class="text-t2" data-testid="summary-caveats">
            <NamedText :text="store.summary.caveats.join(' ')" />
          </p>
          <p v-if="store.isPartial && !run.live" class="text-t3" data-testid="summary-partial">
            This summary covers the first {{ formatDuration(store.info.durationNs) }}. Reading the rest of the
            run…
          </p>
          <VerdictNote v-if="verdict" :verdict="verdict" class="max-w-full" />
          <p v-if="!run.live && store.info.isMissingEvents" class="font-semibold text-fault">
            {{ MISSING_EVENTS_NOTE }}
          </p>
        </header>
        <div
          v-if="alert"
          class="flex items-center justify-between gap-4 border-l-3 border-violation bg-s2 px-3.5 py-2"
        >
          <p class="font-semibold text-violation">{{ replaceUnprintable(alert) }}</p>
          <CommandButton v-if="checks.violations > 0" command="go.checks" hide-key class="shrink-0"
            >Show the evidence</CommandButton
          >
          <CommandButton v-else-if="store.info.groups" command="go.ranges" hide-key class="shrink-0"
            >Show the ranges</CommandButton
          >
        </div>
        <OtherWarnings v-if="warnings?.isProminent" :table="warnings" />
        <LanePicture v-if="store.picture" :picture="store.picture" :info="store.info" />
        <EffectTable :summary="store.summary" :info="store.info" />
        <OtherWarnings v-if="warnings && !warnings.isProminent" :table="warnings" />
        <SummaryAppendix v-if="warnings" :warnings="warnings" :summary="store.summary" :info="store.info" />
      </template>
      <div v-else-if="isSlow && !store.error" class="grid gap-2 text-t2" data-testid="summary-progress">
        <p>Reading {{ incidents.progress ? pluralize(incidents.progress.count, 'incident') : 'the run' }}…</p>
        <ProgressBar label="Reading the run" :share="(incidents.progress?.share ?? 0) * INCIDENTS_SHARE" />
        <p v-if="store.isChecking">{{ STILL_CHECKING }}</p>
      </div>
    </div>
  </div>
</template>
