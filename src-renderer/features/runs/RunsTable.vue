<script setup lang="ts">
import { DropdownMenuItem } from 'reka-ui';
import { computed, nextTick, ref } from 'vue';
import { formatDuration, getProtocolName, describeChangedRules } from '../../../src-main/api/index.ts';
import type { RunSummary } from '../../../src-main/api/index.ts';
import { useEffectiveWindowWidth } from '../../components/window-width.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { formatDateTime, pluralize } from '../../../src-main/explain/wording/format.ts';
import { formatImplementation, formatProfile } from '../../../src-main/explain/wording/systems.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import ForkOrigin from '../fork/ForkOrigin.vue';
import DeleteRunDialog from './DeleteRunDialog.vue';
import { useRunLibraryStore } from './library-store.ts';
import { assignNumbersToDuplicateTitles } from './duplicate-titles.ts';
import { describeResult, formatLastUse, sortByLastUse } from './recent-runs.ts';
import RunMenu from './RunMenu.vue';
import RunOutcome from './RunOutcome.vue';

/** The search text. Every word must appear in a run's name, result, system, protocol, profile or status. */
const props = defineProps<{ wanted: string }>();
const runs = useRunsStore();
const run = useRunStore();
const library = useRunLibraryStore();
const compare = useCompareStore();
const displayed = useThrottledClusterStateStore();
const found = computed(() => {
  const words = props.wanted.toLowerCase().split(/\s+/);
  return sortByLastUse(runs.runs).filter((summary) => {
    const { title, protocol, profile, status } = summary;
    const text =
      `${title} ${getProtocolName(protocol)} ${formatImplementation(summary)} ${profile} ${status === 'refused' ? 'rejected' : status} ${describeResult(summary)}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
});
/**
 * The run list updates its summary of a live run only occasionally, so take the open run's values from its
 * live state instead.
 */
const rows = computed(() => {
  const live = displayed.snapshot;
  return found.value.map((summary) =>
    live && summary.runId === live.runId && summary.status === 'live'
      ? {
          ...summary,
          durationNs: live.atNs,
          events: live.events,
        }
      : summary,
  );
});
const numbers = computed(() => assignNumbersToDuplicateTitles(runs.runs));
const deleting = ref<RunSummary | null>(null);
const renaming = ref<string | null>(null);
const draft = ref('');
/** The width of the app window determines whether the last column is shown. */
const room = useEffectiveWindowWidth();
const narrow = computed(() => room.value < 1000);

function describeSize(summary: RunSummary): string {
  const nodes = pluralize(summary.groups?.nodes ?? summary.nodes, 'node');
  return `${nodes}, ${formatDuration(summary.durationNs)}, ${pluralize(summary.events, 'event')}. Profile: ${formatProfile(summary)}`;
}

async function rename(summary: RunSummary): Promise<void> {
  renaming.value = summary.runId;
  draft.value = summary.title;
  await nextTick();
  const field = document.getElementById(`rename-${summary.runId}`);
  if (field instanceof HTMLInputElement) {
    field.focus();
    field.select();
  }
}

function save(summary: RunSummary): void {
  if (renaming.value !== summary.runId) return;
  renaming.value = null;
  const title = draft.value.trim();
  if (title && title !== summary.title) void library.rename(summary.runId, title);
}

/** A click anywhere in the row opens the run, except on a button or an input. */
function onRowClick(event: MouseEvent, summary: RunSummary): void {
  if (event.target instanceof Element && event.target.closest('button,input')) return;
  void library.open(summary.runId);
}

function move(event: KeyboardEvent, by: 1 | -1): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('[data-open-run]')];
  const at = buttons.findIndex((button) => button === event.currentTarget);
  buttons[at + by]?.focus();
}
</script>

<template>
  <div class="relative -mx-2 overflow-x-auto" tabindex="-1">
    <table class="table-plain" aria-labelledby="all-runs">
      <thead>
        <tr>
          <th scope="col" class="w-7"><span class="sr-only">Compare</span></th>
          <th scope="col">Name</th>
          <th scope="col">Result</th>
          <th scope="col">
            {{ runs.runs.some(({ system }) => system) ? 'Protocol or system' : 'Protocol' }}
          </th>
          <th scope="col">Started</th>
          <th v-if="!narrow" scope="col" class="text-right">Opened</th>
          <th scope="col"><span class="sr-only">More</span></th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="summary in rows"
          :key="summary.runId"
          class="group"
          :class="[
            summary.status === 'refused' ? '' : 'cursor-pointer hover:bg-s2',
            summary.runId === run.runId && 'bg-s2',
          ]"
          @click="onRowClick($event, summary)"
        >
          <td class="!pr-0">
            <input
              v-if="summary.status !== 'refused' && runs.runs.length > 1"
              type="checkbox"
              class="block cursor-pointer accent-(--accent) opacity-50 group-hover:opacity-100 checked:opacity-100 focus-visible:opacity-100"
              :aria-label="`Select ${summary.title} for comparison`"
              title="Select two runs to compare them"
              :checked="compare.chosen.includes(summary.runId)"
              @change="compare.choose(summary.runId, ($event.target as HTMLInputElement).checked)"
            />
          </td>
          <td class="w-1/4 max-w-0 min-w-40">
            <input
              v-if="renaming === summary.runId"
              :id="`rename-${summary.runId}`"
              v-model="draft"
              type="text"
              class="field -ml-2 w-full"
              aria-label="Run name"
              maxlength="120"
              @keydown.enter="save(summary)"
              @keydown.escape.stop="renaming = null"
              @blur="save(summary)"
            />
            <template v-else-if="summary.status === 'refused'">
              <span class="wrap-anywhere">{{ summary.title }}</span>
            </template>
            <div v-else class="flex gap-1.5">
              <button
                type="button"
                data-open-run
                class="min-w-0 cursor-pointer py-1 text-left font-semibold wrap-anywhere"
                :aria-label="`Open ${summary.title}`"
                :aria-describedby="numbers.has(summary.runId) ? `number-${summary.runId}` : undefined"
                @click="library.open(summary.runId)"
                @keydown.down.prevent="move($event, 1)"
                @keydown.up.prevent="move($event, -1)"
              >
                {{ summary.title }}
              </button>
              <span
                v-if="numbers.has(summary.runId)"
                :id="`number-${summary.runId}`"
                class="shrink-0 text-t2"
                title="Runs with the same name are numbered in the order in which they started"
                >({{ numbers.get(summary.runId) }})</span
              >
            </div>
            <ForkOrigin v-if="summary.forkedFrom" :from="summary.forkedFrom" />
            <p
              v-if="summary.changedRules"
              class="line-clamp-2 pb-1 text-small wrap-anywhere text-t2"
              :title="describeChangedRules(summary)"
            >
              {{ describeChangedRules(summary) }}
            </p>
          </td>
          <td v-if="summary.status === 'refused'" :colspan="narrow ? 3 : 4" class="py-1 text-t2">
            <span class="text-fault">Rejected:</span> {{ summary.error }}
          </td>
          <template v-else>
            <td class="w-1/2 max-w-0 py-1"><RunOutcome :summary="summary" /></td>
            <td class="whitespace-nowrap" :title="describeSize(summary)">
              {{ formatImplementation(summary) }}
            </td>
            <td class="mono whitespace-nowrap text-t2">{{ formatDateTime(summary.startedAt) }}</td>
            <td v-if="!narrow" class="text-right whitespace-nowrap text-t2">
              {{ summary.openedAt && formatLastUse(summary, new Date()) }}
            </td>
          </template>
          <td class="w-8 !px-0">
            <RunMenu
              :summary="summary"
              align="end"
              :label="`More actions for ${summary.title}`"
              @rename="rename(summary)"
            >
              <template #first>
                <DropdownMenuItem
                  class="menu-item"
                  :disabled="summary.status === 'refused'"
                  @select="library.open(summary.runId)"
                >
                  Open
                </DropdownMenuItem>
              </template>
              <template #last>
                <DropdownMenuItem
                  class="menu-item text-fault"
                  :disabled="summary.status === 'live'"
                  @select="deleting = summary"
                >
                  Delete…
                  <span v-if="summary.status === 'live'" class="text-t3">stop it first</span>
                </DropdownMenuItem>
              </template>
            </RunMenu>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="rows.length === 0" class="px-2 py-3 text-t2" role="status">
      No runs match “{{ wanted.trim() }}”.
    </p>
    <DeleteRunDialog v-model="deleting" />
  </div>
</template>
