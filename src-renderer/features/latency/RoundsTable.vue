<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { computed, reactive } from 'vue';
import { hasBallots, type MessageId } from '../../../src-main/api/index.ts';
import type { RoundsTable } from '../../../src-main/explain/elections/rounds-table.ts';
import { capitalize } from '../../../src-main/explain/wording/format.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/** The rounds of an election, with one row per candidate and one column per voter. */
const props = defineProps<{ table: RoundsTable }>();
const emit = defineEmits<{ choose: [message: MessageId] }>();
const run = useRunStore();
const selection = useSelectionStore();

const TONES = { granted: 'text-ok', refused: 'text-fault', quiet: 'text-t3' } as const;
/** With more voters than this, the cells are narrower and their text may wrap. */
const WIDE_VOTERS_MAX = 5;

const expanded = reactive(new Set<string>());
function toggle(key: string): void {
  if (!expanded.delete(key)) expanded.add(key);
}
const rows = computed(() =>
  props.table.rows.flatMap((row, at) => {
    const key = String(at);
    const inner = row.kind === 'round' && expanded.has(key) ? row.folded : [];
    return [
      { row, key, isInner: false },
      ...inner.map((one, place) => ({ row: one, key: `${key}.${place}`, isInner: true })),
    ];
  }),
);
const hasRounds = computed(() => props.table.rows.some(({ kind }) => kind === 'round'));
const voterClass = computed(() =>
  props.table.voters.length > WIDE_VOTERS_MAX ? 'w-17 !px-1 text-small' : '@4xl:w-26 @4xl:whitespace-nowrap',
);
</script>

<template>
  <div class="overflow-x-auto" role="region" aria-label="Rounds" tabindex="0">
    <table class="table-plain border-b border-line [&_td]:h-8 [&_td]:py-1">
      <thead v-if="hasRounds">
        <tr>
          <th scope="col" class="w-14">{{ capitalize(run.words.term) }}</th>
          <th scope="col" class="w-18">{{ hasBallots(run.protocol) ? 'Proposer' : 'Candidate' }}</th>
          <th v-for="voter in table.voters" :key="voter" scope="col" :class="voterClass">{{ voter }}</th>
          <th scope="col" class="min-w-40 !whitespace-normal">{{ table.resultHeading }}</th>
          <th scope="col" class="text-right">Time</th>
        </tr>
      </thead>
      <tbody v-for="{ row, key, isInner } in rows" :key="key" :class="isInner && 'bg-s2'">
        <tr v-if="row.kind === 'phase'">
          <td v-if="hasRounds"></td>
          <td :colspan="table.voters.length + 2" class="text-t2">{{ row.text }}</td>
          <td class="text-right font-semibold whitespace-nowrap tabular-nums">{{ row.time }}</td>
        </tr>
        <template v-else>
          <tr v-for="({ node, cells }, at) in row.candidates" :key="at">
            <td v-if="at === 0" :rowspan="row.candidates.length" class="font-semibold whitespace-nowrap">
              <button
                v-if="row.folded.length > 0"
                type="button"
                class="-ml-1 flex min-h-6 cursor-pointer items-center hover:text-accent"
                :aria-expanded="expanded.has(key)"
                :title="`Show or hide these ${row.folded.length} rounds`"
                @click="toggle(key)"
              >
                <ChevronRight
                  class="size-4 text-t2"
                  :class="expanded.has(key) && 'rotate-90'"
                  aria-hidden="true"
                />
                {{ row.term }}
              </button>
              <template v-else>{{ row.term }}</template>
              <div v-if="row.isPreVote" class="text-small font-normal text-t3">PreVote</div>
            </td>
            <td class="font-semibold">{{ node }}</td>
            <td
              v-for="({ text, tone, title, message }, column) in cells"
              :key="column"
              :class="[TONES[tone], voterClass]"
              :title="title"
            >
              <button
                v-if="message !== undefined"
                type="button"
                class="-mx-1 min-h-6 min-w-6 cursor-pointer rounded px-1 text-left hover:underline aria-pressed:ring aria-pressed:ring-accent"
                :aria-label="`${text}: ${title}`"
                :aria-pressed="selection.item?.kind === 'message' && selection.item.id === message"
                @click="emit('choose', message)"
              >
                {{ text }}
              </button>
              <template v-else>{{ text }}</template>
            </td>
            <template v-if="at === 0">
              <td :rowspan="row.candidates.length">
                <div :class="row.outcome === 'won' && !row.isPreVote && 'font-semibold text-ok'">
                  {{ row.result }}
                </div>
                <div class="text-small text-t3">{{ row.detail }}</div>
              </td>
              <td
                :rowspan="row.candidates.length"
                class="text-right whitespace-nowrap tabular-nums"
                :class="!isInner && 'font-semibold'"
              >
                {{ row.time }}
              </td>
            </template>
          </tr>
        </template>
      </tbody>
    </table>
  </div>
</template>
