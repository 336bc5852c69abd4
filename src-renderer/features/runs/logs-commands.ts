import type { CommandDefinition } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunLibraryStore } from './library-store.ts';
import { useLogsDialogStore } from './logs-store.ts';
import { useMemberNamesStore } from './member-names-store.ts';

export function createLogsCommands(): CommandDefinition[] {
  const run = useRunStore();
  const library = useRunLibraryStore();
  const dialog = useLogsDialogStore();
  const names = useMemberNamesStore();
  return [
    {
      id: 'run.paste-logs',
      title: 'Diagnose pasted logs…',
      group: 'Run',
      keys: ['Ctrl+V'],
      when: () => library.obstacle ?? true,
      run: () => dialog.open(),
      onPaste: (text) => library.openPasted(text),
    },
    {
      id: 'run.add-logs',
      title: 'Add logs to this diagnosis…',
      menu: 'Add logs…',
      group: 'Run',
      keys: [],
      when: () => run.hasServerClocks && (library.obstacle ?? true),
      run: () => run.runId && dialog.open(run.runId),
    },
    {
      id: 'run.name-members',
      title: 'Name the nodes of this diagnosis…',
      menu: 'Name nodes…',
      group: 'Run',
      keys: [],
      when: () => run.hasServerClocks && (library.obstacle ?? true),
      run: () => run.runId && names.open(run.runId),
    },
  ];
}
