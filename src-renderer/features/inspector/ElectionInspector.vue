<script setup lang="ts">
import { computed } from 'vue';
import {
  getMeasureCertainty,
  getRounding,
  formatMilliseconds,
  type Rounding,
  hasBallots,
  formatCampaign,
  formatMeasure,
  formatWithCertainty,
} from '../../../src-main/api/index.ts';
import type { ElectionRow } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { getElectionEndNs, findElection } from '../../../src-main/explain/drawing/spans.ts';
import { createLossLoader } from '../../../src-main/explain/elections/load-loss.ts';
import { layOutRounds } from '../../../src-main/explain/elections/rounds-table.ts';
import type { LabelledValue } from '../../../src-main/explain/wording/message-fields.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useLoader } from '../../stores/loader.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import {
  formatElectionHeadline,
  formatElectionPhases,
  formatElectionTerm,
  formatTimeToFirstCommit,
  formatVoters,
} from '../../../src-main/explain/wording/election-times.ts';
import { capitalize } from '../../../src-main/explain/wording/format.ts';
import BallotPhases from './BallotPhases.vue';
import CauseAndEffects from './CauseAndEffects.vue';
import RoundsList from './RoundsList.vue';
import SourceLines from './SourceLines.vue';
import PaperSections from './PaperSections.vue';
import InspectorDetails from './InspectorDetails.vue';

/** Shows one election: what cost the most time, its rounds, and a slow-motion replay. */
const props = defineProps<{ id: string }>();

const CHAIN_ROWS = 40;
const RETRY_MS = 600;
const WAIT_FOLLOWED_NS = 30e9;
const run = useRunStore();
const when = useTimestampFormatter();
const place = useFailoverPlaceStore();
const view = useViewStore();
const timeline = useTimelineStore();
// Only the query has the clients' wait, which ends after the election, so a live run repeats it for a while.
const { answer, error, isLoading } = useTraceQuery(
  'elections',
  () => ({}),
  () => {
    const { elections = [], atNs = 0 } = run.snapshot ?? {};
    const lastNs = (elections.at(-1)?.electedNs ?? 0) + WAIT_FOLLOWED_NS;
    return `${elections.length} ${Math.floor(Math.min(atNs, lastNs) / 1e9)}`;
  },
);
const stored = computed(() => findElection(answer.value?.elections ?? [], props.id));
const election = computed(
  () => findElection(run.snapshot?.elections ?? [], props.id) ?? stored.value ?? null,
);
const { answer: chain } = useTraceQuery('chain', () =>
  election.value ? { id: election.value.event, limit: CHAIN_ROWS } : null,
);

const { answer: rounds, error: roundsError } = useLoader(
  () => election.value,
  ({ number }) => run.query('electionRounds', { election: number }),
  // The trace file of a live run can be behind its snapshots.
  {
    pollMs: (): number | null =>
      run.live && rounds.value?.election?.firstCommitNs !== election.value?.firstCommitNs ? RETRY_MS : null,
  },
);
// The loss takes many queries, so the rounds do not wait for it.
const { answer: loss } = useLoader(
  () => rounds.value && { startedNs: rounds.value.startedNs },
  (failover) => createLossLoader(run.query)(failover),
);
const table = computed(() => rounds.value && layOutRounds(rounds.value, run, loss.value?.sentence));

function listPhases(row: ElectionRow): LabelledValue[] {
  const { detection, campaign, commit } = formatElectionPhases(row);
  const { coverage, words } = run;
  const phase = (text: string) => (value: number, rounding: Rounding) =>
    rounding === 'nearest' ? text : formatMilliseconds(value, rounding);
  return [
    { name: 'detection', value: formatMeasure('detection', coverage, row.detectionMs, phase(detection)) },
    { name: 'campaign', value: formatCampaign(row.campaignMs, row, coverage, phase(campaign)) },
    { name: words.firstCommit, value: formatTimeToFirstCommit(row, commit, words, coverage) },
  ];
}

const facts = computed(() => {
  const row = election.value;
  if (!row) return [];
  const { words, coverage } = run;
  const isDiscarded = run.info?.forgotten.some(
    ({ fromNs, toNs }) => fromNs <= row.electedNs && row.startedNs < toNs,
  );
  const { downtimeMs = null, isDowntimeOpen } = stored.value ?? {};
  const covered = isDiscarded || !stored.value ? 'unknown' : getMeasureCertainty('downtime', coverage);
  const waitCertainty = covered === 'exact' && isDowntimeOpen ? 'at-least' : covered;
  return [
    { name: words.term, value: formatElectionTerm(row, words) },
    {
      name: 'previous leader',
      value: row.previousLeader ?? (coverage.roles === 'full' ? 'none' : 'unknown'),
    },
    { name: words.candidates, value: row.candidates.join(', ') },
    { name: `${words.votes} from`, value: formatVoters(row, coverage) },
    { name: words.splitVotes, value: formatMeasure('splitVotes', coverage, row.splitVotes) },
    { name: 'elected', value: when.value(row.electedNs) },
    ...listPhases(row),
    {
      name: 'longest wait',
      value: formatWithCertainty(
        downtimeMs === null ? 'no client waited' : formatMilliseconds(downtimeMs, getRounding(waitCertainty)),
        waitCertainty,
      ),
    },
  ];
});

const sections = computed(() =>
  rounds.value?.rounds.some(({ candidacies }) => candidacies.some(({ trigger }) => trigger === 'transfer'))
    ? { sections: ['5.2'], dissertation: ['3.10'] }
    : { sections: run.words.electionSections },
);
</script>

<template>
  <InspectorSection title="Election">
    <p v-if="error && !election" class="text-fault">{{ error }}</p>
    <template v-else-if="election">
      <div class="mb-1.5 flex flex-wrap items-baseline gap-2">
        <h3 class="text-title font-semibold">
          {{ election.leader }} leads {{ run.words.term }} {{ formatElectionTerm(election, run.words) }}
        </h3>
      </div>
      <p class="mb-1.5 font-semibold">{{ capitalize(formatElectionHeadline(election, run.coverage)) }}</p>
      <div class="my-2.5 flex flex-wrap gap-2">
        <button type="button" class="button button-primary" @click="timeline.replayElection(election)">
          Replay the election
        </button>
        <button type="button" class="button" @click="timeline.showElection(election)">
          {{ view.name === 'timeline' ? 'Zoom to it' : 'Show on the Timeline' }}
        </button>
      </div>
      <p v-if="roundsError" class="text-fault">{{ roundsError }}</p>
      <section v-else-if="table" aria-label="What happened">
        <p>{{ table.sentence }}. <PaperSections v-bind="sections" /></p>
        <RoundsList class="my-1.5" :table="table" />
        <button
          type="button"
          class="link min-h-6"
          @click="place.show({ startedNs: election.startedNs, election })"
        >
          Show the full table
        </button>
      </section>
      <InspectorDetails has-causes :facts="facts" />
    </template>
    <p v-else-if="!isLoading" class="text-t3">This election is not in the run.</p>
  </InspectorSection>
  <BallotPhases
    v-if="election && hasBallots(run.protocol)"
    :ballot="election.term"
    :settled-ns="getElectionEndNs(election)"
  />
  <SourceLines v-if="election" :id="election.event" />
  <CauseAndEffects
    v-if="election && chain"
    :causes="chain.causes"
    :effects="chain.effects"
    :current-id="election.event"
  />
</template>
