<script setup lang="ts">
import { Check, CheckCheck } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import {
  mergeSubmissionsByStudent,
  formatDuration,
  dropRepeatedRuns,
  getChoiceText,
  getExerciseTitles,
  buildStudentResultRows,
} from '../../../src-main/api/index.ts';
import type { StudentResultRow } from '../../../src-main/api/index.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import ClassAnswers from './ClassAnswers.vue';
import { useCourseStore } from './course-store.ts';

/** The results of a class: one row per student, one column per exercise. */
defineEmits<{ add: [] }>();
const course = useCourseStore();
const section = useTemplateRef('section');
watch(
  () => course.students,
  async () => {
    await nextTick();
    section.value?.scrollIntoView({ block: 'start' });
  },
);
/** The students and their results, including students who have not started any exercise. */
const students = computed(() =>
  mergeSubmissionsByStudent(course.students).map((student) => ({
    ...student,
    rows: buildStudentResultRows([student]),
  })),
);
const columns = computed(() => {
  return [...getExerciseTitles(course.orderedRows)].map(([name, title]) => {
    const submitted = course.rows.filter((row) => row.exercise === name);
    const rows = dropRepeatedRuns(submitted);
    const size = students.value.length - (submitted.length - rows.length);
    const guesses = dropRepeatedRuns(
      submitted
        .flatMap(({ answers }) => answers)
        .filter(({ kind, isCorrect }) => kind === 'question' && isCorrect !== null),
    );
    return {
      name,
      title,
      solved: `${rows.filter((row) => row.solved).length} of ${size}`,
      understood: rows.some((row) => row.hasQuiz)
        ? `${rows.filter((row) => row.understood).length} of ${size}`
        : null,
      guessed:
        guesses.length > 0 ? `${guesses.filter((one) => one.isCorrect).length} of ${guesses.length}` : null,
    };
  });
});
const TOTALS = [
  ['solved', 'Solved by'],
  ['understood', 'Understood by'],
  ['guessed', 'Guessed correctly'],
] as const;
/** A total is left out if no exercise asked its question. */
const totals = computed(() => TOTALS.filter(([key]) => columns.value.some((column) => column[key] !== null)));

function isShared({ runId }: StudentResultRow): boolean {
  return course.rows.filter((row) => row.runId === runId).length > 1;
}

function describeProgress({ objectives }: StudentResultRow): string {
  return `${objectives.filter(({ met }) => met).length} of ${objectives.length}`;
}

function describeRow({
  tookMs,
  answers,
  hints,
  shown,
  resets,
  stuckMs,
  attempts,
  picks,
}: StudentResultRow): string {
  return [
    ...(tookMs === null ? [] : [`solved in ${formatDuration(tookMs * 1e6)}`]),
    ...answers.map((one) => `first answered “${getChoiceText(one, one.choice)}”`),
    ...(attempts === 0 ? [] : [`attempts at final questions: ${attempts}`]),
    ...(picks === 0 ? [] : [`events submitted: ${picks}`]),
    ...(hints === 0 ? [] : [`hints: ${hints}`]),
    ...(resets === 0 ? [] : [`restarts: ${resets}`]),
    ...(shown === 0 ? [] : ['watched the solution']),
    ...(stuckMs === 0 ? [] : [`stuck for ${formatDuration(stuckMs * 1e6)}`]),
  ].join(', ');
}
</script>

<template>
  <section ref="section" class="mb-10" aria-labelledby="group-results">
    <div class="mb-1.5 flex flex-wrap items-center gap-2">
      <h1 id="group-results" class="mr-auto text-title font-semibold">Group results</h1>
      <button type="button" class="button" @click="$emit('add')">Add results…</button>
      <button type="button" class="button" @click="course.saveTable()">Save as CSV</button>
      <button type="button" class="button" @click="course.dismissTable()">Close</button>
    </div>
    <section
      v-if="course.unreadable.length > 0"
      class="mb-2 border-l-2 border-fault pl-3"
      aria-labelledby="unreadable-results"
    >
      <h2 id="unreadable-results" class="font-semibold">
        {{ pluralize(course.unreadable.length, 'file') }} could not be read, and
        {{ course.unreadable.length === 1 ? 'is' : 'are' }} missing from the table
      </h2>
      <ErrorMessage v-for="({ problem }, at) in course.unreadable" :key="at" :text="problem" />
    </section>
    <p v-for="note in course.notes" :key="note" class="mb-1 border-l-2 border-fault pl-3">{{ note }}</p>
    <div class="overflow-x-auto" tabindex="0" role="group" aria-label="Results, one row per seat">
      <table class="table-plain">
        <thead>
          <tr>
            <th scope="col">Seat</th>
            <th scope="col">Name</th>
            <th v-for="{ name, title } in columns" :key="name" scope="col">
              {{ title }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ seat, name, rows }, at) in students" :key="at">
            <td class="mono">{{ seat }}</td>
            <td>{{ name }}</td>
            <td v-for="column in columns" :key="column.name">
              <template
                v-for="row in [rows.find(({ exercise }) => exercise === column.name)]"
                :key="row?.runId"
              >
                <span v-if="row" :title="describeRow(row)">
                  <CheckCheck
                    v-if="row.understood"
                    class="inline size-4 text-ok"
                    :stroke-width="1.5"
                    aria-label="understood"
                  />
                  <Check
                    v-else-if="row.solved"
                    class="inline size-4 text-accent"
                    :stroke-width="1.5"
                    aria-label="solved"
                  />
                  <template v-else>{{ describeProgress(row) }}</template>
                  <span v-if="isShared(row)" class="ml-1.5 text-t2">shared run</span>
                </span>
              </template>
            </td>
          </tr>
        </tbody>
        <tfoot>
          <tr v-for="[key, label] in totals" :key="key">
            <td colspan="2" class="text-t2">{{ label }}</td>
            <td v-for="column in columns" :key="column.name">{{ column[key] ?? '–' }}</td>
          </tr>
        </tfoot>
      </table>
    </div>
    <p class="mt-1 text-t2">
      One tick means solved. Two mean understood: the first answer to every final question was also correct.
    </p>
    <ClassAnswers />
  </section>
</template>
