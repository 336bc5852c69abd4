/** The log lines that an imported event was read or inferred from. This module does no I/O. */

/** A line as it appears in the user's file. */
export interface SourceLine {
  /** The label of the file. */
  readonly file: string;
  /** The line number, starting at 1. */
  readonly line: number;
  readonly text: string;
}

/** The limit on the source lines of one event. */
export const SOURCE_LINES_MAX = 6;
/** The limit on the characters that are kept of one source line. */
export const SOURCE_TEXT_LENGTH_MAX = 2_000;

/** Returns the source lines of an event. Malformed lines are left out, because a trace is untrusted. */
export function readSourceLines({ sourceLines }: { readonly sourceLines?: unknown }): SourceLine[] {
  return Array.isArray(sourceLines) ? sourceLines.slice(0, SOURCE_LINES_MAX).filter(isSourceLine) : [];
}

function isSourceLine(value: unknown): value is SourceLine {
  const { file, line, text } = (value ?? {}) as Partial<Record<keyof SourceLine, unknown>>;
  return typeof file === 'string' && Number.isSafeInteger(line) && typeof text === 'string';
}
