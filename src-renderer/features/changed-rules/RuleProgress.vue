<script setup lang="ts">
import type { RuleSearchProgress } from '../../../src-main/api/index.ts';
import { describeTried } from '../../../src-main/explain/changed-rules/describe-answer.ts';
import CommandButton from '../../components/CommandButton.vue';
import ProgressBar from '../../components/ProgressBar.vue';

/** Takes the place of the answer while the lab searches. */
defineProps<{ progress: RuleSearchProgress }>();
</script>

<template>
  <div class="grid grid-cols-1 justify-items-start gap-3 text-[0.875rem]/5.5">
    <h2 class="text-[1.5rem]/8 font-bold tracking-tight" role="status">Trying to break it…</h2>
    <p class="-mt-2 text-t2 tabular-nums">
      {{
        progress.share === 0
          ? 'The search is starting.'
          : `So far, the lab has tried ${describeTried(progress.tried)}.`
      }}
    </p>
    <div class="flex items-center gap-3">
      <ProgressBar label="Progress of the search" :share="progress.share" />
      <CommandButton command="rules.cancel">Cancel</CommandButton>
    </div>
  </div>
</template>
