<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import type { ClientReadMode } from '../../../src-main/api/index.ts';
import DockPanel from '../../components/DockPanel.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { useClusterPanelsStore } from './actions/panels-store.ts';
import { useConsoleStore } from './console-store.ts';
import OutsideClientCommand from './OutsideClientCommand.vue';

/** A console that reads and writes keys through the cluster, like any other client. */
const store = useConsoleStore();
const control = useClusterControlStore();
const following = useFollowedItemStore();
const view = useViewStore();
const run = useRunStore();
const panels = useClusterPanelsStore();
const input = useTemplateRef('input');
const text = ref('');
const at = ref<number | null>(null);
const log = useTemplateRef('log');
const reason = computed(() => (control.ready === true ? null : control.ready));

const SUGGESTION = 'put lamp on';
const HINT = 'Press Enter to send. You can also try: get lamp · put lamp off --to n2 · help';

/** The read modes and the guarantee that each one gives. */
const READS: { value: ClientReadMode | 'default'; word: string; promise: string }[] = [
  { value: 'default', word: 'as configured', promise: 'Uses the read mode in the cluster options.' },
  {
    value: 'log',
    word: 'via the log',
    promise: 'The read is appended to the log as an entry. Linearizable, but costs a write.',
  },
  {
    value: 'read-index',
    word: 'via ReadIndex',
    promise: 'The leader confirms its leadership with a round of heartbeats. Linearizable, without a write.',
  },
  {
    value: 'lease',
    word: 'via lease',
    promise:
      'The leader responds immediately while it holds a lease. Linearizable as long as clock drift stays within the bound.',
  },
  {
    value: 'stale',
    word: 'stale',
    promise: 'Reads the local state of one node (the selected node, if any). The value may be out of date.',
  },
];
/** ReadIndex and lease reads need a leader, so basic Paxos does not offer them. */
const reads = computed(() =>
  run.words.isLed ? READS : READS.filter(({ value }) => value !== 'read-index' && value !== 'lease'),
);
const guarantee = computed(() => READS.find(({ value }) => value === store.reads)?.promise);

const TONES = {
  input: 'text-t1',
  ok: 'text-ok',
  fail: 'text-fault',
  unknown: 'text-fault',
  note: 'text-t2',
} as const;

watch(
  () => store.lines,
  async () => {
    await nextTick();
    if (log.value) log.value.scrollTop = log.value.scrollHeight;
  },
);

watch([() => panels.wantsToWrite, input], async ([isWanted, field]) => {
  if (!isWanted || !field) return;
  panels.wantsToWrite = false;
  if (text.value === '' && store.lines.length === 0) text.value = SUGGESTION;
  await nextTick();
  field.focus();
  field.select();
});

function follow(id: string): void {
  void following.follow({ kind: 'operation', id });
  view.show('timeline');
}

function enter(): void {
  const line = text.value;
  text.value = '';
  at.value = null;
  void store.enter(line);
}

/** Moves through the input history, for the ↑ and ↓ keys. */
function recall(by: -1 | 1): void {
  const count = store.typed.length;
  if (count === 0) return;
  const next = (at.value ?? count) + by;
  at.value = next >= count ? null : Math.max(0, next);
  text.value = at.value === null ? '' : (store.typed[at.value] ?? '');
}
</script>

<template>
  <DockPanel title="Console" is-closable @close="panels.console = false">
    <template #controls>
      <p v-if="reason" class="min-w-0 flex-1 text-small text-t2">Unavailable: {{ reason }}</p>
      <form
        v-else
        class="field mono ml-1 flex min-w-40 flex-1 items-center gap-1 focus-within:border-focus"
        @submit.prevent="enter"
      >
        <span class="text-accent" aria-hidden="true">›</span>
        <input
          ref="input"
          v-model="text"
          type="text"
          class="mono h-6 min-w-0 flex-1 bg-transparent px-1 outline-none placeholder:text-t3"
          aria-label="Key-value command"
          autocomplete="off"
          spellcheck="false"
          :placeholder="store.busy ? 'waiting for the cluster…' : ''"
          @keydown.esc="($event.target as HTMLElement).blur()"
          @keydown.up.prevent="recall(-1)"
          @keydown.down.prevent="recall(1)"
        />
      </form>
      <label class="flex items-center gap-2 text-t2" :title="guarantee">
        Reads
        <select v-model="store.reads" class="field min-h-6.5" aria-label="Read mode">
          <option v-for="choice in reads" :key="choice.value" :value="choice.value">{{ choice.word }}</option>
        </select>
      </label>
    </template>
    <OutsideClientCommand v-if="run.system && !reason" />
    <div
      ref="log"
      class="mono min-h-5 flex-1 overflow-y-auto px-4 pb-2 leading-5 break-words whitespace-pre-wrap"
      role="log"
      aria-label="Console output"
      tabindex="0"
    >
      <p class="text-t3">{{ HINT }}</p>
      <p v-for="line in store.lines" :key="line.number">
        <span v-if="line.tone === 'input'" class="text-t3">› </span
        ><span :class="TONES[line.tone]">{{ line.lead }}</span
        ><span v-if="line.text" class="text-t2">{{ line.lead ? ' ' : '' }}{{ line.text }}</span>
        <button
          v-if="line.operation"
          type="button"
          class="ml-1.5 cursor-pointer whitespace-normal text-accent underline hover:text-t1"
          :aria-label="`Follow this operation (${line.operation}) in the Timeline`"
          @click="follow(line.operation)"
        >
          follow this operation
        </button>
      </p>
    </div>
  </DockPanel>
</template>
