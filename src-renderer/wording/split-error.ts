export interface ErrorParts {
  readonly summary: string;
  /** Empty if the summary is the whole error. */
  readonly details: string;
}

/** An error of this length fits on about one line, so its remedy stays visible. */
const SHORT_CHARS_MAX = 160;
const TERMINAL_COMMAND = /\b(?:quorum-lab|npm run -s lab --) [a-z]/;
/** Matches quoted text, so that it is skipped, or captures the end of a sentence that no suggestion follows. */
const SENTENCE_END = /"[^"]*"|“[^”]*”|([.?]) (?!Did you mean)(?=[A-Z"“])/g;

/** Splits an error into its first sentence, with any suggestion, and the rest. */
export function splitError(error: string): ErrorParts {
  const text = error.trim();
  const [line = ''] = text.split('\n', 1);
  const isShort = line.length <= SHORT_CHARS_MAX && !TERMINAL_COMMAND.test(line);
  const stop = isShort ? undefined : [...line.matchAll(SENTENCE_END)].find(([, mark]) => mark !== undefined);
  const end = stop === undefined ? line.length : stop.index + 1;
  return { summary: text.slice(0, end), details: text.slice(end).trim() };
}
