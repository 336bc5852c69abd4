/**
 * Derives precedence constraints from list reads: the writer of each element read precedes the reader, and
 * the writer of the next element follows it.
 */
import type { Operation, Value } from '../operation.ts';
import { PrecedenceGraph, type PrecedenceVertex } from '../precedence.ts';

/** One transaction's access to one list: the elements that it observed and those that it appended. */
interface ListAccess {
  readonly at: number;
  /** Undefined if the transaction did not read the list or its result is unknown. */
  found: readonly Value[] | undefined;
  readonly appended: Value[];
}

/**
 * Builds the precedence graph of transactions on lists.
 *
 * @param operations The transactions. No two may append the same element to the same list.
 */
export function buildListPrecedenceGraph(operations: readonly Operation[]): PrecedenceGraph {
  const precedence = new PrecedenceGraph(operations.length);
  const lists = new Map<string, ListAccess[]>();
  for (const [at, operation] of operations.entries()) {
    const touches = touchesOf(at, operation);
    if (touches === undefined) {
      precedence.never(at);
      continue;
    }
    for (const [key, touch] of touches) {
      const others = lists.get(key);
      if (others === undefined) lists.set(key, [touch]);
      else others.push(touch);
    }
  }
  for (const touches of lists.values()) orderList(precedence, touches);
  return precedence;
}

/** Returns a transaction's accesses by key, or undefined if the transaction contradicts itself. */
function touchesOf(
  at: number,
  { steps = [], result, completed }: Operation,
): ReadonlyMap<string, ListAccess> | undefined {
  const touches = new Map<string, ListAccess>();
  for (const { call, key, value = null, list } of steps) {
    const touch = touches.get(key) ?? { at, found: undefined, appended: [] };
    touches.set(key, touch);
    if (call === 'append') touch.appended.push(value);
    else if (list !== undefined && result !== undefined && completed !== null) {
      const found = list.slice(0, Math.max(0, list.length - touch.appended.length));
      if (!endsWith(list, touch.appended)) return undefined;
      if (touch.found !== undefined && !isPrefix(touch.found, found, true)) return undefined;
      touch.found = found;
    }
  }
  return touches;
}

function orderList(precedence: PrecedenceGraph, touches: readonly ListAccess[]): void {
  const writers = new Map<Value, number>();
  for (const { at, appended } of touches) for (const value of appended) writers.set(value, at);
  const longest = longestOf(touches);
  const places = new Map(longest.map((value, at) => [value, at]));
  const readers = new Map<number, number[]>();
  for (const { at, found, appended } of touches) {
    if (!isContiguous(appended, longest, places)) precedence.never(at);
    if (found === undefined) continue;
    if (!isPrefix([...found, ...appended].slice(0, longest.length), longest)) precedence.never(at);
    const others = readers.get(found.length);
    if (others === undefined) readers.set(found.length, [at]);
    else others.push(at);
  }
  let before = precedence.mark();
  let writer: number | undefined;
  for (let length = 0; length <= longest.length; length++) {
    const value = longest[length] ?? null;
    // If an element appears twice in the list, credit its writer only at one position, because it was
    // appended only once.
    const next = places.get(value) === length ? writers.get(value) : undefined;
    const here = readers.get(length) ?? [];
    // No other transaction may observe the list between two appends of one transaction.
    if (next !== undefined && next === writer) {
      for (const reader of here) precedence.never(reader);
      continue;
    }
    const closes = precedence.mark();
    precedence.before(before, closes);
    for (const reader of here) {
      precedence.before(before, reader);
      if (reader !== next) precedence.before(reader, closes);
    }
    if (length === longest.length) appendRest(precedence, touches, longest, here, before);
    else {
      before = precedence.mark();
      if (next === undefined) precedence.never(before);
      else {
        precedence.before(closes, next);
        precedence.before(next, before);
      }
    }
    writer = next;
  }
}

/**
 * Orders the appends that no read observed, placing them after all reads. At most one transaction can have
 * read the final list and then appended to it.
 */
function appendRest(
  precedence: PrecedenceGraph,
  touches: readonly ListAccess[],
  longest: readonly Value[],
  readers: readonly number[],
  before: PrecedenceVertex,
): void {
  const seen = new Set(longest);
  const writers = touches.filter(({ appended }) => appended.some((value) => !seen.has(value)));
  const [first, second] = writers.filter(({ found }) => found !== undefined);
  if (second !== undefined) precedence.never(second.at);
  const closes = precedence.mark();
  precedence.before(before, closes);
  for (const reader of readers) if (reader !== first?.at) precedence.before(reader, closes);
  const rest = first === undefined ? closes : precedence.mark();
  if (first !== undefined) {
    precedence.before(closes, first.at);
    precedence.before(first.at, rest);
  }
  for (const { at } of writers) if (at !== first?.at) precedence.before(rest, at);
}

/** True if the elements that one transaction appended are contiguous, up to the end of the list. */
function isContiguous(
  appended: readonly Value[],
  list: readonly Value[],
  places: ReadonlyMap<Value, number>,
): boolean {
  const first = places.get(appended[0] ?? null);
  if (first === undefined) return !appended.some((value) => places.has(value));
  return appended.every((value, at) => first + at >= list.length || list[first + at] === value);
}

/** Returns the longest list that any transaction observed. */
function longestOf(touches: readonly ListAccess[]): readonly Value[] {
  let longest: readonly Value[] = [];
  for (const { found } of touches) if (found !== undefined && found.length > longest.length) longest = found;
  return longest;
}

/**
 * True if the first list is a prefix of the second.
 *
 * @param isWhole Requires the two lists to be equal.
 */
function isPrefix(list: readonly Value[], of: readonly Value[], isWhole = false): boolean {
  if (isWhole ? list.length !== of.length : list.length > of.length) return false;
  return list.every((value, at) => value === of[at]);
}

function endsWith(list: readonly Value[], end: readonly Value[]): boolean {
  const from = list.length - end.length;
  return from >= 0 && end.every((value, at) => value === list[from + at]);
}
