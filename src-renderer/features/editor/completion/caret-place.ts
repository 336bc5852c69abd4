/** Finds what is being typed at the caret of a YAML text, which is usually not valid yet. */
import { isMap, isPair, isSeq, parseDocument, visit } from 'yaml';

export type FieldPath = readonly (string | number)[];

export interface CaretPlace {
  /** The path of the value at the caret or, for a key, of its mapping. */
  readonly path: FieldPath;
  /** A word that starts a list item or an indented line can still become `either` a key or a value. */
  readonly role: 'key' | 'value' | 'either';
  /** The part of the key or value that is before the caret. */
  readonly typed: string;
}

/** A private-use character, which makes the parser create a scalar even where nothing has been typed. */
const MARK = '\ue000';

/** Returns undefined in a comment, and in text that spans several lines. */
export function findCaretPlace(textBefore: string): CaretPlace | undefined {
  let place: CaretPlace | undefined;
  visit(parseDocument(textBefore + MARK), {
    Scalar(position, node, parents) {
      if (node.range?.[1] !== textBefore.length + MARK.length) return;
      const [start] = node.range;
      const typed = textBefore.slice(start).replace(/^["']/, '');
      if (typed.includes('\n')) return;
      const path = parents.flatMap((parent, at): FieldPath => {
        const child = parents[at + 1] ?? node;
        if (isSeq(parent)) return [parent.items.indexOf(child)];
        return isMap(parent) && isPair(child) && child.key !== node ? [String(child.key)] : [];
      });
      const lineBefore = textBefore.slice(textBefore.lastIndexOf('\n') + 1, start);
      const role = position === 'key' ? 'key' : /^[ -]*$/.test(lineBefore) ? 'either' : 'value';
      place = { path, role, typed };
    },
  });
  return place;
}
