<script setup lang="ts">
import { computed } from 'vue';
import { describeChangedRules } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';

/** Names the changed rules of the open run, so that it is not mistaken for a run of the standard protocol. */
const run = useRunStore();
const sentence = computed(() => run.info && describeChangedRules(run.info));
</script>

<template>
  <p
    v-if="sentence"
    class="shrink-0 border-b border-line bg-s2 px-3.5 py-1.5 wrap-anywhere"
    role="note"
    data-testid="changed-rules"
  >
    {{ sentence }}
  </p>
</template>
