<script setup lang="ts">
import { computed } from 'vue';
import type { Effect, IncidentSummary, TraceInfo } from '../../../src-main/api/index.ts';
import { findFailoverOfIncident } from '../../../src-main/explain/elections/failovers.ts';
import { findIncident, findSlowdown } from '../../../src-main/explain/summary-layout/effect-table.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import NamedText from '../../components/NamedText.vue';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useWhatIfPlaceStore } from '../../stores/place/what-if-place.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { useNotesStore } from '../notes/notes-store.ts';
import IncidentDetails from './IncidentDetails.vue';
import { useSummaryStore } from './summary-store.ts';

/** The contents of an open row: where to look next, and the evidence. */
const props = defineProps<{ effect: Effect; summary: IncidentSummary; info: TraceInfo }>();

const store = useSummaryStore();
const notes = useNotesStore();
const whatIf = useWhatIfPlaceStore();
const incidents = useIncidentsStore();
const failoverPlace = useFailoverPlaceStore();
const writesPlace = useWritesPlaceStore();
const slowdown = computed(() => findSlowdown(props.effect, props.summary));
const incident = computed(() => findIncident(props.effect, props.summary));
/** A slowdown that followed a failover shares its incident, but not its election or its evidence. */
const own = computed(() => (slowdown.value && incident.value?.outage !== null ? undefined : incident.value));
const failover = computed(
  () => own.value && incidents.loaded && findFailoverOfIncident(own.value, incidents.loaded.run),
);
/** For logs, a slowdown is part of its incident's row. */
const slowWrites = computed(
  () =>
    slowdown.value ??
    (props.effect.kind === 'slowdown'
      ? props.summary.slowdowns.find((one) => one.incident === props.effect.incident)
      : undefined),
);
</script>

<template>
  <div class="flex flex-wrap items-center gap-2">
    <button v-if="failover" type="button" class="button" @click="failoverPlace.show(failover)">
      Show the election
    </button>
    <button v-if="slowWrites" type="button" class="button" @click="writesPlace.showRange(slowWrites)">
      Show the slow writes
    </button>
    <button type="button" class="button" @click="store.show(effect)">Show on the Timeline</button>
    <template v-if="HAS_LAB">
      <button v-if="incident" type="button" class="button" @click="whatIf.show(incident.number)">
        What would have helped?
      </button>
      <button type="button" class="link ml-1" @click="notes.begin(effect.atNs, store.getRange(effect))">
        Add a note
      </button>
    </template>
  </div>
  <p v-if="slowdown && slowdown.title !== summary.headline" class="text-t2">
    <NamedText :text="slowdown.text" />
  </p>
  <IncidentDetails
    v-if="own"
    :incident="own"
    :info="info"
    @show="(atNs, event) => store.show(effect, atNs, event)"
  />
</template>
