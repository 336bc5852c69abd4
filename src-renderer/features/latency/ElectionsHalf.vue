<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import type { MessageId } from '../../../src-main/api/index.ts';
import {
  describeFailoverBar,
  describeFailoverChart,
} from '../../../src-main/explain/charts/failover-chart.ts';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { formatFailoverSubline } from '../../../src-main/explain/elections/failover-headline.ts';
import { ALL_BARS_MAX, SLOWEST_BARS, type Failover } from '../../../src-main/explain/elections/failovers.ts';
import { layOutRounds } from '../../../src-main/explain/elections/rounds-table.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { defineCommands, type CommandDefinition } from '../../commands/registry.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import CommandButton from '../../components/CommandButton.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { describeDetectionBound, describeMissingTimestamps } from './caveats.ts';
import { buildElectionsTable } from './elections-table.ts';
import { useFailoverData } from './failover-data.ts';
import FailoverBars from './FailoverBars.vue';
import type { LatencyData } from './latency-data.ts';
import { useShowPeriod } from './latency-samples.ts';
import LatencyDistribution from './LatencyDistribution.vue';
import { useOverlaidCurvesStore } from './overlay-store.ts';
import RoundsTable from './RoundsTable.vue';
import { ELECTIONS_SQL } from './trace-sql.ts';

/** The Elections half of the Latency view: a bar for each failover, and the rounds of the selected one. */
const props = defineProps<{ data: LatencyData; asTable: boolean; file: string; sqlOf: string }>();
const run = useRunStore();
const appearance = useAppearanceStore();
const selection = useSelectionStore();
const timeline = useTimelineStore();
const place = useFailoverPlaceStore();
const when = useTimestampFormatter();
const showPeriod = useShowPeriod();
const overlay = useOverlaidCurvesStore();
const metric = usePageParam('latency', 'metric', null);
const { selected, shown, loaded, error } = useFailoverData(() => props.data);

const count = computed(() => props.data.failovers.filter(({ isFirst }) => !isFirst).length);
const hasMany = computed(() => count.value > ALL_BARS_MAX);
const subline = computed(() =>
  formatFailoverSubline(props.data.failovers, loaded.value ?? [], props.data.leaderless, run.live),
);
const caveat = computed(
  () =>
    describeMissingTimestamps(run.coverage) ??
    (count.value > 0 ? describeDetectionBound(run.coverage) : undefined),
);

const bars = computed(() =>
  (loaded.value ?? []).map((one) => describeFailoverBar(one, run.words, when.value)),
);
const aboutSlowest = computed(
  () =>
    `The ${SLOWEST_BARS} slowest of ${formatCount(count.value)} failovers${bars.value.length > SLOWEST_BARS ? `, and ${bars.value.length - SLOWEST_BARS} more` : ''}.`,
);
function describeFigures() {
  const note = [hasMany.value && aboutSlowest.value, caveat.value].filter(Boolean).join(' ');
  return [describeFailoverChart({ title: props.file, note }, bars.value, run.words, appearance.tokens)];
}
const electionsTable = computed(() =>
  buildElectionsTable(props.data.elections, run, getDefaultTimeScale(run.info), (election) =>
    place.show({ startedNs: election.startedNs, election }),
  ),
);
const table = computed(
  () => shown.value?.rounds && layOutRounds(shown.value.rounds, run, shown.value.loss?.sentence),
);

function show(failover: Failover | undefined): void {
  if (failover) place.show(failover);
}
function selectMessage(message: MessageId): void {
  // The message replaces the election as the selection, and the same rounds must stay on screen.
  show(shown.value);
  selection.select('message', message);
}

function findNeighbour(step: number): Failover | undefined {
  const { failovers } = props.data;
  return selected.value && failovers[failovers.indexOf(selected.value) + step];
}
function defineJump(name: string, find: () => Failover | undefined): CommandDefinition {
  return {
    id: `latency.${name}-election`,
    title: `Latency: show the rounds of the ${name} election`,
    group: 'View',
    keys: [],
    when: () => find() !== undefined || `there is no ${name} election`,
    run: () => show(find()),
  };
}
onUnmounted(
  defineCommands([
    defineJump('first', () => props.data.failovers[0]),
    defineJump('previous', () => findNeighbour(-1)),
    defineJump('next', () => findNeighbour(1)),
  ]),
);
</script>

<template>
  <ErrorMessage v-if="error" class="error-text my-3" :text="`Could not read the rounds: ${error}`" />
  <p v-if="caveat" class="mt-1.5 text-t2" role="note">{{ caveat }}</p>
  <template v-if="hasMany">
    <p class="mt-1.5 text-[0.875rem] text-t2">{{ subline }}</p>
    <LatencyDistribution v-bind="props" half="elections" class="h-56" />
  </template>
  <template v-if="loaded">
    <ChartFrame
      v-if="bars.length > 0"
      :class="asTable && 'max-h-72'"
      title="Failovers"
      :table="electionsTable"
      :as-table="asTable"
      :sql="ELECTIONS_SQL"
      :sql-of="sqlOf"
      :file="file"
      :figures="bars.some(({ segments }) => segments.length > 0) ? describeFigures : undefined"
    >
      <template #heading>
        <p class="flex-1 basis-60 text-[0.875rem] text-t2">
          {{ hasMany ? (asTable ? 'All elections.' : aboutSlowest) : subline }}
        </p>
      </template>
      <template #options>
        <CommandButton
          v-if="count > 0 && data.failovers[0]?.isFirst"
          command="latency.first-election"
          class="button-bare text-t2"
          >First election</CommandButton
        >
        <template v-if="hasMany || asTable">
          <CommandButton command="latency.previous-election" data-repeats class="button-bare text-t2"
            >Previous</CommandButton
          >
          <CommandButton command="latency.next-election" data-repeats class="button-bare text-t2"
            >Next</CommandButton
          >
        </template>
      </template>
      <FailoverBars
        class="mt-1.5"
        :bars="bars"
        :is-growing="run.live && loaded.at(-1)?.election === null"
        :selected-ns="shown?.startedNs"
        @choose="show(loaded[$event])"
      />
    </ChartFrame>
    <p v-else-if="subline" class="mt-1.5 text-t2">{{ subline }}</p>
    <section v-if="shown && table" class="mt-5 mb-1.5" aria-label="Selected election">
      <div class="mb-2 flex items-center justify-between gap-4">
        <h2 class="text-title font-semibold">{{ table.sentence }}</h2>
        <button
          v-if="shown.election"
          type="button"
          class="button"
          @click="timeline.replayElection(shown.election)"
        >
          Replay the election
        </button>
        <button
          v-else
          type="button"
          class="button"
          @click="showPeriod({ fromNs: shown.startedNs, toNs: data.endNs })"
        >
          Show on the Timeline
        </button>
      </div>
      <RoundsTable :key="shown.startedNs" :table="table" @choose="selectMessage" />
    </section>
    <!-- A few failovers have no meaningful distribution, unless an overlay or a link asks for it. -->
    <LatencyDistribution
      v-if="!hasMany && (overlay.count > 0 || metric !== null)"
      v-bind="props"
      half="elections"
      class="h-80"
    />
  </template>
</template>
