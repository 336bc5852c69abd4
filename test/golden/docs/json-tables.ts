/** Generates the JSON reference: one section per command, and one per named type where it first appears. */
import { toHeadingAnchor } from '../../../src-renderer/features/help/sections.ts';
import { ANY_NAME, readJsonOutputs, type Field, type ObjectShape, type Shape } from './json-shapes.ts';
import { code, formatList, table } from './markdown.ts';

interface Row {
  readonly names: string[];
  readonly type: string;
  readonly doc: string;
}

/** With fewer inherited fields than this, repeating them is clearer than a link. */
const LINKED_FIELDS_MIN = 3;

/** A longer list of ids is left to the page that the field's comment links to. */
const LISTED_IDS_MAX = 20;

export function formatJsonReference(): string {
  const writer = new ReferenceWriter();
  const commands = Map.groupBy(readJsonOutputs(), ({ name }) => name.split(' ')[0] ?? '');
  const blocks = [...commands]
    .flatMap(([command, outputs]) => [
      `## ${command}`,
      ...outputs.flatMap(({ name, doc, shape }) => [
        name === command ? '' : `### ${name}`,
        toProse(doc),
        ...writer.describe(name, shape.object?.fields ?? []),
      ]),
    ])
    .filter((block) => block !== '');
  // Aligned columns would make the page several times as large.
  return ['<!-- prettier-ignore-start -->', ...blocks, '<!-- prettier-ignore-end -->'].join('\n\n');
}

class ReferenceWriter {
  /** Where each field, and each list of ids, is described: a link, and the path of an unnamed object. */
  readonly #homes = new Map<Field['declaration'] | string, string>();
  readonly #fieldsAt = new Map<string, readonly Field[]>();
  /** The named types that a table links to, and that have no section yet. */
  readonly #pending: ObjectShape[] = [];
  #heading = '';

