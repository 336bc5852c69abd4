<script setup lang="ts">
/** A hidden file input. Its `click` method opens the browser's file chooser. */
import { useTemplateRef } from 'vue';

const emit = defineEmits<{ choose: [files: [File, ...File[]]] }>();
const input = useTemplateRef('input');
defineExpose({ click: () => input.value?.click() });

function onChange(): void {
  const [first, ...others] = input.value?.files ?? [];
  if (first) emit('choose', [first, ...others]);
  // Reset the input so that the same file can be selected again.
  if (input.value) input.value.value = '';
}
</script>

<template>
  <input ref="input" type="file" hidden @change="onChange" />
</template>
