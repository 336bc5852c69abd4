<script setup lang="ts">
import { ref } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useActionWithError } from '../../stores/attempt.ts';
import type { AutosavedDocument } from './autosave.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

const PLAIN_NAME = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;

const props = defineProps<{ file: AutosavedDocument }>();
const emit = defineEmits<{ renamed: []; close: [] }>();
const name = ref(props.file.id.value.name);
const { error, attempt } = useActionWithError();

async function rename(): Promise<void> {
  const { id, notice } = props.file;
  if (!(await attempt(() => props.file.rename(name.value)))) return;
  if (id.value.name !== name.value)
    notice.value = PLAIN_NAME.test(name.value)
      ? `The name “${name.value}” is taken, so the file is now “${id.value.name}”.`
      : `The file is now “${id.value.name}”, because a name consists of lower-case letters, digits and hyphens.`;
  emit('renamed');
  emit('close');
}
</script>

<template>
  <ModalDialog open title="Rename the file" class="top-[20vh] w-[min(26rem,92vw)]" @close="emit('close')">
    <template #description>The command line uses this name. The lists show the title in the text.</template>
    <form class="grid gap-3" @submit.prevent="rename">
      <input v-model.trim="name" class="field mono" aria-label="File name" maxlength="60" />
      <ErrorMessage v-if="error" class="error-text" :text="error" />
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="emit('close')">Cancel</button>
        <button type="submit" class="button button-primary" :disabled="name === ''">Rename</button>
      </div>
    </form>
  </ModalDialog>
</template>
