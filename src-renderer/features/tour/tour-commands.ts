import { downloadFile } from '../../bridge/download.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useNotesStore } from '../notes/notes-store.ts';
import { useTourStore } from './tour-store.ts';

function inGroup(commands: Omit<CommandDefinition, 'group'>[]): CommandDefinition[] {
  return commands.map((command) => ({ ...command, group: 'Follow', needsLab: true }));
}

/** Returns the commands that move through a tour. While the tour is shown, they take over their keys. */
export function createTourStepCommands(): CommandDefinition[] {
  const view = useViewStore();
  const tour = useTourStore();
  return inGroup([
    {
      id: 'tour.next',
      title: 'Tour: next step',
      keys: ['ArrowRight', 'PageDown'],
      when: () => view.isGuided,
      run: () => tour.goTo(tour.index + 1),
    },
    {
      id: 'tour.back',
      title: 'Tour: previous step',
      keys: ['ArrowLeft', 'PageUp'],
      when: () => view.isGuided,
      run: () => tour.goTo(tour.index - 1),
    },
    {
      id: 'tour.replay',
      title: 'Tour: replay this step',
      keys: ['R'],
      when: () => view.isGuided,
      run: () => tour.goTo(tour.index, true),
    },
    {
      id: 'tour.leave',
      title: 'Close the tour',
      keys: [],
      when: () => tour.isShown,
      run: () => tour.leave(),
    },
  ]);
}

/** Returns the commands that make a tour from notes. */
export function createTourCommands(): CommandDefinition[] {
  const bridge = useBridge();
  const run = useRunStore();
  const notes = useNotesStore();
  const tour = useTourStore();
  const hasNotes = (): boolean | string =>
    run.runId !== null && (notes.bookmarks.length > 0 || 'this run has no notes yet. Press N to add one.');
  const writeTour = (): Promise<{ file: string; text: string }> =>
    bridge.call('tourOfRun', { runId: run.runId ?? '' });

  return inGroup([
    {
      id: 'tour.bookmarks',
      title: 'Play the notes as a tour',
      keys: [],
      when: hasNotes,
      run: async () => tour.start(await bridge.call('openTour', await writeTour())),
    },
    {
      id: 'tour.export',
      title: 'Export the notes as a tour',
      keys: [],
      when: hasNotes,
      run: async () => {
        const { file, text } = await writeTour();
        downloadFile(file, new Blob([text], { type: 'application/yaml' }));
      },
    },
  ]);
}
