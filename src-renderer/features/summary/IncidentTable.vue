<script setup lang="ts">
import { computed } from 'vue';
import type { IncidentSummary, TraceInfo } from '../../../src-main/api/index.ts';
import {
  formatCell,
  formatCertainty,
  layoutIncidentTable,
} from '../../../src-main/explain/summary-layout/incident-table.ts';
import IncidentDetails from './IncidentDetails.vue';
import NamedText from '../../components/NamedText.vue';
import { useSummaryStore } from './summary-store.ts';

/** One row per incident, which opens to its details. */
const props = defineProps<{ summary: IncidentSummary; info: TraceInfo }>();

const store = useSummaryStore();
const table = computed(() => layoutIncidentTable(props.summary, props.info));
const ROW = 'grid grid-cols-(--columns) items-baseline gap-x-4 py-2';
const LOOKS = { when: 'mono', outage: 'font-semibold', what: '', why: '' };
</script>

<template>
  <section aria-label="Incidents" :style="{ '--columns': table.template }">
    <p v-if="table.caption">{{ table.caption }}</p>
    <div :class="ROW" class="border-b border-line text-t2" aria-hidden="true">
      <span></span>
      <span v-for="{ name, heading } in table.columns" :key="name">{{ heading }}</span>
    </div>
    <div v-for="incident in summary.incidents" :key="incident.number" class="border-b border-line">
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
          <span v-if="name === 'why' && !incident.why.isRepetition" data-testid="cell">
            <b class="font-semibold">{{ incident.why.title }}</b>
            <span class="text-t2">{{ ` ${formatCertainty(incident.why)}` }}</span>
          </span>
          <span v-else data-testid="cell"><NamedText :text="formatCell(incident, name)" /></span>
        </span>
      </button>
      <IncidentDetails v-if="store.opened.has(incident.number)" :incident="incident" :info="info" />
    </div>
  </section>
</template>
