/** The scenarios, exercises and experiments that the editor opens. */
import type { DocumentKind } from '../text/file-formats.ts';

export interface DocumentId {
  kind: DocumentKind;
  name: string;
  isBuiltIn: boolean;
}

export interface DocumentContent {
  /** The text, with line feeds as line ends. */
  text: string;
  /** Identifies the file's bytes, so that a later save can detect a change made elsewhere. */
  revision: string;
}

export interface SavedDocument {
  /** Differs from the requested name if that file was changed elsewhere, and the text was saved as a copy. */
  name: string;
  revision: string;
}
