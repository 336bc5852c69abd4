<script setup lang="ts">
import { computed, nextTick, onUnmounted, useTemplateRef, watch } from 'vue';
import { getCommandAvailability, defineCommands, runCommand } from '../commands/registry.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import WorkPane from '../components/WorkPane.vue';
import CheckingState from '../features/checks/CheckingState.vue';
import { listFindingNotes } from '../../src-main/explain/findings/check-rows.ts';
import { describeOtherRanges } from '../../src-main/explain/ranges/describe-ranges.ts';
import { useChecksStore } from '../features/checks/checks-store.ts';
import FindingsList from '../features/checks/FindingsList.vue';
import RulesTable from '../features/checks/RulesTable.vue';
import VerdictCounts from '../features/checks/VerdictCounts.vue';
import CursorInspector from '../features/inspector/CursorInspector.vue';
import { useRunStore } from '../stores/run.ts';
import { pluralize } from '../../src-main/explain/wording/format.ts';
import { usePageParam } from '../stores/place/page-params.ts';

/** The Checks view: which rules of the protocol held in this run, which were violated, and the evidence. */
const run = useRunStore();
const checks = useChecksStore();
const form = usePageParam('checks', 'form', 'drawing', ['table']);
const list = useTemplateRef('list');

const explanation = computed(() => checks.check?.linearizability.explanation ?? null);
const notes = computed(() => [...describeOtherRanges(run.info?.groups), ...listFindingNotes(checks.verdict)]);
const nothingFound = computed(() => {
  if (checks.rules.length === 0) return 'Violations will appear here, in time order.';
  const unknown = checks.rules.filter(({ verdict }) => verdict === 'unknown').length;
  const none = `No violations were found${run.info?.groups ? ` in range ${run.info.groups.selected}` : ''}`;
  return unknown === 0
    ? `${none}.`
    : `${none}, but ${pluralize(unknown, 'rule')} could not be checked completely.`;
});

// A saved trace is checked when this view opens. A live run is checked only on request, so that its cluster
// is not slowed down.
watch(
  () => [run.runId, run.info !== null, run.live] as const,
  ([, isOpen, isLive]) => {
    if (isOpen && !isLive && checks.check === null && checks.progress === null) checks.begin();
  },
  { immediate: true },
);
onUnmounted(checks.stop);

async function showFindings(rule: string): Promise<void> {
  await nextTick();
  const first = list.value?.querySelector<HTMLElement>(`[data-finding="${CSS.escape(rule)}"]`);
  first?.scrollIntoView({ block: 'start' });
  first?.focus({ preventScroll: true });
}

const dispose = defineCommands([
  {
    id: 'checks.table',
    title: 'Checks: switch the client history between diagram and table',
    group: 'View',
    keys: ['T'],
    when: () => explanation.value !== null,
    run: () => (form.value = form.value === 'drawing' ? 'table' : 'drawing'),
  },
  {
    id: 'checks.again',
    title: 'Checks: check the run so far',
    group: 'View',
    keys: [],
    when: () => checks.progress === null || 'a check is already running.',
    needsLab: true,
    run: () => checks.begin(),
  },
]);
onUnmounted(dispose);
</script>

<template>
  <WorkPane inspector-label="Inspector">
    <template #toolbar>
      <VerdictCounts :rules="checks.rules" />
      <ChoiceRow
        v-if="explanation"
        v-model="form"
        label="Client history as"
        :choices="[
          { value: 'drawing', label: 'Diagram' },
          { value: 'table', label: 'Table' },
        ]"
      />
      <label v-if="checks.live" class="flex cursor-pointer items-center gap-1.5 text-t2">
        <input
          type="checkbox"
          class="accent-(--accent)"
          :checked="checks.live.stopsAtFinding"
          :disabled="getCommandAvailability('cluster.stop-at-finding') !== true"
          @click.prevent="runCommand('cluster.stop-at-finding')"
        />
        Freeze at the next violation
      </label>
      <CheckingState class="ml-auto" />
    </template>

    <div
      class="@container h-full overflow-y-auto"
      data-page-scroll
      tabindex="0"
      role="region"
      aria-label="Rules and violations"
    >
      <!-- The findings come first in DOM order. In the two-column layout the order is reversed, so that
           the rules appear on the left. -->
      <div
        class="flex @min-[76rem]:h-full @min-[76rem]:flex-row-reverse"
        :class="checks.findings.length > 0 ? 'flex-col' : 'flex-col-reverse'"
      >
        <section
          ref="list"
          class="min-w-0 @min-[76rem]:flex-1 @min-[76rem]:overflow-y-auto"
          aria-label="Violations in time order"
        >
          <h2 class="heading px-4 pt-3">Violations</h2>
          <details v-if="run.summary?.verdict?.planted" :key="run.runId ?? ''" class="px-4 pt-2">
            <summary class="cursor-pointer text-accent">A bug was planted in these nodes. Which one?</summary>
            <p class="mt-1">{{ run.summary.verdict.planted }}</p>
          </details>
          <p v-for="note in notes" :key="note" class="px-4 pt-2 text-t2">{{ note }}</p>
          <p v-if="checks.findings.length === 0" class="px-4 py-3 text-t2">{{ nothingFound }}</p>
          <FindingsList v-else :findings="checks.findings" :as-table="form === 'table'" />
        </section>
        <section
          class="border-y border-line @min-[76rem]:w-[30rem] @min-[76rem]:shrink-0 @min-[76rem]:overflow-y-auto @min-[76rem]:border-y-0 @min-[76rem]:border-r"
          aria-label="Rules"
        >
          <RulesTable :rules="checks.rules" @findings="showFindings" />
        </section>
      </div>
    </div>

    <template #inspector>
      <CursorInspector hint="Click an event under a violation to see its details, causes and effects." />
    </template>
  </WorkPane>
</template>
