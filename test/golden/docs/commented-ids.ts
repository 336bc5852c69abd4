/** Reads the doc comments on the members of a union or an array of ids, which the compiler does not attach to a type. */

export interface DocumentedValue {
  readonly ids: readonly string[];
  readonly doc: string;
}

const COMMENTED_ID = /\/\*\*((?:(?!\*\/)[^])*)\*\/\s*\|?\s*'([\w-]+)'/g;

export function readCommentedIds(source: string): DocumentedValue[] {
  return [...source.matchAll(COMMENTED_ID)].map(([, doc = '', id = '']) => ({
    ids: [id],
    doc: doc.replaceAll(/^\s*\* /gm, '').trim(),
  }));
}
