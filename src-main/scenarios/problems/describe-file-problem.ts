/** Words an error in a file, once for the command line and once for the editor. */
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { FileProblem } from '../../text/file-problem.ts';
import { capitalize } from '../../text/words.ts';
import { FileError } from '../text-file.ts';
import type { FieldFlaw, Flaw } from './flaw.ts';
import { clipToLine, type TextRange } from './locate-flaw.ts';

/** An error at a known place. The first line of its message is one sentence, and the details follow. */
export class LocatedFileError extends FileError {
  readonly problem: FileProblem;
  /** The message without the file, line and column. */
  readonly reason: string;

  constructor(file: string, text: string, range: TextRange, flaw: Flaw & Partial<FieldFlaw>) {
    const { message, label = message, word, suggestion, details, path = [] } = flaw;
    const quoted = suggestion?.startsWith('"') ? suggestion : `"${suggestion}"`;
    const question = suggestion === undefined ? '' : ` Did you mean ${quoted}?`;
    const field = path.length > 1 && flaw.label === undefined ? ` (in ${path.join('.')})` : '';
    const rest = details === undefined ? '' : `\n${details}`;
    const reason = `${message}${field}.${question}${rest}`;
    super(`${formatLocation(file, text, range.from)}: ${reason}`);
    this.reason = reason;
    // The word is not in the text if it was built from a placeholder or from escape sequences.
    const isMarked = word === undefined || text.slice(range.from, range.to) === word;
    this.problem = {
      ...range,
      message: isMarked ? toSentence(label, path) : toSentence(message, path) + question,
      ...(isMarked && suggestion !== undefined && { suggestion }),
      ...(details !== undefined && { details }),
    };
  }
}

/** Returns what to mark in `text` for an error from parsing it. An error without a place marks the first line. */
export function describeFileProblem(error: unknown, text: string): FileProblem {
  if (error instanceof LocatedFileError) return error.problem;
  const [message = '', ...rest] = getErrorMessage(error).split('\n');
  return { ...clipToLine(text, 0), message, ...(rest.length > 0 && { details: rest.join('\n') }) };
}

/** Returns `file:line:column`. */
export function formatLocation(file: string, text: string, offset: number): string {
  const lines = text.slice(0, offset).split('\n');
  return `${file}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`;
}

/** The name of a field or a node keeps its case at the start of the sentence. */
function toSentence(clause: string, path: readonly PropertyKey[]): string {
  const [first = ''] = clause.split(' ', 1);
  return `${/^[a-z]+$/.test(first) && first !== path.at(-1) ? capitalize(clause) : clause}.`;
}
