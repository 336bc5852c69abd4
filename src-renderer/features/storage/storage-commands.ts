import type { CommandDefinition } from '../../commands/registry.ts';
import { useStorageStore } from './storage-store.ts';

export function createStorageCommands(): CommandDefinition[] {
  const storage = useStorageStore();
  return [
    {
      id: 'storage.free',
      title: 'Free up space…',
      group: 'Run',
      keys: [],
      needsLab: true,
      run: () => storage.open(),
    },
  ];
}
