<script setup lang="ts">
import { DialogClose } from 'reka-ui';
import { GIVEN_NAME_LENGTH_MAX } from '../../../src-main/api/index.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useMemberNamesStore } from './member-names-store.ts';

/** Takes a name for each member of the open diagnosis. */
const store = useMemberNamesStore();
</script>

<template>
  <ModalDialog
    :open="store.request !== null"
    title="Name nodes"
    class="top-[12vh] max-h-[80vh] w-[min(28rem,92vw)] overflow-y-auto"
    @close="store.close()"
  >
    <template #description>
      <template v-if="store.members.length > 0"
        >Views and reports use these names. Leave a field empty to keep the name or id from the
        logs.</template
      >
      <template v-else>{{ store.error }}</template>
    </template>
    <form v-if="store.members.length > 0" class="grid grid-cols-1 gap-2" @submit.prevent="store.submit()">
      <label v-for="member in store.members" :key="member.node" class="grid grid-cols-2 items-center gap-3">
        <span class="mono wrap-anywhere select-text">{{ member.originalName }}</span>
        <input
          v-model="member.name"
          class="field"
          :maxlength="GIVEN_NAME_LENGTH_MAX"
          autocomplete="off"
          spellcheck="false"
        />
      </label>
      <ErrorMessage v-if="store.error" class="error-text" :text="store.error" />
      <div class="mt-1 flex justify-end gap-2">
        <DialogClose class="button">Cancel</DialogClose>
        <button type="submit" class="button button-primary">{{ store.isBusy ? 'Saving…' : 'Save' }}</button>
      </div>
    </form>
    <div v-else class="flex justify-end"><DialogClose class="button">Close</DialogClose></div>
  </ModalDialog>
</template>
