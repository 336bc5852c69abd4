<script setup lang="ts">
import { pluralizePlain } from '../../../../src-main/api/index.ts';
import type { ExerciseChecker } from './exercise-check.ts';

/** The progress or the result of an exercise's check. Problems after the first are folded. */
const props = defineProps<{ check: ExerciseChecker }>();
const { isRunning, isOutdated, result } = props.check;
</script>

<template>
  <div aria-live="polite" data-testid="exercise-check" class="max-h-[30vh] overflow-y-auto">
    <p v-if="isRunning" class="text-t2">
      Checking the solution, the decoys and doing nothing. This can take a minute.
    </p>
    <p v-else-if="!result" class="text-t2">Not checked yet.</p>
    <div
      v-else
      class="border-l-2 pl-3"
      :class="isOutdated ? 'border-line text-t2' : 'passed' in result ? 'border-ok' : 'border-fault'"
    >
      <p v-if="isOutdated" class="font-semibold">Outdated: the text has changed since this check.</p>
      <p v-if="'passed' in result">The check passed: {{ result.passed }}.</p>
      <p v-else-if="'failure' in result">The check could not run. {{ result.failure }}</p>
      <template v-else>
        <p>The check failed. {{ result.problems[0] }}</p>
        <details v-if="result.problems.length > 1">
          <summary class="w-fit cursor-pointer text-t2">
            {{ pluralizePlain(result.problems.length - 1, 'more problem') }}
          </summary>
          <p v-for="(problem, at) in result.problems.slice(1)" :key="at" class="mt-1">{{ problem }}</p>
        </details>
      </template>
    </div>
  </div>
</template>
