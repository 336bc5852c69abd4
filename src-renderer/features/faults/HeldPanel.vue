<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import DockPanel from '../../components/DockPanel.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { describeHeldMessage } from '../../../src-main/explain/wording/held-message.ts';
import { useFaultsStore } from './faults-store.ts';
import type { HeldMessageRow } from './held-rows.ts';
import type { MessageReleaseAction } from './held-store.ts';
import { useHeldMessagesStore } from './held-store.ts';

/** Lists the held messages, oldest first, with what each carries. The user can deliver, drop or duplicate any of them. */
const held = useHeldMessagesStore();
const run = useRunStore();
const control = useClusterControlStore();
const displayed = useThrottledClusterStateStore();
const selection = useSelectionStore();
const ready = computed(() => control.ready === true);
const faults = useFaultsStore();

const rows = computed(() =>
  held.links
    .flatMap(({ link, from, to, rows: onLink }) =>
      onLink.map((row, at) => ({ ...row, link, from, to, isFirst: at === 0 })),
    )
    .sort((a, b) => (a.messages[0]?.sinceNs ?? 0) - (b.messages[0]?.sinceNs ?? 0)),
);

/** Once a message has been held, the list keeps its height until the hold ends, so that no step moves the picture. */
const hasList = ref(false);
const isHolding = computed(() => held.isAwaitingMessage || faults.active.some(({ type }) => type === 'hold'));
watch(
  [() => held.total > 0, isHolding],
  ([hasMessages]) => (hasList.value = hasMessages || (hasList.value && isHolding.value)),
  { immediate: true },
);

const RELEASE_ACTIONS: { how: MessageReleaseAction; word: string; does: string }[] = [
  { how: 'deliver', word: 'Deliver', does: 'Deliver this message now' },
  { how: 'drop', word: 'Drop', does: 'Discard this message' },
  { how: 'twice', word: 'Duplicate', does: 'Deliver this message now and keep holding a copy' },
];
function actionsFor({ isFolded }: HeldMessageRow): typeof RELEASE_ACTIONS {
  return isFolded || control.lacks('duplicate') !== null
    ? RELEASE_ACTIONS.filter(({ how }) => how !== 'twice')
    : RELEASE_ACTIONS;
}

function release({ messages }: HeldMessageRow, how: MessageReleaseAction): void {
  held.release(messages, how).catch(() => undefined);
}
/** Formats how long a message has been held. Empty under 100 ms, and while the clocks are frozen. */
function waited({ messages: [message] }: HeldMessageRow): string {
  const ns = displayed.atNs - (message?.sinceNs ?? Infinity);
  return ns < 1e8 || faults.frozen ? '' : ` · held for ${formatDuration(ns)}`;
}
/** Until the message's contents have loaded, returns only its type. */
function describeContents({ messages: [message], detail }: HeldMessageRow): string {
  return detail === undefined ? (message?.type ?? '') : describeHeldMessage(detail, run.protocol);
}
function kindOf({ messages, isFolded }: HeldMessageRow): string {
  const [message] = messages;
  if (message === undefined) return '';
  const what = isFolded ? pluralize(messages.length, 'heartbeat') : message.type;
  // A forwarded client request has no term.
  return run.system && message.term === 0 ? what : `${what} · ${run.words.named(message.term)}`;
}
function nameOf({ messages, isFolded }: HeldMessageRow): string {
  const [message] = messages;
  const what = isFolded ? pluralize(messages.length, 'heartbeat') : message?.type;
  return `${what} from ${message?.from} to ${message?.to}`;
}
function toggle(link: string): void {
  if (!held.unfolded.delete(link)) held.unfolded.add(link);
}
</script>

<template>
  <DockPanel
    v-if="hasList || held.isAwaitingMessage || (ready && faults.stepRunsClocks)"
    title="Held messages"
    :class="hasList ? 'h-48 min-h-32' : 'shrink-0'"
  >
    <template #controls>
      <span class="mr-auto text-t2 tabular-nums">{{ formatCount(held.total) }} waiting</span>
      <template v-if="ready">
        <CommandButton command="held.drop-all" class="button-bare text-t2">Drop all</CommandButton>
        <CommandButton command="held.deliver-all" class="button-bare text-t2">Deliver all</CommandButton>
        <CommandButton command="held.step" data-repeats hide-key label="Step" class="button-primary px-5"
          >Step</CommandButton
        >
      </template>
    </template>
    <p v-if="rows.length === 0" class="px-4 pb-2 text-t2">
      {{
        faults.stepRunsClocks
          ? 'Step runs the clocks until a node sends a message.'
          : 'No messages are waiting.'
      }}
    </p>
    <div
      v-else
      data-testid="held"
      class="min-h-0 overflow-y-auto"
      tabindex="0"
      role="group"
      aria-label="Waiting messages"
    >
      <ol>
        <li
          v-for="(row, at) in rows"
          :key="row.messages[0]?.id"
          class="flex items-center gap-x-3 border-t border-line py-1 pr-2 pl-4"
          :data-held="row.messages[0]?.id"
          :data-type="row.messages[0]?.type"
        >
          <span class="mono shrink-0 font-semibold">{{ row.from }} → {{ row.to }}</span>
          <span class="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-2">
            <button
              type="button"
              class="cursor-pointer text-left wrap-anywhere hover:underline"
              title="Click to see all fields of the message"
              @click="selection.select('message', row.messages[0]?.id ?? '')"
            >
              {{ describeContents(row) }}
            </button>
            <span class="text-small text-t2">{{ kindOf(row) }}{{ waited(row) }}</span>
            <span v-if="at === 0 && ready" class="badge" title="Step delivers this message next">next</span>
            <button
              v-if="held.unfolded.has(row.link) ? row.isFirst : row.isFolded"
              type="button"
              class="link text-small"
              :aria-expanded="held.unfolded.has(row.link)"
              @click="toggle(row.link)"
            >
              {{ held.unfolded.has(row.link) ? 'Collapse heartbeats' : 'Expand heartbeats' }}
            </button>
          </span>
          <span v-if="ready" class="flex shrink-0 gap-1">
            <button
              v-for="way in actionsFor(row)"
              :key="way.how"
              type="button"
              class="chip"
              :class="way.how === 'deliver' ? 'border-accent text-accent' : 'border-transparent text-t2'"
              :title="way.does"
              :aria-label="`${way.word} ${nameOf(row)}`"
              @click="release(row, way.how)"
            >
              {{ way.word }}
            </button>
          </span>
        </li>
      </ol>
      <p v-if="held.total > held.named.length" class="px-4 py-1 text-t2" data-testid="held-behind">
        and {{ formatCount(held.total - held.named.length) }} more
      </p>
    </div>
  </DockPanel>
</template>
