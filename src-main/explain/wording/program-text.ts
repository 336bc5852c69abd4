/** Prepares the text that a user's program wrote for display. The text is untrusted. */
import { parseVerbatimJson } from '../../text/exact-json.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import { readStringField } from './message-fields.ts';

export const APPROXIMATE_ORDER =
  'Standard error and messages arrive through different pipes, so their relative order is approximate.';

/** Longer than any line that the lab records. An external trace may contain longer ones. */
const LINE_LENGTH_MAX = 4_096;

/** Returns a message's line as the program wrote it, or undefined if the trace has none. */
export function readOwnLine(body: object): string | undefined {
  return readStringField(body, 'own');
}

/** True for a program's message that was not recognised as Raft, whatever its type is called. */
export function isUnrecognisedMessage(body: object): boolean {
  return readOwnLine(body) !== undefined && Object.keys(body).length === 1;
}

/** Returns a line without control characters, and indented if it is a JSON object or array. */
export function formatProgramLine(line: string): { exact: string; indented: string | null } {
  const text = line.slice(0, LINE_LENGTH_MAX);
  const exact = replaceUnprintable(text);
  try {
    if (/^\s*[{[]/.test(text))
      return { exact, indented: replaceUnprintable(JSON.stringify(parseVerbatimJson(text), null, 2)) };
  } catch {
    // The line is not JSON, or it was cut.
  }
  return { exact, indented: null };
}
