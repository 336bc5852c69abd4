<script setup lang="ts" generic="V extends string | number">
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';

/** A horizontal group of mutually exclusive options (a segmented control). */
const props = defineProps<{
  label: string;
  /**
   * Hides the label when the options are self-explanatory. It remains as the tooltip and the accessible name.
   */
  bare?: boolean;
  choices: readonly { value: V; label: string }[];
  disabled?: boolean;
  /** Why the control is disabled. Shown as its tooltip. */
  reason?: string;
}>();
const model = defineModel<V>({ required: true });

function choose(chosen: unknown): void {
  const choice = props.choices.find((candidate) => String(candidate.value) === chosen);
  if (choice) model.value = choice.value;
}
</script>

<template>
  <div class="flex items-center justify-between gap-2">
    <span v-if="!bare" class="text-t2">{{ label }}</span>
    <RadioGroupRoot
      :model-value="String(model)"
      :aria-label="label"
      :disabled="disabled"
      :title="reason ?? (bare ? label : undefined)"
      orientation="horizontal"
      class="flex overflow-hidden rounded border border-line bg-s0"
      @update:model-value="choose"
    >
      <RadioGroupItem
        v-for="choice in choices"
        :key="choice.value"
        :value="String(choice.value)"
        class="min-h-6.5 cursor-pointer border-r border-line px-2 text-t2 last:border-r-0 focus-visible:-outline-offset-2 disabled:cursor-default data-[disabled]:text-t3 data-[state=checked]:bg-s3 data-[state=checked]:text-t1"
      >
        {{ choice.label }}
      </RadioGroupItem>
    </RadioGroupRoot>
  </div>
</template>
