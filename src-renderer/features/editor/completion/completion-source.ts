/** Completes the keys and values of a scenario, exercise or experiment. */
import {
  snippetCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  type CompletionSource,
} from '@codemirror/autocomplete';
import { parseDocument } from 'yaml';
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import { listKeys, listValues } from './candidates.ts';
import { findCaretPlace } from './caret-place.ts';
import { listFormsAt, loadSchema, type JsonSchema } from './json-schema.ts';

/** The completion type of a key. The editor offers values as soon as a key has been accepted. */
export const KEY_COMPLETION = 'yaml-key';

/** The schema is loaded for the first completion. */
export function createCompletionSource(kind: DocumentKind): CompletionSource {
  let schema: JsonSchema | undefined;
  return async (context) => {
    schema ??= await loadSchema(kind);
    return context.state.readOnly ? null : complete(schema, context);
  };
}

function complete(schema: JsonSchema, { state, pos, explicit }: CompletionContext): CompletionResult | null {
  const place = findCaretPlace(state.sliceDoc(0, pos));
  if (place === undefined) return null;
  const { path, role, typed } = place;
  // Enter accepts a completion, so the list stays closed where the user probably wants a new line.
  if (!explicit && (typed === '' ? role !== 'value' : /^\d\S*$/.test(typed))) return null;
  const [, rest = '', colon] =
    /^([\w$/>-]*)(["']?:)?/.exec(state.sliceDoc(pos, state.doc.lineAt(pos).to)) ?? [];
  const [from, to] = [pos - typed.length, pos + rest.length];
  const forms = listFormsAt(schema, path);
  const document = parseDocument(state.sliceDoc(0, from) + state.sliceDoc(to));
  const values = role === 'key' ? [] : listValues(forms, document, place);
  const offersKeys = role !== 'value' || (values.length === 0 && (explicit || typed !== ''));
  if (!explicit && values.includes(typed.trimEnd())) return null;
  const toKeyCompletion = (label: string): Completion => {
    if (colon !== undefined) return { label };
    const key = { label, type: KEY_COMPLETION };
    return role === 'value' ? snippetCompletion(`{ ${label}: #{} }`, key) : { ...key, apply: `${label}: ` };
  };
  const options = [
    ...selectMatches(values, typed).map((label) => ({ label })),
    ...selectMatches(offersKeys ? listKeys(forms, document, place) : [], typed).map(toKeyCompletion),
  ];
  return options.length === 0 ? null : { from, to, options, filter: false };
}

/** Returns an exact match, the words that start with the typed text, and then those that contain it. */
function selectMatches(words: readonly string[], typed: string): string[] {
  const find = (word: string): number => word.toLowerCase().indexOf(typed.toLowerCase());
  return [
    ...new Set([
      ...words.filter((word) => word === typed),
      ...words.filter((word) => find(word) === 0),
      ...words.filter((word) => typed.length > 2 && find(word) > 0),
    ]),
  ];
}
