<script setup lang="ts">
import { useElementVisibility } from '@vueuse/core';
import { computed, useTemplateRef, watch } from 'vue';
import type { RunSummary } from '../../../src-main/api/index.ts';
import { describeTraceVerification } from '../../wording/verification.ts';
import VerdictNote from '../ending/VerdictNote.vue';
import { useHeadlinesStore } from './headlines-store.ts';
import { describeResult } from './recent-runs.ts';

/** The result of a run in the run list: the line that Home shows, and below it anything that is wrong. */
const props = defineProps<{ summary: RunSummary }>();
const result = computed(() => describeResult(props.summary));
const verification = computed(() => {
  const { verification: checked } = props.summary;
  return checked?.state && checked.state !== 'sound' ? describeTraceVerification(checked) : null;
});

const { visible } = useHeadlinesStore();
watch(useElementVisibility(useTemplateRef('line')), (isVisible, _, onCleanup) => {
  const { runId } = props.summary;
  if (isVisible) visible.add(runId);
  onCleanup(() => visible.delete(runId));
});
</script>

<template>
  <p ref="line" class="wrap-anywhere text-t2">{{ result }}</p>
  <div class="flex min-w-0 gap-2 text-small empty:hidden">
    <span v-if="summary.findings" class="shrink-0 font-semibold text-violation">Violation</span>
    <span v-if="summary.status === 'recording'" class="shrink-0">recording</span>
    <span
      v-if="summary.status === 'truncated'"
      class="shrink-0 text-fault"
      :title="summary.error ?? undefined"
      >truncated</span
    >
    <span
      v-if="verification"
      class="shrink-0 tabular-nums"
      :class="verification.tone"
      :title="verification.title"
      >{{ verification.text }}</span
    >
    <VerdictNote
      v-if="summary.verdict && (!summary.verdict.ok || result === '')"
      :verdict="summary.verdict"
    />
  </div>
</template>
