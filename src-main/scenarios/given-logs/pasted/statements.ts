/** Cuts lines into statements, so that each has at most one sentence or the data of one node. */
import type { Line } from './lines.ts';
import { getNamePattern, HEADING, ROLE_NAME, SHORT_NAME, VARIABLE } from './words.ts';

/** Brackets, quotations and comments are never cut. A quoted key of JSON is a name. */
const ENCLOSED = /\([^()]*\)|\[[^[\]]*\]|(?<![\p{L}\d])"[^":]*"(?!\s*:)|“[^“”]*”|\s(?:#(?!\d)|\/\/).*/gu;
const SENTENCE_END = new RegExp(
  String.raw`(?<=[.?!])(?<!^\W{0,9}(?:\w|\d\d|[ivx]{2,3})\.|\b(?:e\.g|i\.e|[Ff]ig|vs|[Nn]o)\.) +(?=\p{L}\p{Ll}|${SHORT_NAME}(?: ?[:=(,'’]| \p{L}\p{Ll})|\(?[a-z]\) )`,
  'gu',
);
const TRAILING_SENTENCE = new RegExp(
  String.raw`(?<=[\d)\]>]|none|empty)[,;]? +(?:[-–—/]+ +)?(?=(?:[Ww]h(?:o|ich|at)|[Cc]an|[Cc]ould|[Ii]s (?:this|it|that))\b[^?]*\?|(?<=[,;] )${SHORT_NAME} (?:is|crashed)\b)`,
  'gu',
);
const SEPARATED = String.raw`(?<=^\W{0,9}|(?:[;,/|]| and) {0,9})`;
/** A name with a sign after it, and the role or the other names before it. */
const SIGNED_LABEL = new RegExp(
  String.raw`(?<![\p{L}\d_])(?:${SEPARATED}(?:[Ll]eader|[Ff]ollower|[Cc]andidate) |(?<=^|; ?)(?:${SHORT_NAME}(?:, ?| and )){1,8})?"?(?<name>${SHORT_NAME}|\p{Lu}\p{Ll}+|leader|follower|[a-z])"?(?: ?\(_*\))? ?(?<sign>:(?=[\s([<{])|(?<=[;,/] ?\w{1,3}|^\w{1,3}):|=(?= ?(?:[([<{\d?]|none|nothing|empty|nil|null|unknown|[⊥∅-])))`,
  'gu',
);
/** Without a sign, only a verb or a bracket shows that the data of a node follows. */
const PLAIN_LABEL = new RegExp(
  String.raw`(?:${SEPARATED}|(?<=: ))(?:(?<=^|[;:] ?)(?:${SHORT_NAME}(?:, ?| and )){1,8})?(?<name>${SHORT_NAME})(?<sign>)(?= (?:has|have|holds|accepted|promised|[([])|['’]s |(?<=(?:^|[;/] ?)\w{1,3}) \d)`,
  'gu',
);
const FIELD = /^(?:promis|accepted|value|ballot|round|term|log$|index|status|[nvb]$)/i;

export function splitStatements(lines: readonly Line[]): Line[] {
  return lines.flatMap(({ number, text }) =>
    cut(text, [...mask(text).matchAll(SENTENCE_END)])
      .flatMap(splitNodes)
      .map((part) => ({ number, text: part })),
  );
}

/** One line can hold several nodes, as in `A: 1 1; B: 1`, with a sentence before or after them. */
function splitNodes(text: string): string[] {
  const masked = mask(text);
  const [signed = [], plain = []] = [SIGNED_LABEL, PLAIN_LABEL].map((label) => findSeries(masked, label));
  const labels = signed.length > 0 ? signed : plain;
  const [first] = labels;
  if (first === undefined) return [text];
  const hasOpening = labels.length > 1 && /\p{L}{2}/u.test(text.slice(0, first.index));
  const ending = [...masked.matchAll(TRAILING_SENTENCE)].filter(({ index }) => index > first.index);
  const starts = labels.slice(hasOpening ? 0 : 1).map(({ index }) => ({ index, 0: '' }));
  return cut(
    text,
    [...starts, ...(labels.length > 1 || first.index === 0 ? ending : [])].sort((a, b) => a.index - b.index),
  ).map((part, at, { length }) =>
    at < length - 1 ? part.replace(/(?<![\s,;/|])[\s,;/|]*(?:\band\s*)?$/, '') : part,
  );
}

/** Returns the labels that are written like the first one. */
function findSeries(masked: string, label: RegExp): RegExpExecArray[] {
  const labels = [...masked.matchAll(label)].filter(({ groups: { name = '' } = {} }) =>
    /^(?:[QNVB]\d*|[nv]\d+|b)$/.test(name) ? true : ![HEADING, VARIABLE, FIELD].some((one) => one.test(name)),
  );
  const getName = (match: RegExpExecArray | undefined): string => match?.groups?.['name'] ?? '';
  const model =
    labels.find((one) => !ROLE_NAME.test(getName(one)) && !/^Q\d$/.test(getName(one))) ?? labels[0];
  // Variables, such as the x of `x=5`, are lower-case letters too.
  if (/^[b-z]$/.test(getName(model))) return [];
  const getStyle = (match: RegExpExecArray | undefined): string =>
    `${getNamePattern(getName(match))} ${/^[a-z]$/.test(getName(match))} ${match?.groups?.['sign']}`;
  return labels.filter((one) => ROLE_NAME.test(getName(one)) || getStyle(one) === getStyle(model));
}

/** Hides the enclosed parts, and keeps every position. */
function mask(text: string): string {
  return text.replaceAll(ENCLOSED, (part) => `${part[0]}${'_'.repeat(part.length - 2)}${part.at(-1)}`);
}

function cut(text: string, gaps: readonly { readonly index: number; readonly 0: string }[]): string[] {
  const starts = [0, ...gaps.map((gap) => gap.index + gap[0].length)];
  return starts.map((start, at) => text.slice(start, gaps[at]?.index)).filter((part) => part.trim() !== '');
}