  /** Returns the table of the fields, followed by the sections of the types that it introduces. */
  describe(heading: string, fields: readonly Field[]): string[] {
    this.#heading = heading;
    const rows = mergeRows(this.#listObjectRows('', fields));
    return [
      table(
        ['field', 'type', 'meaning'],
        rows.map(({ names, type, doc }) => [names.join(', '), type, doc]),
      ),
      ...this.#pending
        .splice(0)
        .flatMap((type) => [`### ${toHeading(type)}`, ...this.describe(toHeading(type), type.fields)]),
    ];
  }

  /** @param parent The path of an unnamed object within its section, with the final dot. */
  #listObjectRows(parent: string, fields: readonly Field[]): Row[] {
    const here = `${parent && `${code(parent.slice(0, -1))} of `}${linkTo(this.#heading)}`;
    const byHome = Map.groupBy(fields, ({ declaration }) => declaration && this.#homes.get(declaration));
    const inherited = [...byHome].filter(
      ([home, group]) => home && home !== here && group.length >= LINKED_FIELDS_MIN,
    );
    const own = fields.filter((field) => !inherited.some(([, group]) => group.includes(field)));
    this.#claim(here, fields);
    return [
      ...inherited.map(([home = '', group]) => this.#linkFields(parent, group, home, fields)),
      ...own.flatMap((field) => this.#listRows(parent, field)),
    ];
  }

  /** Makes `home` the place that describes those of the fields that have none yet. */
  #claim(home: string, fields: readonly Field[]): void {
    this.#fieldsAt.set(home, fields);
    for (const { declaration } of fields)
      if (!this.#homes.has(declaration)) this.#homes.set(declaration, home);
  }

  /** Names the fields that are described at `home` or, if that is shorter, the ones that this object lacks. */
  #linkFields(parent: string, fields: readonly Field[], home: string, all: readonly Field[]): Row {
    const missing = (this.#fieldsAt.get(home) ?? []).filter(
      ({ name }) => !all.some((own) => own.name === name),
    );
    if (missing.length >= fields.length)
      return { names: fields.map((field) => formatName(parent, field)), type: '', doc: `See ${home}.` };
    const except =
      missing.length === 0 ? '' : `, except ${formatList(missing.map(({ name }) => code(name)))}`;
    return { names: [code(`${parent}…`)], type: '', doc: `The fields of ${home}${except}.` };
  }

  /** Returns the row of the field, followed by those of its ids, or of the unnamed object that it contains. */
  #listRows(parent: string, field: Field): Row[] {
    const { shape, values } = field;
    const path = parent + field.name;
    const row = { names: [formatName(parent, field)], doc: toProse(field.doc) };
    if (values.length === 0 || shape.scalars.length > LISTED_IDS_MAX) {
      const nested: Row[] = [];
      return [{ ...row, type: this.#formatType(shape, path, nested) }, ...nested];
    }
    const key = shape.scalars.join();
    const home = this.#homes.get(key);
    if (home !== undefined) return [{ ...row, type: `as ${home}` }];
    this.#homes.set(key, `${code(path)} of ${linkTo(this.#heading)}`);
    const others = shape.scalars.filter((id) => !values.some(({ ids }) => ids.includes(id.slice(1, -1))));
    return [
      { ...row, type: ['an id below', ...others.map(formatScalar)].join(', ') },
      ...values.map(({ ids, doc }) => ({ names: [], type: ids.map(code).join(', '), doc: toProse(doc) })),
    ];
  }

  #formatType({ scalars, item, object }: Shape, path: string, nested: Row[]): string {
    const isBoolean = scalars.includes('true') && scalars.includes('false');
    const words = scalars.filter((word) => word !== 'null' && !(isBoolean && /^(?:true|false)$/.test(word)));
    const isOpen = words.includes('string') || words.length > LISTED_IDS_MAX;
    return [
      ...(isBoolean ? ['boolean'] : []),
      ...new Set(words.map((word) => (isOpen && word.startsWith('"') ? 'string' : formatScalar(word)))),
      ...(item ? [`list of ${this.#formatType(item, `${path}[]`, nested)}`] : []),
      ...(object ? [this.#formatObject(object, path, nested)] : []),
      ...(scalars.includes('null') ? ['null'] : []),
    ].join(', ');
  }

  #formatObject(object: ObjectShape, path: string, nested: Row[]): string {
    const { name, fields } = object;
    const [first] = fields;
    if (fields.length === 1 && first?.name === ANY_NAME)
      return `map of ${this.#formatType(first.shape, `${path}.${ANY_NAME}`, nested)}`;
    if (
      fields.length > 0 &&
      fields.every(({ doc, shape, values }) => doc === '' && values.length === 0 && isFlat(shape))
    ) {
      const rows = mergeRows(fields.flatMap((field) => this.#listRows('', field)));
      return `{${rows.map(({ names, type }) => `${names.join(', ')}: ${type}`).join('; ')}}`;
    }
    if (name === undefined) {
      nested.push(...this.#listObjectRows(`${path}.`, fields));
      return 'object';
    }
    const heading = toHeading(object);
    if (!this.#fieldsAt.has(linkTo(heading))) {
      this.#pending.push(object);
      this.#claim(linkTo(heading), fields);
    }
    return linkTo(heading);
  }
}

function formatScalar(scalar: string): string {
  return scalar === 'unknown' ? 'any' : scalar.replace(/^"(.+)"$/, '`$1`');
}

function isFlat({ item, object }: Shape): boolean {
  return object === undefined && (item === undefined || isFlat(item));
}

/** Joins each field that has no comment to the row before it, if that has the same type and no comment either. */
function mergeRows(rows: readonly Row[]): Row[] {
  const merged: Row[] = [];
  for (const row of rows) {
    const last = merged.at(-1);
    if (last?.doc === '' && row.doc === '' && last.type === row.type) last.names.push(...row.names);
    else merged.push(row);
  }
  return merged;
}

function formatName(parent: string, { name, isOptional }: Field): string {
  return `${code(parent + name)}${isOptional ? '?' : ''}`;
}

/** Turns `ElectionRound` into "Election round". */
function toHeading({ name = '' }: ObjectShape): string {
  return name.replace(/Json$/, '').replaceAll(/(?<=.)[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

function linkTo(heading: string): string {
  return `[${heading}](#${toHeadingAnchor(heading)})`;
}

function toProse(doc: string): string {
  return doc.replaceAll(/\s+/g, ' ');
}
