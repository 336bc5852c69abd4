/** Recognizes the names of nodes inside a sentence, and continues their series. */
import { getNamePattern, NODE_TITLE, SHORT_NAME } from './words.ts';

/** Returns the list of names that starts at a position. A node without a line is given by its name, and any other by its position. */
export type NameReader = (
  text: string,
  at: number,
) => { readonly text: string; readonly nodes: readonly (number | string)[] } | undefined;

const CANDIDATE = new RegExp(
  String.raw`(?:${NODE_TITLE}s? )?(?:${SHORT_NAME}|\([a-z]\)|\p{L}+ \d+\b|[\p{L}\d]+)`,
  'uy',
);
const WORD = /[\p{L}\d]+/uy;
const TITLE = new RegExp(`^${NODE_TITLE}s? ?#?`, 'u');
const JOINT = /,? and |, ?| ?& ?|(?<range> ?(?:\p{Pd}|\.\.+|…) ?| (?:to|through) |, ?\.\.\.,? ?)/uy;
/** An article is followed by a noun, and the node A by a verb. */
const ARTICLE =
  /^[Aa] (?!(?:is|are|has|have|was|and|to|do|does|did|can|could|will|be|becomes?|wins?|gets?|votes?|crash\w+|fail(?:s|ed)|repl(?:y|ies|ied)|responds?|leads|as|or|in)\b)[\p{L}\d]/u;
const ROLE = /^(?:leader|follower|candidate)$/i;
/** How many letters after the last name still belong to its series. */
const LETTERS_AHEAD = 6;

export function createNameReader(names: readonly string[]): NameReader {
  const readName = (text: string, at: number): { text: string; node: number | string } | undefined => {
    if (ARTICLE.test(text.slice(at))) return undefined;
    for (const pattern of [CANDIDATE, WORD]) {
      pattern.lastIndex = at;
      const [typed] = pattern.exec(text) ?? [];
      const node = typed === undefined ? undefined : findNode(typed, names);
      if (typed !== undefined && node !== undefined) return { text: typed, node };
    }
    return undefined;
  };
  return (text, start) => {
    const first = readName(text, start);
    if (first === undefined) return undefined;
    const nodes = [first.node];
    let end = start + first.text.length;
    for (;;) {
      JOINT.lastIndex = end;
      const joint = JOINT.exec(text);
      const next = joint && readName(text, end + joint[0].length);
      if (!joint || !next) return { text: text.slice(start, end), nodes };
      if (joint.groups?.['range']) nodes.push(...listBetween(nodes.at(-1) ?? 0, next.node, names));
      nodes.push(next.node);
      end += joint[0].length + next.text.length;
    }
  };
}

/** Returns names for further nodes: those that the series of `names` lacks, or else `fallback` with a number. */
export function continueNames(names: readonly string[], count: number, fallback: string): string[] {
  const last =
    names.findLast((name) => /^\D*\d$|^(?:\w+ )?[A-T]$/.test(name)) ?? `${fallback}${names.length}`;
  const isNumbered = names.includes(last) && /\d$/.test(last);
  const series = [isNumbered ? last.replace(/\d$/, '0') : last];
  while (series.length <= names.length + count) series.push(getNextName(series.at(-1) ?? ''));
  return series
    .slice(1)
    .filter((name) => !names.includes(name))
    .slice(0, count);
}

function getNextName(name: string): string {
  return name.replace(/\d+$|\p{L}$/u, (id) =>
    /\d/.test(id) ? String(Number(id) + 1) : String.fromCodePoint((id.codePointAt(0) ?? 0) + 1),
  );
}

function listBetween(
  from: number | string,
  to: number | string,
  names: readonly string[],
): (number | string)[] {
  const [first = '', last] = [from, to].map((node) => (typeof node === 'string' ? node : names[node]));
  const between: (number | string)[] = [];
  for (let name = getNextName(first); name !== last && between.length < 10; name = getNextName(name))
    between.push(findNode(name, names) ?? name);
  return between;
}

/** `Server 2` can refer to `S2`, and `B` to `Node B`. */
function findNode(typed: string, names: readonly string[]): number | string | undefined {
  const toId = (name: string): string => name.replace(TITLE, '').replaceAll(/[()_]/g, '');
  const id = toId(typed);
  const hasTitle = TITLE.test(typed);
  if (id === '' || (!hasTitle && (/^(?:\d+|[a-z])$/.test(typed) || ROLE.test(typed)))) return undefined;
  const exact = names.findIndex((name) => name !== '' && toId(name).toLowerCase() === id.toLowerCase());
  if (exact >= 0) return exact;
  const number = /^\p{L}?(\d+)$/u.exec(id)?.[1];
  const isSameKind = (name: string): boolean =>
    /^\d/.test(id) ? true : TITLE.test(name) && name[0] === id[0];
  const numbered = names.findIndex((name) => number && /\d+$/.exec(name)?.[0] === number && isSameKind(name));
  if (numbered >= 0) return numbered;
  const model = names.findLast((name) => getNamePattern(toId(name)) === getNamePattern(id));
  if (model === undefined || getNamePattern(id) === 'word') return undefined;
  const distance = (id.codePointAt(0) ?? 0) - (toId(model).codePointAt(0) ?? 0);
  return Math.abs(distance) <= LETTERS_AHEAD ? `${TITLE.exec(model)?.[0] ?? ''}${id}` : undefined;
}
