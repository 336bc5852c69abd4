<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import type { RunMetricName } from '../../src-main/api/index.ts';
import {
  getMeasureCertainty,
  formatDuration,
  formatMeasurement,
  getLeaderlessTimeMs,
  formatWithCertainty,
} from '../../src-main/api/index.ts';
import { defineCommands } from '../commands/registry.ts';
import {
  describeLatencyChart,
  describePhasesChart,
  describeThroughputChart,
} from '../../src-main/explain/charts/describe-charts.ts';
import { listLegendEntries, type LegendEntry } from '../components/charts/chart-style.ts';
import type { ChartTable, TableColumn } from '../components/charts/chart-table.ts';
import ChartFrame from '../components/charts/ChartFrame.vue';
import ChartDataTable from '../components/charts/ChartDataTable.vue';
import { summarizeElections } from '../../src-main/explain/charts/statistics.ts';
import { buildOperationSeries } from '../../src-main/explain/charts/operation-series.ts';
import PhasesChart from '../components/charts/PhasesChart.vue';
import TimeChart from '../components/charts/TimeChart.vue';
import CommandButton from '../components/CommandButton.vue';
import DisclosureHeading from '../components/DisclosureHeading.vue';
import WorkPane from '../components/WorkPane.vue';
import { getDefaultTimeScale } from '../../src-main/explain/drawing/ruler.ts';
import { formatElectionTitle } from '../../src-main/explain/drawing/spans.ts';
import CursorInspector from '../features/inspector/CursorInspector.vue';
import { describeDetectionBound, describeMissingTimestamps } from '../features/latency/caveats.ts';
import { useLatencyData } from '../features/latency/latency-data.ts';
import LatencyDistribution from '../features/latency/LatencyDistribution.vue';
import LatencyMetrics from '../features/latency/LatencyMetrics.vue';
import { useOverlaidCurvesStore } from '../features/latency/overlay-store.ts';
import OverlayDialog from '../features/latency/OverlayDialog.vue';
import { ELECTIONS_SQL, buildOperationsSql } from '../features/latency/trace-sql.ts';
import { useAppearanceStore } from '../stores/appearance.ts';
import { useCursorStore } from '../stores/cursor.ts';
import { usePanel } from '../stores/panels.ts';
import { useRunStore } from '../stores/run.ts';
import { useTimelineStore } from '../stores/timeline.ts';
import {
  formatElectionBreakdown,
  formatLabelledElectionTerm,
} from '../../src-main/explain/wording/election-times.ts';
import { formatCount, pluralize } from '../../src-main/explain/wording/format.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Latency view: the latency of operations over time and its key metrics. Other charts open on request. */
const run = useRunStore();
const cursor = useCursorStore();
const appearance = useAppearanceStore();
const timeline = useTimelineStore();
const overlay = useOverlaidCurvesStore();
const { data, error } = useLatencyData();

const asTable = usePanel('latency.tables');
const showsThroughput = usePanel('latency.throughput');
const showsDistribution = usePanel('latency.distribution');
const showsElections = usePanel('latency.elections');
const file = computed(() => run.summary?.title ?? run.info?.title ?? 'run');
const OF = 'this run’s trace file (Share saves it as .qlab)';
const elections = computed(() => data.value?.elections ?? []);

const missingTimestamps = computed(() => describeMissingTimestamps(run.coverage));
const detectionBound = computed(() => describeDetectionBound(run.coverage));

