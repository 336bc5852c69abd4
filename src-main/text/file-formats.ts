/** Detects the type of a Quorum Lab YAML or JSON file from the `format` field at the start of the file. */
import { findNearestName } from './nearest-name.ts';

const FORMAT = /^[\s{]*["']?format["']?\s*:\s*["']?(quorum-lab\/[a-z-]+)/m;

/**
 * Returns the format that a file declares, such as `quorum-lab/scenario`, or undefined if it declares none.
 */
export function readDeclaredFormat(text: string): string | undefined {
  return FORMAT.exec(text)?.[1];
}

const OPENED_KINDS = ['scenario', 'exercise', 'experiment', 'pack', 'tour', 'exercise-results'];

/** Like {@link readDeclaredFormat}, but corrects a typing error, so that the right parser can report it. */
export function readIntendedFormat(text: string): string | undefined {
  const declared = readDeclaredFormat(text);
  const kind = findNearestName(declared?.split('/')[1] ?? '', OPENED_KINDS);
  return kind === undefined ? declared : `quorum-lab/${kind}`;
}

/** The kinds of file that the editor opens. */
export const DOCUMENT_KINDS = ['scenario', 'exercise', 'experiment'] as const;
export type DocumentKind = (typeof DOCUMENT_KINDS)[number];

/** Removes the comment that names a shipped file's schema, because its relative path is wrong in a copy. */
export function removeSchemaComment(text: string): string {
  return text.replace(/^# yaml-language-server:.*\r?\n/, '');
}
