<script setup lang="ts">
import { TabsContent, TabsRoot } from 'reka-ui';
import { computed, onUnmounted } from 'vue';
import { replaceUnprintable } from '../../src-main/api/index.ts';
import { defineCommands, getCommandAvailability, runCommand } from '../commands/registry.ts';
import LearnPage from '../components/LearnPage.vue';
import { createStageCommands } from '../features/stages/stage-commands.ts';
import { describeProgress } from '../features/stages/stage-texts.ts';
import StageDetails from '../features/stages/StageDetails.vue';
import StageList from '../features/stages/StageList.vue';
import { useStagesStore } from '../features/stages/stages-store.ts';
import TestedProgram from '../features/stages/TestedProgram.vue';
import { useViewStore } from '../stores/view.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The page of Learn for the user's own Raft: which stages have passed, and why one has failed. */
const stages = useStagesStore();
const view = useViewStore();
onUnmounted(stages.follow());
onUnmounted(defineCommands(createStageCommands()));

const progress = computed(() => stages.overview && describeProgress(stages.overview));
const problems = computed(() => [stages.error ?? [], stages.overview?.problems ?? []].flat());
/** After a failure, the next step is to look at its messages. Otherwise it is to run the stages. */
const isTraceFirst = computed(() => {
  const result = stages.selected?.result;
  return (
    result?.hasTrace === true && result.outdated === null && ['violated', 'failed'].includes(result.outcome)
  );
});
</script>

<template>
  <LearnPage>
    <template v-if="progress">
      <div aria-live="polite">
        <h1 class="text-[1.5rem]/8 font-bold tracking-tight">{{ progress.headline }}</h1>
        <p v-if="progress.detail" class="mt-1 text-t2">{{ replaceUnprintable(progress.detail) }}</p>
      </div>
      <TestedProgram class="mt-3" :is-primary="!isTraceFirst" />
    </template>
    <ErrorMessage
      v-for="problem in problems"
      :key="problem"
      class="error-text mt-3"
      :text="replaceUnprintable(problem)"
    />
    <TabsRoot
      v-if="stages.selected"
      :model-value="stages.selected.name"
      orientation="vertical"
      class="mt-5 grid items-start gap-x-8 gap-y-6 @2xl:grid-cols-2"
      @update:model-value="stages.wantedStage = String($event)"
    >
      <div>
        <StageList />
        <div class="flex justify-between gap-4 border-t border-line px-2 pt-2">
          <button type="button" class="link" @click="view.showHelp('own-programs')">
            How to write the program
          </button>
          <button
            v-if="getCommandAvailability('stages.clear') === true"
            type="button"
            class="link"
            @click="runCommand('stages.clear')"
          >
            Clear results
          </button>
        </div>
      </div>
      <TabsContent :value="stages.selected.name" class="@max-2xl:order-first">
        <StageDetails :stage="stages.selected" :is-primary="isTraceFirst" />
      </TabsContent>
    </TabsRoot>
  </LearnPage>
</template>
