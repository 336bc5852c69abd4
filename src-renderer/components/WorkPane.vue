<script setup lang="ts">
import { computed } from 'vue';
import { useSettingsStore } from '../stores/settings.ts';
import { useViewStore } from '../stores/view.ts';
import SplitHandle from './SplitHandle.vue';

/**
 * The layout shared by the views of a run: a toolbar, the main content, and an inspector panel that is
 * 320–480 px wide. All views share the saved inspector width. During a tour, the tour's panel takes the
 * place of the inspector.
 */
defineProps<{ inspectorLabel: string }>();

const MIN_REM = 20;
const MAX_REM = 30;
const INITIAL_REM = 24;
const settings = useSettingsStore();
const view = useViewStore();
const width = computed(
  () => `min(38%, ${Math.min(MAX_REM, Math.max(MIN_REM, settings.sizes['inspector'] ?? INITIAL_REM))}rem)`,
);
</script>

<template>
  <div class="flex h-full min-h-0 min-w-0">
    <div class="flex min-w-0 flex-1 flex-col">
      <div
        v-if="$slots.toolbar"
        class="flex min-h-9 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-b border-line bg-s1 px-3 py-1"
      >
        <slot name="toolbar" />
      </div>
      <div class="min-h-0 flex-1"><slot /></div>
    </div>
    <SplitHandle
      v-if="!view.isGuided"
      name="inspector"
      label="Inspector width"
      side="right"
      :min-rem="MIN_REM"
      :max-rem="MAX_REM"
      :initial-rem="INITIAL_REM"
    />
    <aside
      v-if="!view.isGuided"
      :aria-label="inspectorLabel"
      tabindex="-1"
      class="min-w-0 shrink-0 overflow-y-auto bg-s1"
      :style="{ width }"
    >
      <slot name="inspector" />
    </aside>
  </div>
</template>
