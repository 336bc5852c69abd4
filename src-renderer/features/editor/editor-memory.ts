/** Keeps each file's undo history and last valid preview while the window shows another page. */
import { ref, shallowRef, watch, type Ref } from 'vue';
import type { DocumentId } from '../../../src-main/api/index.ts';
import { formatDocumentId } from '../../stores/documents.ts';
import type { RememberedStatus } from './live-status.ts';

interface EditorMemory extends RememberedStatus {
  /** CodeMirror's serialized text, selection and undo history. */
  snapshot?: unknown;
}

const memories = new Map<string, EditorMemory>();

/** Returns the memory of a file, which follows the file to a new name. */
export function useEditorMemory(id: Readonly<Ref<DocumentId>>): EditorMemory {
  const memory = memories.get(formatDocumentId(id.value)) ?? {
    lastValid: shallowRef(null),
    previewed: shallowRef(null),
    seed: ref(1),
  };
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
