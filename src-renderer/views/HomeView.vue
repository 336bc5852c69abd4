<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { computed, ref, useTemplateRef, watch } from 'vue';
import ModalDialog from '../components/ModalDialog.vue';
import AllRuns from '../features/home/AllRuns.vue';
import { useHomeStore } from '../features/home/home-store.ts';
import StartPage from '../features/home/StartPage.vue';
import NewClusterForm from '../features/runs/NewClusterForm.vue';
import ScenarioList from '../features/runs/ScenarioList.vue';
import { useRunsStore } from '../stores/runs.ts';
import { formatError } from '../../src-main/explain/wording/format.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Home view: the start page, or the full list of runs or scenarios. */
const runs = useRunsStore();
const home = useHomeStore();
const choicesError = ref<string | null>(null);

runs.loadChoices().catch((cause: unknown) => {
  choicesError.value = formatError(cause);
});

const list = computed(() => (home.page === 'runs' || home.page === 'scenarios' ? home.page : null));
const scroller = useTemplateRef('scroller');
// The link that had the focus is gone, so Tab continues at the top of the new page.
watch(
  list,
  () => {
    scroller.value?.scrollTo({ top: 0 });
    scroller.value?.focus();
  },
  { flush: 'post' },
);
</script>

<template>
  <div
    ref="scroller"
    class="relative h-full overflow-y-auto px-8 py-5 outline-none"
    data-page-scroll
    tabindex="-1"
  >
    <div class="@container mx-auto max-w-[70rem]">
      <button
        v-if="list"
        type="button"
        class="link mb-2 inline-flex items-center gap-1"
        @click="home.show('start')"
      >
        <ArrowLeft class="size-3.5" aria-hidden="true" />
        Back
      </button>
      <ErrorMessage v-if="choicesError" class="error-text mb-3" :text="choicesError" />
      <AllRuns v-if="list === 'runs'" />
      <ScenarioList v-else-if="list === 'scenarios'" />
      <StartPage v-else />
    </div>
    <ModalDialog
      :open="home.page === 'options'"
      title="New cluster"
      class="top-[6vh] max-h-[90vh] w-[min(30rem,92vw)] scroll-pb-24 overflow-y-auto"
      @close="home.show('start')"
    >
      <template #description>Each node is a real process on this computer.</template>
      <NewClusterForm @cancel="home.show('start')" />
    </ModalDialog>
  </div>
</template>
