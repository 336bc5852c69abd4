/**
 * Parses and completes the Timeline's filter syntax, such as `node:n3 type:RequestVote term:5 fate:lost some
 * text`.
 */
import {
  EVENT_KINDS,
  MESSAGE_TYPES,
  findNearestName,
  getMessageGroups,
  getVocabulary,
  toNodeIds,
} from '../../src-main/api/index.ts';
import type {
  DisplayNames,
  EventKind,
  MessageDeliveryOutcome,
  NodeId,
  TimelineFilter,
} from '../../src-main/api/index.ts';

type ParsedFilter = { filter: TimelineFilter; error: null } | { filter: null; error: string };

/** The facts about a run that a filter is validated against. */
interface FilterContext {
  nodes: readonly NodeId[];
  /** A node that has a display name can also be given by its id. */
  displayNames?: DisplayNames;
  /** The run's protocol. If the lab does not know it, every message type is accepted. */
  protocol: string;
  /** True if messages may have types that a user's program chose. Every type name is then accepted. */
  hasOwnTypes?: boolean;
}

const FATES: readonly MessageDeliveryOutcome[] = ['delivered', 'arrived', 'dropped', 'lost', 'under-way'];
const KEYS = ['node', 'type', 'term', 'fate'] as const;
type Key = (typeof KEYS)[number];
const TERMS_MAX = 100;
const TEXT_MAX = 200;

interface Word {
  text: string;
  /** The start offset in the line, and the exclusive end offset. */
  from: number;
  to: number;
  quoted: boolean;
}

/** Parses a filter line. Words without a key are joined, in order, into the search text. */
export function parseFilter(line: string, known: FilterContext): ParsedFilter {
  const words = typedWords(line);
  if (words === null) return refuse('Missing closing quotation mark.');
  const comparison = findComparison(line, known);
  if (comparison !== null) return refuse(comparison);
  const filter: TimelineFilter = {};
  const text: string[] = [];
  for (const word of words) {
    const [, key, values] = (!word.quoted && /^([a-z]+):(.*)$/i.exec(word.text)) || [];
    if (key === undefined) {
      text.push(word.text);
      continue;
    }
    const error = take(filter, key.toLowerCase(), (values ?? '').split(','), known);
    if (error !== null) return refuse(error);
  }
  const wanted = text.join(' ').trim();
  if (wanted.length > TEXT_MAX) return refuse(`The search text can be at most ${TEXT_MAX} characters long.`);
  return { filter: wanted === '' ? filter : { ...filter, text: wanted }, error: null };
}

function refuse(error: string): ParsedFilter {
  return { filter: null, error };
}

/**
 * Returns an error for a comparison in the syntax of other tools, such as `type == RequestVote`, which as search text
 * would find nothing. `term=5` stays search text, because servers log their fields in that form.
 */
function findComparison(line: string, known: FilterContext): string | null {
  const pattern = /"[^"]*"|(?<!\S)([a-z]+)(\s*(?:===?|!=|[<>]=?)|\s+=|=)\s*("[^"]*"|\S*)/gi;
  for (const [, name, operator = '', typed = ''] of line.matchAll(pattern)) {
    const nearest = name && findNearestName(name, keyNames(known));
    const key = nearest && keyNamed(nearest, known);
    if (!key) continue;
    const value = typed.replaceAll('"', '');
    if (operator === '=' && (key !== 'type' || typeNamed(value, known) === undefined)) continue;
    const hint =
      operator.trim().startsWith('=') && value !== ''
        ? `Did you mean ${nearest}:${findNearestName(value, valuesOf(key, known)) ?? value}?`
        : `Use ${EXAMPLES[key](known)}.`;
    return `Filters do not support “${operator.trim()}”. ${hint}`;
  }
  return null;
}

/** Returns a question that names the nearest valid word, or undefined if none is close. */
function suggest(typed: string, valid: readonly string[]): string | undefined {
  const nearest = findNearestName(typed, valid);
  return nearest && `Did you mean ${nearest}?`;
}

