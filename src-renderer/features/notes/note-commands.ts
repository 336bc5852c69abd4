import { HAS_LAB } from '../../bridge/replay.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useNotesStore } from './notes-store.ts';

/** Returns the commands that add notes to the open run and navigate between them. */
export function createNoteCommands(): CommandDefinition[] {
  const run = useRunStore();
  const view = useViewStore();
  const notes = useNotesStore();
  const open = (): boolean => run.runId !== null && run.info !== null;
  const some = (): boolean | string =>
    open() && (notes.bookmarks.length > 0 || (HAS_LAB && 'this run has no notes yet. Press N to add one.'));

  return [
    {
      id: 'bookmark.add',
      title: 'Add a note',
      menu: 'Add a note…',
      group: 'Run',
      keys: ['N'],
      needsLab: true,
      when: open,
      run: () => notes.begin(),
    },
    {
      id: 'bookmark.list',
      title: 'Show or hide the list of notes',
      group: 'Run',
      keys: [],
      when: some,
      run: () => {
        notes.isListed = !notes.isListed || view.name !== 'timeline';
        view.show('timeline');
      },
    },
    {
      id: 'bookmark.next',
      title: 'Go to next note',
      group: 'Run',
      keys: ['V'],
      when: some,
      run: () => notes.step('next'),
    },
    {
      id: 'bookmark.previous',
      title: 'Go to previous note',
      group: 'Run',
      keys: ['Shift+V'],
      when: some,
      run: () => notes.step('previous'),
    },
  ];
}
