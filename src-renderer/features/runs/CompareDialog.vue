<script setup lang="ts">
import {
  DialogContent,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
  ListboxContent,
  ListboxFilter,
  ListboxItem,
} from 'reka-ui';
import { computed, ref, watch } from 'vue';
import { formatDuration, getProtocolName, type ProtocolId } from '../../../src-main/api/index.ts';
import { formatImplementation } from '../../../src-main/explain/wording/systems.ts';
import { rankMatches } from '../../commands/match.ts';
import SearchList from '../../components/SearchList.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { pluralize, formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { useRerunStore } from './rerun-store.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { listOtherProtocols } from '../compare/other-protocols.ts';

/** The dialog for choosing a run to compare with the open run, or for repeating it with another protocol. */
const compare = useCompareStore();
const run = useRunStore();
const runs = useRunsStore();
const control = useClusterControlStore();
const again = useRerunStore();
const typed = ref('');
watch(
  () => compare.dialogOpen,
  (open) => {
    if (open) typed.value = '';
  },
);

const rows = computed(() => {
  const others = runs.runs.filter(({ runId, status }) => runId !== run.runId && status !== 'refused');
  return rankMatches(
    typed.value,
    others,
    (row) => `${row.title} ${formatImplementation(row)} ${row.profile}`,
  );
});
const offers = computed(() =>
  rankMatches(
    typed.value,
    listOtherProtocols(run.info).map((protocol) => ({
      protocol,
      text: `The same steps with ${getProtocolName(protocol)}`,
    })),
    ({ text }) => text,
  ),
);
const title = computed(() => run.summary?.title ?? run.info?.title ?? 'this run');

function choose(id: unknown): void {
  const offer = offers.value.find(({ protocol }) => protocol === id);
  if (offer) void repeatWith(offer.protocol);
  else if (typeof id === 'string' && id !== '' && run.runId) void compare.start(run.runId, id);
}

/** The steps of a run are known only when it has ended. */
async function repeatWith(protocol: ProtocolId): Promise<void> {
  const { runId, live } = run;
  compare.dialogOpen = false;
  if (live) await control.stopRun();
  if (run.runId === runId && !(live && control.error)) again.begin(protocol);
}
</script>

<template>
  <DialogRoot v-model:open="compare.dialogOpen">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-40 bg-s0/70" />
      <DialogContent
        class="menu fixed top-[12vh] left-1/2 w-[min(40rem,92vw)] -translate-x-1/2 !p-0"
        :aria-describedby="undefined"
      >
        <DialogTitle class="truncate px-4 pt-3 text-title font-semibold">
          Compare “{{ title }}” with…
        </DialogTitle>
        <SearchList @choose="choose">
          <ListboxFilter
            v-model="typed"
            auto-focus
            class="w-full border-b border-line bg-transparent px-4 py-2.5 outline-none placeholder:text-t3"
            placeholder="Name of another run"
            aria-label="Find a run"
          />
          <ListboxContent
            class="max-h-[55vh] scroll-pb-20 overflow-y-auto p-1"
            aria-label="Runs"
            tabindex="-1"
          >
            <ListboxItem v-for="row in rows" :key="row.runId" :value="row.runId" class="menu-item">
              <span class="min-w-0 truncate font-semibold">{{ row.title }}</span>
              <span class="mono shrink-0 text-t2"
                >{{ formatImplementation(row) }} · {{ formatDateTime(row.startedAt) }} ·
                {{ formatDuration(row.durationNs) }} · {{ pluralize(row.nodes, 'node') }} ·
                {{ pluralize(row.elections, 'election') }}</span
              >
            </ListboxItem>
            <div
              v-if="offers.length > 0"
              class="sticky -bottom-1 -mb-1 border-line bg-s1 pb-1"
              :class="rows.length > 0 && 'mt-1 border-t pt-1'"
            >
              <ListboxItem
                v-for="{ protocol, text } in offers"
                :key="protocol"
                :value="protocol"
                class="menu-item"
              >
                <span class="font-semibold">{{ text }}…</span>
                <span class="text-t2">{{
                  run.live ? 'stops this run, and starts a new one' : 'starts a new run'
                }}</span>
              </ListboxItem>
            </div>
            <ListboxItem v-else-if="rows.length === 0" value="" class="menu-item text-t2">{{
              typed ? 'No run matches.' : 'There are no other runs. Open or start another run first.'
            }}</ListboxItem>
          </ListboxContent>
        </SearchList>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
