<script setup lang="ts">
import { Settings } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { HAS_LAB } from '../bridge/replay.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import StorageSettings from '../features/storage/StorageSettings.vue';
import { TRACE_SIZE_LIMIT_CHOICES_GB, useSettingsStore } from '../stores/settings.ts';
import { useViewStore } from '../stores/view.ts';

defineProps<{ buttonClass: string; side: 'right' | 'bottom' }>();
const settings = useSettingsStore();
const view = useViewStore();
</script>

<template>
  <PopoverRoot v-model:open="view.settingsOpen">
    <PopoverTrigger :class="buttonClass" title="Settings" aria-label="Settings">
      <Settings class="size-5 shrink-0" :stroke-width="1.5" aria-hidden="true" />
      <span>Settings</span>
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent class="menu w-72 !p-3" :side="side" align="end" :side-offset="8" aria-label="Settings">
        <div class="grid gap-3">
          <ChoiceRow
            v-model="settings.theme"
            label="Theme"
            :choices="[
              { value: 'dark', label: 'Dark' },
              { value: 'light', label: 'Light' },
              { value: 'system', label: 'System' },
            ]"
          />
          <ChoiceRow
            v-model="settings.density"
            label="Density"
            :choices="[
              { value: 'normal', label: 'Normal' },
              { value: 'projector', label: 'Projector' },
            ]"
          />
          <ChoiceRow
            v-model="settings.motion"
            label="Motion"
            :choices="[
              { value: 'system', label: 'System' },
              { value: 'reduced', label: 'Reduced' },
            ]"
          />
          <label v-if="HAS_LAB" class="flex items-center justify-between gap-2 text-t2">
            Maximum trace size
            <select
              v-model="settings.traceGbMax"
              class="field"
              title="A run stops gracefully when its trace reaches this size"
            >
              <option v-for="gb in TRACE_SIZE_LIMIT_CHOICES_GB" :key="gb" :value="gb">
                {{ gb === 0 ? 'limited by disk space' : `${gb} GB` }}
              </option>
            </select>
          </label>
          <StorageSettings v-if="HAS_LAB" />
          <p class="text-small text-t3">Saved on this machine. Change keyboard shortcuts in Help.</p>
          <CommandButton command="window.palette" @click="view.settingsOpen = false"
            >All commands…</CommandButton
          >
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
