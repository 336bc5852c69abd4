<script setup lang="ts">
import { computed } from 'vue';
import {
  formatDuration,
  getRuleOutcome,
  readImportSummary,
  replaceUnprintable,
  type IncidentSummary,
  type TraceInfo,
} from '../../../src-main/api/index.ts';
import {
  describeImportedFiles,
  formatPassedChecksHeading,
} from '../../../src-main/explain/summary-layout/appendix.ts';
import type { WarningTable } from '../../../src-main/explain/summary-layout/warning-table.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { getRuleName } from '../../../src-main/explain/wording/verdicts.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { runCommand } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import VerdictMark from '../checks/VerdictMark.vue';
import WarningFolds from './WarningFolds.vue';

/** The fold below the incidents. Its heading has the result of the checks, and counts the log lines that were set aside. */
const props = defineProps<{ summary: IncidentSummary; info: TraceInfo; warnings: WarningTable }>();

const run = useRunStore();
const checks = useChecksStore();
const hasPassed = computed(() => checks.rules.length > 0 && checks.violations === 0);
const isUnchecked = computed(() => checks.rules.length + checks.violations === 0 && checks.progress === null);
const remarks = computed(() => {
  const unread = props.summary.unreadLines.reduce((sum, { count }) => sum + count, 0);
  return [
    ...(hasPassed.value ? [formatPassedChecksHeading(checks, props.info)] : []),
    ...(isUnchecked.value ? ['The rules have not been checked yet'] : []),
    ...(unread > 0 ? [`${pluralize(unread, 'line was', 'lines were')} not fully used`] : []),
  ];
});
const folds = computed(() => props.warnings.folds.filter(({ continuesRows }) => !continuesRows));
const lists = computed(() => {
  const { summary, info } = props;
  const imported = readImportSummary(info.options);
  const covered = `This summary covers the first ${formatDuration(info.durationNs)}. It is updated while the run continues.`;
  return [
    { title: 'What could not be known', items: summary.unknowns },
    { title: 'About this run', items: [...(run.live ? [covered] : []), ...summary.summary] },
    { title: 'How these logs were read', items: imported ? describeImportedFiles(imported) : [] },
  ].filter(({ items }) => items.length > 0);
});
</script>

<template>
  <details data-testid="summary-details">
    <summary class="w-fit cursor-pointer py-1 text-t2">
      <span class="font-medium text-t1">Details</span>
      <template v-for="remark in remarks" :key="remark">
        <span aria-hidden="true" class="mx-1"> · </span><span>{{ remark }}</span>
      </template>
    </summary>
    <div class="mt-1.5 grid grid-cols-1 gap-4 pl-3.5">
      <div v-if="HAS_LAB && run.hasServerClocks" class="flex gap-2">
        <button type="button" class="button" @click="runCommand('run.add-logs')">Add logs…</button>
        <button type="button" class="button" @click="runCommand('run.name-members')">Name nodes…</button>
      </div>
      <section v-if="hasPassed || isUnchecked">
        <h2 class="mb-1 font-semibold">Rules</h2>
        <ul
          v-if="hasPassed"
          class="mb-1 grid grid-cols-[repeat(auto-fill,minmax(min(18rem,100%),1fr))] gap-x-6 gap-y-1"
        >
          <li
            v-for="rule in checks.rules"
            :key="rule.id"
            class="flex justify-between gap-3"
            :title="rule.reason ?? undefined"
          >
            {{ getRuleName(rule.id) }} <VerdictMark :outcome="getRuleOutcome(rule)" class="shrink-0" />
          </li>
        </ul>
        <button type="button" class="link" @click="runCommand('go.checks')">
          {{ hasPassed ? 'Show what was checked' : 'Show the checks' }}
        </button>
      </section>
      <section v-for="{ title, items } in lists" :key="title">
        <h2 class="mb-1 font-semibold">{{ title }}</h2>
        <ul class="grid list-disc grid-cols-1 gap-1 pl-4">
          <li v-for="(text, at) in items" :key="at">{{ replaceUnprintable(text) }}</li>
        </ul>
      </section>
      <section v-if="folds.length > 0">
        <h2 class="font-semibold">Log lines</h2>
        <WarningFolds :folds="folds" :span="warnings.span" />
      </section>
    </div>
  </details>
</template>
