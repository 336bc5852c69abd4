import type { Ref } from 'vue';
import type { DocumentVersion } from '../../../src-main/api/index.ts';
import { downloadFile } from '../../bridge/download.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { useViewStore } from '../../stores/view.ts';
import { useReuseStore } from '../exchange/reuse-store.ts';
import { useHomeStore } from '../home/home-store.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import type { AutosavedDocument } from './autosave.ts';
import { forgetEditorMemory, type EditorMemory } from './editor-memory.ts';
import type { LiveStatus } from './live-status.ts';

/** Returns the commands for the file in the editor. */
export function createEditorCommands(
  file: AutosavedDocument,
  status: LiveStatus,
  memory: EditorMemory,
  isRenaming: Ref<boolean>,
  shownVersions: Ref<DocumentVersion[] | null>,
): CommandDefinition[] {
  const documents = useDocumentsStore();
  const library = useRunLibraryStore();
  const announcer = useAnnouncer();
  const view = useViewStore();
  const reuse = useReuseStore();
  const home = useHomeStore();
  const { kind, isBuiltIn } = file.id.value;
  const getText = (): string => file.text.value ?? '';
  const isRead = (): boolean => file.text.value !== null;
  const isOwn = (): boolean => isRead() && !isBuiltIn;
  const isValidScenario = (): boolean | string =>
    kind === 'scenario' && isRead() && (status.latest.value?.problem ? 'the file has an error.' : true);

  async function remove(): Promise<void> {
    await file.remove();
    memory.checker?.cancel();
    forgetEditorMemory(file.id.value);
    if (kind === 'scenario') home.show('scenarios');
    else view.show(`${kind}s`);
    announcer.announce(`“${file.id.value.name}” was moved to the trash in the data folder.`);
  }

  const commands: (Omit<CommandDefinition, 'group' | 'keys'> & { keys?: string[] })[] = [
    {
      id: 'editor.run',
      title: 'Run this scenario',
      keys: ['Ctrl+Enter'],
      when: () => (isValidScenario() === true ? (library.obstacle ?? true) : isValidScenario()),
      run: async () => {
        if (await file.save()) await library.startScenario(file.id.value.name, {});
      },
    },
    {
      id: 'editor.make-exercise',
      title: 'Make an exercise from this scenario',
      when: () => (reuse.busy ? 'the exercise is being made.' : isValidScenario()),
      run: () => reuse.makeExercise({ text: getText() }),
    },
    {
      id: 'editor.seed',
      title: 'Preview with another seed',
      when: () => kind === 'scenario',
      run: () => status.seed.value++,
    },
    { id: 'editor.save', title: 'Save this file now', keys: ['Ctrl+S'], when: isOwn, run: () => file.save() },
    {
      id: 'editor.duplicate',
      title: 'Duplicate this file',
      when: isRead,
      run: () => documents.create(kind, getText(), true),
    },
    {
      id: 'editor.versions',
      title: 'Restore an earlier version of this file…',
      when: isOwn,
      run: async () => (shownVersions.value = await file.listVersions()),
    },
    { id: 'editor.rename', title: 'Rename this file…', when: isOwn, run: () => (isRenaming.value = true) },
    {
      id: 'editor.export',
      title: 'Export this file…',
      when: isRead,
      run: () => {
        memory.isUnshared = false;
        return downloadFile(
          `${file.id.value.name.replace('/', '-')}.yaml`,
          new Blob([getText()], { type: 'application/yaml' }),
        );
      },
    },
    { id: 'editor.delete', title: 'Move this file to the trash', when: isOwn, run: remove },
    {
      id: 'editor.help',
      title: 'Show help on the editor',
      run: () => view.showHelp(kind === 'exercise' ? 'writing-exercises' : 'editor'),
    },
  ];
  return commands.map((command) => ({ group: 'Window', keys: [], ...command }));
}
