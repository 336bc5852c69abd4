<script setup lang="ts">
import { computed } from 'vue';
import { useExercisesStore } from './exercises-store.ts';

/** Buttons that run an exercise's predefined commands. Bonus buttons appear once the exercise is solved. */
const exercises = useExercisesStore();
const offers = computed(() => {
  const isSolved = exercises.graded?.solved === true;
  return (exercises.attempt?.offers ?? []).filter(({ isBonus, isNow }) =>
    isSolved ? isBonus || isNow : !isBonus,
  );
});
</script>

<template>
  <div v-if="offers.length > 0" class="flex flex-wrap gap-1 text-body">
    <button
      v-for="offer in offers"
      :key="offer.name"
      type="button"
      class="button bg-s1"
      :disabled="!offer.isNow"
      :title="offer.isNow ? '' : 'Not available at this step of the exercise'"
      @click="exercises.press(offer.name)"
    >
      {{ offer.label }}
    </button>
  </div>
</template>
