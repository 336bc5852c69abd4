<script setup lang="ts">
import { isCommandHidden } from '../../../commands/registry.ts';
import CommandButton from '../../../components/CommandButton.vue';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';
import ActiveFaults from './ActiveFaults.vue';
import LoadMenu from './LoadMenu.vue';

/** The buttons that act on the whole cluster, as far as the run or the exercise allows them. */
const run = useRunStore();
const control = useClusterControlStore();
const exercises = useExercisesStore();
</script>

<template>
  <div class="flex flex-wrap justify-end gap-2">
    <template v-if="run.live">
      <CommandButton v-if="exercises.isOpen" command="cluster.add" hide-key>Add a node</CommandButton>
      <CommandButton v-else command="cluster.write" data-repeats>Write…</CommandButton>
      <CommandButton v-if="control.lacks('partition') === null" command="fault.divide" hide-key
        >Partition…</CommandButton
      >
      <LoadMenu v-if="!isCommandHidden('workload.0')" />
    </template>
    <ActiveFaults />
  </div>
</template>
