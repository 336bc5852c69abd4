import type { ConsistencyModel } from '../model.ts';
import type { Operation } from '../operation.ts';

/**
 * A prefix of a string that a read returned. `of` is the index of the first string with this prefix, and
 * `length` is the length of the prefix, or -1 if no read had it.
 */
interface ObservedPrefix {
  readonly of: number;
  readonly length: number;
}

const UNSEEN: ObservedPrefix = { of: -1, length: -1 };

/**
 * Returns a model whose states are prefixes of the strings that the history's reads returned. Strings grow
 * with every append and differ for every order, so merging all unobserved strings into one state keeps the
 * search small.
 */
export function createObservedPrefixModel(
  whole: ConsistencyModel<string>,
  history: readonly Operation[],
): ConsistencyModel {
  const texts = readIn(history);
  const places = new Map(texts.map((text) => [text, findPrefix(texts, text)]));
  const model: ConsistencyModel<ObservedPrefix> = {
    ...whole,
    initial: findPrefix(texts, ''),
    step(state, { call, value, result }) {
      const text = String(value ?? '');
      if (call === 'write') return findPrefix(texts, text);
      if (call === 'append') return appended(texts, state, text);
      if (call !== 'read') return undefined;
      if (result === undefined) return state;
      const read = places.get(String(result ?? ''));
      return read?.of === state.of && read.length === state.length ? state : undefined;
    },
    identify: ({ of, length }) => `${of} ${length}`,
    describe: ({ of, length }) => whole.describe(texts[of]?.slice(0, length) ?? ''),
    isUnseen: (state) => state === UNSEEN,
  };
  return model as ConsistencyModel;
}

/** Returns the distinct strings that were read, sorted. */
function readIn(history: readonly Operation[]): readonly string[] {
  const texts = history.flatMap(({ call, result }) =>
    call === 'read' && result !== undefined ? [String(result ?? '')] : [],
  );
  return [...new Set(texts)].sort((a, b) => (a < b ? -1 : 1));
}

function appended(texts: readonly string[], state: ObservedPrefix, text: string): ObservedPrefix {
  const { of, length } = state;
  const first = texts[of];
  if (first === undefined || text === '') return state;
  return first.startsWith(text, length)
    ? { of, length: length + text.length }
    : findPrefix(texts, first.slice(0, length) + text);
}

/** Finds by binary search the first string that starts with `text`. */
function findPrefix(texts: readonly string[], text: string): ObservedPrefix {
  let from = 0;
  let to = texts.length;
  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((texts[middle] ?? '') < text) from = middle + 1;
    else to = middle;
  }
  return texts[from]?.startsWith(text) === true ? { of: from, length: text.length } : UNSEEN;
}
