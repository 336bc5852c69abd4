/** Lists the keys and values that fit at a place, from the schema and from the names that the file defines. */
import { isMap, isPair, isScalar, visit, type Document } from 'yaml';
import type { CaretPlace } from './caret-place.ts';
import type { JsonSchema } from './json-schema.ts';

/** Returns the keys that the mapping does not have yet, from the forms that fit its other keys. */
export function listKeys(forms: readonly JsonSchema[], document: Document, { path }: CaretPlace): string[] {
  const mapping = document.getIn(path, true);
  const present = isMap(mapping)
    ? mapping.items.map(({ key, value }) => [String(key), String(value)] as const)
    : [];
  const fitting = forms.filter(({ properties }) =>
    present.every(
      ([key, value]) => properties?.[key] !== undefined && String(properties[key].const ?? value) === value,
    ),
  );
  return (fitting.length > 0 ? fitting : forms)
    .flatMap(({ properties = {}, propertyNames = {} }) => [
      ...Object.keys(properties),
      ...listWords(propertyNames, document),
    ])
    .filter((key) => !present.some(([other]) => other === key));
}

/** For each field that refers to a name, the places where such names are defined. */
const DEFINITIONS: readonly (readonly [reference: RegExp, definition: RegExp])[] = [
  [/\.heal$|expect\..*\.during$/, /(steps|parallel|solution|further|do)\.as$/],
  [/\.(offer|did)$/, /^offers$/],
  [/^(decoys\.unmet|questions\.(after|before)|offers\.[^.]+\.during)$/, /^objectives\.id$/],
  [/(steps|solution|further)\.answer$/, /^questions\.id$/],
];

export function listValues(
  forms: readonly JsonSchema[],
  document: Document,
  { path, typed }: CaretPlace,
): string[] {
  const field = path.filter((part) => typeof part === 'string').join('.');
  if (typed.startsWith('<')) return listNames(document, /^grid$/).map((name) => `<${name}>`);
  // An example such as "n2 is leader" is offered for the node or number that the user has typed.
  const node = /(?:^| )(n\d+|\$[\w-]+) /.exec(typed)?.[1];
  const count = /(?:^| )(\d+) /.exec(typed)?.[1];
  const isHealable = (word: string): boolean =>
    word === 'all' || listNames(document, /(?<!partition)\.isolate$/).includes(word);
  return [
    ...forms
      .flatMap((form) => listWords(form, document))
      .filter((word) => !/(?<!did)\.heal$/.test(field) || isHealable(word))
      .map((word) => word.replace(/\bn\d\b/, (own) => node ?? own).replace(/\b\d+\b/, (own) => count ?? own)),
    ...DEFINITIONS.flatMap(([reference, definition]) =>
      reference.test(field) ? listNames(document, definition) : [],
    ),
  ];
}

function listWords(form: JsonSchema, document: Document): string[] {
  if (form.const !== undefined) return [String(form.const)];
  if (form.type === 'boolean') return ['true', 'false'];
  const words = (form.enum ?? form.examples ?? []).map(String);
  // A pattern is for nodes if it accepts n1, but not just any name.
  const pattern = new RegExp(form.pattern ?? '');
  if (!pattern.test('n1') || pattern.test('x1')) return words;
  return [...words, ...listNodes(document).filter((node) => pattern.test(node))];
}

const NODES_OFFERED_MAX = 9;

function listNodes(document: Document): string[] {
  const count = Number(listNames(document, /cluster\.nodes$/)[0]) || NODES_OFFERED_MAX;
  return [
    ...Array.from({ length: Math.min(count, NODES_OFFERED_MAX) }, (_, at) => `n${at + 1}`),
    ...listNames(document, /\.(let|add\.node)$/),
  ];
}

/** Returns the value, or the keys, of every field whose path matches. The path has no list positions. */
function listNames(document: Document, field: RegExp): string[] {
  const names: string[] = [];
  visit(document, {
    Pair(_, pair, parents) {
      if (!field.test([...parents.filter(isPair), pair].map(({ key }) => String(key)).join('.'))) return;
      const { value } = pair;
      if (isMap(value)) names.push(...value.items.map(({ key }) => String(key)));
      else if (isScalar(value) && value.value !== null) names.push(String(value));
    },
  });
  return names;
}
