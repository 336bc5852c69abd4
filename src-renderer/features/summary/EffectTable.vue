<script setup lang="ts">
import { computed, onMounted, ref, useTemplateRef } from 'vue';
import { hasServerClocks } from '../../../src-main/api/index.ts';
import type { BookmarkRow, IncidentSummary, TraceInfo } from '../../../src-main/api/index.ts';
import { placeNotes } from '../../../src-main/explain/story/notes.ts';
import { formatOtherFaults } from '../../../src-main/explain/story/other-faults.ts';
import { formatCertainty } from '../../../src-main/explain/summary-layout/cause-list.ts';
import {
  countEffects,
  findShownCause,
  formatCell,
  layoutEffectTable,
  selectUnfoldedRows,
} from '../../../src-main/explain/summary-layout/effect-table.ts';
import { layoutWarningTable } from '../../../src-main/explain/summary-layout/warning-table.ts';
import NamedText from '../../components/NamedText.vue';
import { useViewStore } from '../../stores/view.ts';
import NoteCard from '../notes/NoteCard.vue';
import { useNotesStore } from '../notes/notes-store.ts';
import EffectDetails from './EffectDetails.vue';
import { useSummaryStore } from './summary-store.ts';

/** One row for each effect, which opens to its details, the notes in time order, and one line for the other faults. */
const props = defineProps<{ summary: IncidentSummary; info: TraceInfo }>();

const store = useSummaryStore();
const notes = useNotesStore();
const views = useViewStore();
const table = computed(() => layoutEffectTable(props.summary, props.info));
const rows = computed(() => placeNotes(props.summary.effects, notes.notes));
const isUnfolded = ref(false);
const shown = computed(() => {
  const unfolded = isUnfolded.value ? rows.value : selectUnfoldedRows(rows.value);
  return rows.value.filter((row) => unfolded.includes(row) || (row.effect && store.isOpen(row.effect)));
});
/** The evidence from logs needs the whole width. Otherwise, notes and details line up with the sentences. */
const indent = computed(() => {
  const column = table.value.columns.findIndex(({ name }) => name === 'what') + 2;
  return { gridColumn: `${hasServerClocks(props.info.coverage) ? 2 : column} / -1` };
});
/** In a narrow window, the time and the effect share the first line of a row, and each sentence has its own. */
const GRID =
  'grid grid-cols-(--columns) items-baseline gap-x-4 @max-2xl:flex @max-2xl:flex-wrap @max-2xl:gap-x-2.5';
const STACKED = '@max-2xl:basis-full @max-2xl:pl-4';
const LOOKS = { when: 'mono', label: 'font-semibold', what: STACKED, why: STACKED };

function showNote(note: BookmarkRow): void {
  notes.goTo(note);
  views.show('timeline');
}

// In a small window, the row of the headline can begin below the first screen. Unexplained warnings come first.
const section = useTemplateRef('section');
onMounted(() => {
  if (layoutWarningTable(props.summary, props.info).isProminent) return;
  section.value?.querySelector('[aria-expanded=true]')?.scrollIntoView({ block: 'nearest' });
});
</script>

<template>
  <section
    v-if="rows.length > 0"
    ref="section"
    aria-label="Incidents"
    class="@container"
    :style="{ '--columns': table.template }"
  >
    <p v-if="table.caption">{{ table.caption }}</p>
    <div
      v-if="summary.effects.length > 0"
      :class="GRID"
      class="border-b border-line py-1.5 text-t2 @max-2xl:!hidden"
      aria-hidden="true"
    >
      <span></span>
      <span v-for="{ name, heading } in table.columns" :key="name">{{ heading }}</span>
    </div>
    <div v-for="{ effect, notes: own } in shown" :key="effect?.id ?? own[0]?.id" class="border-b border-line">
      <button
        v-if="effect"
        type="button"
        :class="GRID"
        class="w-full scroll-mb-12 cursor-pointer py-2 text-left select-text hover:bg-s2"
        :aria-expanded="store.isOpen(effect)"
        data-testid="effect"
        @click="store.toggle(effect)"
      >
        <span class="text-fault" aria-hidden="true">{{ store.isOpen(effect) ? '▾' : '▸' }}</span>
        <span v-for="{ name, heading } in table.columns" :key="name" :class="LOOKS[name]">
          <span class="sr-only">{{ heading }}: </span>
          <span v-if="name === 'why'" data-testid="cell">
            <template v-for="why in [findShownCause(effect, summary) ?? []].flat()" :key="why.title">
              <b class="font-semibold">{{ why.title }}</b>
              <span class="text-t2">{{ ` ${formatCertainty(why)}` }}</span>
            </template>
          </span>
          <span v-else data-testid="cell"><NamedText :text="formatCell(effect, name, summary)" /></span>
        </span>
      </button>
      <div
        v-if="own.length > 0 || (effect && store.isOpen(effect))"
        :class="[GRID, !effect && 'pt-2']"
        class="pb-2.5"
      >
        <div class="grid grid-cols-1 gap-2" :class="STACKED" :style="indent">
          <NoteCard v-for="note in own" :key="note.id" :note="note" @show="showNote(note)" />
          <EffectDetails
            v-if="effect && store.isOpen(effect)"
            :effect="effect"
            :summary="summary"
            :info="info"
          />
        </div>
      </div>
    </div>
    <p v-if="shown.length < rows.length" class="pt-2 text-t2">
      These are the most serious.
      <button type="button" class="link" @click="isUnfolded = true">
        Show all {{ countEffects(summary.effects) }}
      </button>
    </p>
  </section>
  <p v-if="summary.otherFaults.length > 0" class="text-t2" data-testid="other-faults">
    <NamedText :text="formatOtherFaults(summary.otherFaults)" />
  </p>
</template>
