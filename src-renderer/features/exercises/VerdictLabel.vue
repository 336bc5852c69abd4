<script setup lang="ts">
import { Check, X } from '@lucide/vue';

/** Marks an answer as right or wrong with an icon, a colour and words. */
defineProps<{ isRight: boolean }>();
</script>

<template>
  <strong class="font-semibold" :class="isRight ? 'text-ok' : 'text-fault'">
    <component :is="isRight ? Check : X" class="mr-1 inline size-4 align-[-0.125rem]" aria-hidden="true" />
    <slot />
  </strong>
</template>
