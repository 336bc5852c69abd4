<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import {
  getQuestionVerb,
  getSharedSize,
  listNamedValues,
  listQuestionParameters,
  listQuestionSeries,
  QUESTION_MEASURES,
  QUESTION_PARAMETERS,
  QUESTION_SERIES,
  type QuestionParameter,
} from '../../../../src-main/api/index.ts';
import { useExperimentsStore } from '../experiments-store.ts';
import NamedValuesMenu from './NamedValuesMenu.vue';
import { useQuestionField, useQuestionStore } from './question-store.ts';
import QuestionSetupFields from './QuestionSetupFields.vue';
import WhenClause from './WhenClause.vue';

/** The sentence that asks how a measure varies with a parameter, and the line that describes its trials. */
const experiments = useExperimentsStore();
const store = useQuestionStore();
const { question, file, problem } = storeToRefs(store);
const isChanging = ref(false);

const measure = useQuestionField('measure');
const parameter = useQuestionField('parameter');
const values = useQuestionField('values');
const series = useQuestionField('series');
const namedValues = computed(() => listNamedValues(question.value));
const isInClause = computed(() => parameter.value === 'who' || parameter.value === 'event');
const offeredSeries = computed(() => listQuestionSeries(question.value));
const seriesField = useTemplateRef('seriesField');

function formatParameter(id: QuestionParameter): string {
  const isLength = id === 'size' && getSharedSize(question.value)?.quantity === 'length';
  return isLength ? 'the length of the fault' : QUESTION_PARAMETERS[id];
}

async function toggleSeries(): Promise<void> {
  series.value = series.value === null ? (offeredSeries.value[0] ?? null) : null;
  await nextTick();
  seriesField.value?.focus();
}
</script>

<template>
  <form class="border-b border-line pb-3" aria-label="Ask a question" novalidate @submit.prevent="store.run">
    <div class="flex items-start gap-4">
      <div class="flex min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-1.5 text-[0.9375rem]">
        {{ getQuestionVerb(measure) }}
        <select v-model="measure" class="field field-sizing-content font-semibold" aria-label="Measure">
          <option v-for="(text, id) in QUESTION_MEASURES" :key="id" :value="id">{{ text }}</option>
        </select>
        vary with
        <select
          v-model="parameter"
          class="field field-sizing-content font-semibold"
          aria-label="Varied parameter"
        >
          <option v-for="id in listQuestionParameters(measure)" :key="id" :value="id">
            {{ formatParameter(id) }}
          </option>
        </select>
        <input
          v-if="namedValues === undefined"
          v-model="values"
          class="field max-w-full min-w-24 field-sizing-content"
          aria-label="Values"
          aria-describedby="question-setup"
          maxlength="200"
          spellcheck="false"
          autocomplete="off"
        />
        <NamedValuesMenu v-else-if="!isInClause" v-model="values" :offered="namedValues" />
      </div>
      <button
        type="submit"
        class="button button-primary"
        :disabled="file === null || experiments.obstacle !== null"
        :title="experiments.obstacle ?? undefined"
      >
        Run
      </button>
    </div>
    <div class="mt-2 flex flex-wrap items-center gap-x-2 gap-y-1.5 text-[0.9375rem]">
      <WhenClause />
      <span v-if="series !== null" class="flex items-center gap-2">
        for
        <select
          ref="seriesField"
          v-model="series"
          class="field field-sizing-content font-semibold"
          aria-label="Second parameter"
        >
          <option v-for="id in offeredSeries" :key="id" :value="id">{{ QUESTION_SERIES[id].text }}</option>
        </select>
      </span>
      <span class="mr-2">?</span>
      <button v-if="offeredSeries.length > 0" type="button" class="link text-body" @click="toggleSeries">
        {{ series === null ? 'Add a second parameter' : 'Remove the second parameter' }}
      </button>
    </div>
    <p class="mt-2 text-t2">
      <span id="question-setup" class="mr-2" :class="problem && 'text-fault'" aria-live="polite">
        {{ problem ?? file?.summary }}
      </span>
      <button type="button" class="link mr-3" :aria-expanded="isChanging" @click="isChanging = !isChanging">
        Change
      </button>
      <button v-if="file" type="button" class="link" @click="store.showFile">Show the file</button>
    </p>
    <template v-if="isChanging">
      <QuestionSetupFields class="mt-2" />
      <p v-if="file" class="mt-2 text-t2">{{ file.description }}</p>
    </template>
  </form>
</template>
