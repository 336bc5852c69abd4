/** Output helpers for all commands. Results go to standard output, and progress goes to standard error. */
import { explainCommaInNumber } from '../text/amounts.ts';
import { highlight, isInteractive, type Highlights } from './colour.ts';
import { suggestName } from '../text/nearest-name.ts';
import type { JsonOutputs } from './json/json-outputs.ts';

/**
 * An error in the usage or input, which results in exit code 2. The message says what is wrong, where, and
 * how to fix it.
 */
export class UsageError extends Error {}

type Verbosity = 'quiet' | 'normal' | 'verbose';

const CLEAR_LINE = '\r\u001b[K';
const STATUS_LOG_INTERVAL_MS = 1_000;

let verbosity: Verbosity = 'normal';
let isStatusShown = false;
let statusLoggedMs = -Infinity;

export function setVerbosity(level: Verbosity): void {
  verbosity = level;
}

/** Reports a failure to write the result in one sentence. The command continues, so that it closes its files. */
export function handleOutputErrors(): void {
  let hasFailed = false;
  process.stdout.on('error', ({ code }: NodeJS.ErrnoException) => {
    // The reader may close the pipe early, as `| head` does.
    if (code === 'EPIPE' || hasFailed) return;
    hasFailed = true;
    const remedy = code === 'ENOSPC' ? ', because its disk is full: free up space, or' : ` (${code}):`;
    printError(`Cannot write to standard output${remedy} redirect the output to another place.`);
    process.once('exit', () => (process.exitCode = 2));
  });
  // Lost progress does not change the result, and there is nowhere to report it.
  process.stderr.on('error', () => undefined);
}

/** The type argument is required, so that the compiler ties the output to its section of the JSON reference. */
export function printJson<Command extends keyof JsonOutputs = never>(value: JsonOutputs[Command]): void {
  // Escaping control characters does not change the data, because `\uXXXX` escapes are valid JSON.
  print(JSON.stringify(value, undefined, 2));
}

/** Prints a human-readable result to standard output. */
export function print(text: string, highlights?: Highlights): void {
  writeLine(process.stdout, text, highlights);
}

export function printError(text: string): void {
  writeLine(process.stderr, `error: ${text}`, { red: /^error:/ });
}

/** Reports that a result is incomplete, or differs from what the user asked for. */
export function printWarning(text: string): void {
  writeLine(process.stderr, `warning: ${text}`, { yellow: /^warning:/ });
}

/** Prints a line to standard error even with `--quiet`, such as a requested log or the reason for exit code 1. */
export function printNotice(text: string): void {
  writeLine(process.stderr, text);
}

/** Prints a step, except with `--quiet`. */
export function printProgress(text: string): void {
  if (verbosity !== 'quiet') writeLine(process.stderr, text);
}

/** A result, and the hints that say what else the user can do. */
export interface Printout {
  readonly text: string;
  readonly hints: readonly string[];
}

export function printWithHints({ text, hints }: Printout, highlights?: Highlights): void {
  print(text, highlights);
  printHints(hints);
}

/** Prints hints to standard error after an empty line, except with `--quiet`. Each is one line, which can be copied. */
export function printHints(hints: readonly string[]): void {
  if (hints.length > 0) printProgress(['', ...hints.map(escapeToOneLine)].join('\n'));
}

/** Prints only with `--verbose`. */
export function printDetail(text: string): void {
  if (verbosity === 'verbose') writeLine(process.stderr, `debug: ${text}`, { dim: /^debug:/ });
}

/**
 * Shows a percentage or a bar on a terminal, until the next output replaces it. A redirected standard error gets it
 * only with `--verbose`, at most once per second.
 */
export function showStatus(text: string): void {
  if (verbosity === 'quiet') return;
  if (isInteractive(process.stderr)) {
    // A line that wraps could not be erased.
    process.stderr.write(CLEAR_LINE + escapeToOneLine(text).slice(0, (process.stderr.columns || 80) - 1));
    isStatusShown = true;
  } else if (verbosity === 'verbose' && performance.now() - statusLoggedMs >= STATUS_LOG_INTERVAL_MS) {
    statusLoggedMs = performance.now();
    printDetail(text);
  }
}

export function clearStatus(): void {
  if (isStatusShown) process.stderr.write(CLEAR_LINE);
  isStatusShown = false;
}

function writeLine(stream: NodeJS.WriteStream, text: string, highlights: Highlights = {}): void {
  clearStatus();
  stream.write(`${highlight(escapeControlCharacters(text), highlights, stream)}\n`);
}

/**
 * Escapes control and bidirectional characters. Titles and values are untrusted, and could otherwise clear
 * the terminal, recolour the output or reverse its direction.
 */
export function escapeControlCharacters(text: string): string {
  return text.replaceAll(
    /(?![\n\t])\p{Cc}|\p{Bidi_Control}/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Also escapes line breaks and tabs, so that an untrusted text cannot pass for other lines of the output. */
export function escapeToOneLine(text: string): string {
  return escapeControlCharacters(text).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}

export function parseIntegerFlag(name: string, text: string, min: number, max: number): number {
  rejectCommaInNumber(name, text);
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`${name} must be an integer from ${min} to ${max}, not "${text}".`);
  }
  return value;
}

/** Throws {@link UsageError} for a value such as `1,000`. */
export function rejectCommaInNumber(flag: string, text: string): void {
  const comma = explainCommaInNumber(text);
  if (comma !== undefined) throw new UsageError(`${flag}: ${comma}.`);
}

/** Returns the flag's value if it is one of the allowed words. */
export function parseChoiceFlag<const Word extends string>(
  flag: string,
  words: readonly Word[],
  given: string,
): Word {
  const word = words.find((known) => known === given);
  if (word === undefined)
    throw new UsageError(
      `${flag} must be one of ${words.join(', ')}, not "${given}".${suggestName(given, words)}`,
    );
  return word;
}
