<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed } from 'vue';
import {
  createQuestion,
  formatClause,
  formatEvent,
  getEventSize,
  getSharedSize,
  listCases,
  listNamedValues,
  listQuestionEvents,
  listQuestionWho,
  QUESTION_WHO,
  type QuestionEvent,
} from '../../../../src-main/api/index.ts';
import { formatList } from '../../../../src-main/explain/wording/format.ts';
import NamedValuesMenu from './NamedValuesMenu.vue';
import { useQuestionField, useQuestionStore } from './question-store.ts';

/** The second line of a question: who is affected, what happens, and how much. */
const { question } = storeToRefs(useQuestionStore());
const who = useQuestionField('who');
const event = useQuestionField('event');
const size = useQuestionField('size');
const values = useQuestionField('values');
const parameter = computed(() => question.value.parameter);
const offered = computed(() => listNamedValues(question.value) ?? []);
const hasSubject = computed(() => parameter.value === 'event' || event.value !== 'nothing');
/** The words before the size. Among compared events, they say which ones it applies to. */
const sizeLead = computed(() => {
  const shared = getSharedSize(question.value);
  if (shared === undefined || parameter.value === 'size') return undefined;
  if (parameter.value !== 'event') return shared.preposition;
  const { measure } = question.value;
  const items = listCases(question.value).flatMap((one) => getEventSize(measure, one.event)?.item ?? []);
  return `with a ${formatList(items, 'or')} of`;
});

/** An option names its own subject if none is shown, or if choosing it would change the subject. */
function formatOption(id: QuestionEvent): string {
  if (parameter.value === 'who') return formatEvent('leader', id);
  const subject = createQuestion(question.value.measure, parameter.value, { who: who.value, event: id }).who;
  const fitsSubject = hasSubject.value && id !== 'nothing' && subject === who.value;
  return fitsSubject ? formatEvent(subject, id) : formatClause(subject, id);
}
</script>

<template>
  when
  <NamedValuesMenu v-if="parameter === 'who'" v-model="values" :offered="offered" />
  <select
    v-else-if="hasSubject"
    v-model="who"
    class="field field-sizing-content font-semibold"
    aria-label="Affected nodes"
  >
    <option v-for="id in listQuestionWho(question)" :key="id" :value="id">{{ QUESTION_WHO[id].text }}</option>
  </select>
  <NamedValuesMenu v-if="parameter === 'event'" v-model="values" :offered="offered" />
  <select v-else v-model="event" class="field field-sizing-content font-semibold" aria-label="Event">
    <option v-for="id in listQuestionEvents(question)" :key="id" :value="id">{{ formatOption(id) }}</option>
  </select>
  <span v-if="sizeLead" class="flex items-center gap-2">
    {{ sizeLead }}
    <input
      v-model="size"
      class="field min-w-14 field-sizing-content"
      aria-label="Size of the fault"
      aria-describedby="question-setup"
      maxlength="20"
      spellcheck="false"
      autocomplete="off"
    />
  </span>
</template>
