import type { CommandDefinition } from '../../commands/registry.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import { useHomeStore } from './home-store.ts';
import { useDocumentsStore } from '../../stores/documents.ts';

/** Returns the commands that open the pages of Home, the sample incident and a new file. */
export function createHomeCommands(): CommandDefinition[] {
  const home = useHomeStore();
  const library = useRunLibraryStore();
  const documents = useDocumentsStore();
  return [
    ...(['scenario', 'experiment'] as const).map((kind): CommandDefinition => ({
      id: `editor.new-${kind}`,
      title: `Write a new ${kind}`,
      group: 'Run',
      keys: [],
      run: () => documents.create(kind),
    })),
    {
      id: 'run.new',
      title: 'Start a cluster with options…',
      group: 'Run',
      keys: [],
      run: () => home.show('options'),
    },
    {
      id: 'run.incident',
      title: 'Open a sample incident',
      group: 'Run',
      keys: [],
      when: () => library.obstacle ?? true,
      run: () => library.openSampleIncident(),
    },
    {
      id: 'go.runs',
      title: 'Go to All runs',
      group: 'Go to',
      keys: [],
      needsLab: true,
      run: () => home.show('runs'),
    },
    {
      id: 'go.scenarios',
      title: 'Go to All scenarios',
      group: 'Go to',
      keys: [],
      needsLab: true,
      run: () => home.show('scenarios'),
    },
  ];
}
