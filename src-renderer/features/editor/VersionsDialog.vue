<script setup lang="ts">
import { computed, ref, useTemplateRef, watchPostEffect } from 'vue';
import type { DocumentVersion } from '../../../src-main/api/index.ts';
import { formatDateTime } from '../../../src-main/explain/wording/format.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { findTextEdit } from './text-edit.ts';

/** Lists the earlier versions of a file, and shows the selected one. */
const props = defineProps<{
  versions: readonly DocumentVersion[];
  /** The text in the editor. */
  text: string;
}>();
const emit = defineEmits<{ close: []; restore: [text: string] }>();

const REASONS: Record<DocumentVersion['reason'], string> = {
  valid: 'Valid version',
  'first-edit': 'Before an editing session',
  deletion: 'Before a large deletion',
};

const selectedAt = ref(0);
const selected = computed(() => props.versions[selectedAt.value]);
/** The selected text, split around the lines from the first to the last difference. */
const parts = computed(() => {
  const shown = selected.value?.text ?? '';
  const { from, to } = findTextEdit(shown, props.text);
  const start = shown.slice(0, from).lastIndexOf('\n') + 1;
  const end = `${shown}\n`.indexOf('\n', Math.max(from, to - 1)) + 1;
  return { before: shown.slice(0, start), changed: shown.slice(start, end), after: shown.slice(end) };
});
const changed = useTemplateRef('changed');
watchPostEffect(() => {
  if (selected.value) changed.value?.scrollIntoView({ block: 'start' });
});
</script>

<template>
  <ModalDialog open title="Earlier versions" class="top-[8vh] w-[min(56rem,92vw)]" @close="emit('close')">
    <template #description>
      {{
        selected
          ? 'The marked part differs from your current text. You can undo a restore.'
          : 'Earlier versions appear here after you change this file.'
      }}
    </template>
    <form class="grid grid-cols-1 gap-3" @submit.prevent="selected && emit('restore', selected.text)">
      <div v-if="selected" class="flex h-[55vh] gap-3">
        <div role="radiogroup" aria-label="Versions" class="w-52 shrink-0 overflow-y-auto">
          <label
            v-for="(version, at) in versions"
            :key="at"
            class="flex items-center gap-3 rounded px-2 py-1.5 has-checked:bg-s2"
          >
            <input v-model="selectedAt" type="radio" name="version" :value="at" />
            <span>
              {{ formatDateTime(version.keptAt, 'second') }}
              <span class="block text-t2">{{ REASONS[version.reason] }}</span>
            </span>
          </label>
        </div>
        <section
          class="mono flex-1 overflow-y-auto rounded border border-line py-2 whitespace-pre-wrap wrap-anywhere select-text [font-variant-ligatures:none]"
          aria-label="Selected version"
          tabindex="0"
        >
          <div class="px-3" v-text="parts.before"></div>
          <div
            ref="changed"
            class="min-h-2 scroll-mt-16 border-l-2 border-accent bg-s2 px-2.5"
            v-text="parts.changed"
          ></div>
          <div class="px-3" v-text="parts.after"></div>
        </section>
      </div>
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="emit('close')">Close</button>
        <button v-if="selected" type="submit" class="button button-primary">Restore</button>
      </div>
    </form>
  </ModalDialog>
</template>
