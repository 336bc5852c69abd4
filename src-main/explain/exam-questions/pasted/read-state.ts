/** Reads the promise and the accepted proposal of one acceptor. Every token becomes a part of the state, or is refused. */
import { PasteError, quoteWhole } from '../../../scenarios/given-logs/pasted/lines.ts';
import { FIELD_PATTERN, getField, type Field } from './fields.ts';
import { BALLOT, cleanValue, NOT_A_VALUE, NOTHING, PAIR, VALUE, type TypedProposal } from './words.ts';

export interface TypedState {
  /** Null if the acceptor has promised nothing. */
  readonly promised: string | null | undefined;
  readonly accepted: TypedProposal | undefined;
}

/** A number, a value or a pair, with the field that was announced for it. */
interface Item {
  readonly text: string;
  readonly field: Field | undefined;
  /** Set for a pair such as `(2, 1)`, which is a ballot, or else a ballot and its value. */
  readonly pair?: readonly [string, string];
  /** True if it is inside brackets that have a comma. */
  readonly isInTuple: boolean;
}

const TOKEN = new RegExp(
  [
    // In `(1, b=5)`, b is the variable of a value.
    String.raw`(?<assignment>(?<=[(<[] ?[\d.]+, ?|\), ?)[nbp] ?= ?[\p{L}\d]+(?= ?[)>\]]))`,
    FIELD_PATTERN,
    PAIR,
    'n/a',
    VALUE,
    String.raw`\p{Pd}+(?!>)|[^\s,;:=.|/()[\]{}<>→\\#-]`,
  ].join('|'),
  'giu',
);
const FILLER =
  /^(?:has|have|had|is|and|but|in|at|with|for|of|the|it|its|yet|so|far|anything|any|only(?= promis))$/;
const IS_BALLOT = new RegExp(`^(?:${BALLOT})$`, 'u');
/** A value that cannot be a word of a sentence. */
const SYMBOL = /^\p{L}\d*['’]?$|^["'“‘-]|^\d|[=←]/u;
const EXAMPLE = 'Write a state as in “promised 3, accepted (2, x)”, “none”, or “?” if it is unknown.';

/** @param columns The order of the fields, for a row that does not name them. */
export function readState(line: number, text: string, columns: readonly Field[] = []): TypedState {
  const refuse = (part: string = text): never => {
    throw new PasteError(line, `${quoteWhole(part)} was not understood. ${EXAMPLE}`);
  };
  const items = splitPairs(listItems(spellOut(text), columns, refuse));
  const named = new Map<Field, string>();
  const loose: string[] = [];
  for (const [at, { text: word, field, isInTuple }] of items.entries()) {
    // Only its place shows that a word such as `apple` is a value, and not a remark.
    const isPlaced =
      field !== undefined || isInTuple || (at === items.length - 1 && items.every((one) => !one.field));
    if (word === '?' || NOT_A_VALUE.test(word) || !(isPlaced || SYMBOL.test(word) || isNothing(word)))
      refuse(word);
    if (field === undefined || field === 'proposal') loose.push(word);
    else if (named.has(field)) refuse();
    else named.set(field, word);
  }
  // Of three items, the first is the promise, unless brackets join it to the second, as in `(2, 7), 3`.
  const isTriple = items.length === 3 && (!items[0]?.isInTuple || items[2]?.isInTuple);
  if (!named.has('promise') && isTriple && items[0]?.field === undefined)
    named.set('promise', loose.shift() ?? '');
  const [first, second] = [named.get('ballot') ?? loose.shift(), named.get('value') ?? loose.shift()];
  const isSwapped = !isBallot(first) && isBallot(second) && !isNothing(first) && !named.has('value');
  const [ballot, value] = isSwapped ? [second, first] : [first, second];
  const isZero = /^\W?0(?:\W0\W?)?$/.test(ballot ?? '');
  const hasNoValue = isNothing(value) || (isZero && value === '0');
  // In `(2, none)`, the number can only be the promise.
  const isPromise =
    value !== undefined && hasNoValue && !isNothing(ballot) && !isZero && !named.has('promise');
  const promise = isPromise ? ballot : named.get('promise');
  const hasAccepted = !isPromise && !(hasNoValue && (isNothing(ballot) || isZero));
  const wrong =
    loose[0] ?? [promise, hasAccepted ? ballot : undefined].find((one) => !isNothing(one) && !isBallot(one));
  if (wrong !== undefined) refuse(wrong);
  const promised = promise !== undefined && isNothing(promise) ? null : promise;
  if (!hasAccepted) return { promised, accepted: undefined };
  if (ballot === undefined || value === undefined || isNothing(ballot) || hasNoValue)
    throw new PasteError(
      line,
      `${quoteWhole(text)} needs both the ballot and the value of what was accepted. ${EXAMPLE}`,
    );
  return { promised, accepted: { ballot, value: cleanValue(value) } };
}

