<script setup lang="ts">
import { computed, useId } from 'vue';
import { faultSchema, getMessageGroups } from '../../../src-main/api/index.ts';
import type { DelayDistribution, FaultCatalogueEntry, FaultFormField } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import DistributionField from './DistributionField.vue';
import type { FaultParameters } from './draft.ts';

/** The form fields of a fault, one row per parameter: label, value and unit. */
const props = defineProps<{ entry: FaultCatalogueEntry }>();
const model = defineModel<FaultParameters>({ required: true });
const id = useId();
const run = useRunStore();
const groups = computed(() => getMessageGroups((run.summary ?? run.info)?.protocol ?? ''));
const byType = computed(() =>
  faultSchema.options.some(({ shape }) => shape.type.value === props.entry.type && 'messages' in shape),
);

/** Sets a parameter, or removes it if the value is empty. */
function set(name: string, value: unknown): void {
  const { [name]: _, ...others } = model.value;
  const empty = value === '' || (typeof value === 'number' && Number.isNaN(value));
  model.value = empty ? others : { ...others, [name]: value };
}

function numberIn(event: Event, scale = 1): number {
  const value = (event.target as HTMLInputElement).valueAsNumber;
  return scale === 1 ? value : value / scale;
}

function percent(field: FaultFormField): number | undefined {
  const value = model.value[field.name];
  return typeof value === 'number' ? Number((value * 100).toPrecision(6)) : undefined;
}

function picked(type: string): boolean {
  const types = model.value['messages'];
  return Array.isArray(types) && types.includes(type);
}
function pick(type: string): void {
  const types = Array.isArray(model.value['messages']) ? (model.value['messages'] as string[]) : [];
  const next = types.includes(type) ? types.filter((one) => one !== type) : [...types, type];
  set('messages', next.length === 0 ? '' : next);
}
</script>

<template>
  <template v-for="field in entry.fields" :key="field.name">
    <DistributionField
      v-if="field.kind === 'distribution'"
      :label="field.label"
      :model-value="model[field.name] as DelayDistribution"
      @update:model-value="(value) => set(field.name, value)"
    />
    <template v-else>
      <label :for="`${id}-${field.name}`" class="text-t2">{{ field.label }}</label>
      <select
        v-if="field.kind === 'choice'"
        :id="`${id}-${field.name}`"
        class="field min-w-0 justify-self-start"
        :value="model[field.name] ?? ''"
        @change="set(field.name, ($event.target as HTMLSelectElement).value)"
      >
        <option value="">{{ field.none }}</option>
        <option v-for="choice in field.choices" :key="choice" :value="choice">{{ choice }}</option>
      </select>
      <div v-else-if="field.kind === 'share'" class="flex items-center gap-1.5">
        <input
          :id="`${id}-${field.name}`"
          type="number"
          step="any"
          class="field mono w-20"
          :value="percent(field)"
          :placeholder="field.optional ? 'any' : undefined"
          @input="set(field.name, numberIn($event, 100))"
        />
        <span class="text-t2">%</span>
      </div>
      <div v-else class="flex items-center gap-1.5">
        <input
          :id="`${id}-${field.name}`"
          type="number"
          step="any"
          class="field mono w-20"
          :value="model[field.name]"
          :placeholder="field.optional ? '1' : undefined"
          @input="set(field.name, numberIn($event))"
        />
        <span class="text-t2">{{ field.unit }}</span>
      </div>
    </template>
  </template>
  <template v-if="byType">
    <span :id="`${id}-types`" class="self-start leading-7 text-t2">messages</span>
    <details class="min-w-0" :open="Array.isArray(model['messages'])">
      <summary class="cursor-pointer leading-7 text-t1" :aria-describedby="`${id}-types`">
        {{ Array.isArray(model['messages']) ? (model['messages'] as string[]).join(', ') : 'all types' }}
      </summary>
      <div
        class="grid grid-cols-[auto_1fr] gap-x-2 gap-y-1 pt-1"
        role="group"
        :aria-labelledby="`${id}-types`"
      >
        <template v-for="group in groups" :key="group.title">
          <span class="text-small leading-6 text-t3">{{ group.title }}</span>
          <div class="flex flex-wrap gap-1">
            <button
              v-for="type in group.types"
              :key="type"
              type="button"
              class="chip"
              :aria-pressed="picked(type)"
              @click="pick(type)"
            >
              {{ type }}
            </button>
          </div>
        </template>
      </div>
    </details>
  </template>
</template>
