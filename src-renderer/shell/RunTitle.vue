<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { HAS_LAB } from '../bridge/replay.ts';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore } from '../stores/view.ts';

/** The run's title. A double-click or the rename command makes it editable. */
const run = useRunStore();
const view = useViewStore();
const library = useRunLibraryStore();
const field = useTemplateRef('field');
const draft = ref('');
const title = computed(() => run.summary?.title ?? run.info?.title ?? 'Opening…');

watch(
  () => view.renaming,
  async (renaming) => {
    if (!renaming) return;
    draft.value = title.value;
    await nextTick();
    field.value?.focus();
    field.value?.select();
  },
);

async function save(): Promise<void> {
  if (!view.renaming) return;
  view.renaming = false;
  const name = draft.value.trim();
  if (run.runId && name && name !== title.value) await library.rename(run.runId, name);
}
</script>

<template>
  <input
    v-if="view.renaming"
    ref="field"
    v-model="draft"
    type="text"
    class="field w-56 min-w-0"
    aria-label="Run name"
    maxlength="120"
    @keydown.enter="save"
    @keydown.escape.stop="view.renaming = false"
    @blur="save"
  />
  <h1
    v-else
    class="max-w-96 min-w-16 shrink truncate text-[0.875rem] font-semibold"
    :title="HAS_LAB ? `${title} (press F2 to rename)` : title"
    @dblclick="view.renaming = HAS_LAB"
  >
    {{ title }}
  </h1>
</template>