const phasesChart = computed(() => {
  const caption = { title: file.value, caveat: missingTimestamps.value ?? detectionBound.value };
  const bars = elections.value.map((row) => ({
    name: `${row.leader}, ${formatLabelledElectionTerm(row, run.words)}`,
    durations: [row.detectionMs, row.campaignMs, row.firstCommitMs],
  }));
  return describePhasesChart(caption, 'Election', run.words.firstCommit, bars, appearance.tokens);
});
const aboutElections = computed(() => {
  const { splitVotes } = summarizeElections(elections.value, []);
  const first = elections.value[0]?.previousLeader === null ? ', including the one at the start' : '';
  const splits = splitVotes > 0 ? ` · ${run.words.splitVotes}: ${formatCount(splitVotes)}` : '';
  return `${pluralize(elections.value.length, 'election')}${elections.value.length > 1 ? first : ''}${splits}`;
});
/** A bar would show an unknown duration as zero, whereas the table says that it is unknown. */
const hasUnknownElection = computed(
  () =>
    run.coverage.times !== 'none' &&
    elections.value.some(
      (row) => getMeasureCertainty('leaderless', run.coverage, getLeaderlessTimeMs(row)) === 'unknown',
    ),
);
const tips = computed(() =>
  elections.value.map((row) => ({
    title: formatElectionTitle(row, run.words),
    sum: formatElectionBreakdown(row, run.words, run.coverage),
  })),
);
function showElection(at: number): void {
  const election = elections.value[at];
  if (election) timeline.showElection(election);
}
/**
 * Returns the content of a table cell. An exact value stays a number. A value that is unknown, or known only
 * as a bound, becomes text, both in the table and in its CSV export.
 */
function cell(
  measure: RunMetricName,
  value: number | null,
  format = formatMeasurement,
): string | number | null {
  const certainty = getMeasureCertainty(measure, run.coverage, value);
  return certainty === 'exact' ? value : formatWithCertainty(format(value ?? 0), certainty);
}
const scale = computed(() => getDefaultTimeScale(run.info));
/** Returns a column of seconds since the start of the run. Server logs show them in UTC. */
function timeColumn(name: string): TableColumn {
  return {
    name: `${name} (s)`,
    ...(scale.value.mode === 'wall' && { heading: `${name} (UTC)` }),
    read: (s) => scale.value.write(s * 1e9, 3).replace(' s', ''),
  };
}
const electionsTable = computed<ChartTable>(() => ({
  columns: [
    { name: 'leader' },
    { name: run.words.term, read: run.words.number },
    timeColumn('time'),
    { name: 'leaderless (ms)' },
    { name: 'detection (ms)' },
    { name: 'campaign (ms)' },
    { name: `${run.words.firstCommit} (ms)` },
    { name: 'client downtime (ms)' },
    { name: run.words.splitVotes, read: formatCount },
    ...['previous leader', run.words.candidates, `${run.words.votes} from`].map((name) => ({ name })),
  ],
  rows: elections.value.map((row) => ({
    cells: [
      row.leader,
      row.term,
      row.electedNs / 1e9,
      cell('leaderless', getLeaderlessTimeMs(row)),
      cell('detection', row.detectionMs),
      cell('campaign', row.campaignMs),
      cell('firstCommit', row.firstCommitMs),
      cell('downtime', row.downtimeMs),
      cell('splitVotes', row.splitVotes, formatCount),
      row.previousLeader,
      row.candidates.join(' '),
      row.voters.join(' '),
    ],
    go: () => timeline.showElection(row),
  })),
}));

const ballotsTable = computed<ChartTable>(() => ({
  columns: [
    { name: 'proposer' },
    { name: 'chosen', read: formatCount },
    { name: 'preempted', read: formatCount },
  ],
  rows: (data.value?.ballots ?? []).map(({ node, chosen, outbid }) => ({ cells: [node, chosen, outbid] })),
}));

const aboutBallots = computed(() => {
  const sum = (of: 'chosen' | 'outbid'): string =>
    formatCount((data.value?.ballots ?? []).reduce((total, ballots) => total + ballots[of], 0));
  return `${sum('chosen')} chosen, ${sum('outbid')} preempted`;
});

