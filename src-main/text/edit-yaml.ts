/** Changes values in YAML text. Every comment stays, and so does the layout of all other values. */
import {
  Document,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  Lexer,
  CST,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';

export type YamlPath = readonly (string | number)[];

/** Sets a value, and creates its parents. The index after a list's last item appends, and undefined deletes. */
export interface YamlEdit {
  readonly path: YamlPath;
  readonly value: unknown;
}

type Collection = YAMLMap | YAMLSeq;
type Fields = Record<string | number, unknown>;

/** The lexer emits these markers, which are not part of the text. */
const MARKERS: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];

/** Applies the edits in order. Throws if an edit would change another value, as it can through an alias. */
export function editYaml(text: string, edits: readonly YamlEdit[]): string {
  let wanted: unknown = parseDocument(text).toJS();
  for (const { path, value } of edits) wanted = withValue(wanted, path, value);
  const edited = edits.reduce(applyEdit, text);
  if (!hasValue(edited, wanted))
    throw new Error(
      'This part of the file uses an alias or an unusual layout, so it can be changed only in the file.',
    );
  return edited;
}

function hasValue(text: string, wanted: unknown): boolean {
  const document = parseDocument(text);
  try {
    return document.errors.length === 0 && listChanges([], document.toJS(), wanted).length === 0;
  } catch {
    // An alias has lost its anchor.
    return false;
  }
}

/** Returns a copy of plain data with one edit applied. */
function withValue(data: unknown, [key, ...rest]: YamlPath, value: unknown): unknown {
  if (key === undefined) return value;
  if (data === undefined && value === undefined) return undefined;
  const inner = withValue((data as Fields | undefined)?.[key], rest, value);
  if (typeof key === 'string') return { ...(data as Fields | undefined), [key]: inner };
  return ((data ?? []) as unknown[]).toSpliced(key, 1, ...(inner === undefined ? [] : [inner]));
}

