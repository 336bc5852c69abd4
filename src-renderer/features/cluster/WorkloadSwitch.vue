<script setup lang="ts">
import { computed } from 'vue';
import { runCommand } from '../../commands/registry.ts';
import ChoiceRow from '../../components/ChoiceRow.vue';
import { useControlStore } from '../../stores/control.ts';
import { useDisplayedStore } from '../../stores/displayed.ts';
import { counted } from '../../wording/figures.ts';
import { WORKLOADS } from './workloads.ts';

/**
 * Selects the client workload. A workload that matches no preset, such as one set by a scenario, is shown
 * next to the presets.
 */
const displayed = useDisplayedStore();
const control = useControlStore();
const clients = computed(() => displayed.state?.clients ?? 0);
const perSecond = computed(() => displayed.state?.perSecond);
const choices = WORKLOADS.map(({ id, label }) => ({ value: id, label }));
const chosen = computed(() =>
  WORKLOADS.find(
    ({ workload }) => workload.clients === clients.value && workload.perSecond === perSecond.value,
  ),
);
const other = computed(() => {
  if (perSecond.value !== undefined) return `${perSecond.value}/s`;
  return counted(clients.value, 'client');
});
const reason = computed(() =>
  typeof control.ready === 'string' ? `Unavailable: ${control.ready}` : undefined,
);
</script>

<template>
  <div class="flex items-center gap-2">
    <ChoiceRow
      :model-value="chosen?.id ?? ''"
      label="Workload"
      :choices="choices"
      :disabled="control.ready !== true"
      :reason="reason"
      @update:model-value="(value) => runCommand(`workload.${value}`)"
    />
    <span v-if="!chosen" class="mono text-t2">{{ other }}</span>
  </div>
</template>
