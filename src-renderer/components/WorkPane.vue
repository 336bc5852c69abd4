<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed, onUnmounted } from 'vue';
import { defineCommand } from '../commands/registry.ts';
import { useInspectorPanel } from '../stores/inspector-panel.ts';
import { useSettingsStore } from '../stores/settings.ts';
import { useViewStore } from '../stores/view.ts';
import SplitHandle from './SplitHandle.vue';

/**
 * The layout shared by the views of a run: a toolbar, the main content, and an inspector panel that is
 * 320–480 px wide. All views share the saved inspector width. During a tour, the tour's panel takes the
 * place of the inspector. On a phone, the inspector is below the content.
 */
const props = defineProps<{
  inspectorLabel: string;
  /** True while the view needs the panel, whatever is selected. */
  isWanted?: boolean;
}>();
/** Bind this for a panel that does not follow the selection. */
const own = defineModel<boolean | undefined>('open', { default: undefined });

const MIN_REM = 20;
const MAX_REM = 30;
const INITIAL_REM = 22;
const settings = useSettingsStore();
const view = useViewStore();
const inspector = useInspectorPanel();
const isOpen = computed(() => !view.isGuided && (props.isWanted || (own.value ?? inspector.isOpen)));
const width = computed(
  () => `min(38%, ${Math.min(MAX_REM, Math.max(MIN_REM, settings.sizes['inspector'] ?? INITIAL_REM))}rem)`,
);

function toggle(): void {
  if (own.value === undefined) inspector.toggle();
  else own.value = !own.value;
}

onUnmounted(
  defineCommand({
    id: 'view.inspector',
    title: 'Show or hide the side panel',
    group: 'View',
    keys: ['Ctrl+I'],
    menu: props.inspectorLabel,
    isOn: () => isOpen.value,
    when: () => !view.isGuided && !props.isWanted,
    run: toggle,
  }),
);
</script>

<template>
  <div class="flex h-full min-h-0 min-w-0 max-sm:flex-col">
    <div class="flex min-h-0 min-w-0 flex-1 flex-col">
      <div
        v-if="$slots.toolbar"
        class="flex min-h-12 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 px-4 py-2"
      >
        <slot name="toolbar" />
      </div>
      <div class="min-h-0 flex-1"><slot /></div>
    </div>
    <template v-if="isOpen">
      <SplitHandle
        class="max-sm:hidden"
        name="inspector"
        label="Inspector width"
        side="right"
        :min-rem="MIN_REM"
        :max-rem="MAX_REM"
        :initial-rem="INITIAL_REM"
      />
      <div
        class="flex min-w-0 shrink-0 flex-col border-line bg-s1 max-sm:h-2/5 max-sm:!w-full max-sm:border-t"
        :style="{ width }"
      >
        <div class="flex h-8 shrink-0 items-end justify-between gap-2 pr-1.5 pl-3.5 text-t3">
          <span class="truncate pb-1 text-small" aria-hidden="true">{{ inspectorLabel }}</span>
          <button
            v-if="!isWanted"
            type="button"
            class="button button-bare !min-h-6 text-t2"
            aria-label="Close the panel"
            title="Close the panel"
            @click="toggle"
          >
            <X class="size-4" :stroke-width="1.5" aria-hidden="true" />
          </button>
        </div>
        <aside
          :aria-label="inspectorLabel"
          tabindex="0"
          class="min-h-0 flex-1 overflow-y-auto focus-visible:-outline-offset-2"
        >
          <slot name="inspector" />
        </aside>
      </div>
    </template>
  </div>
</template>
