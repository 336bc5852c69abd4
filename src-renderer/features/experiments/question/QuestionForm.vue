<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed, ref } from 'vue';
import {
  getQuestionVerb,
  isQuantity,
  listQuestionParameters,
  listQuestionSeries,
  QUESTION_MEASURES,
  QUESTION_PARAMETERS,
  QUESTION_SERIES,
} from '../../../../src-main/api/index.ts';
import { formatList, pluralize } from '../../../../src-main/explain/wording/format.ts';
import { useExperimentsStore } from '../experiments-store.ts';
import { useQuestionStore } from './question-store.ts';
import QuestionSetupFields from './QuestionSetupFields.vue';

/** The sentence that asks how a measure changes with a parameter, and the line that describes its trials. */
const experiments = useExperimentsStore();
const store = useQuestionStore();
const { question, file, problem } = storeToRefs(store);
const isChanging = ref(false);

const measure = computed({
  get: () => question.value.measure,
  set: (next) => store.choosePair(next, question.value.parameter),
});
const parameter = computed({
  get: () => question.value.parameter,
  set: (next) => store.choosePair(question.value.measure, next),
});
const values = computed({ get: () => question.value.values, set: (next) => store.change({ values: next }) });
const series = computed({ get: () => question.value.series, set: (next) => store.change({ series: next }) });
</script>

<template>
  <form class="border-b border-line pb-3" aria-label="Ask a question" novalidate @submit.prevent="store.run">
    <div class="flex items-start gap-4">
      <div class="flex min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-1.5 text-[0.9375rem]">
        {{ getQuestionVerb(measure) }}
        <select v-model="measure" class="field field-sizing-content font-semibold" aria-label="Measure">
          <option v-for="(text, id) in QUESTION_MEASURES" :key="id" :value="id">{{ text }}</option>
        </select>
        change with
        <select
          v-model="parameter"
          class="field field-sizing-content font-semibold"
          aria-label="Varied parameter"
        >
          <option v-for="id in listQuestionParameters(measure)" :key="id" :value="id">
            {{ QUESTION_PARAMETERS[id] }}
          </option>
        </select>
        <input
          v-if="isQuantity(parameter)"
          v-model="values"
          class="field max-w-full min-w-24 field-sizing-content"
          aria-label="Values"
          aria-describedby="question-setup"
          maxlength="200"
          spellcheck="false"
          autocomplete="off"
        />
        <span v-else class="text-t2">({{ formatList(values.split(', ')) }})</span>
        <span class="flex items-center gap-2">
          for
          <select
            v-model="series"
            class="field field-sizing-content font-semibold"
            aria-label="Second parameter"
          >
            <option :value="null">one setup</option>
            <option v-for="id in listQuestionSeries(measure, parameter)" :key="id" :value="id">
              {{ QUESTION_SERIES[id].text }}
            </option>
          </select>
          ?
        </span>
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
    <p class="mt-1.5 text-t2">
      <span id="question-setup" class="mr-2" :class="problem && 'text-fault'" aria-live="polite">
        {{
          problem ??
          `${file?.description} Each point has ${pluralize(question.setup.trials, 'simulated trial')}.`
        }}
      </span>
      <button type="button" class="link mr-3" :aria-expanded="isChanging" @click="isChanging = !isChanging">
        Change
      </button>
      <button v-if="file" type="button" class="link" @click="store.showFile">Show the file</button>
    </p>
    <QuestionSetupFields v-if="isChanging" class="mt-2" />
  </form>
</template>
