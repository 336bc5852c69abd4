<script setup lang="ts">
import { computed } from 'vue';
import {
  formatDuration,
  formatMilliseconds,
  formatTimestamp,
  hasChangedRule,
} from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { describeBallotOutcome } from '../../../src-main/explain/wording/ballots.ts';
import { capitalize } from '../../../src-main/explain/wording/format.ts';
import BallotPhases from './BallotPhases.vue';
import CauseAndEffects from './CauseAndEffects.vue';
import PaperSections from './PaperSections.vue';
import InspectorDetails from './InspectorDetails.vue';

/** Shows one basic Paxos ballot: its slot, the replies, and why it was preempted or its value was chosen. */
const props = defineProps<{ id: string }>();

const CHAIN_ROWS = 40;
const run = useRunStore();
const selection = useSelectionStore();
const timeline = useTimelineStore();
const number = computed(() => (/^\d{1,12}$/.test(props.id) ? Number(props.id) : 0));
/** In a live run the ballot may still be in progress, so the query is repeated every second. */
const { answer, error, isLoading } = useTraceQuery(
  'ballot',
  () => ({ ballot: number.value, atNs: Math.ceil(run.endNs) }),
  () => (run.live ? Math.floor(run.endNs / 1e9) : 0),
);
const row = computed(() => answer.value?.course ?? null);
const { answer: chain } = useTraceQuery('chain', () =>
  row.value ? { id: row.value.event, limit: CHAIN_ROWS } : null,
);

const facts = computed(() => {
  if (!row.value) return [];
  const { slot, begunNs, endedNs, pauseMs, end } = row.value;
  return [
    { name: 'slot', value: String(slot) },
    { name: 'started', value: formatTimestamp(begunNs) },
    { name: 'duration', value: endedNs === null ? 'in progress' : formatDuration(endedNs - begunNs) },
    ...(end === 'outbid'
      ? [
          {
            name: 'then',
            value: pauseMs > 0 ? `backs off for ${formatMilliseconds(pauseMs)}` : 'retries immediately',
          },
        ]
      : []),
  ];
});
const why = computed(() => {
  const value = row.value?.value;
  if (!row.value || !value) return null;
  if (!value.isOwn && hasChangedRule(run.info, 'adopt'))
    return `The node proposed ${value.command ?? 'a value'} (${value.reason}), because the changed rule adopt scored it highest.`;
  return value.isOwn
    ? `The node proposed ${value.command ?? 'a value'} (${value.reason}).`
    : `The node had to propose ${value.command ?? 'a value'} (${value.reason}), because that value may already have been chosen.`;
});
const ending = computed(() => {
  if (!row.value) return '';
  const { end, reason, by } = row.value;
  if (end === 'outbid')
    return `${by === null ? 'A higher ballot' : capitalize(run.words.named(by))} preempted it: ${reason}.${hasChangedRule(run.info, 'promise', 'accept') ? '' : ' Acceptors that promised the higher ballot reject this one.'}`;
  if (end === 'chosen') return `Its value is chosen, because a quorum has it on disk: ${reason}.`;
  return end === null ? 'The ballot is still in progress.' : `The ballot ended: ${reason}.`;
});
</script>

<template>
  <InspectorSection title="Ballot">
    <p v-if="error && !row" class="text-fault">{{ error }}</p>
    <template v-else-if="row">
      <h3 class="mb-1.5 text-title font-semibold wrap-anywhere">
        {{ run.words.number(row.ballot) }}: {{ describeBallotOutcome(row, run.words) }}
      </h3>
      <p v-if="why" class="mb-1.5 wrap-anywhere" data-testid="ballot-value">{{ why }}</p>
      <p class="mb-2 wrap-anywhere" data-testid="ballot-end">
        {{ ending }} <PaperSections :sections="run.words.electionSections" />
      </p>
      <div class="mt-2.5 flex flex-wrap gap-2">
        <button type="button" class="button button-primary" @click="timeline.replayBallot(row)">
          Replay the ballot
        </button>
        <button
          v-if="row.by"
          type="button"
          class="button"
          @click="selection.select('ballot', String(row.by))"
        >
          Show {{ run.words.number(row.by) }}, which preempted it
        </button>
      </div>
      <InspectorDetails has-causes :facts="facts" />
    </template>
    <p v-else-if="!isLoading" class="text-t3">This ballot is not in the run.</p>
  </InspectorSection>
  <BallotPhases v-if="row" :ballot="row.ballot" />
  <CauseAndEffects
    v-if="row && chain"
    :causes="chain.causes"
    :effects="chain.effects"
    :current-id="row.event"
  />
</template>