const acknowledged = computed(
  () => `${pluralize(data.value?.whole?.acknowledged ?? 0, 'operation')} acknowledged`,
);
const series = computed(() => buildOperationSeries(data.value?.buckets ?? [], data.value?.endNs ?? 0));
const marks = computed(() => ({
  faults: data.value?.faults ?? [],
  elections: elections.value,
  endNs: data.value?.endNs ?? 1,
  scale: scale.value,
}));
const bucketNs = computed(() => {
  const bucket = data.value?.buckets[0];
  return bucket ? bucket.toNs - bucket.fromNs : 1e9;
});
const timeCaption = computed(() => ({ title: file.value, caveat: missingTimestamps.value }));
const latencyChart = computed(() =>
  describeLatencyChart(timeCaption.value, series.value, marks.value, appearance.tokens),
);
const latencyLegend = computed((): LegendEntry[] => [
  ...listLegendEntries(latencyChart.value),
  ...(elections.value.length > 0
    ? [{ name: 'leader elected', colour: appearance.tokens.colour.leader, form: 'mark' } as const]
    : []),
]);
const throughputChart = computed(() =>
  describeThroughputChart(timeCaption.value, series.value, marks.value, appearance.tokens),
);
const operationsTable = computed<ChartTable>(() => ({
  columns: [
    timeColumn('start'),
    ...['acknowledged', 'failed', 'unknown'].map((name) => ({ name, read: formatCount })),
    ...['p50 (ms)', 'p99 (ms)', 'longest (ms)'].map((name) => ({ name })),
  ],
  rows: (data.value?.buckets ?? []).map((row) => ({
    cells: [row.fromNs / 1e9, row.acknowledged, row.failed, row.unknown, row.p50Ms, row.p99Ms, row.maxMs],
    go: () => cursor.seek(row.fromNs),
  })),
}));
const throughputTable = computed<ChartTable>(() => ({
  columns: [
    timeColumn('start'),
    { name: 'acknowledged', read: formatCount },
    { name: 'operations per second' },
  ],
  rows: series.value.intervals.map(({ fromNs, acknowledged, perSecond }) => ({
    cells: [fromNs / 1e9, acknowledged, perSecond],
  })),
}));
const hasOperations = computed(
  () => (data.value?.whole?.invoked ?? 0) + (data.value?.whole?.acknowledged ?? 0) > 0,
);

/** A run without operations shows its elections as the main chart. */
const electionsOpen = computed({
  get: () => (hasOperations.value ? showsElections.value : undefined),
  set: (isOpen) => (showsElections.value = isOpen === true),
});

function latencyTick(ms: number): string {
  const rounded = Number(ms.toPrecision(3));
  return rounded >= 1_000 ? `${rounded / 1_000} s` : `${rounded} ms`;
}
function rateTick(perSecond: number): string {
  return perSecond >= 10_000 ? `${Math.round(perSecond / 1_000)}k` : formatCount(perSecond);
}

const dispose = defineCommands([
  {
    id: 'latency.table',
    title: 'Latency: switch between charts and tables',
    group: 'View',
    keys: ['T'],
    menu: 'Show as tables',
    isOn: () => asTable.value,
    run: () => (asTable.value = !asTable.value),
  },
  {
    id: 'latency.overlay',
    title: 'Latency: overlay other runs or published curves…',
    group: 'View',
    keys: ['Shift+Y'],
    needsLab: true,
    run: () => {
      showsDistribution.value = true;
      return overlay.open();
    },
  },
]);
onUnmounted(dispose);
</script>

