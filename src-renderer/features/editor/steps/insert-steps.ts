/** Computes the edit that adds steps to a file. It only inserts, so comments and layout stay as they are. */
import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  type Document,
  type YAMLSeq,
} from 'yaml';
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import type { TextEdit } from '../text-edit.ts';

/** The paths of the lists of steps. `#` stands for a position in a list. */
const STEP_LIST = /(^|\.)(steps|parallel\.#)$/;
const INDENT = 2;

/**
 * Inserts after the step at the caret, or else at the end of the main list, but never after `end: run`.
 *
 * @param steps One line of flow-style YAML for each step.
 * @returns The edit, or the reason why there is no place for the steps.
 */
export function insertSteps(
  kind: DocumentKind,
  text: string,
  caret: number,
  steps: readonly string[],
): TextEdit | string {
  const document = parseDocument(text);
  if (document.errors.length > 0) return 'Fix the error in the YAML first.';
  const atCaret = findListAtCaret(document, text, caret);
  if (atCaret !== undefined) {
    const last = atCaret.items.findLastIndex(
      (item) => (atCaret.flow ? getStart(item) : findDashLine(text, item)) <= caret,
    );
    return insertIntoList(text, atCaret, last < 0 ? Infinity : last + 1, steps);
  }
  const path =
    kind === 'experiment' ? [document.hasIn(['with', 'steps']) ? 'with' : 'scenario', 'steps'] : ['steps'];
  const list = document.getIn(path, true);
  if (isSeq(list)) return insertIntoList(text, list, Infinity, steps);
  return createList(text, document.contents, path, steps);
}

/** Returns the innermost list of steps at the caret. A block list includes the line of its key. */
function findListAtCaret(document: Document, text: string, caret: number): YAMLSeq | undefined {
  let found: YAMLSeq | undefined;
  visit(document, {
    Seq(_, list, parents) {
      const path = parents
        .flatMap((node) => (isPair(node) ? String(node.key) : isSeq(node) ? '#' : []))
        .join('.');
      if (!STEP_LIST.test(path) || path === 'grid.steps') return;
      const parent = parents.at(-1);
      const start = getStart(isPair(parent) ? parent.key : list);
      const [from, to] = list.flow
        ? [start, getEnd(list)]
        : [findLineStart(text, start), findLastLineEnd(text, list)];
      if (from <= caret && caret <= to) found = list;
    },
  });
  return found;
}

function insertIntoList(text: string, list: YAMLSeq, wanted: number, steps: readonly string[]): TextEdit {
  const { items } = list;
  const last = items.at(-1);
  const previous = items[Math.min(wanted, items.length - (isMap(last) && last.has('end') ? 1 : 0)) - 1];
  if (list.flow) {
    if (previous !== undefined) return insertAt(getEnd(previous), `, ${steps.join(', ')}`);
    return insertAt(getStart(list) + 1, steps.join(', ') + (items.length > 0 ? ', ' : ''));
  }
  const newLine = startLine(getColumn(text, list));
  if (previous === undefined)
    return insertAt(getStart(list), steps.map((step) => `- ${step}${newLine}`).join(''));
  const lines = steps.map((step) => `${newLine}- ${step}`).join('');
  // An item that is only a dash takes the first step.
  if (isEmpty(previous)) return fillEmpty(text, previous, lines.slice(`${newLine}- `.length));
  return insertAt(findLastLineEnd(text, previous), lines);
}

/** Adds the list at `path` below `mapping`, with the fields that are missing on the way. */
function createList(
  text: string,
  mapping: unknown,
  path: readonly string[],
  steps: readonly string[],
): TextEdit | string {
  if (mapping === null) return insertAt(text.length, formatBlock(path, steps, 0).slice(text === '' ? 1 : 0));
  if (!isMap(mapping)) return 'Fix the error in the YAML first.';
  const [name, ...inner] = path;
  const pair = mapping.items.find(({ key }) => String(key) === name);
  const column = getColumn(text, mapping);
  if (pair === undefined)
    return mapping.flow
      ? insertAt(getStart(mapping) + 1, ` ${name}: ${formatFlow(inner, steps)},`)
      : insertAt(findLastLineEnd(text, mapping), formatBlock(path, steps, column));
  if (isEmpty(pair.value))
    return mapping.flow
      ? fillEmpty(text, pair.value, formatFlow(inner, steps))
      : insertAt(findLastLineEnd(text, pair.key), formatBlock(inner, steps, column + INDENT));
  if (inner.length > 0 && isMap(pair.value)) return createList(text, pair.value, inner, steps);
  return name === 'scenario'
    ? 'To add steps, replace the name after "scenario" with a cluster and its steps.'
    : `"${name}" must be a ${inner.length > 0 ? 'mapping' : 'list'} before you can add a step.`;
}

function formatBlock(path: readonly string[], steps: readonly string[], column: number): string {
  const keys = path.map((name, depth) => `${startLine(column + depth * INDENT)}${name}:`);
  return [...keys, ...steps.map((step) => `${startLine(column + path.length * INDENT)}- ${step}`)].join('');
}

function formatFlow(path: readonly string[], steps: readonly string[]): string {
  return path.reduceRight((value, name) => `{ ${name}: ${value} }`, `[${steps.join(', ')}]`);
}

function fillEmpty(text: string, node: unknown, value: string): TextEdit {
  const at = getStart(node);
  return insertAt(at, `${text[at - 1] === ' ' ? '' : ' '}${value}${text[at] === '#' ? ' ' : ''}`);
}

const insertAt = (at: number, insert: string): TextEdit => ({ from: at, to: at, insert });
const startLine = (column: number): string => `\n${' '.repeat(column)}`;
const getStart = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);
const isEmpty = (node: unknown): boolean => isScalar(node) && getStart(node) === getEnd(node);
const findLineStart = (text: string, at: number): number => text.slice(0, at).lastIndexOf('\n') + 1;
const findDashLine = (text: string, item: unknown): number =>
  findLineStart(text, text.lastIndexOf('-', getStart(item) - 1));
const getColumn = (text: string, node: unknown): number =>
  getStart(node) - findLineStart(text, getStart(node));

/** Returns the end of the last value in a node. The range of a block can include the comments after it. */
function getEnd(node: unknown): number {
  if (isPair(node)) return getEnd(node.value ?? node.key);
  if (isCollection(node) && !node.flow) return getEnd(node.items.at(-1));
  return isNode(node) ? (node.range?.[1] ?? 0) : 0;
}

function findLastLineEnd(text: string, node: unknown): number {
  return `${text}\n`.indexOf('\n', getEnd(node) - 1);
}
