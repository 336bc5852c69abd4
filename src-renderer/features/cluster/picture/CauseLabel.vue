<script setup lang="ts">
/** A cause that was diagnosed from server logs. Its dashed border tells it from a recorded fault. */
defineProps<{ text: string }>();
</script>

<template>
  <span
    class="max-w-64 truncate rounded-full border border-dashed border-fault bg-s0 px-2 text-small text-fault"
    data-testid="log-cause"
    >{{ text }}</span
  >
</template>
