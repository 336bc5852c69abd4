<script setup lang="ts">
import { computed } from 'vue';
import { FAULT_CATALOGUE, type NodeState } from '../../../../src-main/api/index.ts';
import { getCommandAvailability, getCommandShortcut, runCommand } from '../../../commands/registry.ts';
import { useClusterState } from '../../../stores/cluster-state.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';
import { useFaultsStore } from '../../faults/faults-store.ts';
import ActionMenu, { type ActionMenuItem } from './ActionMenu.vue';
import { listNodeActions } from './node-actions.ts';

/** The menu of the selected node. */
const props = defineProps<{ node: NodeState }>();
const cluster = useClusterState();
const faults = useFaultsStore();
const exercises = useExercisesStore();

/** The faults that have a simpler item of their own, in this menu or in the toolbar. */
const PLAIN_FAULTS: readonly string[] = ['kill', 'pause', 'partition'];
const hasMoreFaults = computed(() =>
  FAULT_CATALOGUE.some(
    ({ type }) => !PLAIN_FAULTS.includes(type) && getCommandAvailability(`fault.${type}`) === true,
  ),
);

const actions = computed<ActionMenuItem[]>(() => [
  ...listNodeActions(props.node, {
    isSeparated: faults.isSeparated(props.node.id),
    isExercise: exercises.isOpen,
    hasGivenLogs: cluster.state?.givenLogs !== undefined,
  }).map(({ command, label }) => ({
    label,
    shortcut: getCommandShortcut(command),
    isDestructive: command === 'cluster.kill',
    run: () => runCommand(command),
  })),
  ...(hasMoreFaults.value ? [{ label: 'More faults…', run: () => faults.ask(null) }] : []),
]);
const note = computed(() =>
  exercises.asks && exercises.attempt?.asksForEvent === false ? 'Answer the question first.' : undefined,
);
</script>

<template>
  <ActionMenu :label="`Actions for ${node.id}`" :actions="actions" :note="note" />
</template>
