/** Detects the type of a Quorum Lab YAML or JSON file from the `format` field at the start of the file. */

const FORMAT = /^[\s{]*["']?format["']?\s*:\s*["']?(quorum-lab\/[a-z-]+)/m;

/**
 * Returns the format that a file declares, such as `quorum-lab/scenario`, or undefined if it declares none.
 */
export function readDeclaredFormat(text: string): string | undefined {
  return FORMAT.exec(text)?.[1];
}

/** The kinds of file that the editor opens. */
export const DOCUMENT_KINDS = ['scenario', 'exercise', 'experiment'] as const;
export type DocumentKind = (typeof DOCUMENT_KINDS)[number];

/** Removes the comment that names a shipped file's schema, because its relative path is wrong in a copy. */
export function removeSchemaComment(text: string): string {
  return text.replace(/^# yaml-language-server:.*\r?\n/, '');
}