/** Assigns each number or value to the field that was announced for it. */
function listItems(text: string, columns: readonly Field[], refuse: (part?: string) => never): Item[] {
  const tokens = [...text.matchAll(TOKEN)].filter(([word]) => !FILLER.test(word));
  const items: Item[] = [];
  let announced: Field[] = tokens.some(getField) ? [] : [...columns];
  for (const [at, token] of tokens.entries()) {
    const { round, proposer } = token.groups ?? {};
    const field = getField(token);
    if (field !== undefined) {
      announced = getField(tokens[at - 1]) ? [...announced, field] : [field];
      if (at === tokens.length - 1 && !/[:=]\s*$/.test(text)) refuse();
      continue;
    }
    const isInTuple = isInsideTuple(text, token.index);
    const next = tokens[at + 1];
    const pair = round !== undefined && proposer !== undefined && ([round, proposer] as const);
    if (pair && !isInTuple && announced.toSorted().join() === 'ballot,value' && !next) {
      items.push(...pair.map((part, side) => ({ text: part, field: announced[side], isInTuple: true })));
      continue;
    }
    // A tuple in the place of a ballot, as in `accepted proposal (2, x)`, is the whole proposal.
    const opensProposal = isInTuple && next && !getField(next) && announced.join() === 'ballot';
    const target = opensProposal ? 'proposal' : announced[0];
    announced = announced.slice(1);
    const isWhole = isNothing(token[0]) || (pair && !isInTuple) || items.at(-1)?.field === 'proposal';
    if (target === 'proposal' && !isWhole) announced.unshift('proposal');
    items.push({
      text: pair ? `(${pair.join()})` : token[0],
      field: target,
      isInTuple,
      ...(pair && { pair }),
    });
  }
  return items;
}

/** A pair is a ballot if it is a promise, or if the value is another item. */
function splitPairs(items: readonly Item[]): Item[] {
  const last = items.findLast(({ pair, field }) => pair && field !== 'promise');
  const hasValue = items.some(
    (item, at) =>
      !item.pair &&
      (item.field === 'value' ||
        (item.field !== 'promise' && !isBallot(item.text) && (!isNothing(item.text) || last?.isInTuple)) ||
        (item.isInTuple && item.field !== 'promise' && last?.isInTuple && items[at - 1] === last)),
  );
  return items.flatMap((item): Item | Item[] => {
    if (item !== last || hasValue) return item;
    const field = item.field === 'ballot' ? 'proposal' : item.field;
    return item.pair?.map((text) => ({ text, field, isInTuple: true })) ?? [];
  });
}

function isInsideTuple(text: string, at: number): boolean {
  const open: number[] = [];
  for (const { 0: bracket, index } of text.slice(0, at).matchAll(/[(<[{]|[)\]}]|(?<!-)>/g))
    if ('(<[{'.includes(bracket)) open.push(index);
    else open.pop();
  const start = open.at(-1);
  return start !== undefined && /^.(?:\([^()]*\)|[^()<>[\]{}])*[,;]/.test(text.slice(start));
}

/** Rewrites negations and `x@2` as a field followed by its content. */
function spellOut(text: string): string {
  const not = String.raw`(?:has ?n[o'’]t|not|no|never|nothing)(?: yet| made| an?y?)*`;
  return text
    .replaceAll(
      new RegExp(String.raw`\b${not} promis\w*(?: anything)?\b(?! ?[\d:=(])`, 'gi'),
      'promised none',
    )
    .replaceAll(
      new RegExp(
        String.raw`\b${not} (?:accept\w*|value|proposal)(?:(?: a| any)? (?:value|proposal))?\b(?! ?[(:=\d])`,
        'gi',
      ),
      'accepted none',
    )
    .replaceAll(/\baccepted accepted\b/g, 'accepted')
    .replaceAll(/([\p{L}\d=]+) ?@ ?(?=[\d(])/gu, 'value $1 ballot ')
    .replaceAll(/_\{(\w+)\}/g, '_$1');
}

function isBallot(word: string | undefined): boolean {
  return word !== undefined && (IS_BALLOT.test(word) || /^\(\d/.test(word));
}

function isNothing(word: string | undefined): boolean {
  return word === undefined || NOTHING.test(word);
}
