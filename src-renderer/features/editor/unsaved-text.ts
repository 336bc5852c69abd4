/** Keeps text that has not reached its file in the browser's storage, where it survives a reload or a crash. */
import type { DocumentContent, DocumentId } from '../../../src-main/api/index.ts';
import { formatDocumentId } from '../../stores/documents.ts';

interface UnsavedText {
  text: string;
  /** The version of the file that was edited. */
  base: DocumentContent;
  /** The text of a save that may or may not have reached the file. */
  sent?: string | undefined;
}

function toKey(id: DocumentId): string {
  return `quorum-lab.unsaved.${formatDocumentId(id)}`;
}

export function readUnsavedText(id: DocumentId): UnsavedText | null {
  try {
    return JSON.parse(localStorage.getItem(toKey(id)) ?? 'null') as UnsavedText | null;
  } catch {
    return null;
  }
}

export function writeUnsavedText(id: DocumentId, unsaved: UnsavedText | null): void {
  try {
    if (unsaved === null) localStorage.removeItem(toKey(id));
    else localStorage.setItem(toKey(id), JSON.stringify(unsaved));
  } catch {
    // The storage is full or turned off. The text is still saved to its file.
  }
}
