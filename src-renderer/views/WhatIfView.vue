<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import { describeCorrections, replaceUnprintable } from '../../src-main/api/index.ts';
import { listSummaryWithScope } from '../../src-main/explain/summary-layout/what-if-table.ts';
import { HAS_LAB } from '../bridge/replay.ts';
import CommandButton from '../components/CommandButton.vue';
import ProgressBar from '../components/ProgressBar.vue';
import NamedText from '../components/NamedText.vue';
import ChangeTable from '../features/what-if/ChangeTable.vue';
import IncidentSelect from '../features/what-if/IncidentSelect.vue';
import MethodDetails from '../features/what-if/MethodDetails.vue';
import OwnChangeDialog from '../features/what-if/OwnChangeDialog.vue';
import TimersField from '../features/what-if/TimersField.vue';
import { useWhatIfStore } from '../features/what-if/what-if-store.ts';
import WhatIfActions from '../features/what-if/WhatIfActions.vue';
import { useRunStore } from '../stores/run.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The What if view: which changes would have helped, and at what price. */
const run = useRunStore();
const store = useWhatIfStore();
const result = computed(() => (store.progress ? undefined : store.result));
const hasContent = computed(
  () => Boolean(store.result ?? store.progress ?? store.reason) || store.isCancelled,
);

// The focused button disappears when a computation starts or ends.
const page = useTemplateRef('page');
watch(
  () => store.progress === null,
  () => document.activeElement === document.body && page.value?.focus({ preventScroll: true }),
  { flush: 'post' },
);
</script>

<template>
  <div
    ref="page"
    class="relative h-full overflow-y-auto focus-visible:-outline-offset-4"
    data-page-scroll
    role="region"
    aria-label="What if"
    tabindex="0"
  >
    <div class="mx-auto grid max-w-285 grid-cols-1 gap-3.5 px-7.5 py-5 max-sm:px-4 wrap-anywhere select-text">
      <IncidentSelect v-if="!run.live" />
      <header
        v-if="run.live || hasContent"
        class="grid grid-cols-1 justify-items-start gap-1.5 text-[0.875rem]/5 text-t2"
      >
        <h1
          class="text-[1.625rem] leading-8 font-bold tracking-tight text-balance text-t1 max-sm:text-large max-sm:leading-7"
        >
          {{ result ? replaceUnprintable(result.headline) : 'What would have helped?' }}
        </h1>
        <template v-if="run.live">
          <p>The lab repeats the faults of a finished run with other settings. This run is still live.</p>
          <CommandButton command="run.stop" hide-key class="button-primary mt-2"
            >Stop the run and find out</CommandButton
          >
        </template>
        <template v-else-if="store.progress">
          <p>The lab is repeating the faults on many seeds, with and without each change.</p>
          <div class="mt-2 flex h-5 items-center gap-3 tabular-nums">
            <ProgressBar
              label="Finished runs"
              :share="store.progress.done / (store.progress.wanted || 1)"
              class="!w-64"
            />
            <span v-if="store.progress.wanted > 0"
              >{{ store.progress.done }} of {{ store.progress.wanted }} runs</span
            >
          </div>
        </template>
        <div v-else-if="result">
          <p v-if="result.corrections" class="text-fault">{{ describeCorrections(result) }}</p>
          <p v-for="(sentence, at) in HAS_LAB ? result.summary : listSummaryWithScope(result)" :key="at">
            <NamedText :text="sentence" :names="result.members" />
          </p>
        </div>
        <p v-else-if="store.reason" role="alert">{{ replaceUnprintable(store.reason) }}</p>
        <p v-else>The runs were cancelled.</p>
      </header>
      <TimersField v-if="result?.timers" :key="result.incident ?? 0" :timers="result.timers" />
      <ErrorMessage
        v-if="result && store.reason"
        class="error-text"
        :text="`${store.rejectedTimers === null ? 'Your change has no result' : 'Your timers were not applied'}: ${replaceUnprintable(store.reason)}`"
      />
      <div v-if="result" class="@container"><ChangeTable :result="result" /></div>
      <WhatIfActions v-if="hasContent" />
      <MethodDetails v-if="result" :result="result" />
    </div>
    <OwnChangeDialog />
  </div>
</template>
