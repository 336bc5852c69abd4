/** Keeps each file's undo history, last valid preview and check while the window shows another page. */
import { onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue';
import type { DocumentId } from '../../../src-main/api/index.ts';
import { formatDocumentId } from '../../stores/documents.ts';
import type { ExerciseChecker } from './exercise/exercise-check.ts';
import type { RememberedStatus } from './live-status.ts';

export interface EditorMemory extends RememberedStatus {
  /** CodeMirror's serialized text, selection and undo history. */
  snapshot?: unknown;
  /** True for a file that this window created, until it has a name of its own. */
  isUnnamed: boolean;
  /** True for a new file until the user exports it or leaves the editor. */
  isUnshared: boolean;
  /** True while an exercise is shown as YAML. */
  readonly isFileShown: Ref<boolean>;
  checker?: ExerciseChecker;
}

const memories = new Map<string, EditorMemory>();

/** Returns the memory of a file, which follows the file to a new name. */
export function useEditorMemory(id: Readonly<Ref<DocumentId>>, isNew: boolean): EditorMemory {
  if (isNew) forgetEditorMemory(id.value);
  const memory = memories.get(formatDocumentId(id.value)) ?? {
    lastValid: shallowRef(null),
    previewed: shallowRef(null),
    seed: ref(1),
    isUnnamed: isNew,
    isUnshared: isNew,
    isFileShown: ref(false),
  };
  onScopeDispose(() => (memory.isUnshared = false));
  watch(
    id,
    (now, before) => {
      if (before) forgetEditorMemory(before);
      memories.set(formatDocumentId(now), memory);
    },
    { immediate: true },
  );
  return memory;
}

export function forgetEditorMemory(id: DocumentId): void {
  memories.delete(formatDocumentId(id));
}
