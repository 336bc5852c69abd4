<script setup lang="ts">
import { computed } from 'vue';
import { formatQuestion, tallyAnswers } from '../../../src-main/api/index.ts';
import { useCourseStore } from './course-store.ts';
import VerdictLabel from './VerdictLabel.vue';

/** For each question, how many students chose each answer first. */
const course = useCourseStore();
const tallies = computed(() => tallyAnswers(course.orderedRows));
</script>

<template>
  <template v-for="(tally, at) in tallies" :key="at">
    <h2 v-if="tally.exercise !== tallies[at - 1]?.exercise" class="mt-6 text-[0.9375rem]/5 font-semibold">
      First answers in “{{ tally.title }}”
    </h2>
    <table class="mt-3 w-full wrap-anywhere">
      <caption class="mb-1 text-left text-t2">
        {{ formatQuestion(tally) }}
      </caption>
      <tbody>
        <tr
          v-for="{ number, say, count, isCorrect } in tally.choices"
          :key="number"
          class="border-t border-line"
        >
          <th scope="row" class="py-1 pr-3 text-left font-normal">
            {{ say }}
            <VerdictLabel v-if="isCorrect" is-right class="ml-2">correct</VerdictLabel>
            <VerdictLabel v-else-if="isCorrect === false && count > 0" :is-right="false" class="ml-2"
              >wrong</VerdictLabel
            >
          </th>
          <td class="w-64">
            <div class="flex items-center gap-3">
              <span class="h-2 flex-1 overflow-hidden rounded-sm bg-s3" aria-hidden="true">
                <span
                  class="block h-full"
                  :class="isCorrect ? 'bg-ok' : 'bg-t3'"
                  :style="{ width: `${(100 * count) / tally.answered}%` }"
                ></span>
              </span>
              <span class="min-w-16 text-right tabular-nums">{{ count }} of {{ tally.answered }}</span>
            </div>
          </td>
        </tr>
      </tbody>
    </table>
  </template>
</template>
