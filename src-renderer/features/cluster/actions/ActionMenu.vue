<script lang="ts">
export interface ActionMenuItem {
  readonly label: string;
  readonly shortcut?: string | undefined;
  readonly isDestructive?: boolean;
  readonly staysOpen?: boolean;
  readonly run: () => unknown;
}
</script>

<script setup lang="ts">
import { useEventListener } from '@vueuse/core';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { formatShortcut, toAriaShortcut } from '../../../commands/keys.ts';
import { getCommandShortcut, runCommand } from '../../../commands/registry.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useInspectorPanel } from '../../../stores/inspector-panel.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useSelectionStore } from '../../../stores/selection.ts';

/**
 * The small menu beside the selected node or link. It is a group of buttons rather than an ARIA menu, which
 * would take the focus and every single-key shortcut. An action closes it and keeps the selection, so that a
 * shortcut can act on the same node again.
 */
const props = defineProps<{ label: string; actions: readonly ActionMenuItem[]; note?: string | undefined }>();
const run = useRunStore();
const cursor = useCursorStore();
const control = useClusterControlStore();
const selection = useSelectionStore();
const inspector = useInspectorPanel();
const root = useTemplateRef('root');
const isOpen = ref(true);

const items = computed<ActionMenuItem[]>(() => [
  ...props.actions,
  ...(run.live && !cursor.atEdge
    ? [
        {
          label: 'Back to live',
          shortcut: getCommandShortcut('playback.end'),
          run: () => runCommand('playback.end'),
          staysOpen: true,
        },
      ]
    : []),
  ...(inspector.isOpen ? [] : [{ label: 'Details', run: inspector.open }]),
]);

function focusNode(): void {
  if (selection.nodeId !== null)
    document.querySelector<HTMLElement>(`button[data-node="${CSS.escape(selection.nodeId)}"]`)?.focus();
}
function close(): void {
  if (root.value?.contains(document.activeElement)) focusNode();
  isOpen.value = false;
}
function choose(item: ActionMenuItem): void {
  if (item.staysOpen) focusNode();
  else close();
  item.run();
}

/** Moves the focus by this many items, or to the first item if the focus is elsewhere. */
function moveFocus(by: number): void {
  const buttons = [...(root.value?.querySelectorAll('button') ?? [])];
  const at = buttons.findIndex((button) => button === document.activeElement);
  buttons.at(at < 0 ? 0 : (at + by) % buttons.length)?.focus();
}

watch(
  () => selection.item,
  () => (isOpen.value = true),
);
watch(
  () => control.pending,
  (now, before) => now > before && close(),
);
// A click that comes from Enter or Space on a node has no pointer, so the focus moves into the menu.
useEventListener(document, 'click', async ({ target, detail }) => {
  if (detail > 0 || !(target instanceof Element) || !target.closest('button[data-node]')) return;
  await nextTick();
  moveFocus(0);
});
</script>

<template>
  <div
    v-if="isOpen && (items.length > 0 || note)"
    ref="root"
    class="menu !min-w-36 overflow-y-auto"
    role="group"
    :aria-label="label"
    data-testid="action-menu"
    @keydown.down.prevent="moveFocus(1)"
    @keydown.up.prevent="moveFocus(-1)"
    @keydown.esc="focusNode"
  >
    <p v-if="note" class="px-2 py-1 text-t2">{{ note }}</p>
    <template v-for="(item, at) in items" :key="item.label">
      <hr v-if="at > 0 && at === actions.length" class="my-0.5 border-line" />
      <button
        type="button"
        class="menu-item w-full hover:bg-s3 focus-visible:bg-s3 focus-visible:ring-2 focus-visible:ring-focus"
        :class="item.isDestructive && 'font-medium text-fault'"
        :aria-keyshortcuts="toAriaShortcut(item.shortcut)"
        @click="choose(item)"
      >
        {{ item.label }}
        <kbd v-if="item.shortcut" class="mono text-t2" aria-hidden="true">{{
          formatShortcut(item.shortcut)
        }}</kbd>
      </button>
    </template>
  </div>
</template>
