<script setup lang="ts">
import { computed } from 'vue';
import type { RunSummary } from '../../../src-main/api/index.ts';
import { describeTraceVerification } from '../../wording/verification.ts';
import VerdictNote from '../ending/VerdictNote.vue';
import { describeResult } from './recent-runs.ts';

/** The result of a run in the run list: the line that Home shows, and below it anything that is wrong. */
const props = defineProps<{ summary: RunSummary }>();
const result = computed(() => describeResult(props.summary));
const verification = computed(() => {
  const { verification: checked } = props.summary;
  return checked?.state && checked.state !== 'sound' ? describeTraceVerification(checked) : null;
});
</script>

<template>
  <p class="wrap-anywhere text-t2">{{ result }}</p>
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
