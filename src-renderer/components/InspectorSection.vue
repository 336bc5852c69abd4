<script setup lang="ts">
/** A section of the inspector, separated from the next one by a line. */
defineProps<{
  title?: string;
  /**
   * The timestamp that the section describes. It is separate from `title` because the title is shown in upper
   * case, which would garble units such as `ms`.
   */
  at?: string;
}>();
</script>

<template>
  <section
    class="border-b border-line px-3.5 py-3 last:border-b-0"
    :aria-label="at === undefined ? title : `${title} at ${at}`"
  >
    <div v-if="title" class="mb-1.5 flex items-center justify-between gap-2">
      <h2 class="heading">
        {{ title }}<template v-if="at"> at <span class="normal-case">{{ at }}</span></template>
      </h2>
      <slot name="aside" />
    </div>
    <slot />
  </section>
</template>
