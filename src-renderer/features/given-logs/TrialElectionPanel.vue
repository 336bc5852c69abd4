<script setup lang="ts">
import { computed } from 'vue';
import { hasGivenLogs } from '../../../src-main/api/index.ts';
import type { GivenLogsState, NodeState } from '../../../src-main/api/index.ts';
import { describeVotes } from '../../../src-main/explain/elections/describe-trial-election.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';

/** Beside the logs of a run with given logs: who voted for the latest candidate and why, and buttons to try another. */
const props = defineProps<{ given: GivenLogsState; nodes: readonly NodeState[] }>();
const control = useClusterControlStore();
const run = useRunStore();
const library = useRunLibraryStore();

const SIGNS = { granted: ['✓', 'text-ok'], refused: ['✗', 'text-fault'], quiet: ['–', 'text-t2'] } as const;
const votes = computed(() =>
  props.given.election ? describeVotes(props.given.election, props.nodes, run.info?.options ?? {}) : [],
);
const hasChanged = computed(() => props.given.builtNs !== null && !hasGivenLogs(props.nodes, props.given));

function timeOut(node: string): void {
  // The window shows the error of a command.
  control.execute({ kind: 'campaign', node }).catch(() => undefined);
}
</script>

<template>
  <section class="flex flex-col gap-1.5 overflow-y-auto px-3 py-2" aria-label="Votes" tabindex="0">
    <p v-if="given.builtNs === null" class="text-t2">The lab runs a history that produces the given logs.</p>
    <div v-else-if="control.ready === true" class="flex flex-wrap items-center gap-1">
      <span class="mr-1 font-semibold">Time out</span>
      <button
        v-for="{ id, status, role } in nodes"
        :key="id"
        type="button"
        class="chip"
        :aria-label="`Time out ${id}`"
        :aria-disabled="status !== 'running' || role === 'leader'"
        @click="status === 'running' && role !== 'leader' && timeOut(id)"
      >
        {{ id }}
      </button>
    </div>
    <ul v-if="votes.length > 0" aria-live="polite">
      <li v-for="{ tone, text } in votes" :key="text" class="flex gap-1.5">
        <span class="w-3 shrink-0" :class="SIGNS[tone][1]" aria-hidden="true">{{ SIGNS[tone][0] }}</span>
        {{ text }}
      </li>
    </ul>
    <template v-else-if="given.builtNs !== null && !given.election">
      <p v-if="control.ready === true">Time out a node to see who votes for it, and why.</p>
      <p class="text-t2">The commit indexes follow from one possible history. Another one could differ.</p>
    </template>
    <p v-if="hasChanged" class="sticky -bottom-2 -mb-2 bg-s0 pb-2 text-t2">
      The logs have changed.
      <button
        v-if="HAS_LAB"
        type="button"
        class="link"
        :disabled="library.obstacle !== null"
        @click="library.startGivenLogs(given.logs)"
      >
        Start again from the given logs
      </button>
    </p>
    <ErrorMessage v-if="library.error?.task === 'given-logs'" :text="library.error.text" />
  </section>
</template>
