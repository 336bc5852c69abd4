<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration, formatWholePercent } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useRunStore } from '../../stores/run.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { useChecksStore } from './checks-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/**
 * Shows the progress of the running trace check, a summary of the last check, or the reason why it failed.
 */
const run = useRunStore();
const checks = useChecksStore();

const PHASES = { rules: 'Checking rules', orders: 'Checking linearizability' } as const;
const progressText = computed(() => {
  const { progress } = checks;
  return progress === null ? null : `${PHASES[progress.phase]}, ${formatWholePercent(progress.share)}`;
});
const summary = computed(() => {
  const { check, live } = checks;
  if (live !== null) return `checking live, ${formatDuration(live.behindMs * 1e6)} behind`;
  if (check === null) return run.live ? 'This run is in progress. Click Check now to check it.' : '';
  const { events, linearizability, ms, isToldLive } = check;
  if (isToldLive) return 'verdicts recorded during the run; only some time ranges were kept in detail';
  const until = run.live ? `up to ${formatDuration(check.untilNs)}: ` : '';
  const { operations, keys, model } = linearizability;
  // Mention which data model the history was checked against. Omit the key-value model (`kv`), because all of
  // Quorum Lab's own runs use it.
  const judged = model === null || model === 'kv' ? '' : `, ${model} model`;
  return `${until}${formatCount(events)} events, ${pluralize(operations, 'operation')} on ${pluralize(keys, 'key')}${judged}, in ${formatDuration(ms * 1e6)}`;
});
const action = computed(() => {
  if (checks.error !== null) return 'Try again';
  if (checks.live !== null && checks.check === null) return 'Check in full';
  return checks.check === null ? 'Check now' : 'Check again';
});
</script>

<template>
  <div class="flex min-h-7 min-w-0 items-center gap-3">
    <template v-if="progressText !== null">
      <progress
        class="h-1 w-32 accent-(--accent)"
        :value="checks.progress?.share ?? 0"
        max="1"
        :aria-label="progressText"
      ></progress>
      <span class="text-t2 tabular-nums">{{ progressText }}</span>
      <button type="button" class="button" @click="checks.stop()">Cancel</button>
    </template>
    <template v-else>
      <ErrorMessage v-if="checks.error" :text="checks.error" />
      <span v-else class="min-w-0 truncate text-t2">{{ summary }}</span>
      <CommandButton v-if="HAS_LAB && (run.live || checks.check === null)" command="checks.again">{{
        action
      }}</CommandButton>
    </template>
  </div>
</template>
