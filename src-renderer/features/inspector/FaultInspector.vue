<script setup lang="ts">
import { computed } from 'vue';
import { findFaultCatalogueEntry, formatDuration } from '../../../src-main/api/index.ts';
import FactList from '../../components/FactList.vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { findFault } from '../../../src-main/explain/drawing/spans.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { listStruckTogether } from '../../../src-main/explain/wording/fault-phrases.ts';
import { formatFaultTitle, listFaultParameters } from '../../../src-main/explain/wording/faults.ts';
import { formatFaultTargets } from '../../../src-main/explain/wording/faults.ts';
import AboutFault from '../faults/AboutFault.vue';
import { useFaultsStore } from '../faults/faults-store.ts';
import CauseAndEffects from './CauseAndEffects.vue';
import InspectorDetails from './InspectorDetails.vue';
import SourceLines from './SourceLines.vue';

/** Shows one injected fault. */
const props = defineProps<{ id: string }>();

const CHAIN_ROWS = 40;
const run = useRunStore();
const when = useTimestampFormatter();
const views = useViewStore();
const timeline = useTimelineStore();
const control = useClusterControlStore();
const displayed = useThrottledClusterStateStore();
const faults = useFaultsStore();
const { answer, error } = useTraceQuery(
  'faults',
  () => ({}),
  () => run.snapshot?.state.faults.length,
);
const fault = computed(() => findFault(answer.value?.faults ?? [], props.id) ?? null);
const { answer: chain } = useTraceQuery('chain', () =>
  fault.value ? { id: fault.value.event, limit: CHAIN_ROWS } : null,
);
/** True if the fault is active and can be healed. */
const acts = computed(
  () => control.ready === true && displayed.faults.some(({ id }) => id === fault.value?.id),
);
const facts = computed(() => {
  const row = fault.value;
  if (!row) return [];
  // The Timeline draws these faults as one bar.
  const others = listStruckTogether(row, answer.value?.faults ?? []).slice(1);
  return [
    { name: 'targets', value: formatFaultTargets(row.targets) },
    ...(others.length > 0
      ? [{ name: 'also on', value: formatFaultTargets(others.flatMap(({ targets }) => targets)) }]
      : []),
    { name: 'from', value: when.value(row.fromNs) },
    { name: 'until', value: row.toNs === null ? 'still active' : when.value(row.toNs) },
    ...(row.toNs === null ? [] : [{ name: 'duration', value: formatDuration(row.toNs - row.fromNs) }]),
  ];
});
const parameters = computed(() => listFaultParameters(fault.value?.parameters ?? {}));

function show(): void {
  const row = fault.value;
  if (!row) return;
  timeline.show(row.fromNs, row.toNs ?? run.endNs);
  views.show('timeline');
}
</script>

<template>
  <InspectorSection title="Fault">
    <p v-if="error && !fault" class="text-fault">{{ error }}</p>
    <template v-else-if="fault">
      <h3 class="mb-1.5 text-title font-semibold">{{ formatFaultTitle(fault) }}</h3>
      <FactList :facts="facts" />
      <div class="mt-2.5 flex flex-wrap items-center gap-1.5">
        <button
          v-if="acts"
          type="button"
          class="button button-fault"
          @click="faults.end(fault.id).catch(() => undefined)"
        >
          Heal
        </button>
        <button type="button" class="button" @click="show">Show on the Timeline</button>
        <AboutFault v-if="findFaultCatalogueEntry(fault.type)" :type="fault.type" class="px-1" />
      </div>
      <InspectorDetails has-causes :facts="parameters" />
    </template>
    <p v-else class="text-t3">This fault is not in this run.</p>
  </InspectorSection>
  <SourceLines v-if="fault" :id="fault.event" />
  <CauseAndEffects
    v-if="fault && chain"
    :causes="chain.causes"
    :effects="chain.effects"
    :current-id="fault.event"
  />
</template>
