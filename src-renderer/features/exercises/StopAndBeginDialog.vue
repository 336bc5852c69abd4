<script setup lang="ts">
import ModalDialog from '../../components/ModalDialog.vue';
import { useExercisesStore } from './exercises-store.ts';

/** Offers to stop the running cluster that prevents an exercise from starting. */
const exercises = useExercisesStore();
</script>

<template>
  <ModalDialog
    v-if="exercises.blocked"
    open
    :title="`“${exercises.blocked.by.title}” is running`"
    class="top-[20vh] w-[min(28rem,92vw)]"
    @close="exercises.blocked = null"
  >
    <template #description>
      The exercise needs its own cluster, and only one can run at a time. If you stop this run, it is saved
      and you can open it again from Home.
    </template>
    <div class="flex justify-end gap-2">
      <button type="button" class="button" @click="exercises.blocked = null">Cancel</button>
      <button type="button" class="button button-primary" @click="exercises.stopAndBegin()">
        Stop it and begin
      </button>
    </div>
  </ModalDialog>
</template>
