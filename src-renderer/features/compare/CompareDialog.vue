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
import { formatDuration } from '../../../src-main/api/index.ts';
import { formatImplementation } from '../../../src-main/explain/wording/systems.ts';
import { rankMatches } from '../../commands/match.ts';
import SearchList from '../../components/SearchList.vue';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { pluralize, formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { useCompareStore } from './compare-store.ts';

/** The dialog for choosing a run to compare with the open run. */
const compare = useCompareStore();
const run = useRunStore();
const runs = useRunsStore();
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
const title = computed(() => run.summary?.title ?? run.info?.title ?? 'this run');

function choose(id: unknown): void {
  if (typeof id === 'string' && id !== '' && run.runId) void compare.start(run.runId, id);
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
          <ListboxContent class="max-h-[55vh] overflow-y-auto p-1" aria-label="Runs" tabindex="-1">
            <ListboxItem v-for="row in rows" :key="row.runId" :value="row.runId" class="menu-item">
              <span class="min-w-0 truncate font-semibold">{{ row.title }}</span>
              <span class="mono shrink-0 text-t2"
                >{{ formatImplementation(row) }} · {{ formatDateTime(row.startedAt) }} ·
                {{ formatDuration(row.durationNs) }} · {{ pluralize(row.nodes, 'node') }} ·
                {{ pluralize(row.elections, 'election') }}</span
              >
            </ListboxItem>
            <ListboxItem v-if="rows.length === 0" value="" class="menu-item text-t2"
              >There are no other runs. Open or start another run first.</ListboxItem
            >
          </ListboxContent>
        </SearchList>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
