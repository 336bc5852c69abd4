/** Finds the text that a validation error refers to. */
import { isAlias, isMap, isNode, isScalar, isSeq, visit, type Document, type Node } from 'yaml';
import type { FieldFlaw, Flaw } from './flaw.ts';

export interface TextRange {
  readonly from: number;
  readonly to: number;
}

/** A flaw and the text that its suggestion replaces. */
export interface LocatedFlaw extends TextRange {
  readonly flaw: Flaw;
}

/** Returns the range of the wrong word, or else of the field, or else of its nearest existing parent. */
export function locateFlaw(
  document: Document,
  text: string,
  { path, word, isKey }: Omit<FieldFlaw, 'message'>,
): TextRange {
  let node: unknown = document.contents;
  let key: unknown;
  for (const part of path) {
    const parent = isAlias(node) ? node.resolve(document) : node;
    const pair = isMap(parent)
      ? parent.items.find((item) => isScalar(item.key) && String(item.key.value) === String(part))
      : undefined;
    const item = isSeq(parent) ? parent.items[Number(part)] : undefined;
    if (pair === undefined && item === undefined) break;
    [key, node] = pair === undefined ? [undefined, item] : [pair.key, pair.value];
  }
  const searched = isKey === true ? key : isAlias(node) ? node.resolve(document) : node;
  const found = word !== undefined && isNode(searched) ? findWord(searched, text, word) : undefined;
  if (found !== undefined) return found;
  const value = getFirstLine(node, text);
  const isBlock = (isMap(node) || isSeq(node)) && node.flow !== true;
  return key !== undefined && (isKey === true || isBlock || value.from === value.to)
    ? getFirstLine(key, text)
    : value;
}

/** Returns the first place where `word` is a whole word of a value. */
function findWord(node: Node, text: string, word: string): TextRange | undefined {
  if (word === '') return undefined;
  let found: TextRange | undefined;
  visit(node, {
    Scalar(role, { range }) {
      if (role === 'key' || !range) return undefined;
      const source = text.slice(range[0], range[1]);
      for (let at = source.indexOf(word); at >= 0; at = source.indexOf(word, at + word.length)) {
        if (/[\w$-]/.test(source.charAt(at - 1) + source.charAt(at + word.length))) continue;
        found = { from: range[0] + at, to: range[0] + at + word.length };
        return visit.BREAK;
      }
      return undefined;
    },
  });
  return found;
}

function getFirstLine(node: unknown, text: string): TextRange {
  const [from, to] = (isNode(node) && node.range) || [0, 0];
  return clipToLine(text, from, to);
}

/** Ends a range at its first line break, so that a mark never covers a whole block. */
export function clipToLine(text: string, from: number, to = text.length): TextRange {
  const [line = ''] = text.slice(from, to).split('\n', 1);
  return { from, to: from + line.trimEnd().length };
}
