/** The values of EDN, the data format of Clojure and Jepsen (github.com/edn-format/edn), and their text. */

/** An EDN keyword. `name` excludes the colon. */
export class EdnKeyword {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

export class EdnSymbol {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

/**
 * A number that is kept as text because a JavaScript number cannot represent it faithfully: an integer beyond
 * 2^53, a ratio, an exact decimal, `##NaN`, `##Inf`, or `1.0` (which EDN distinguishes from `1`). Equal numbers have
 * the same text.
 */
export class EdnNumeral {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** A value that is only compared, by its text: a character, a regular expression, a var or a `#<Object>`. */
export class EdnLiteral {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** A tagged element, such as `#inst "…"`, `#error {…}` or a Clojure record. `tag` excludes the `#`. */
export class EdnTagged {
  readonly tag: string;
  readonly value: Edn;
  constructor(tag: string, value: Edn) {
    this.tag = tag;
    this.value = value;
  }
}

export class EdnSet {
  readonly items: readonly Edn[];
  constructor(items: readonly Edn[]) {
    this.items = items;
  }
}

/** An EDN value. Lists and vectors are both arrays, because EDN compares them by their elements. */
export type Edn =
  | null
  | boolean
  | number
  | string
  | EdnKeyword
  | EdnSymbol
  | EdnNumeral
  | EdnLiteral
  | EdnTagged
  | EdnSet
  | Edn[]
  | EdnMap;
/** An EDN map. Each key is stored as its canonical text, such as `:process` or `"n1"`. */
export type EdnMap = Map<string, Edn>;

/** Returns the keyword with this name, or the name as a string if a keyword cannot contain it. */
export function toKeywordOrString(name: string): EdnKeyword | string {
  return /^[\w*+!?<>=./-]+$/.test(name) ? new EdnKeyword(name) : name;
}

/** Returns the value without its tag, such as the fields of a record. */
export function removeTag(value: Edn): Edn {
  return value instanceof EdnTagged ? value.value : value;
}

/** Serializes a value on one line, keeping the order of its elements. */
export function writeEdn(value: Edn): string {
  if (value === null) return 'nil';
  // Clojure reads every escape sequence that JSON writes.
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof EdnKeyword) return `:${value.name}`;
  if (Array.isArray(value)) return `[${value.map(writeEdn).join(' ')}]`;
  if (value instanceof Map) return writeMap([...value], writeEdn);
  if (value instanceof EdnSet) return `#{${value.items.map(writeEdn).join(' ')}}`;
  if (value instanceof EdnTagged) return `#${value.tag} ${writeEdn(value.value)}`;
  return value instanceof EdnSymbol ? value.name : value.text;
}

/** Serializes a value so that two values have the same text exactly if they are equal. */
export function toCanonicalEdn(value: Edn): string {
  if (Array.isArray(value)) return `[${value.map(toCanonicalEdn).join(' ')}]`;
  if (value instanceof Map)
    return writeMap(
      [...value].sort(([a], [b]) => (a < b ? -1 : 1)),
      toCanonicalEdn,
    );
  if (value instanceof EdnSet) return `#{${[...new Set(value.items.map(toCanonicalEdn))].sort().join(' ')}}`;
  if (value instanceof EdnTagged) return `#${value.tag} ${toCanonicalEdn(normalizeTagged(value))}`;
  return writeEdn(value);
}

function writeMap(entries: readonly (readonly [string, Edn])[], write: (value: Edn) => string): string {
  return `{${entries.map(([key, item]) => `${key} ${write(item)}`).join(', ')}}`;
}

/** Matches an RFC 3339 timestamp. The group holds the digits after the milliseconds, without trailing zeros. */
const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,3}(?<fraction>\d{0,6}?)0*)?(?:Z|[+-]\d\d:\d\d)$/;

/** The two built-in tags have several spellings for one value. */
function normalizeTagged({ tag, value }: EdnTagged): Edn {
  if (typeof value !== 'string') return value;
  if (tag === 'uuid') return value.toLowerCase();
  const found = tag === 'inst' ? TIMESTAMP.exec(value) : null;
  if (found === null || Number.isNaN(Date.parse(value))) return value;
  return new Date(value).toISOString().replace('Z', `${found.groups?.['fraction'] ?? ''}Z`);
}
