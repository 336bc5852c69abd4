/** Describes validation errors as data, so that an editor can mark the wrong word and replace it. */
import type { z } from 'zod';
import { findNearestName } from '../../text/nearest-name.ts';

export interface Flaw {
  /** A clause in lower case, without a full stop. */
  readonly message: string;
  /** A shorter message for the editor, where the mark already shows the word and the field. */
  readonly label?: string;
  /** The wrong word, which is somewhere in the field's value unless `isKey` is set. */
  readonly word?: string;
  /** True if the field's name is wrong, and not its value. */
  readonly isKey?: boolean;
  /** A replacement for `word`. */
  readonly suggestion?: string | undefined;
  /** Whole sentences with further help. */
  readonly details?: string | undefined;
}

export interface FieldFlaw extends Flaw {
  readonly path: readonly PropertyKey[];
}

/** Adds a flaw to the issues of a schema. `parseOrFindFlaw` returns it unchanged. */
export function reportFlaw(context: z.RefinementCtx, flaw: Flaw & Partial<FieldFlaw>): void {
  const { path = [], message, ...params } = flaw;
  context.addIssue({ code: 'custom', path: [...path], message, params });
}

/** @param kind What the word should name, such as `profile`. */
export function describeUnknownWord(kind: string, word: string, known: readonly string[]): Flaw {
  return {
    message: `unknown ${kind} "${word}"`,
    label: `unknown ${kind}`,
    word,
    suggestion: findNearestName(word, known),
    details: `Available ${kind}s: ${known.join(', ') || 'none'}.`,
  };
}

/** Returns a refinement that accepts only the listed names. */
export function requireKnownWord(
  kind: string,
  list: () => readonly string[],
): (word: string, context: z.RefinementCtx) => void {
  return (word, context) => {
    if (!list().includes(word)) reportFlaw(context, describeUnknownWord(kind, word, list()));
  };
}

/** Longer phrases get no suggestion, because the search parses the phrase again for every candidate. */
const PHRASE_CHARS_MAX = 200;

/** Finds a mistyped word whose replacement from `vocabulary` makes the phrase valid. */
export function correctPhrase(
  phrase: string,
  vocabulary: readonly string[],
  isValid: (phrase: string) => boolean,
): Pick<Flaw, 'word' | 'suggestion'> {
  if (phrase.length > PHRASE_CHARS_MAX) return {};
  const words = [...phrase.matchAll(/[\w$-]+/g)];
  for (const { 0: word, index } of words) {
    const replace = (other: string): string =>
      phrase.slice(0, index) + other + phrase.slice(index + word.length);
    const suggestion = findNearestName(
      word,
      vocabulary.filter((other) => isValid(replace(other))),
    );
    if (suggestion === undefined) continue;
    const isRepeated = words.filter(([other]) => other === word).length > 1;
    return isRepeated ? { word: phrase, suggestion: replace(suggestion) } : { word, suggestion };
  }
  return {};
}

/** Returns the distinct words in examples or in the sources of regular expressions. */
export function listWords(texts: readonly string[]): string[] {
  return [...new Set(texts.join(' ').match(/[a-z]{2,}(?:-[a-z]+)*/g))];
}
