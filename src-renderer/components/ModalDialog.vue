<script setup lang="ts">
import {
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';

/** A modal dialog. The `class` attribute sets its position and maximum width. */
defineOptions({ inheritAttrs: false });
defineProps<{ open: boolean; title: string }>();
const emit = defineEmits<{ close: [] }>();
</script>

<template>
  <DialogRoot :open="open" @update:open="(stays) => !stays && emit('close')">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-40 bg-s0/70" />
      <DialogContent class="menu fixed left-1/2 -translate-x-1/2 !p-4" v-bind="$attrs">
        <DialogTitle class="mb-1 text-title font-semibold break-words">{{ title }}</DialogTitle>
        <DialogDescription class="mb-3 text-t2 wrap-anywhere"><slot name="description" /></DialogDescription>
        <slot />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
