/** Reads the text that is not the data of a node. Each sentence states facts, cannot change a verdict, or is refused. */
import { NotUnderstoodError, type Line } from './lines.ts';
import { createNameReader, type NameReader } from './mentioned-names.ts';
import {
  CHOICE_WORDS,
  HEADING_PHRASE,
  INERT_WORDS,
  ITEM_WORDS,
  LEGEND_WORDS,
  PRESENTING_WORDS,
  QUESTION_WORDS,
  STOCK_PHRASE,
} from './vocabulary.ts';
import { COUNT, LIST_MARKER } from './words.ts';

export interface Remark extends Line {
  /** The position of the node on whose line the remark is. */
  readonly owner?: number;
  /** True if the remark is known to be an item of a list, although it may lack a marker. */
  readonly isItem?: boolean;
  /** What to quote, if a reader has already taken a part of the text. */
  readonly original?: string;
}

export interface Fact {
  /** The name of a group in a phrase. `size`, `quorum`, `member` and `mention` occur for every protocol. */
  readonly kind: string;
  readonly value: string;
  /** The nodes that it is about. A node that has no line of its own is given by its name. */
  readonly nodes: readonly (number | string)[];
  readonly source: Line;
  /** How many questions precede it. Absent if it is on the line of a node, and so holds for all of them. */
  readonly part?: number;
}

/** What the remarks on one protocol can say. */
export interface Grammar {
  /** Made by `toPhrases`. Each named group that matches is a fact. */
  readonly phrases: readonly RegExp[];
  readonly legendWords: ReadonlySet<string>;
  readonly questionWords: ReadonlySet<string>;
  /** Remarks that are understood, for the message of a refusal. */
  readonly examples: string;
}

type Claim = Omit<Fact, 'source' | 'part'>;

interface Context {
  readonly grammar: Grammar;
  readonly readNames: NameReader;
  /** The words that the data uses as values, in lower case. */
  readonly values: ReadonlySet<string>;
  readonly owner: number | undefined;
}

