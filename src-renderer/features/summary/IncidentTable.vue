<script setup lang="ts">
import { computed } from 'vue';
import type { Incident, IncidentSummary, TraceInfo } from '../../../src-main/api/index.ts';
import {
  formatCell,
  formatCertainty,
  getShownWhy,
  layoutIncidentTable,
} from '../../../src-main/explain/summary-layout/incident-table.ts';
import { sortLargestFirst } from '../../../src-main/explain/slowdowns/describe-slowdowns.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import IncidentDetails from './IncidentDetails.vue';
import NamedText from '../../components/NamedText.vue';
import { useSummaryStore } from './summary-store.ts';

/** One row per incident, which opens to its details, and one line for the faults without an effect. */
const props = defineProps<{ summary: IncidentSummary; info: TraceInfo }>();

const store = useSummaryStore();
const writesPlace = useWritesPlaceStore();
const table = computed(() => layoutIncidentTable(props.summary, props.info));
const ROW = 'grid grid-cols-(--columns) items-baseline gap-x-4 py-2';
const LOOKS = { when: 'mono', outage: 'font-semibold', what: '', why: '' };

function showWrites({ number }: Incident): void {
  const slowdown = sortLargestFirst(props.summary.slowdowns).find(({ incident }) => incident === number);
  if (slowdown) writesPlace.showRange(slowdown);
}
</script>

<template>
  <section v-if="table.rows.length > 0" aria-label="Incidents" :style="{ '--columns': table.template }">
    <p v-if="table.caption">{{ table.caption }}</p>
    <div :class="ROW" class="border-b border-line text-t2" aria-hidden="true">
      <span></span>
      <span v-for="{ name, heading } in table.columns" :key="name">{{ heading }}</span>
    </div>
    <div v-for="incident in table.rows" :key="incident.number" class="border-b border-line">
      <button
        type="button"
        :class="ROW"
        class="w-full cursor-pointer text-left select-text hover:bg-s2"
        :aria-expanded="store.opened.has(incident.number)"
        @click="store.toggle(incident)"
      >
        <span class="font-semibold whitespace-nowrap text-fault">
          <span class="mr-1 inline-block w-2 text-t3" aria-hidden="true">{{
            store.opened.has(incident.number) ? '▾' : '▸'
          }}</span
          >{{ incident.number }}
        </span>
        <span v-for="{ name, heading } in table.columns" :key="name" :class="LOOKS[name]">
          <span class="sr-only">{{ heading }}: </span>
          <span v-if="name === 'why'" data-testid="cell">
            <b class="font-semibold">{{ getShownWhy(incident.why).title }}</b>
            <span class="text-t2">{{ ` ${formatCertainty(incident.why)}` }}</span>
          </span>
          <span v-else data-testid="cell"><NamedText :text="formatCell(incident, name)" /></span>
        </span>
      </button>
      <button
        v-if="incident.slowdownRank !== null"
        type="button"
        class="link mb-2 ml-10.5"
        @click="showWrites(incident)"
      >
        Show the slow writes
      </button>
      <IncidentDetails v-if="store.opened.has(incident.number)" :incident="incident" :info="info" />
    </div>
  </section>
  <p v-if="summary.quietFaults" class="text-t2" data-testid="quiet-faults">
    <NamedText :text="summary.quietFaults" />
  </p>
</template>
