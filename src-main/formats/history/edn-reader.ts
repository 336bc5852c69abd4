/**
 * Parses EDN (github.com/edn-format/edn), and what Clojure prints beyond it: `##NaN`, ratios, namespaced maps,
 * records, `#error`, `#object`, regular expressions and vars. Untrusted input is limited in depth.
 */
import { EdnKeyword, EdnLiteral, EdnNumeral, EdnSet, EdnSymbol, EdnTagged, toCanonicalEdn } from './edn.ts';
import type { Edn, EdnMap } from './edn.ts';
import { parseEdnNumber } from './edn-numbers.ts';
import { shortenMiddle } from '../../text/words.ts';

/** A syntax error in EDN text. `at` is the offset of the error in the piece of text that was read last. */
export class EdnError extends Error {
  readonly at: number;
  constructor(what: string, at: number) {
    super(what);
    this.at = at;
  }
}

/** The text ended in the middle of a value. */
export class UnfinishedEdnError extends EdnError {}

const DEPTH_MAX = 64;
const QUOTED_LENGTH_MAX = 60;
const SPACE = /[\s,]/;
const ENDS_TOKEN = /[\s,()[\]{}";\\]/;
/** `ENDS_TOKEN` for each ASCII code, because a table is faster than a pattern. */
const ASCII_ENDS_TOKEN = Array.from({ length: 128 }, (_, code) => ENDS_TOKEN.test(String.fromCharCode(code)));
const STRING_PART = /[^"\\]*/y;
const STARTS_LIKE_NUMBER = /^[+-]?\d/;
/** Matches the tokens that can only be meant as numbers. Clojure prints any other name as a symbol, even `10.0.0.1`. */
const LOOKS_LIKE_NUMBER = /^[+-]?\d+(?:N|\/\d+)?$/;
/** Matches an object as Clojure's pretty printer writes it, such as `#<Atom@6d3af739: 1>`. */
const UNREADABLE = /<[^>\n]*>+/y;
const SYMBOLIC_VALUES: ReadonlySet<string> = new Set(['##Inf', '##-Inf', '##NaN']);
const CHARACTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({ newline: '\n', return: '\r', space: ' ', tab: '\t', formfeed: '\f', backspace: '\b' }),
);
const ESCAPES: ReadonlyMap<string, string> = new Map(
  Object.entries({ n: '\n', r: '\r', t: '\t', b: '\b', f: '\f', '"': '"', '\\': '\\' }),
);

/**
 * Parses one value starting at `from`, and returns it with the offset just after it.
 *
 * @throws EdnError
 */
export function readEdn(text: string, from = 0): { value: Edn; end: number } {
  const reader = new EdnReader(text);
  reader.at = from;
  const value = reader.readValue();
  return { value, end: reader.at };
}

/** Reads consecutive values from a text that may arrive in pieces. */
export class EdnReader {
  /** The offset of the next character in the current piece. */
  at = 0;
  #text: string;
  readonly #readPiece: (() => string | undefined) | undefined;

  /** @param readPiece Returns the next piece, which must end with a line break, or undefined at the end. */
  constructor(text: string, readPiece?: () => string | undefined) {
    this.#text = text;
    this.#readPiece = readPiece;
  }

  /** Skips spaces, comments and discarded values. Returns the next character, or undefined at the end. */
  peek(depth = 0): string | undefined {
    for (;;) {
      const character = this.#text[this.at];
      if (character === undefined) {
        if (!this.#advance()) return undefined;
      } else if (character === ' ' || character === ',') this.at++;
      else if (character === ';') this.at = this.#text.indexOf('\n', this.at) + 1 || this.#text.length;
      else if (character === '#' && this.#text[this.at + 1] === '_') {
        this.at += 2;
        this.readValue(depth + 1);
      } else if ((character < ' ' || character > '~') && SPACE.test(character)) this.at++;
      else return character;
    }
  }

  /** @throws EdnError */
  readValue(depth = 0): Edn {
    if (depth > DEPTH_MAX)
      throw new EdnError(`the value is nested more than ${DEPTH_MAX} levels deep`, this.at);
    const character = this.peek(depth);
    switch (character) {
      case undefined:
        throw new UnfinishedEdnError('the text ends in the middle of a value', this.at);
      case ':':
        return new EdnKeyword(this.#readToken(this.at + 1));
      case '(':
        return this.#readItems(')', depth);
      case '[':
        return this.#readItems(']', depth);
      case '{':
        return this.#readMap(depth);
      case '"':
        return this.#readString(false);
      case '\\':
        return this.#readCharacter();
      case '#':
        return this.#readAfterHash(depth);
      case ')':
      case ']':
      case '}':
        throw new EdnError(`unmatched ${character}`, this.at);
      default:
        return this.#readAtom();
    }
  }

  #advance(): boolean {
    const piece = this.#readPiece?.();
    if (piece === undefined) return false;
    this.#text = piece;
    this.at = 0;
    return true;
  }

  #readItems(close: string, depth: number): Edn[] {
    const items: Edn[] = [];
    this.at++;
    while (!this.#closes(close, depth)) items.push(this.readValue(depth + 1));
    return items;
  }

  /** @param namespace The namespace of the keys that have none, as in `#:db{:id 1}`. */
  #readMap(depth: number, namespace?: string): EdnMap {
    const map: EdnMap = new Map();
    let repeated: string | undefined;
    this.at++;
    while (!this.#closes('}', depth)) {
      const key = this.#readKey(depth + 1, namespace);
      if (this.#closes('}', depth)) throw new EdnError(`the map key ${quote(key)} has no value`, this.at);
      const { size } = map;
      if (map.set(key, this.readValue(depth + 1)).size === size) repeated ??= key;
    }
    // A map that is never closed swallows what follows it, and that is the error to report.
    if (repeated !== undefined) throw new EdnError(`the map has the key ${quote(repeated)} twice`, this.at);
    return map;
  }

  #readKey(depth: number, namespace: string | undefined): string {
    // Most keys are keywords, whose text is already canonical.
    if (namespace === undefined && this.#text[this.at] === ':') return this.#readToken(this.at);
    const key = this.readValue(depth);
    return toCanonicalEdn(namespace === undefined ? key : addNamespace(key, namespace));
  }

  #closes(close: string, depth: number): boolean {
    const character = this.peek(depth);
    if (character === undefined) throw new UnfinishedEdnError(`the closing ${close} is missing`, this.at);
    if (character !== close) return false;
    this.at++;
    return true;
  }

  #readAfterHash(depth: number): Edn {
    const start = this.at++;
    const next = this.#text[this.at];
    if (next === '{') return new EdnSet(this.#readItems('}', depth));
    if (next === '"') return new EdnLiteral(`#"${this.#readString(true)}"`);
    const object = next === '<' ? this.#match(UNREADABLE, this.at) : undefined;
    if (object !== undefined) return new EdnLiteral(`#${object}`);
    const token = this.#readToken(start);
    if (SYMBOLIC_VALUES.has(token)) return new EdnNumeral(token);
    if (/^#'./.test(token)) return new EdnLiteral(token);
    if (/^#\p{L}/u.test(token)) return new EdnTagged(token.slice(1), this.readValue(depth + 1));
    if (!/^#:[^:]/.test(token)) throw new EdnError(`${quote(token)} is not a tag`, start);
    if (this.peek(depth) !== '{') throw new EdnError(`${quote(token)} must be followed by a map`, this.at);
    return this.#readMap(depth, token.slice(2));
  }

  /** @param keepsEscapes True for a regular expression, whose backslashes are part of its value. */
  #readString(keepsEscapes: boolean): string {
    let text = '';
    for (this.at++; ;) {
      text += this.#match(STRING_PART, this.at);
      const character = this.#text[this.at];
      if (character === '"') {
        this.at++;
        return text;
      }
      if (character === undefined) {
        if (!this.#advance()) throw new UnfinishedEdnError('the closing " is missing', this.at);
      } else if (keepsEscapes) {
        const escape = this.#text.slice(this.at, this.at + 2);
        text += escape;
        this.at += escape.length;
      } else text += this.#readEscape();
    }
  }

  #readEscape(): string {
    const name = this.#text.slice(this.at + 1, this.at + (this.#text[this.at + 1] === 'u' ? 6 : 2));
    const character = ESCAPES.get(name) ?? parseCharacterCode(name);
    if (character === undefined)
      throw new EdnError(
        name.startsWith('u')
          ? '\\u needs four hexadecimal digits'
          : `\\${name.trim()} is not an escape sequence`,
        this.at,
      );
    this.at += 1 + name.length;
    return character;
  }

  #readCharacter(): EdnLiteral {
    const start = this.at;
    // The first character may be one that ends a token, as in `\(`.
    const name = this.#text.charAt(start + 1) + this.#readToken(start + 2);
    const character = name.length === 1 ? name : (CHARACTERS.get(name) ?? parseCharacterCode(name));
    if (character === undefined) throw new EdnError(`\\${quote(name)} is not a character`, start);
    const code = character.charCodeAt(0).toString(16).padStart(4, '0');
    return new EdnLiteral(/[!-~]/.test(character) ? `\\${character}` : `\\u${code}`);
  }

  #readAtom(): Edn {
    const start = this.at;
    const token = this.#readToken(start);
    if (token === 'nil') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (!STARTS_LIKE_NUMBER.test(token)) return new EdnSymbol(token);
    const number = parseEdnNumber(token);
    if (number !== undefined) return number;
    if (LOOKS_LIKE_NUMBER.test(token)) throw new EdnError(`${quote(token)} is not a valid number`, start);
    return new EdnSymbol(token);
  }

  #readToken(from: number): string {
    const text = this.#text;
    let end = from;
    while (
      end < text.length &&
      !(ASCII_ENDS_TOKEN[text.charCodeAt(end)] ?? ENDS_TOKEN.test(text.charAt(end)))
    )
      end++;
    this.at = end;
    return text.slice(from, end);
  }

  /** Returns the match of a sticky pattern at `from`, and moves past it. */
  #match(pattern: RegExp, from: number): string | undefined {
    pattern.lastIndex = from;
    if (!pattern.test(this.#text)) return undefined;
    this.at = pattern.lastIndex;
    return this.#text.slice(from, this.at);
  }
}

/** Parses `u0041`, or the octal `o101`. */
function parseCharacterCode(name: string): string | undefined {
  if (!/^(?:u[\da-fA-F]{4}|o[0-3]?[0-7]{1,2})$/.test(name)) return undefined;
  return String.fromCharCode(Number.parseInt(name.slice(1), name.startsWith('u') ? 16 : 8));
}

/** A key keeps its own namespace, and the namespace `_` means that it has none. */
function addNamespace(key: Edn, namespace: string): Edn {
  if (!(key instanceof EdnKeyword || key instanceof EdnSymbol)) return key;
  const name = key.name.includes('/') ? key.name.replace(/^_\//, '') : `${namespace}/${key.name}`;
  return key instanceof EdnKeyword ? new EdnKeyword(name) : new EdnSymbol(name);
}

function quote(text: string): string {
  return shortenMiddle(text, QUOTED_LENGTH_MAX);
}
