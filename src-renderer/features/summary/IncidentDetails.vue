<script setup lang="ts">
import { computed } from 'vue';
import type { Incident, TraceInfo } from '../../../src-main/api/index.ts';
import { findFailoverOfIncident } from '../../../src-main/explain/elections/failovers.ts';
import { listRemedies } from '../../../src-main/explain/remedies/list-remedies.ts';
import { formatCause, listCauses } from '../../../src-main/explain/summary-layout/incident-table.ts';
import { loadCloseUp } from '../../../src-main/explain/summary-layout/lane-picture.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useLoader } from '../../stores/loader.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { useWhatIfPlaceStore } from '../../stores/what-if-place.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import EvidenceLine from './EvidenceLine.vue';
import LanePicture from './LanePicture.vue';
import NamedText from '../../components/NamedText.vue';
import RemedySteps from './RemedySteps.vue';
import { useSummaryStore } from './summary-store.ts';

/** The contents of an open row: the evidence of each cause, what to check, and the events of the incident. */
const props = defineProps<{ incident: Incident; info: TraceInfo }>();

const run = useRunStore();
const summary = useSummaryStore();
const { answer: closeUp } = useLoader(
  () => (run.info === null ? null : {}),
  () => loadCloseUp(run.query, props.info, props.incident),
  { again: () => props.incident },
);
const causes = computed(() => listCauses(props.incident));
const whatIf = useWhatIfPlaceStore();
const incidents = useIncidentsStore();
const failoverPlace = useFailoverPlaceStore();
const failover = computed(
  () => incidents.loaded && findFailoverOfIncident(props.incident, incidents.loaded.run),
);
const EVIDENCE = 'grid grid-cols-[max-content_fit-content(12rem)_minmax(0,1fr)_max-content] gap-x-4';
</script>

<template>
  <div class="mb-2.5 ml-7 grid grid-cols-1 gap-1.5 border-l-2 border-line pl-3.5">
    <div class="flex flex-wrap gap-2">
      <button type="button" class="button" @click="summary.show(incident)">Show on the Timeline</button>
      <button v-if="failover" type="button" class="button" @click="failoverPlace.show(failover)">
        Show the election
      </button>
      <button v-if="HAS_LAB" type="button" class="button" @click="whatIf.show(incident.number)">
        What would have helped?
      </button>
    </div>
    <template v-for="(cause, place) in causes" :key="place">
      <p v-if="causes.length > 1" class="mt-1.5">
        <b class="font-semibold">{{ cause.label }}:</b> {{ formatCause(cause) }}
      </p>
      <ul v-if="cause.evidence.length > 0" :class="EVIDENCE">
        <EvidenceLine
          v-for="({ time, nodes, text, sourceLines, atNs, events }, at) in cause.evidence"
          :key="at"
          :time="time"
          :who="nodes.join(', ')"
          :text="text"
          :lines="sourceLines"
          @show="summary.show(incident, atNs, events[0])"
        />
      </ul>
      <p v-if="cause.check" class="text-t2">
        <b class="font-semibold text-t1">What to check:</b> <NamedText :text="cause.check" />
      </p>
    </template>
    <RemedySteps v-for="remedy in listRemedies([incident])" :key="remedy.id" :remedy="remedy" />
    <p v-if="incident.clients" class="text-t2">
      <b class="font-semibold text-t1">Effect on clients:</b> {{ incident.effect }}
    </p>
    <LanePicture v-if="closeUp" :picture="closeUp" :info="info" />
    <details>
      <summary class="w-fit cursor-pointer py-0.75 text-t2">Sequence of events</summary>
      <p class="mb-1"><NamedText :text="`${incident.cause} ${incident.recovery}`" /></p>
      <ul v-if="incident.evidence.length > 0" :class="EVIDENCE">
        <template v-for="{ id, atNs, time, text, sourceLines, omitted } in incident.evidence" :key="id">
          <EvidenceLine
            :time="time"
            :text="text"
            :lines="sourceLines"
            @show="summary.show(incident, atNs, id)"
          />
          <li v-if="omitted" class="col-[2/-1] py-0.5 text-t2 italic">{{ omitted }}</li>
        </template>
      </ul>
    </details>
  </div>
</template>
