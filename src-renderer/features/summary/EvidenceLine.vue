<script setup lang="ts">
import { ref } from 'vue';
import type { CauseEvidence } from '../../../src-main/api/index.ts';
import { dropTimeZone } from '../../../src-main/explain/summary-layout/cause-list.ts';
import NamedText from '../../components/NamedText.vue';
import QuotedLines from './QuotedLines.vue';

/** One observation, with the log lines behind it on request. */
defineProps<{ time: string; who?: string; text: string; lines: CauseEvidence['sourceLines'] }>();
defineEmits<{ show: [] }>();

const isOpen = ref(false);
</script>

<template>
  <li class="col-span-full grid grid-cols-subgrid items-baseline">
    <button
      type="button"
      class="mono min-h-6 cursor-pointer text-left text-t2 hover:underline"
      title="Show on the Timeline"
      @click="$emit('show')"
    >
      {{ dropTimeZone(time) }}
    </button>
    <b v-if="who" class="font-semibold">{{ who }}</b>
    <span class="@max-lg:col-span-full @max-lg:row-start-2 @max-lg:pb-1" :class="!who && 'col-span-2'"
      ><NamedText :text="text"
    /></span>
    <button
      v-if="lines.length > 0"
      type="button"
      class="min-h-6 cursor-pointer text-accent hover:underline @max-lg:col-start-3"
      :aria-expanded="isOpen"
      @click="isOpen = !isOpen"
    >
      lines
    </button>
    <QuotedLines v-if="isOpen" :lines="lines" />
  </li>
</template>
