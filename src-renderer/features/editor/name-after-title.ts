import { onScopeDispose, watch } from 'vue';
import type { AutosavedDocument } from './autosave.ts';
import type { EditorMemory } from './editor-memory.ts';
import type { LiveStatus } from './live-status.ts';

/**
 * Renames a new file when the user gives it a title. Once the user has then left the editor or chosen a name, the name
 * stays, because results and other files may refer to it.
 */
export function nameAfterTitle(
  file: AutosavedDocument,
  { lastValid }: LiveStatus,
  memory: EditorMemory,
): void {
  const firstName = file.id.value.name;
  // After a notice, another program may have the file open.
  watch(file.notice, () => (memory.isUnnamed = false));
  watch(
    () => lastValid.value?.title,
    (title, before) => {
      if (!memory.isUnnamed || title === undefined || before === undefined) return;
      // If this fails, the file keeps a name that works.
      file.rename(title).catch(() => undefined);
    },
  );
  onScopeDispose(() => {
    if (file.id.value.name !== firstName) memory.isUnnamed = false;
  });
}
