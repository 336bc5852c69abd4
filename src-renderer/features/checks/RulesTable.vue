<script setup lang="ts">
import { computed } from 'vue';
import { getRuleOutcome, listSuspendedChecks } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import {
  listRuleIdsForProtocol,
  getRuleHelpAnchor,
  getRuleDescription,
} from '../../../src-main/explain/wording/verdicts.ts';
import type { RuleStatusRow } from '../../../src-main/explain/findings/check-rows.ts';
import VerdictMark from './VerdictMark.vue';

/**
 * Lists every rule with its verdict, its description and how many times it was checked. The rules have no
 * verdict until a check has run.
 */
const props = defineProps<{ rules: readonly RuleStatusRow[] }>();
const emit = defineEmits<{ findings: [rule: string] }>();

const run = useRunStore();
const view = useViewStore();
const suspended = computed(() =>
  listSuspendedChecks(run.info ?? {}).map(({ id, reason }) => ({
    id,
    outcome: 'not applicable' as const,
    checked: null,
    violations: 0,
    reason,
    measured: `Not applicable, because ${reason}.`,
    ...getRuleDescription(id, run.protocol),
  })),
);
const rows = computed(() => [
  ...applicable.value.filter((row) => !suspended.value.some(({ id }) => id === row.id)),
  ...suspended.value,
]);
const applicable = computed(() => {
  const known: readonly RuleStatusRow[] = props.rules;
  if (known.length > 0)
    return known.map((rule) => ({
      ...rule,
      outcome: getRuleOutcome(rule),
      ...getRuleDescription(rule.id, run.protocol),
    }));
  return listRuleIdsForProtocol(run.protocol, run.coverage).map((id) => ({
    id,
    outcome: null,
    checked: null,
    violations: 0,
    reason: null,
    measured: undefined,
    ...getRuleDescription(id, run.protocol),
  }));
});
</script>

<template>
  <table class="table-plain">
    <thead>
      <tr>
        <th scope="col" class="w-24">verdict</th>
        <th scope="col">rule</th>
        <th scope="col" class="text-right">comparisons</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows" :key="row.id" class="hover:bg-s2" :data-rule="row.id">
        <td class="align-top leading-7"><VerdictMark :outcome="row.outcome" /></td>
        <td class="py-1.5">
          <button
            type="button"
            class="mr-2 cursor-pointer font-semibold hover:underline"
            :title="`${row.name}: see how it is checked, in Help`"
            @click="view.showHelp('checks', getRuleHelpAnchor(row.id))"
          >
            {{ row.name }}
          </button>
          <span class="text-t2">{{ row.says }}</span>
          {{ ' ' }}<span class="whitespace-nowrap text-accent">{{ row.source }}</span>
          {{ ' ' }}
          <button
            v-if="row.violations > 0"
            type="button"
            class="ml-1 cursor-pointer whitespace-nowrap text-violation underline"
            @click="emit('findings', row.id)"
          >
            {{ row.violations === 1 ? 'violated once' : `violated ${formatCount(row.violations)} times` }}
          </button>
          <span v-if="row.outcome === 'unknown' && row.reason" class="block text-t2">
            Unknown because {{ row.reason }}.
          </span>
          <span v-if="row.measured" class="block text-t2">{{ row.measured }}</span>
        </td>
        <td class="mono align-top text-right !leading-7">
          {{ row.checked === null ? '–' : formatCount(row.checked) }}
        </td>
      </tr>
    </tbody>
  </table>
</template>