<template>
  <WorkPane inspector-label="Inspector">
    <div
      class="@container flex h-full min-h-0 flex-col overflow-y-auto bg-page px-6 pt-4 pb-1 outline-none *:shrink-0"
      data-page-scroll
      tabindex="-1"
    >
      <ErrorMessage v-if="error" class="error-text mb-3" :text="`Could not read the run: ${error}`" />
      <p v-if="data === null" class="text-t2">Reading the run…</p>
      <template v-else>
        <p v-if="missingTimestamps" class="mb-3" role="note">{{ missingTimestamps }}</p>
        <LatencyMetrics class="mb-3" :data="data" />
        <p v-if="detectionBound && data.leaderless.length > 0" class="mb-2 max-w-4xl text-t2">
          {{ detectionBound }}
        </p>

        <ChartFrame
          v-if="hasOperations"
          class="h-64 grow"
          title="Operation latency over time"
          :about="`request to response, in intervals of ${formatDuration(bucketNs)}`"
          :legend="latencyLegend"
          :table="operationsTable"
          :as-table="asTable"
          :sql="buildOperationsSql(bucketNs)"
          :sql-of="OF"
          :file="file"
          :figures="() => [latencyChart]"
        >
          <TimeChart
            label="Operation latency over time, p50 and p99. The values are available as a table."
            :chart="latencyChart"
            :format="latencyTick"
          />
        </ChartFrame>
        <p v-else class="mb-2 text-t2">
          <template v-if="!run.hasClients"
            >This run does not record clients, so it has no operation latencies.</template
          >
          <template v-else-if="run.live">
            No client has sent an operation yet.
            <CommandButton command="workload.steady" hide-key class="button-primary ml-2"
              >Start a light workload</CommandButton
            >
          </template>
          <template v-else>No client sent an operation in this run.</template>
        </p>

        <ChartFrame
          v-if="hasOperations"
          v-model:open="showsThroughput"
          class="border-t border-line"
          :class="showsThroughput && 'h-56'"
          title="Throughput"
          :about="
            showsThroughput
              ? `acknowledged operations per second, averaged over ${formatDuration(series.intervalNs)}`
              : acknowledged
          "
          :table="throughputTable"
          :as-table="asTable"
          :sql="buildOperationsSql(series.intervalNs)"
          :sql-of="OF"
          :file="file"
          :figures="() => [throughputChart]"
        >
          <TimeChart
            label="Acknowledged operations per second over time. The values are available as a table."
            :chart="throughputChart"
            :format="rateTick"
          />
        </ChartFrame>
        <ChartFrame
          v-if="run.words.isLed && elections.length > 0"
          v-model:open="electionsOpen"
          :class="[hasOperations ? 'border-t border-line' : 'grow', electionsOpen !== false && 'h-64']"
          title="Elections by phase"
          :about="aboutElections"
          :legend="listLegendEntries(phasesChart)"
          :table="electionsTable"
          :as-table="asTable || hasUnknownElection"
          :sql="ELECTIONS_SQL"
          :sql-of="OF"
          :file="file"
          :figures="() => [phasesChart]"
        >
          <PhasesChart :chart="phasesChart" :tips="tips" @choose="showElection" />
        </ChartFrame>
        <section
          v-else-if="ballotsTable.rows.length > 0"
          class="border-t border-line py-1.5"
          aria-label="Ballots"
        >
          <div class="flex flex-wrap items-center gap-x-3">
            <DisclosureHeading v-model="showsElections">Ballots</DisclosureHeading>
            <span class="text-t2">{{ aboutBallots }}</span>
          </div>
          <template v-if="showsElections">
            <ChartDataTable class="max-w-md" label="Ballots" :table="ballotsTable" />
            <p class="my-2 text-t2">
              Each command takes one ballot, plus one more for each ballot that is preempted. The Timeline
              shows which ballot preempted which.
            </p>
          </template>
        </section>
        <LatencyDistribution
          v-model:open="showsDistribution"
          class="border-t border-line"
          :data="data"
          :as-table="asTable"
          :file="file"
          :sql-of="OF"
        />
      </template>
    </div>
    <OverlayDialog />

    <template #inspector>
      <CursorInspector
        :hint="
          run.words.isLed
            ? `Select an election to see its phases, its ${run.words.votes} and what caused it.`
            : 'Click a point on a curve to see an operation that took about that long.'
        "
      />
    </template>
  </WorkPane>
</template>
