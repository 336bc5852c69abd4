<script setup lang="ts">
import { computed } from 'vue';
import type { EventId, Incident, TraceInfo } from '../../../src-main/api/index.ts';
import { listRemedies } from '../../../src-main/explain/remedies/list-remedies.ts';
import { formatCause, listCauses } from '../../../src-main/explain/summary-layout/cause-list.ts';
import { loadCloseUp } from '../../../src-main/explain/summary-layout/lane-picture.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import EvidenceLine from './EvidenceLine.vue';
import LanePicture from './LanePicture.vue';
import NamedText from '../../components/NamedText.vue';
import RemedySteps from './RemedySteps.vue';

/** The evidence of each cause of an incident, what to check, and its events. */
const props = defineProps<{ incident: Incident; info: TraceInfo }>();
const emit = defineEmits<{ show: [atNs: number, event: EventId | undefined] }>();

const run = useRunStore();
const { answer: closeUp } = useLoader(
  () => (run.info === null ? null : {}),
  () => loadCloseUp(run.query, props.info, props.incident),
  { again: () => props.incident },
);
const causes = computed(() => listCauses(props.incident));
const EVIDENCE =
  'grid grid-cols-[max-content_fit-content(12rem)_minmax(0,1fr)_max-content] gap-x-4 @max-lg:grid-cols-[max-content_minmax(0,1fr)_max-content]';
</script>

<template>
  <div class="grid grid-cols-1 gap-1.5">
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
          @show="emit('show', atNs, events[0])"
        />
      </ul>
      <p v-if="cause.check" class="text-t2">
        <b class="font-semibold text-t1">What to check:</b> <NamedText :text="cause.check" />
      </p>
    </template>
    <RemedySteps v-for="remedy in listRemedies([incident])" :key="remedy.id" :remedy="remedy" />
    <details>
      <summary class="w-fit cursor-pointer py-0.75 text-t2">
        {{ incident.clients ? 'Effect on clients and sequence' : 'Sequence' }} of events
      </summary>
      <LanePicture v-if="closeUp" :picture="closeUp" :info="info" class="mb-1.5" />
      <p v-if="incident.clients" class="mb-1">{{ incident.effect }}</p>
      <p class="mb-1"><NamedText :text="`${incident.cause} ${incident.recovery}`" /></p>
      <ul v-if="incident.evidence.length > 0" :class="EVIDENCE">
        <template v-for="{ id, atNs, time, text, sourceLines, omitted } in incident.evidence" :key="id">
          <EvidenceLine :time="time" :text="text" :lines="sourceLines" @show="emit('show', atNs, id)" />
          <li v-if="omitted" class="col-[2/-1] py-0.5 text-t2 italic">{{ omitted }}</li>
        </template>
      </ul>
    </details>
  </div>
</template>