/** Adds the values of one key to the filter. Returns an error message, or null on success. */
function take(
  filter: TimelineFilter,
  name: string,
  values: readonly string[],
  known: FilterContext,
): string | null {
  const key = keyNamed(name, known);
  if (key === undefined) {
    const keys = keyNames(known).map((one) => `${one}:`);
    const hint = suggest(`${name}:`, keys) ?? `Use ${keys.join(', ')} or plain text.`;
    return `Unknown filter “${name}:”. ${hint}`;
  }
  for (const value of values) {
    if (value === '') return `“${name}:” needs a value, such as ${EXAMPLES[key](known)}.`;
    const error = takeOne(filter, key, value, known);
    if (error !== null) return error;
  }
  return null;
}

const EXAMPLES: Record<Key, (known: FilterContext) => string> = {
  node: () => 'node:n3 or node:n1,n3',
  type: (known) => `type:${typesOf(known)[0]} or type:${kindName('commit', known)}`,
  term: ({ protocol }) => {
    const { term, numberExamples } = getVocabulary(protocol);
    const [one, several, range] = numberExamples.map((example) => `${term}:${example}`);
    return `${one}, ${several} or ${range}`;
  },
  fate: () => 'fate:lost or fate:dropped',
};

function takeOne(filter: TimelineFilter, key: Key, value: string, known: FilterContext): string | null {
  switch (key) {
    case 'node': {
      const matches = (name: string): boolean => name.toLowerCase() === value.toLowerCase();
      const node =
        known.nodes.find(matches) ?? [...(known.displayNames ?? [])].find(([id]) => matches(id))?.[1];
      if (node === undefined)
        return `Unknown node ${value}. ${suggest(value, known.nodes) ?? `This run has ${known.nodes.join(', ')}.`}`;
      filter.nodes = [...(filter.nodes ?? []), node];
      return null;
    }
    case 'type': {
      const type =
        typeNamed(value, known) ??
        (getMessageGroups(known.protocol).length > 0 && known.hasOwnTypes !== true ? undefined : value);
      if (type === undefined) return unknownType(value, known);
      filter.types = [...(filter.types ?? []), type];
      return null;
    }
    case 'term': {
      const { term, numbers } = getVocabulary(known.protocol);
      const terms = numbers(value, TERMS_MAX);
      if (terms === null) return `“${value}” is not a valid ${term}. Use ${EXAMPLES.term(known)}.`;
      filter.terms = [...(filter.terms ?? []), ...terms].slice(0, TERMS_MAX);
      return null;
    }
    case 'fate': {
      const fate = FATES.find((name) => name === value.toLowerCase());
      if (fate === undefined)
        return `Unknown message outcome “${value}”. ${suggest(value, FATES) ?? `Use one of ${FATES.join(', ')}.`}`;
      filter.fates = [...(filter.fates ?? []), fate];
      return null;
    }
  }
}

/**
 * Resolves a message type or an event kind. An event kind may be given by its name in the trace or by the
 * protocol's name for it.
 */
function typeNamed(value: string, known: FilterContext): string | undefined {
  const wanted = value.toLowerCase();
  return (
    ALL_TYPES.find((type) => type.toLowerCase() === wanted) ??
    EVENT_KINDS.find((kind) => kindName(kind, known) === wanted)
  );
}

function kindName(kind: EventKind, { protocol }: FilterContext): string {
  return getVocabulary(protocol).kinds[kind] ?? kind;
}

const ALL_TYPES: readonly string[] = [...MESSAGE_TYPES, ...EVENT_KINDS];

function unknownType(value: string, known: FilterContext): string {
  const near = typesOf(known)
    .filter((type) => type.toLowerCase().includes(value.toLowerCase()))
    .slice(0, 4);
  const hint =
    near.length > 0
      ? `Did you mean ${near.join(', ')}?`
      : (suggest(value, typesOf(known)) ?? `Try ${EXAMPLES.type(known)}.`);
  return `“${value}” is not a message type or an event kind. ${hint}`;
}

/**
 * Returns the protocol's message types and all event kinds. For an unknown protocol, returns all message
 * types.
 */
function typesOf(known: FilterContext): readonly string[] {
  const own = new Set(getMessageGroups(known.protocol).flatMap(({ types }) => types));
  if (own.size === 0) return ALL_TYPES;
  return [
    ...MESSAGE_TYPES.filter((type) => own.has(type)),
    ...EVENT_KINDS.map((kind) => kindName(kind, known)),
  ];
}

