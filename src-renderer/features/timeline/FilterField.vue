<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed, nextTick, onUnmounted, ref, useId, useTemplateRef } from 'vue';
import { defineCommands } from '../../commands/registry.ts';
import { getFilterCompletions } from '../../stores/filter-line.ts';
import type { FilterCompletion } from '../../stores/filter-line.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineFilterStore } from '../../stores/timeline-filter.ts';

/** The filter input of the Timeline, with completions. It selects which messages and events are shown. */
defineProps<{
  /** The number of filter matches, formatted for display, or null if no filter is active. */
  shown: string | null;
}>();

const run = useRunStore();
const store = useTimelineFilterStore();
const input = useTemplateRef('input');
const caret = ref(0);
const open = ref(false);
const at = ref(-1);
const listId = useId();
const errorId = useId();

const offered = computed(() =>
  open.value ? getFilterCompletions(store.line, caret.value, store.known) : [],
);

/**
 * The filter's syntax error. It is hidden while completions are offered, because the user may still be typing
 * the word.
 */
const visibleError = computed(() => (offered.value.length === 0 ? store.error : null));

function readCaret(): void {
  caret.value = input.value?.selectionStart ?? store.line.length;
}
function onInput(): void {
  readCaret();
  open.value = true;
  at.value = -1;
}
async function take(completion: FilterCompletion): Promise<void> {
  store.line = completion.line;
  at.value = -1;
  await nextTick();
  input.value?.focus();
  input.value?.setSelectionRange(completion.caret, completion.caret);
  readCaret();
  open.value = true;
}
function move(by: 1 | -1): void {
  open.value = true;
  const count = offered.value.length;
  if (count === 0) return;
  at.value = at.value + by < -1 ? count - 1 : at.value + by >= count ? -1 : at.value + by;
}
function onKeydown(event: KeyboardEvent): void {
  const chosen = offered.value[at.value];
  if (event.key === 'ArrowDown') move(1);
  else if (event.key === 'ArrowUp') move(-1);
  else if ((event.key === 'Enter' || event.key === 'Tab') && chosen) void take(chosen);
  else if (event.key === 'Enter') {
    store.apply();
    open.value = false;
    // Remove the focus, so that the Timeline's shortcuts work again.
    if (store.error === null) input.value?.blur();
  } else if (event.key === 'Escape') {
    if (open.value && offered.value.length > 0) open.value = false;
    else if (store.line !== '') store.clear();
    else input.value?.blur();
  } else return;
  event.preventDefault();
  event.stopPropagation();
}
function clear(): void {
  store.clear();
  input.value?.focus();
}

const dispose = defineCommands([
  {
    id: 'timeline.filter',
    get title() {
      return `Timeline: filter by node, type, ${run.words.term}, message outcome or text`;
    },
    group: 'View',
    keys: ['/'],
    run: () => {
      input.value?.focus();
      input.value?.select();
    },
  },
  {
    id: 'timeline.filter-clear',
    title: 'Timeline: clear the filter',
    group: 'View',
    keys: [],
    when: () => store.active || store.line !== '',
    run: () => store.clear(),
  },
]);
onUnmounted(dispose);
</script>

<template>
  <div class="flex min-w-40 flex-1 basis-40 items-center gap-2">
    <div class="relative min-w-40 max-w-80 flex-1">
      <input
        ref="input"
        v-model="store.line"
        type="text"
        role="combobox"
        class="field w-full pr-7"
        :class="store.active && store.error === null ? '!border-accent' : ''"
        :placeholder="`Filter: node, type, ${run.words.term}, fate, text`"
        :aria-label="`Filter by node, type, ${run.words.term}, message outcome or text`"
        aria-autocomplete="list"
        :aria-expanded="offered.length > 0"
        :aria-controls="listId"
        :aria-activedescendant="at >= 0 ? `${listId}-${at}` : undefined"
        :aria-invalid="store.error !== null"
        :aria-describedby="visibleError ? errorId : undefined"
        autocomplete="off"
        spellcheck="false"
        @input="onInput"
        @focus="onInput"
        @click="readCaret"
        @keyup.left="readCaret"
        @keyup.right="readCaret"
        @keydown="onKeydown"
        @blur="open = false"
      />
      <button
        v-if="store.line !== ''"
        type="button"
        class="button button-bare absolute top-0 right-0 text-t2"
        aria-label="Clear the filter"
        title="Clear the filter"
        @click="clear"
      >
        <X class="size-3.5" aria-hidden="true" />
      </button>
      <div v-if="offered.length > 0 || visibleError" class="menu absolute top-8 left-0 w-full min-w-72">
        <p v-if="visibleError" :id="errorId" class="px-2 py-1 text-fault" role="alert">{{ visibleError }}</p>
        <ul :id="listId" role="listbox" aria-label="Suggestions">
          <li
            v-for="(completion, position) in offered"
            :id="`${listId}-${position}`"
            :key="completion.text"
            role="option"
            class="menu-item"
            :data-highlighted="position === at || undefined"
            :aria-selected="position === at"
            @pointerdown.prevent="take(completion)"
          >
            <span class="mono">{{ completion.text }}</span>
            <span class="text-small text-t2">{{ completion.hint }}</span>
          </li>
        </ul>
      </div>
    </div>
    <span v-if="shown" class="mono shrink-0 text-t2" role="status" data-testid="filter-count">{{
      shown
    }}</span>
  </div>
</template>
