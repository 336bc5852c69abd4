import { isNodeDown } from '../../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../../commands/registry.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useConsoleStore } from '../console/console-store.ts';
import { createSelectedNodeCommand } from '../selected-node-command.ts';
import { useClusterPanelsStore, type ClusterPanelName } from './panels-store.ts';

/** Returns the commands that open the panels of the Cluster view. The view registers them while it is mounted. */
export function createPanelCommands(): CommandDefinition[] {
  const run = useRunStore();
  const control = useClusterControlStore();
  const panels = useClusterPanelsStore();
  const consoleStore = useConsoleStore();
  const draftForNode = (id: string, kind: 'put' | 'get', title: string): CommandDefinition =>
    createSelectedNodeCommand(
      id,
      kind,
      title,
      undefined,
      (node) => (isNodeDown(node) || node.status === 'absent' ? `${node.id} is not running.` : null),
      (node) => {
        panels.console = true;
        consoleStore.draftFor(kind, node.id);
      },
    );
  const toggle = (
    name: ClusterPanelName,
    menu: string,
    title: string,
    when: () => boolean,
  ): CommandDefinition => ({
    id: `cluster.${name}`,
    title,
    group: 'View',
    keys: [],
    menu,
    when,
    isOn: () => panels[name],
    run: () => {
      panels[name] = !panels[name];
      // A draft gives the console's field the focus.
      if (name === 'console' && panels.console && control.ready === true) consoleStore.draft = 'any';
    },
  });
  return [
    {
      id: 'cluster.write',
      title: 'Write or read a key in the console…',
      group: 'View',
      keys: [],
      needsLab: true,
      when: () => run.live && control.ready,
      run: () => {
        panels.console = true;
        consoleStore.draft = 'any';
      },
    },
    draftForNode('cluster.write-to', 'put', 'Write to the selected node…'),
    draftForNode('cluster.read-from', 'get', 'Read from the selected node…'),
    toggle('console', 'Console', 'Show or hide the console', () => consoleStore.hasSavedLines),
    toggle('logs', 'Log grid', 'Show or hide the log grid below the cluster', () => !run.isOpaque),
    toggle('operations', 'Throughput chart', 'Show or hide the throughput chart', () => run.hasClients),
    toggle('events', 'Recent events', 'Show or hide the recent events', () => true),
    toggle('table', 'Show as table', 'Show the cluster as a table or as a picture', () => true),
  ];
}
