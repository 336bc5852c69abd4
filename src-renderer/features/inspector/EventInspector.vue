<script setup lang="ts">
import { computed } from 'vue';
import { formatEventTimestamp, formatUtcTimestamp, hasBallots } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import {
  listEventFields,
  getMessageIdOfEvent,
  listInternalEventFields,
} from '../../../src-main/explain/wording/events.ts';
import { APPROXIMATE_ORDER, readOwnLine } from '../../../src-main/explain/wording/program-text.ts';
import { toOutsideEntryTarget } from '../../../src-main/explain/following/follow-target.ts';
import { useViewStore } from '../../stores/view.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { getEventBallot } from './find-ballot.ts';
import BallotPhases from './BallotPhases.vue';
import CauseAndEffects from './CauseAndEffects.vue';
import ProgramLine from './ProgramLine.vue';
import SourceLines from './SourceLines.vue';
import InspectorDetails from './InspectorDetails.vue';

/** Shows one event: its description, its fields, and its causes and effects. */
const props = defineProps<{ id: string }>();

const CHAIN_ROWS = 40;
const TIMER_RESET_NS_MIN = 5e6;
const run = useRunStore();
const when = useTimestampFormatter();
const selection = useSelectionStore();
const following = useFollowedItemStore();
const view = useViewStore();
const { answer: detail, error, isLoading } = useTraceQuery('event', () => ({ id: props.id }));
const { answer: chain } = useTraceQuery('chain', () => ({ id: props.id, limit: CHAIN_ROWS }));
const message = computed(() => (detail.value ? getMessageIdOfEvent(detail.value) : null));
const entry = computed(() => (detail.value ? toOutsideEntryTarget(detail.value.event) : null));
const ballot = computed(() =>
  detail.value && hasBallots(run.protocol) ? getEventBallot(detail.value.event) : null,
);
/**
 * True if the election timer was reset after the `timer-armed` event, and therefore fired at a different time
 * than that event shows.
 */
const wasTimerReset = computed(() => {
  const [armed, fired] = (chain.value?.causes ?? []).slice(-2).map(({ event }) => event);
  if (armed?.kind !== 'timer-armed' || fired?.kind !== 'timer-fired' || fired.timer !== 'election')
    return false;
  return Math.abs(fired.atNs - fired.lateNs - armed.deadlineNs) > TIMER_RESET_NS_MIN;
});
const facts = computed(() => {
  if (!detail.value) return [];
  const { event } = detail.value;
  return [
    {
      name: 'when',
      value:
        run.hasTimesOfDay && run.info
          ? formatUtcTimestamp(run.info.startedAt, event.atNs)
          : formatEventTimestamp(event.atNs),
    },
    {
      name: 'where',
      value: event.incarnation > 1 ? `${event.source}, incarnation ${event.incarnation}` : event.source,
    },
    ...listEventFields(event, run.words),
  ];
});
/** The line of a user's program that the event quotes. */
const quoted = computed(() => {
  const event = detail.value?.event;
  if (event?.kind === 'send') return readOwnLine(event.body);
  const line = event?.kind === 'said' ? event.text : event?.kind === 'mistake' ? event.line : undefined;
  return typeof line === 'string' ? line : undefined;
});
const isOutput = computed(() => detail.value?.event.kind === 'said');
const technicalFacts = computed(() =>
  detail.value
    ? [
        { name: 'event id', value: detail.value.id },
        ...listInternalEventFields(detail.value.event, run.words),
      ]
    : [],
);

function followEntry(): void {
  if (entry.value) void following.follow(entry.value);
  view.show('timeline');
}
</script>

<template>
  <InspectorSection title="Event">
    <p v-if="error" class="text-fault">{{ error }}</p>
    <template v-else-if="detail">
      <h3 class="mb-1.5 text-title font-semibold wrap-anywhere">
        {{ isOutput ? `${detail.event.source} writes to standard error` : detail.text }}
      </h3>
      <p class="text-t2">At {{ when(detail.event.atNs) }}</p>
      <p v-if="isOutput" class="mt-1.5 text-t2">{{ APPROXIMATE_ORDER }}</p>
      <p v-if="wasTimerReset" class="mt-1.5 text-t2">
        The deadline has moved since the timer was set. Every message from the leader resets this timer, and
        those resets are not recorded.
      </p>
      <button v-if="message" type="button" class="button mt-2" @click="selection.select('message', message)">
        Show the message
      </button>
      <button v-if="entry" type="button" class="button mt-2" @click="followEntry">Follow the entry</button>
      <InspectorDetails has-causes :facts="[...facts, ...technicalFacts]" />
    </template>
    <p v-else-if="!isLoading" class="text-t3">This event is not in the run.</p>
  </InspectorSection>
  <ProgramLine v-if="quoted" title="As the program wrote it" :line="quoted" />
  <SourceLines :id="id" />
  <BallotPhases v-if="ballot" :ballot="ballot" />
  <CauseAndEffects
    v-if="chain && !isOutput"
    :causes="chain.causes"
    :effects="chain.effects"
    :current-id="id"
  />
</template>
