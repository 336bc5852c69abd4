import { FAULT_CATALOGUE, type FaultCatalogueEntry } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useFaultsStore } from './faults-store.ts';
import { useHeldMessagesStore } from './held-store.ts';

/** Returns the commands that inject faults, partition the cluster and release held messages. */
export function createFaultCommands(): CommandDefinition[] {
  const control = useClusterControlStore();
  const run = useRunStore();
  const faults = useFaultsStore();
  const held = useHeldMessagesStore();
  const selection = useSelectionStore();
  const command = (
    id: string,
    title: string,
    keys: string[],
    action: () => unknown,
    refuse: () => string | null = () => null,
  ): CommandDefinition => ({
    id,
    title,
    group: 'Faults',
    keys,
    hidesKeys: keys.some((key) => key.startsWith('Alt+')),
    when: () => (control.ready === true ? (refuse() ?? true) : control.ready),
    run: action,
  });
  /** Lists a command in the run's menu, and hides it for a saved run. */
  const onNode = (definition: CommandDefinition): CommandDefinition => ({ ...definition, actsOnNode: true });
  const inMenu = (menu: string, definition: CommandDefinition): CommandDefinition => ({
    ...definition,
    menu,
    when: () => run.live && (definition.when?.() ?? true),
  });
  const nothingHeld = (): string | null => (held.messages.length === 0 ? 'no messages are held.' : null);
  const ofType = ({ type, fullTitle, key }: FaultCatalogueEntry) =>
    command(
      `fault.${type}`,
      `${fullTitle}…`,
      [key],
      () => faults.ask(type),
      () => control.lacks(type),
    );

  return [
    inMenu(
      'Inject a fault…',
      command('fault.inject', 'Inject fault…', ['Shift+X'], () => faults.ask(null)),
    ),
    command(
      'fault.divide',
      'Partition…',
      ['Shift+P'],
      () => (faults.partitionOpen = true),
      () => control.lacks('partition'),
    ),
    onNode(
      command(
        'fault.isolate',
        'Isolate the selected node',
        ['Shift+I'],
        () => selection.nodeId && faults.isolate(selection.nodeId),
        () => {
          const node = selection.nodeId;
          if (!node) return 'select a node first (keys 1 to 9).';
          if (faults.nodes.length < 2) return `${node} is the only node.`;
          return faults.groups.some((group) => group.length === 1 && group[0] === node)
            ? `${node} is already isolated.`
            : control.lacks('partition');
        },
      ),
    ),
    onNode(
      command(
        'fault.reconnect',
        'Reconnect the selected node',
        [],
        () => selection.nodeId && faults.reconnect(selection.nodeId),
        () => {
          const node = selection.nodeId;
          if (!node) return 'select a node first (keys 1 to 9).';
          return faults.isSeparated(node) ? null : `${node} is not cut off from the other nodes.`;
        },
      ),
    ),
    {
      ...inMenu(
        'Freeze and step',
        command(
          'held.freeze',
          'Freeze or resume the cluster (step-by-step mode)',
          ['Shift+O'],
          () => faults.setFrozen(!faults.frozen),
          () => control.lacks('stepping'),
        ),
      ),
      isOn: () => faults.frozen,
    },
    command(
      'held.step',
      'Step: deliver the oldest held message',
      ['Shift+N'],
      () => held.step(),
      () =>
        control.lacks('step') ??
        (held.isAwaitingMessage ? 'the previous step is still waiting for a message.' : null) ??
        (faults.stepRunsClocks ? null : nothingHeld()),
    ),
    command(
      'held.deliver-all',
      'Deliver all held messages',
      [],
      () => held.releaseAll('deliver'),
      nothingHeld,
    ),
    command('held.drop-all', 'Drop all held messages', [], () => held.releaseAll('drop'), nothingHeld),
    ...FAULT_CATALOGUE.map(ofType),
  ];
}
