<script setup lang="ts">
import { computed } from 'vue';
import type { EventDetail, EventKind, Role } from '../../../src-main/api/index.ts';
import DockPanel from '../../components/DockPanel.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useLoader } from '../../stores/loader.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { dropTimeUnit } from '../../../src-main/explain/wording/time.ts';

/**
 * Lists the most recent notable events before the playback cursor, newest first. Network messages are not
 * included. Clicking an event moves the cursor to it.
 */
const run = useRunStore();
const when = useTimestampFormatter();
const cursor = useCursorStore();
const displayed = useThrottledClusterStateStore();
const selection = useSelectionStore();
const SHOWN = 30;
/**
 * Fetch more events than are shown, because every node reports each configuration change and the duplicates
 * are removed afterwards.
 */
const QUERY_LIMIT = 3 * SHOWN;

/** A Paxos run can have thousands of ballots, so list at most 10, from the last 5 seconds. */
const BALLOTS_SHOWN = 10;
const BALLOTS_NS = 5e9;

const KINDS: EventKind[] = [
  'role',
  'truncate',
  'configuration',
  'transfer',
  'snapshot',
  'lease',
  'refuse',
  'process-spawned',
  'process-exited',
  'process-paused',
  'process-resumed',
  'operator',
  'fault-started',
  'fault-ended',
  'complaint',
  'mistake',
  'notice',
  'outside-request',
  'run-started',
  'run-stopped',
  'machine-slept',
  'gap',
];

/**
 * Keeps only the first node's report of each stage of a configuration change. Input and output are newest
 * first.
 */
function withoutDuplicates(newestFirst: readonly EventDetail[]): EventDetail[] {
  const seen = new Set<string>();
  const kept: EventDetail[] = [];
  for (const detail of [...newestFirst].reverse()) {
    const { event } = detail;
    if (event.kind === 'configuration') {
      const what = `${event.stage} ${event.index}`;
      if (seen.has(what)) continue;
      seen.add(what);
    }
    kept.push(detail);
  }
  return kept.reverse();
}

const { answer: loaded } = useLoader(
  () => (run.info && !cursor.atEdge ? displayed.atNs + 1 : null),
  loadEventsBefore,
  { again: () => run.info, showsOutdated: true },
);
async function loadEventsBefore(toNs: number): Promise<EventDetail[]> {
  const answer = await run.query('events', {
    fromNs: 0,
    toNs,
    limit: QUERY_LIMIT,
    newestFirst: true,
    filter: { kinds: KINDS, notable: true },
  });
  const preempted = run.words.isLed
    ? []
    : (
        await run.query('events', {
          fromNs: Math.max(0, toNs - BALLOTS_NS),
          toNs,
          limit: BALLOTS_SHOWN,
          newestFirst: true,
          filter: { kinds: ['ballot'], notable: true },
        })
      ).events;
  return [...withoutDuplicates(answer.events), ...preempted]
    .sort((a, b) => b.event.atNs - a.event.atNs)
    .slice(0, SHOWN);
}

const events = computed(() =>
  cursor.atEdge
    ? (displayed.snapshot?.notable ?? [])
        .filter(({ event }) => event.kind === 'ballot' || KINDS.includes(event.kind))
        .reverse()
        .slice(0, SHOWN)
    : (loaded.value ?? []),
);

const ROLE_TONES: Record<Role, string> = {
  leader: 'bg-leader',
  candidate: 'bg-candidate',
  'pre-candidate': 'bg-candidate',
  follower: 'bg-follower',
  learner: 'bg-learner',
  proposer: 'bg-follower',
};

function tone(detail: EventDetail): string {
  const { event } = detail;
  if (event.kind === 'role') {
    return ROLE_TONES[event.to];
  }
  if (event.kind === 'ballot') return 'bg-fault';
  if (event.kind === 'configuration') return event.stage === 'rolled-back' ? 'bg-fault' : 'bg-accent';
  if (event.kind === 'transfer') return 'bg-leader';
  if (event.kind === 'snapshot') return event.stage === 'abandoned' ? 'bg-fault' : 'bg-learner';
  if (event.kind === 'lease' || event.kind === 'refuse') return 'bg-fault';
  if (event.kind === 'process-exited' && event.reason === 'stopped') return 'bg-t3';
  if (event.kind === 'fault-started' || event.kind === 'process-exited' || event.kind === 'gap')
    return 'bg-fault';
  return event.kind === 'fault-ended' || event.kind === 'process-resumed' ? 'bg-ok' : 'bg-t3';
}

function go(detail: EventDetail): void {
  cursor.pauseAt(detail.event.atNs);
  selection.select('event', detail.id);
}

/** Returns the event's text, without an error that the inspector already shows for the selected node. */
function textOf({ event, text }: EventDetail): string {
  const node = displayed.nodes.find(({ id }) => id === selection.nodeId);
  const isShown = event.kind === 'process-exited' && node?.status === 'failed' && event.node === node.id;
  return isShown && node.error !== null ? text.replace(`: ${node.error}`, '') : text;
}
</script>

<template>
  <DockPanel title="Recent events" is-closable>
    <p v-if="events.length === 0" class="px-4 text-t2">
      {{ run.words.isLed ? 'Elections, membership changes' : 'Preempted ballots' }}, snapshots, faults and
      process events appear here as they happen.
    </p>
    <ol v-else class="min-h-0 overflow-y-auto px-4">
      <li v-for="detail in events" :key="detail.id">
        <button
          type="button"
          class="grid min-h-7 w-full cursor-pointer grid-cols-[minmax(4.5rem,auto)_auto_1fr] items-baseline gap-2 rounded py-1 text-left hover:bg-s2"
          :class="selection.item?.id === detail.id && 'bg-s3'"
          :title="`Go to ${when(detail.event.atNs)}`"
          @click="go(detail)"
        >
          <span class="mono text-t2">{{ dropTimeUnit(when(detail.event.atNs)) }}</span>
          <span class="size-1.5 self-center rounded-full" :class="tone(detail)" aria-hidden="true"></span>
          <span class="min-w-0 wrap-anywhere">{{ textOf(detail) }}</span>
        </button>
      </li>
    </ol>
  </DockPanel>
</template>