const NODES = '(?:(?:raft|paxos) )?(?:server|node|acceptor|replica|machine|peer|member|process)(?:e?s)?';
const CLUSTER_PHRASES = toPhrases([
  String.raw`(?<size>${COUNT}) of (?:(?:the|its) )?(?<size_>${COUNT}) ${NODES}`,
  String.raw`(?<size>${COUNT})[ -]${NODES}`,
  String.raw`(?:(?:cluster|group) (?:of|size)|number of ${NODES})(?: size| is)?[ :=]+(?<size>${COUNT})(?: ${NODES})?`,
  String.raw`(?:quorum|majority)(?: size)?(?: of| is)?[ :=]+(?<quorum>${COUNT})(?: ${NODES})?`,
]);
const TOKEN = /[\p{L}\d]+|\S/uy;
const PUNCTUATION = /^[.,;:=()[\]{}<>"'“”‘’/|&_\p{Pd}]$/u;
const QUESTION_START =
  /(?<=^\W*|[,:;] |, and |so )(?:(?:who|which|what|why|how)\b(?<!, which|, who(?= (?:is|has|was)\b))|(?:which|who|whose|when|can|could|may|must|will|would|should|is|are|was|were|has|have|do|does|did)\b(?=.*\?)|(?:(?:please|briefly) )?(?:explain|justify|determine|decide|describe|circle|select|identify|indicate|true or false|for each\b(?=.*(?:\?|whether))|(?:list|give|show|name|state|mark|find|say) (?:all|the|a|your|which|what|whether|one|every))\b)/i;
const PREMISE_START =
  /(?<!^\W*|determine |decide |say |state |explain )\b(?:if|when|while|after|once|with|given(?: that)?(?! (?:logs|states?))|assuming|now that|since|because)\b|[,;:] (?:which|who) (?=has|is|was)|[,;:] (?=(?!and|or|wh|how|if)(?:the \w+|\w+(?: \d+)?) (?!and\b|or\b)(?:is|has|was|are|have|being|\w+(?:s|ed))\b(?<!\bthis))/i;
/** In a question, a number may only say which entry, term or ballot is meant. */
const NUMBERED =
  /(?:ind(?:ex|ice)e?|entr(?:y|ie)|term|ballot|round|proposal|number|value|step|phase|prepare|accept)s?[ (=]+(?:[\d.]+(?:,? (?:and |or |to )?|\p{Pd}))*$/iu;

/** A notation such as `(server, number)` or `server.number`, among tokens that no phrase has consumed. */
const TUPLE_OF_WORDS = /[(<[] \p{L}+(?: \p{L}+)? ,|, \p{L}+(?: \p{L}+)? [)>\]]|\p{L} \. \p{L}/u;

/** Compiles phrases that match only at the current position, and end with a whole word. */
export function toPhrases(sources: readonly string[]): RegExp[] {
  return sources.map((source) => new RegExp(String.raw`(?:${source})(?![\p{L}\d]|\.\d)`, 'iuy'));
}

/**
 * Returns the facts, and the remarks that have none.
 *
 * @param names The names of the nodes that have a line.
 * @throws NotUnderstoodError with every remark that is neither.
 */
export function readRemarks(
  remarks: readonly Remark[],
  names: readonly string[],
  grammar: Grammar,
  values: readonly string[] = [],
): { facts: Fact[]; skipped: string[] } {
  const shared = {
    grammar,
    readNames: createNameReader(names),
    values: new Set(values.flatMap((value) => value.toLowerCase().match(/[\p{L}\d]+/gu) ?? [])),
  };
  const asks = remarks.map(({ text }) => text.includes('?') || QUESTION_START.test(text));
  const read = remarks.map((remark, at) => ({
    place: remark.owner === undefined ? { part: asks.slice(0, at).filter(Boolean).length } : {},
    source: { number: remark.number, text: remark.original ?? remark.text },
    isUsed: remark.original !== undefined,
    claims: readRemark(remark, { ...shared, owner: remark.owner }, asks.includes(true)),
  }));
  const unread = read.filter(({ claims }) => claims === undefined).map(({ source }) => source);
  if (unread.length > 0) throw new NotUnderstoodError(unread, grammar.examples);
  return {
    facts: read.flatMap(({ source, place, claims = [] }) =>
      claims.map((claim) => ({ ...claim, ...place, source })),
    ),
    skipped: read
      .filter(({ isUsed, claims = [] }) => !isUsed && claims.every(({ kind }) => kind === 'mention'))
      .map(({ source }) => source.text),
  };
}

/** Returns undefined if any word is not understood. */
function readRemark(remark: Remark, context: Context, hasQuestion: boolean): Claim[] | undefined {
  const plain = remark.text
    .replaceAll(/\s+/g, ' ')
    .replace(/^(?:[ #%*•▪◦☐□○←]|\/\/|<?-+ )+(?=.*[\p{L}\d])|!+ ?$/gu, '')
    .trim();
  const isItem = remark.owner === undefined && (remark.isItem === true || LIST_MARKER.test(plain));
  const text = (isItem ? plain.replace(LIST_MARKER, '') : plain)
    .replaceAll(HEADING_PHRASE, ' ')
    .replaceAll(STOCK_PHRASE, ' ')
    .replaceAll(/ +/g, ' ')
    .trim();
  if (isItem && hasQuestion && isChoice(text, context)) return [];
  const claims = readSentence(text, context);
  // An item of a list may be a wrong answer, or the premise of only one part of the question.
  return isItem && claims?.some(({ kind }) => kind !== 'size' && kind !== 'mention') ? undefined : claims;
}

function isChoice(text: string, { values }: Context): boolean {
  return (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).every(
    (word) => CHOICE_WORDS.has(word) || values.has(word) || isSymbol(word),
  );
}

/** True for a number, a variable, or the name of a node or a proposer. */
function isSymbol(word: string): boolean {
  return /^\p{L}?\d*$/u.test(word);
}

/** The premises before and after a question are statements. */
function readSentence(text: string, context: Context): Claim[] | undefined {
  const start = QUESTION_START.exec(text)?.index;
  if (start === undefined) return readStatement(text, context);
  const asked = text.slice(start).replace(/\?\W*$/, '');
  const premise = PREMISE_START.exec(asked);
  const parts = [
    readStatement(text.slice(0, start).replace(/^\W*(?:if|when|while|after|once)\b/i, ''), context),
    readQuestion(asked.slice(0, premise?.index), context),
    readStatement(premise ? asked.slice(premise.index + premise[0].length) : '', context),
  ];
  return parts.every((part) => part !== undefined) ? parts.flat() : undefined;
}

/** A question states nothing, except for the size of the cluster and the nodes that it has. */
function readQuestion(text: string, { grammar, readNames, values }: Context): Claim[] | undefined {
  const claims: Claim[] = [];
  const known = [INERT_WORDS, QUESTION_WORDS, grammar.questionWords, values];
  for (let at = skipSpaces(text, 0); at < text.length; at = skipSpaces(text, at)) {
    const phrase = matchPhrase(CLUSTER_PHRASES, text, at);
    const names = phrase ? undefined : readNames(text, at);
    const token = phrase?.text ?? names?.text ?? readToken(text, at);
    const word = token.toLowerCase();
    // “Can the leader S1 …” takes a role for granted.
    const hasRole =
      /leader,? \(?$/i.test(text.slice(0, at)) ||
      /^(?:, | ?\()(?:the )?leader/i.test(text.slice(at + token.length));
    const isCount =
      /^\d+$/.test(word) &&
      !values.has(word) &&
      !/\d\.$/.test(text.slice(0, at)) &&
      !NUMBERED.test(text.slice(0, at));
    if ((names && hasRole) || isCount) return undefined;
    if (names) claims.push({ kind: 'mention', value: '', nodes: names.nodes });
    else if (phrase) claims.push(...phrase.claims);
    else if (
      !PUNCTUATION.test(word) &&
      word !== '?' &&
      !isSymbol(word) &&
      !known.some((set) => set.has(word))
    )
      return undefined;
    at += token.length;
  }
  return claims;
}

/** Consumes the text from left to right. The phrases of a clause are about the names in that clause. */
function readStatement(text: string, { grammar, readNames, owner }: Context): Claim[] | undefined {
  const cluster: Claim[] = [];
  const clauses: { nodes?: Claim['nodes']; claims: Claim[]; hasPhrase?: true }[] = [{ claims: [] }];
  const words: string[] = [];
  for (let at = skipSpaces(text, 0); at < text.length; at = skipSpaces(text, at)) {
    const own = matchPhrase(grammar.phrases, text, at);
    const phrase = own ?? matchPhrase(CLUSTER_PHRASES, text, at);
    const names = phrase ? undefined : readNames(text, at);
    const token = phrase?.text ?? names?.text ?? readToken(text, at);
    const clause = clauses.at(-1) ?? { claims: [] };
    const isAfterJoint = /(?:[,;]|\band|\bbut) $/.test(text.slice(0, at));
    // In “the leader is S1 and S2 is down”, the names only look like a list.
    if (names && names.nodes.length > 1 && /^ (?:is|has)\b/.test(text.slice(at + token.length)))
      return undefined;
    if (token === 'the' && isAfterJoint && (clause.nodes ?? owner) !== undefined) {
      if (owner !== undefined) return undefined;
      clauses.push({ claims: [] });
    }
    if (own) clause.hasPhrase = true;
    if (phrase) (own ? clause.claims : cluster).push(...phrase.claims);
    else if (names === undefined) words.push(token.toLowerCase());
    else if (clause.nodes === undefined) clause.nodes = names.nodes;
    else if (isAfterJoint) clauses.push({ nodes: names.nodes, claims: [] });
    else return undefined;
    at += token.length;
  }
  const others = words.filter((word) => !PUNCTUATION.test(word) && !INERT_WORDS.has(word));
  const isLegend =
    isPresenting(words, grammar) &&
    others.every((word) =>
      [PRESENTING_WORDS, ITEM_WORDS, LEGEND_WORDS, grammar.legendWords].some((set) => set.has(word)),
    ) &&
    clauses.every(({ nodes, claims }) => (nodes ?? owner) === undefined || claims.length === 0);
  if (owner === undefined && TUPLE_OF_WORDS.test(words.join(' '))) return undefined;
  const isAboutOthers = clauses.some(({ nodes }) => nodes?.some((node) => node !== owner));
  if ((others.length > 0 && !isLegend) || (owner !== undefined && isAboutOthers)) return undefined;
  return [
    ...cluster,
    ...clauses.flatMap(({ nodes, claims, hasPhrase }) => {
      if (claims.length === 0)
        return nodes && owner === undefined
          ? { kind: hasPhrase ? 'mention' : 'member', value: '', nodes }
          : [];
      return claims.map((claim) => ({ ...claim, nodes: nodes ?? (owner === undefined ? [] : [owner]) }));
    }),
  ];
}

function isPresenting(words: readonly string[], { legendWords }: Grammar): boolean {
  if (words.some((word) => ITEM_WORDS.has(word))) return words.some((word) => legendWords.has(word));
  return words.at(-1) === ':' || words.some((word) => PRESENTING_WORDS.has(word));
}

/** A second group of one kind has an underscore after its name. */
function matchPhrase(
  phrases: readonly RegExp[],
  text: string,
  at: number,
): { text: string; claims: Claim[] } | undefined {
  for (const phrase of phrases) {
    phrase.lastIndex = at;
    const match = phrase.exec(text);
    if (match === null) continue;
    const claims = Object.entries<string | undefined>(match.groups ?? {}).flatMap(([kind, value]) =>
      value === undefined ? [] : { kind: kind.replace('_', ''), value, nodes: [] },
    );
    return { text: match[0], claims };
  }
  return undefined;
}

function readToken(text: string, at: number): string {
  TOKEN.lastIndex = at;
  return TOKEN.exec(text)?.[0] ?? text.slice(at);
}

function skipSpaces(text: string, at: number): number {
  return text[at] === ' ' ? at + 1 : at;
}
