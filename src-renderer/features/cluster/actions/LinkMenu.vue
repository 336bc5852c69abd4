<script setup lang="ts">
import { computed } from 'vue';
import { formatFaultTargets } from '../../../../src-main/explain/wording/faults.ts';
import { getCommandAvailability, getCommandShortcut, runCommand } from '../../../commands/registry.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useSelectionStore } from '../../../stores/selection.ts';
import { useFaultsStore } from '../../faults/faults-store.ts';
import ActionMenu, { type ActionMenuItem } from './ActionMenu.vue';

/** The menu of the selected links. Cut acts at once, and every other fault opens its form. */
const selection = useSelectionStore();
const control = useClusterControlStore();
const faults = useFaultsStore();
const COMMANDS = [
  ['fault.delay', 'Delay…'],
  ['fault.hold', 'Hold messages…'],
  ['fault.inject', 'More faults…'],
] as const;
const name = computed(() => formatFaultTargets(selection.links));
const canCut = computed(
  () =>
    getCommandAvailability('fault.partition') === true &&
    selection.links.some((link) => !faults.cut.has(link)),
);
function cut(): void {
  const links = selection.links.filter((link) => !faults.cut.has(link));
  faults.inject({ type: 'partition', links }).catch(control.show);
}
const actions = computed<ActionMenuItem[]>(() => [
  ...(canCut.value ? [{ label: 'Cut', isDestructive: true, run: cut }] : []),
  ...COMMANDS.filter(([command]) => getCommandAvailability(command) === true).map(([command, label]) => ({
    label,
    shortcut: getCommandShortcut(command),
    run: () => runCommand(command),
  })),
]);
</script>

<template>
  <ActionMenu :label="`Actions for ${name}`" :actions="actions" :note="name" />
</template>
