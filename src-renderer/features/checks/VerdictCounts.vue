<script setup lang="ts">
import { computed } from 'vue';
import { counted } from '../../wording/figures.ts';
import { VERDICTS } from '../../wording/verdicts.ts';
import type { RuleRow } from './known-checks.ts';
import VerdictMark from './VerdictMark.vue';

/** How many rules were broken, are unknown, and hold. */
const props = defineProps<{ rules: readonly RuleRow[] }>();
const counts = computed(() =>
  VERDICTS.map((verdict) => ({
    verdict,
    rules: props.rules.filter((rule) => rule.verdict === verdict).length,
  })).filter(({ rules }) => rules > 0),
);
</script>

<template>
  <ul class="flex min-h-7 items-center gap-4" aria-label="Verdicts">
    <li v-for="one in counts" :key="one.verdict" class="flex items-center gap-1.5">
      <VerdictMark :verdict="one.verdict" />
      <span>{{ counted(one.rules, 'rule') }}</span>
    </li>
    <li v-if="counts.length === 0" class="text-t2">Not checked yet</li>
  </ul>
</template>