/**
 * Resolves the name of a filter key. The key `term` works for every protocol, and `ballot` is an alias for it
 * in Paxos.
 */
function keyNamed(text: string, { protocol }: FilterContext): Key | undefined {
  return text === getVocabulary(protocol).term ? 'term' : KEYS.find((key) => key === text);
}

function nameOf(key: Key, { protocol }: FilterContext): string {
  return key === 'term' ? getVocabulary(protocol).term : key;
}

function keyNames(known: FilterContext): string[] {
  return KEYS.map((key) => nameOf(key, known));
}

/**
 * Splits a line into words, or returns null if a quotation mark is not closed. A quoted word is always search
 * text.
 */
function typedWords(line: string): Word[] | null {
  const words: Word[] = [];
  const pattern = /"([^"]*)("?)|[^\s"]+/g;
  for (const match of line.matchAll(pattern)) {
    const [whole, inside, closing] = match;
    if (inside !== undefined && closing === '') return null;
    words.push({
      text: inside ?? whole,
      from: match.index,
      to: match.index + whole.length,
      quoted: inside !== undefined,
    });
  }
  return words;
}

export interface FilterCompletion {
  /** The suggestion, such as `type:RequestVote`. */
  text: string;
  /** A short explanation, or an empty string if none is needed. */
  hint: string;
  /** The whole line after the suggestion is applied, and the new caret position. */
  line: string;
  caret: number;
}

const KEY_HINTS: Record<Key, (known: FilterContext) => string> = {
  node: () => 'sender, receiver or source of the event',
  type: () => 'message type or event kind',
  term: ({ protocol }) => `a ${getVocabulary(protocol).term}, a list or a range`,
  fate: () => 'what happened to a message',
};
const COMPLETIONS_MAX = 8;

/** Returns the suggestions for the word at the caret. */
export function getFilterCompletions(line: string, caret: number, known: FilterContext): FilterCompletion[] {
  const words = typedWords(line) ?? [];
  const word = words.find(({ from, to, quoted }) => !quoted && from <= caret && caret <= to);
  const typed = word === undefined ? '' : line.slice(word.from, caret);
  const [, key, values] = /^([a-z]+):(.*)$/i.exec(typed) ?? [];
  const put = (text: string, hint: string, open: boolean): FilterCompletion => {
    const from = word?.from ?? caret;
    const to = word?.to ?? caret;
    const rest = line.slice(to);
    const space = open || rest.startsWith(' ') ? '' : ' ';
    return {
      text,
      hint,
      line: line.slice(0, from) + text + space + rest,
      caret: from + text.length + (open ? 0 : 1),
    };
  };
  if (key === undefined) {
    return KEYS.filter((one) => nameOf(one, known).startsWith(typed.toLowerCase())).map((one) =>
      put(`${nameOf(one, known)}:`, KEY_HINTS[one](known), true),
    );
  }
  const name = key.toLowerCase();
  const wanted = keyNamed(name, known);
  if (wanted === undefined) return [];
  const before = (values ?? '').split(',').slice(0, -1);
  const begun = ((values ?? '').split(',').at(-1) ?? '').toLowerCase();
  return valuesOf(wanted, known)
    .filter((value) => !before.includes(value) && value.toLowerCase() !== begun)
    .filter((value) => value.toLowerCase().includes(begun))
    .sort((a, b) => Number(b.toLowerCase().startsWith(begun)) - Number(a.toLowerCase().startsWith(begun)))
    .slice(0, COMPLETIONS_MAX)
    .map((value) => put(`${name}:${[...before, value].join(',')}`, '', false));
}

/** Returns the id of a node whose name would not be read as one value. */
function toFilterValue(node: string, { displayNames = new Map() }: FilterContext): string {
  return /[\s,"]/.test(node) ? toNodeIds({ node }, displayNames).node : node;
}

function valuesOf(key: Key, known: FilterContext): readonly string[] {
  if (key === 'node') return known.nodes.map((name) => toFilterValue(name, known));
  if (key === 'type') return typesOf(known);
  return key === 'fate' ? FATES : [];
}
