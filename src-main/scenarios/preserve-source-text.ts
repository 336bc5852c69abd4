/** Preserves the literal text of scalars that YAML would convert, such as `007` to 7 or `1.0` to 1. */
import { isAlias, isMap, isPair, isScalar, Scalar, visit, type Document, type Pair } from 'yaml';
import { isClientKeyOrValueField } from './language/calls.ts';

/**
 * A YAML scalar whose parsed value differs from its source text, such as `007` (parsed as 7). It holds both,
 * so that the consumer can choose the number or the text.
 */
export class ScalarWithSource {
  readonly value: unknown;
  readonly text: string;

  constructor(value: unknown, text: string) {
    this.value = value;
    this.text = text;
  }
}

/**
 * Undoes YAML's type conversion where the literal text matters. The keys and values of client calls (such as
 * `put`) become strings again, so `007` stays `007`. In an experiment's parameter grid, converted values are
 * wrapped in {@link ScalarWithSource}.
 *
 * @returns The document's text with those keys and values quoted, so that every version of Quorum Lab parses
 *   it the same way.
 */
export function preserveSourceText(document: Document, text: string): string {
  const quoted: { readonly from: number; readonly to: number; readonly text: string }[] = [];
  // A YAML alias can share one number between a client call and another field. Only the call should treat it
  // as a string.
  visit(document, {
    Alias(_, alias, path) {
      const shared = alias.resolve(document);
      if (!isScalar(shared) || !isChanged(shared) || isClientKeyOrValueField(listFieldNames(path))) return;
      const { range } = alias;
      const own = new Scalar(shared.value);
      own.source = shared.source;
      if (range) {
        own.range = range;
        quoted.push({ from: range[0], to: range[1], text: shared.source });
      }
      return own;
    },
  });
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !isMap(value)) return;
      for (const field of value.items) {
        const typed = isClientKeyOrValueField([key.value, nameOf(field)])
          ? typedIn(document, field)
          : undefined;
        if (typed === undefined) continue;
        const { range } = field.value as Scalar;
        field.value = typed;
        if (range) quoted.push({ from: range[0], to: range[1], text: JSON.stringify(typed.value) });
      }
    },
  });
  const grid = isMap(document.contents) ? document.contents.get('grid', true) : undefined;
  if (isMap(grid))
    visit(grid, {
      Scalar(at, scalar, path) {
        // A whole client call has been handled above, and its null must stay null.
        if (!isChanged(scalar) || isClientKeyOrValueField(listFieldNames(path))) return;
        scalar.value = at === 'key' ? scalar.source : new ScalarWithSource(scalar.value, scalar.source);
      },
    });
  return quoted
    .sort((one, other) => other.from - one.from)
    .reduce((all, { from, to, text: typed }) => all.slice(0, from) + typed + all.slice(to), text);
}

function listFieldNames(path: readonly unknown[]): unknown[] {
  return path.flatMap((node) => (isPair(node) && isScalar(node.key) ? [node.key.value] : []));
}

function nameOf({ key }: Pair): unknown {
  return isScalar(key) ? key.value : undefined;
}

function typedIn(document: Document, { key, value }: Pair): Scalar<string> | undefined {
  const scalar = isAlias(value) ? value.resolve(document) : value;
  if (!isScalar(scalar) || !isChanged(scalar)) return undefined;
  // Keep a null value as null: it either means "no value" or is rejected by the schema.
  if (scalar.value === null && (key as Scalar).value !== 'key') return undefined;
  const typed = new Scalar(scalar.source);
  typed.range = (value as Scalar).range ?? null;
  if (scalar === value && scalar.anchor !== undefined) typed.anchor = scalar.anchor;
  return typed;
}

function isChanged(scalar: Scalar): scalar is Scalar & { source: string } {
  const { source, value } = scalar;
  if (typeof value === 'string' || source === undefined || source === '') return false;
  return value === null || String(value) !== source;
}
