<script setup lang="ts">
/** A row of key metrics, shown above the charts. */
defineProps<{
  figures: readonly {
    name: string;
    value: string;
    unit: string;
    /** A tooltip that explains the metric, if its name is not enough. */
    about?: string | undefined;
    /** Why the value may be unreliable. */
    warning?: string | null;
    /** Navigates to the time in the run at which the value was measured. */
    go?: (() => unknown) | undefined;
  }[];
}>();
</script>

<template>
  <dl class="flex shrink-0 flex-wrap border-b border-line">
    <div
      v-for="figure in figures"
      :key="figure.name"
      class="border-r border-line px-3.5 py-2 last:border-r-0"
      :title="figure.warning ?? figure.about"
    >
      <dt :class="figure.warning ? 'text-leader' : 'text-t2'">{{ figure.name }}</dt>
      <dd class="whitespace-nowrap">
        <component
          :is="figure.go ? 'button' : 'span'"
          :type="figure.go ? 'button' : undefined"
          class="font-mono text-title font-semibold tabular-nums"
          :class="figure.go && 'cursor-pointer hover:underline'"
          :title="figure.go ? 'Show details' : undefined"
          :aria-label="figure.go ? `${figure.name} ${figure.value} ${figure.unit}: show details` : undefined"
          @click="figure.go?.()"
          >{{ figure.value }}</component
        >
        <span v-if="figure.unit" class="ml-1 text-t2">{{ figure.unit }}</span>
      </dd>
    </div>
  </dl>
</template>