/** Returns the smallest edits that turn one value into another. */
function listChanges(path: YamlPath, before: unknown, after: unknown): YamlEdit[] {
  if (Array.isArray(before) && Array.isArray(after))
    return [
      ...after.flatMap((item, at) => listChanges([...path, at], before[at], item)),
      ...before.slice(after.length).map(() => ({ path: [...path, after.length], value: undefined })),
    ];
  if (isFields(before) && isFields(after))
    return Object.keys({ ...after, ...before }).flatMap((key) =>
      listChanges([...path, key], before[key], after[key]),
    );
  return Object.is(before, after) ? [] : [{ path, value: after }];
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function applyEdit(text: string, { path, value }: YamlEdit): string {
  const document = parseDocument(text, { keepSourceTokens: true });
  const parent: unknown = document.getIn(path.slice(0, -1), true);
  const key = path.at(-1) ?? '';
  if (parent === undefined && value !== undefined)
    return applyEdit(text, { path: path.slice(0, -1), value: withValue(undefined, [key], value) });
  if (!isCollection(parent)) return text;
  const node: unknown = parent.get(key, true);
  if (!isNode(node))
    return value === undefined ? text : append(text, parent, withValue(undefined, [key], value));
  if (value === undefined)
    return remove(
      text,
      parent,
      parent.items.findIndex((item) => (isPair(item) ? item.value : item) === node),
    );
  const changes = listChanges(path, node.toJS(document), value);
  if (changes[0]?.path !== path) return changes.reduce(applyEdit, text);
  return replace(text, node, value, parent.flow === true);
}

function replace(text: string, node: unknown, value: unknown, isInFlow: boolean): string {
  // A list may have the indentation of its key, which no other value may.
  const indent = isSeq(node) && node.flow !== true ? '  ' : '';
  return splice(text, getStart(node), getEnd(text, node), indent + formatItem([value], isInFlow, true));
}

/** @param single A list or mapping with the one item to add. */
function append(text: string, parent: Collection, single: unknown): string {
  const last = parent.items.at(-1);
  if (parent.flow === true) {
    const at = last === undefined ? getStart(parent) + 1 : getEnd(text, last);
    return splice(text, at, at, (last === undefined ? '' : ', ') + formatItem(single, true, true));
  }
  const indent = ' '.repeat(getStart(parent) - getLineStart(text, getStart(parent)));
  const at = getLineEnd(text, getEnd(text, last));
  return splice(text, at, at, `\n${formatItem(single, false, false)}`.replaceAll('\n', `\n${indent}`));
}

function remove(text: string, parent: Collection, index: number): string {
  const { items, srcToken } = parent;
  if (items.length === 1) return replace(text, parent, isMap(parent) ? {} : [], true);
  const getItemStart = (at: number): number => {
    const tokens = srcToken?.type === 'block-seq' ? srcToken.items[at]?.start : [];
    return tokens?.find(({ type }) => type === 'seq-item-ind')?.offset ?? getStart(items[at]);
  };
  const [from, to] = [getItemStart(index), getEnd(text, items[index])];
  const lineStart = getLineStart(text, from);
  if (parent.flow !== true && text.slice(lineStart, from).trim() === '')
    return splice(text, lineStart, getLineEnd(text, to) + 1, '');
  return index === 0
    ? splice(text, from, getItemStart(1), '')
    : splice(text, getEnd(text, items[index - 1]), to, '');
}

/** Formats the only item of a list or mapping. An inline item has one line and no dash. */
function formatItem(single: unknown, isInFlow: boolean, isInline: boolean): string {
  const document = new Document(single, { aliasDuplicateObjects: false });
  visit(document, {
    Scalar(_, node) {
      if (/\p{Cc}/u.test(String(node.value))) node.type = 'QUOTE_DOUBLE';
    },
    Collection(_, node) {
      const hasRows = node.items.some(
        (item) => isPair(item) && isSeq(item.value) && item.value.items.some(isMap),
      );
      if (node === document.contents) node.flow = isInFlow;
      else node.flow = isInline || (isMap(node) ? !hasRows : node.items.every(isScalar));
    },
  });
  const text = document.toString({ lineWidth: 0, blockQuote: false, doubleQuotedAsJSON: true }).slice(0, -1);
  if (isInFlow) return text.slice('[ '.length, -' ]'.length);
  return isInline ? text.slice('- '.length) : text;
}

/** Replaces a range. The comments in it move above its first line. */
function splice(text: string, from: number, to: number, insert: string): string {
  const lineStart = getLineStart(text, from);
  // Without indentation, a comment cannot become part of a block of text above it.
  const comments = listComments(text, from, to).map((comment) => `${comment}\n`);
  return text.slice(0, lineStart) + comments.join('') + text.slice(lineStart, from) + insert + text.slice(to);
}

function listComments(text: string, from: number, to: number): string[] {
  const comments: string[] = [];
  let offset = 0;
  for (const token of new Lexer().lex(text.slice(0, to))) {
    if (offset >= from && token.startsWith('#')) comments.push(token);
    if (!MARKERS.includes(token)) offset += token.length;
  }
  return comments;
}

function getStart(item: unknown): number {
  const node = isPair(item) ? item.key : item;
  return (isNode(node) ? node.range?.[0] : undefined) ?? 0;
}

/** Returns the offset after the last character of a value. The range of a block also covers what follows it. */
function getEnd(text: string, item: unknown): number {
  if (isPair(item)) return getEnd(text, item.value ?? item.key);
  if (isCollection(item) && item.flow !== true) return getEnd(text, item.items.at(-1));
  let end = (isNode(item) ? item.range?.[1] : undefined) ?? 0;
  while (/[ \r\n]/.test(text.charAt(end - 1))) end--;
  return end;
}

function getLineStart(text: string, offset: number): number {
  return text.slice(0, offset).lastIndexOf('\n') + 1;
}

function getLineEnd(text: string, offset: number): number {
  return `${text}\n`.indexOf('\n', offset);
}
