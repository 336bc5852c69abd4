import type { HistorySubsetModelOverrides, ConsistencyModel } from '../model.ts';
import type { Operation } from '../operation.ts';
import { formatValue } from '../value-text.ts';
import { createObservedPrefixModel } from './observed-prefixes.ts';

/** A store with one string per key that supports appends. Every string starts empty. */
export const appendKeyValueModel: ConsistencyModel<string> = {
  name: 'append-kv',
  initial: '',
  calls: ['read', 'write', 'append'],
  step(state, { call, value, result }) {
    switch (call) {
      case 'read':
        return result === undefined || (result ?? '') === state ? state : undefined;
      case 'append':
        return state + String(value ?? '');
      case 'write':
        return String(value ?? '');
      default:
        return undefined;
    }
  },
  identify: (state) => state,
  describe: (state) => (state === '' ? 'nothing' : formatValue(state)),
  isKeyed: true,
  reads: ({ call }) => call === 'read',
  needs: ({ call, completed }, other) =>
    call === 'read' && other.call !== 'read' && other.invoked <= (completed ?? Infinity),
  replaces: ({ call }) => call === 'write',
  effectOf: (operation) => (operation.call === 'read' ? undefined : operation),
  apart,
  seenBy: (history) => createObservedPrefixModel(appendKeyValueModel, history),
};

/**
 * Returns a model for subsets of a history, in which a read omits the parts written by the removed appends.
 * Returns undefined if the parts cannot be distinguished, in which case a read depends on every write.
 */
function apart(history: readonly Operation[]): HistorySubsetModelOverrides | undefined {
  const written = history.filter(({ call }) => call !== 'read').map(({ value }) => String(value ?? ''));
  const parts = new Set(written.filter((part) => part !== ''));
  if (parts.size < written.filter((part) => part !== '').length) return undefined;
  const lengths = [...new Set([...parts].map(({ length }) => length))];
  const read = new Map<string, readonly string[]>();
  for (const { id, call, result } of history) {
    const found =
      call === 'read' && result !== undefined ? partsIn(String(result ?? ''), parts, lengths) : [];
    if (found === undefined) return undefined;
    read.set(id, found);
  }
  return {
    needs: ({ call, completed }, other) =>
      call === 'read' && other.call === 'write' && other.invoked <= (completed ?? Infinity),
    among(set) {
      const kept = new Set(set.filter(({ call }) => call !== 'read').map(({ value }) => String(value ?? '')));
      return set.map((operation) => {
        if (operation.call !== 'read' || operation.result === undefined) return operation;
        const whole = read.get(operation.id) ?? [];
        const some = whole.filter((part) => kept.has(part));
        return {
          ...operation,
          result: some.join(''),
          ...(some.length < whole.length ? { partial: true } : {}),
        };
      });
    },
  };
}

/** Splits a string into the given parts. Returns undefined if that is impossible or ambiguous. */
function partsIn(
  text: string,
  parts: ReadonlySet<string>,
  lengths: readonly number[],
): readonly string[] | undefined {
  const found: string[] = [];
  for (let at = 0; at < text.length;) {
    const next = lengths.map((length) => text.slice(at, at + length)).filter((part) => parts.has(part));
    const [part, other] = new Set(next);
    if (part === undefined || other !== undefined) return undefined;
    found.push(part);
    at += part.length;
  }
  return found;
}
