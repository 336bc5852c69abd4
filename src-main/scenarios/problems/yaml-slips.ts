/** Explains common slips in YAML syntax. A repair is suggested only if the parser then gets further. */
import { isMap, isScalar, isSeq, parseDocument, visit, type Document, type YAMLError } from 'yaml';
import { pluralizePlain } from '../../text/words.ts';
import { clipToLine, type LocatedFlaw } from './locate-flaw.ts';

/** A line without its indentation and its comment. */
interface Line {
  readonly from: number;
  readonly to: number;
  readonly indent: number;
  readonly content: string;
}

const NEEDS_SPACE = 'a colon needs a space after it';
const NEEDS_COMMA = 'a comma is missing';
/** Longer lines get no repair, which bounds the time for the patterns below. */
const LINE_CHARS_MAX = 500;
/** Each candidate for an indentation parses the whole file again. */
const INDENTS_MAX = 5;

const REPAIRS: readonly (readonly [message: string, repair: (content: string) => string])[] = [
  ['a dash needs a space after it', (line) => line.replace(/^-(?=[a-z{])/i, '- ')],
  [NEEDS_SPACE, (line) => line.replace(/(?<=(?:^|^- |[{,] ?)\w+):(?=\S)/g, ': ')],
  [NEEDS_COMMA, (line) => line.replace(/(?<=[{[].*[^\s,:{[])(?= +[\w$]+: )|(?<=[}\]])(?= *[{[])/g, ',')],
  [
    'several fields on one line need braces',
    (line) => line.replace(/^(- |\w+: (?=\w+: ))(\w+: .*, \w+: .*)$/, '$1{ $2 }'),
  ],
  [
    'a field inside another field needs braces',
    (line) =>
      line.replace(/^((?:- )?(?:cluster|workload|partition|options|let|get|add): )([\w$]+: .*)$/, '$1{ $2 }'),
  ],
  [
    'a colon is missing after the name of the field',
    (line) => line.replace(/^(- )?\w+(?=$| [^:]*$| [{[])/, '$&:'),
  ],
  ['this line has a closing bracket that was never opened', (line) => line.replace(/ *[}\]]$/, '')],
];

/** Explains a syntax error that comes from tabs, a repeated field or the punctuation of one line. */
export function explainSyntaxError(
  document: Document,
  text: string,
  error: YAMLError,
): LocatedFlaw | undefined {
  const [offset] = error.pos;
  if (error.code === 'DUPLICATE_KEY') {
    const [name = ''] = text.slice(offset).split(/[:\n]/, 1);
    const message = `the field ${name} appears twice; merge the two, or start a new list item with a dash`;
    return { from: offset, to: offset + name.length, flaw: { message } };
  }
  const near = listLinesNear(listLines(text), offset);
  const tabbed = near.find(({ from, indent }) => text.slice(from - indent, from).includes('\t'));
  if (tabbed) return { ...tabbed, flaw: { message: 'this line is indented with a tab; use spaces instead' } };
  const unclosed = findUnclosed(document, text, offset);
  if (unclosed) return unclosed;
  for (const line of near)
    for (const [message, repair] of REPAIRS) {
      const suggestion = repair(line.content);
      if (suggestion !== line.content && parseRepaired(text, line, suggestion, offset))
        return { ...line, flaw: { message, suggestion } };
    }
  return undefined;
}

/**
 * Explains a syntax error that another indentation of one line, or a dash, would remove.
 *
 * @param isValid Tests a repaired document. Several indentations can be valid YAML, with different meanings.
 */
export function explainIndentation(
  text: string,
  error: YAMLError,
  isValid: (document: Document) => boolean,
): LocatedFlaw | undefined {
  const [offset] = error.pos;
  const lines = listLines(text);
  const near = listLinesNear(lines, offset);
  let suspect: Line | undefined;
  for (const line of near) {
    const at = lines.indexOf(line);
    const around = [...lines.slice(at + 1, at + 2), ...lines.slice(0, at).reverse()];
    const indents = new Set(around.flatMap(({ indent }) => [indent, indent + 2]));
    indents.delete(line.indent);
    for (const indent of [...indents].slice(0, INDENTS_MAX)) {
      const repaired = parseRepaired(
        text,
        { ...line, from: line.from - line.indent },
        ' '.repeat(indent) + line.content,
        offset,
      );
      if (repaired === undefined) continue;
      suspect ??= line;
      const message = `this line is indented by ${pluralizePlain(line.indent, 'space')}, but needs ${indent}`;
      if (isValid(repaired)) return { ...line, flaw: { message } };
    }
    const suggestion = `- ${line.content}`;
    const dashed = parseRepaired(text, line, suggestion, offset);
    if (dashed && isValid(dashed))
      return { ...line, flaw: { message: 'a list item needs a dash', suggestion } };
  }
  if (error.code === 'BAD_INDENT') suspect ??= near[0];
  const message =
    'the indentation is wrong in or near this line; line up the dashes of a list, and the fields of an item';
  return suspect && { ...suspect, flaw: { message } };
}

/** Finds `{ nodes:5 }` or `[n1 n2]` at or beside `path`. Both are valid YAML, but are read as a single word. */
export function findJoinedWords(document: Document, path: readonly PropertyKey[]): LocatedFlaw | undefined {
  const [parent, node] = [document.getIn(path.slice(0, -1), true), document.getIn(path, true)];
  const keys = [parent, node].flatMap((one) =>
    isMap(one) ? one.items.filter(({ value }) => value === null).map(({ key }) => key) : [],
  );
  const repair = (scalar: unknown, pattern: RegExp, insert: string, message: string): LocatedFlaw[] => {
    if (!isScalar(scalar) || scalar.type !== 'PLAIN' || !scalar.range) return [];
    const suggestion = String(scalar.value).replace(pattern, insert);
    const [from, to] = scalar.range;
    return suggestion === String(scalar.value) ? [] : [{ from, to, flaw: { message, suggestion } }];
  };
  return [
    ...keys.flatMap((key) => repair(key, /^([\w$]+):(?=\S)/, '$1: ', NEEDS_SPACE)),
    ...(isSeq(parent) && parent.flow ? repair(node, /\b(n\d+) (?=n\d)/g, '$1, ', NEEDS_COMMA) : []),
  ][0];
}

/** Finds the innermost bracket or quote that opens before the error and is not closed. */
function findUnclosed(document: Document, text: string, offset: number): LocatedFlaw | undefined {
  let found: LocatedFlaw | undefined;
  visit(document, {
    Value(_, node) {
      const [from = 0, to = 0] = node.range ?? [];
      const opening = text.charAt(from);
      const closing = { '{': '}', '[': ']', '"': '"', "'": "'" }[opening];
      if (closing === undefined || from > offset || !(isScalar(node) || node.flow)) return;
      // In `{ a: { b: 1 }`, the last bracket belongs to the inner mapping.
      const last = isMap(node) ? node.items.at(-1)?.value : isSeq(node) ? node.items.at(-1) : undefined;
      const innerEnd = (isMap(last) || isSeq(last) ? last.range?.[1] : undefined) ?? from + 1;
      if (text.slice(innerEnd, to).endsWith(closing)) return;
      const message = isScalar(node)
        ? `this quote is not closed; add ${closing} at the end of the text`
        : `this ${opening} is not closed; add ${closing} after its last value, and indent any further lines inside it`;
      found = { ...clipToLine(text, from), flaw: { message } };
    },
  });
  return found;
}

function listLines(text: string): Line[] {
  return [...text.matchAll(/^([ \t]*)([^\s#].*)/gm)].map(({ 1: spaces = '', 2: rest = '', index }) => {
    const content = rest.replace(/ #.*/, '').trimEnd();
    const from = index + spaces.length;
    return { from, to: from + content.length, indent: spaces.length, content };
  });
}

/** The parser may report an error one line before or after its cause. */
function listLinesNear(lines: readonly Line[], offset: number): Line[] {
  const at = lines.findLastIndex(({ from, indent }) => from - indent <= offset);
  return [at, at + 1, at - 1]
    .flatMap((one) => lines[one] ?? [])
    .filter(({ content }) => content.length <= LINE_CHARS_MAX);
}

/** Returns the document with the line replaced, unless an error remains up to that line or the line of `offset`. */
function parseRepaired(
  text: string,
  { from, to }: Line,
  content: string,
  offset: number,
): Document | undefined {
  const document = parseDocument(text.slice(0, from) + content + text.slice(to), {
    prettyErrors: false,
    logLevel: 'error',
  });
  const end = clipToLine(text, Math.max(offset, to)).to + content.length - (to - from);
  const isFurther = ({ pos, code }: YAMLError): boolean => pos[0] > end && code !== 'BAD_INDENT';
  return document.errors.every(isFurther) ? document : undefined;
}
