<script setup lang="ts">
import { computed } from 'vue';
import { replaceUnprintable, type CauseEvidence } from '../../../src-main/api/index.ts';
import { toReadableLogLine } from '../../wording/log-line.ts';

/** Log lines with their files and line numbers. A JSON line is shown as its message, followed by its other fields. */
const props = defineProps<{ lines: CauseEvidence['sourceLines'] }>();
const shown = computed(() =>
  props.lines.map(({ file, line, text }) => ({ place: `${file}:${line}`, ...toReadableLogLine(text) })),
);
</script>

<template>
  <div class="mono col-span-full mb-1 grid gap-1 rounded-sm bg-s2 px-2 py-1 text-small text-t2">
    <p v-for="({ place, message, fields }, index) in shown" :key="index" class="whitespace-pre-wrap">
      <span>{{ replaceUnprintable(`${place} `) }}</span>
      <span class="text-t1">{{ replaceUnprintable(message) }}</span>
      <span v-if="fields" class="block pl-4">{{ replaceUnprintable(fields) }}</span>
    </p>
  </div>
</template>
