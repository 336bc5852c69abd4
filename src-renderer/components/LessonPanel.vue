<script setup lang="ts">
import { useTemplateRef, watch } from 'vue';

/** The panel beside the picture in a tour or an exercise. Its width is fixed, so the picture never moves. */
const props = defineProps<{
  label: string;
  /** Identifies what the panel shows. The text scrolls to its top when this changes. */
  page: string;
  /** True if screen readers should read out every change of the text. */
  isAnnounced?: boolean;
}>();
const text = useTemplateRef('text');
watch(
  () => props.page,
  () => text.value?.scrollTo(0, 0),
);
</script>

<template>
  <section
    class="@container flex w-[min(38%,25rem)] shrink-0 flex-col border-l border-line bg-s1"
    :aria-label="label"
    data-focus-fallback=".lesson"
  >
    <div v-if="$slots['header']" class="shrink-0 px-4 @xs:px-6"><slot name="header" /></div>
    <div
      ref="text"
      class="lesson min-h-0 flex-1 overflow-y-auto px-4 py-3 text-[0.875rem]/5 wrap-anywhere focus-visible:-outline-offset-2 @xs:px-6 @xs:py-5 @xs:text-[0.9375rem]/5.5"
      tabindex="0"
      role="group"
      aria-label="Lesson"
      :aria-live="isAnnounced ? 'polite' : undefined"
    >
      <slot />
    </div>
    <div class="flex shrink-0 flex-wrap items-center gap-1.5 px-4 py-2 @xs:px-6 @xs:py-4">
      <slot name="footer" />
    </div>
  </section>
</template>

<style scoped>
.lesson :deep(h2) {
  font-size: 1.2em;
  font-weight: 600;
}
/* A tinted line that reports what the cluster did. */
.lesson :deep(.lesson-note) {
  padding: 0.5rem 0.75rem;
  border-radius: 0.375rem;
  background: var(--s2);
}
</style>
