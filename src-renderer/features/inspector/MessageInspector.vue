<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration, hasBallots } from '../../../src-main/api/index.ts';
import type { MessageDetail } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useRunStore } from '../../stores/run.ts';
import { VIA_LABELS } from '../../../src-main/explain/wording/events.ts';
import { capitalize, formatCount } from '../../../src-main/explain/wording/format.ts';
import type { MessageExplanation } from '../../../src-main/explain/wording/message-fields.ts';
import {
  listMessageFields,
  getMessageEntryRanges,
  explainMessage,
} from '../../../src-main/explain/wording/messages.ts';
import { isUnrecognisedMessage, readOwnLine } from '../../../src-main/explain/wording/program-text.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { getMessageBallot } from './find-ballot.ts';
import BallotPhases from './BallotPhases.vue';
import CauseAndEffects from './CauseAndEffects.vue';
import ProgramLine from './ProgramLine.vue';
import SourceLines from './SourceLines.vue';
import PaperSections from './PaperSections.vue';
import InspectorDetails from './InspectorDetails.vue';

/** Shows and explains one message. Each copy of a duplicated message is shown separately. */
const props = defineProps<{ id: string }>();

const run = useRunStore();
const when = useTimestampFormatter();
const following = useFollowedItemStore();
const ENTRIES_SHOWN = 24;
const CHAIN_ROWS = 40;
const { answer: message, error, isLoading } = useTraceQuery('message', () => ({ id: props.id }));
const { answer: chain } = useTraceQuery('chain', () => ({ id: props.id, limit: CHAIN_ROWS }));

const ownLine = computed(() => (message.value ? readOwnLine(message.value.body) : undefined));
const isUnrecognised = computed(() => message.value && isUnrecognisedMessage(message.value.body));
const facts = computed(() => {
  if (!message.value) return [];
  const { term } = message.value;
  const via = chain.value?.causes.find(({ id }) => id === props.id)?.event.via;
  return [
    // A forwarded client request has no term.
    ...(run.system && term === 0 ? [] : [{ name: run.words.term, value: run.words.number(term) }]),
    ...(isUnrecognised.value ? [] : listMessageFields(message.value, run.protocol)),
    ...timeFacts(message.value),
    ...(via === undefined ? [] : [{ name: 'source', value: VIA_LABELS[via] }]),
  ];
});
const ballot = computed(() =>
  message.value && hasBallots(run.protocol) ? getMessageBallot(message.value) : null,
);
const entries = computed(() =>
  (message.value ? getMessageEntryRanges(message.value) : []).flatMap(({ first, last, term }) =>
    Array.from({ length: last - first + 1 }, (_, at) => ({ index: first + at, term })),
  ),
);
const displayed = useThrottledClusterStateStore();
/** True if the message has arrived, but a fault is still holding it. */
const isHeld = computed(
  () =>
    message.value?.fate === 'arrived' &&
    displayed.nodes.some(({ held }) => held.some(({ id }) => id === props.id)),
);
const why = computed<MessageExplanation | null>(() => {
  if (!message.value) return null;
  if (isUnrecognised.value) {
    const { reason } = message.value;
    return reason
      ? { title: 'Why it was not delivered', text: `${capitalize(reason)}.`, sections: [] }
      : null;
  }
  // Nothing has gone wrong with a held message, so explain what it says.
  const explained = isHeld.value ? { ...message.value, fate: 'delivered' as const } : message.value;
  return explainMessage(explained, chain.value?.effects ?? [], run.protocol, run.info ?? {});
});
const tone = computed(() => {
  const fate = message.value?.fate;
  return fate === 'delivered' ? 'text-ok' : fate === 'under-way' || isHeld.value ? 'text-t2' : 'text-fault';
});

function timeFacts({
  sentNs,
  arrivedNs,
  deliveredNs,
  bytes,
}: MessageDetail): { name: string; value: string }[] {
  const after = (ns: number): string => `+ ${formatDuration(ns - sentNs)}`;
  return [
    { name: 'sent', value: when.value(sentNs, 6) },
    ...(arrivedNs === null ? [] : [{ name: 'arrived', value: after(arrivedNs) }]),
    ...(deliveredNs === null ? [] : [{ name: 'delivered', value: after(deliveredNs) }]),
    // A size of 0 means that an external trace did not record it.
    { name: 'bytes', value: bytes === 0 ? '—' : formatCount(bytes) },
  ];
}
</script>

<template>
  <InspectorSection title="Message">
    <p v-if="error" class="text-fault">{{ error }}</p>
    <template v-else-if="message">
      <div class="mb-1.5 flex flex-wrap items-center gap-2">
        <h3 class="text-title font-semibold">{{ message.type }}</h3>
        <span class="mono">{{ message.from }} → {{ message.to }}</span>
        <span class="badge bg-s2" :class="tone">{{
          isHeld ? 'held' : message.fate === 'under-way' ? 'in flight' : message.fate
        }}</span>
      </div>
      <section v-if="why" :aria-label="why.title">
        <p>{{ why.text }} <PaperSections :sections="why.sections" :dissertation="why.dissertation" /></p>
      </section>
      <InspectorDetails has-causes :facts="facts" />
    </template>
    <p v-else-if="!isLoading" class="text-t3">This message is not in the run.</p>
  </InspectorSection>
  <ProgramLine v-if="ownLine" title="As the program wrote it" :line="ownLine" />
  <SourceLines :id="id" />
  <BallotPhases v-if="ballot" :ballot="ballot" />
  <InspectorSection v-if="entries.length > 0" :title="capitalize(run.words.entries)">
    <ul class="flex flex-wrap gap-1.5" :aria-label="`${capitalize(run.words.entries)} in this message`">
      <li v-for="entry in entries.slice(0, ENTRIES_SHOWN)" :key="entry.index">
        <button
          type="button"
          class="button mono"
          :title="`Follow ${run.words.entry} ${entry.index} of ${run.words.named(entry.term)} through the cluster`"
          :aria-pressed="following.isFollowed({ kind: 'entry', ...entry })"
          @click="following.follow({ kind: 'entry', ...entry })"
        >
          {{ formatCount(entry.index) }}<span class="text-t3">@{{ run.words.number(entry.term) }}</span>
        </button>
      </li>
    </ul>
    <p v-if="entries.length > ENTRIES_SHOWN" class="mt-1 text-t3">
      and {{ formatCount(entries.length - ENTRIES_SHOWN) }} more; press I to follow any of them
    </p>
  </InspectorSection>
  <CauseAndEffects v-if="chain" :causes="chain.causes" :effects="chain.effects" :current-id="id" />
</template>
