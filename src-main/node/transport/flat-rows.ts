/**
 * Encodes many short rows as one string and one list of numbers. This serializes almost twice as fast as a
 * list of rows, because the cost depends mostly on the number of strings and rows, not on their length.
 */

/**
 * Encoded rows: the concatenation of all string fields, and a list with one number per field. For a string
 * field, that number is the string's length.
 */
export type FlatEncodedRows = readonly [text: string, numbers: readonly number[]];

/** The number that encodes null. It is unambiguous, because real lengths and values are never negative. */
const NONE = -1;

export class FlatRowWriter {
  #text = '';
  readonly #numbers: number[] = [];

  text(text: string | null): void {
    this.#numbers.push(text === null ? NONE : text.length);
    if (text !== null) this.#text += text;
  }

  number(number: number | null): void {
    this.#numbers.push(number ?? NONE);
  }

  /**
   * The encoded rows. Lone surrogates are replaced, because one could decode as several characters and shift
   * all later strings.
   */
  get rows(): FlatEncodedRows {
    return [this.#text.toWellFormed(), this.#numbers];
  }
}

/**
 * Reads fields in the order in which they were written. Check `wasValid` at the end to see whether the input
 * was valid.
 */
export class FlatRowReader {
  readonly #text: string;
  readonly #numbers: readonly unknown[];
  #textAt = 0;
  #numberAt = 0;
  #isValid: boolean;

  /** @param rows The unvalidated value received from the network. */
  constructor(rows: unknown) {
    const parts: readonly unknown[] = Array.isArray(rows) ? rows : [];
    const isValid = parts.length === 2 && typeof parts[0] === 'string' && Array.isArray(parts[1]);
    this.#isValid = isValid;
    this.#text = isValid ? (parts[0] as string) : '';
    this.#numbers = isValid ? (parts[1] as readonly unknown[]) : [];
  }

  get hasMore(): boolean {
    return this.#numberAt < this.#numbers.length;
  }

  /** True if every field that was read was valid and no data is left over. */
  get wasValid(): boolean {
    return this.#isValid && !this.hasMore && this.#textAt === this.#text.length;
  }

  text(): string | null {
    const length = this.number();
    if (length === null) return null;
    const from = this.#textAt;
    this.#textAt += length;
    return this.#text.slice(from, this.#textAt);
  }

  number(): number | null {
    const number = this.#numbers[this.#numberAt++];
    if (typeof number === 'number' && Number.isSafeInteger(number) && number >= 0) return number;
    if (number !== NONE) this.#isValid = false;
    return null;
  }
}
