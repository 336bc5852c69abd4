<script setup lang="ts">
import { onUnmounted } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import ClusterSettings from '../cluster-settings/ClusterSettings.vue';
import { useOwnChangeStore } from './own-change-store.ts';
import { useWhatIfStore } from './what-if-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The settings to try in place of the usual changes. A real server cannot change its protocol or profile. */
const store = useOwnChangeStore();
const whatIf = useWhatIfStore();
const close = (): void => void (store.isOpen = false);
onUnmounted(close);
</script>

<template>
  <ModalDialog
    :open="store.isOpen"
    title="Try your own change"
    class="top-[6vh] max-h-[88vh] w-[min(34rem,92vw)] overflow-y-auto"
    @close="close"
  >
    <template #description
      >Repeats the same faults on many seeds, as it was and with these settings.</template
    >
    <form v-if="store.draft" class="grid grid-cols-1 gap-3" novalidate @submit.prevent="store.start()">
      <ClusterSettings
        v-model="store.draft"
        :fields="whatIf.result?.inputs ? ['nodes', 'options'] : ['nodes', 'protocol', 'profile', 'options']"
        problem-id="own-change-problem"
      />
      <ErrorMessage v-if="store.problem" id="own-change-problem" class="error-text" :text="store.problem" />
      <div class="flex items-center justify-end gap-2">
        <span v-if="!store.change" class="mr-auto text-t2">Change at least one setting.</span>
        <button type="button" class="button" @click="close">Cancel</button>
        <button
          type="submit"
          class="button button-primary"
          :aria-disabled="!store.change || store.problem !== null || undefined"
        >
          Try it
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
