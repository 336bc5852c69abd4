<script setup lang="ts">
import { Check, CircleQuestionMark, Minus, X } from '@lucide/vue';
import { computed } from 'vue';
import type { RuleOutcome } from '../../../src-main/api/index.ts';

/**
 * Shows the outcome of a rule as an icon, a word and a colour. Null means that it has not been checked yet.
 */
const props = defineProps<{ outcome: RuleOutcome | 'not applicable' | null }>();

const FORMS = {
  holds: { icon: Check, tone: 'text-ok' },
  violated: { icon: X, tone: 'text-violation font-semibold' },
  unknown: { icon: CircleQuestionMark, tone: 'text-leader' },
  'not exercised': { icon: Minus, tone: 'text-t2' },
  'not applicable': { icon: Minus, tone: 'text-t2' },
} as const;
const form = computed(() =>
  props.outcome === null ? { icon: Minus, tone: 'text-t3' } : FORMS[props.outcome],
);
</script>

<template>
  <span class="inline-flex items-center gap-1.5 whitespace-nowrap" :class="form.tone">
    <component :is="form.icon" class="size-3.5 shrink-0" :stroke-width="2.5" aria-hidden="true" />
    {{ outcome ?? 'not checked' }}
  </span>
</template>
