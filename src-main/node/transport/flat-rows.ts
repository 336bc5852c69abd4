/**
 * Many short rows as one text and one list of numbers. A packer spends its time on each text and each row, not on their characters, so this
 * takes little more than half the time of a list of rows.
 */

/** All texts one after another; and all numbers, with the length of each text in its place. */
export type FlatRows = readonly [text: string, numbers: readonly number[]];

/** Stands for null. No length and no number is negative. */
const NONE = -1;

export class FlatWriter {
  #text = '';
  readonly #numbers: number[] = [];

  text(text: string | null): void {
    this.#numbers.push(text === null ? NONE : text.length);
    if (text !== null) this.#text += text;
  }

  number(number: number | null): void {
    this.#numbers.push(number ?? NONE);
  }

  /** Half a surrogate pair could come back as several characters, and would move every text behind it. */
  get rows(): FlatRows {
    return [this.#text.toWellFormed(), this.#numbers];
  }
}

/** Reads the fields in the order in which they were written. Whether they were all there is known at the end, from `wasSound`. */
export class FlatReader {
  readonly #text: string;
  readonly #numbers: readonly unknown[];
  #textAt = 0;
  #numberAt = 0;
  #isSound: boolean;

  /** @param rows as they came over the network */
  constructor(rows: unknown) {
    const parts: readonly unknown[] = Array.isArray(rows) ? rows : [];
    const isSound = parts.length === 2 && typeof parts[0] === 'string' && Array.isArray(parts[1]);
    this.#isSound = isSound;
    this.#text = isSound ? (parts[0] as string) : '';
    this.#numbers = isSound ? (parts[1] as readonly unknown[]) : [];
  }

  get hasMore(): boolean {
    return this.#numberAt < this.#numbers.length;
  }

  /** Every field that was read was there, and nothing is left over. */
  get wasSound(): boolean {
    return this.#isSound && !this.hasMore && this.#textAt === this.#text.length;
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
    if (number !== NONE) this.#isSound = false;
    return null;
  }
}
