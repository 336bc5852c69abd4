import type { ZobristSetHash } from './fingerprint.ts';

const SLOTS_MIN = 1_024;
const LOAD_FACTOR_MAX = 0.7;
/** The number of 32-bit words in the fingerprint of one search configuration. */
const WORDS = 4;

/**
 * The set of search configurations already visited. A configuration is a set of linearized operations plus
 * the resulting state. There may be tens of millions, so they are stored in an open-addressing hash table in
 * a single buffer. Only a 128-bit fingerprint of each is kept: among 100 million, a collision is less likely
 * than a memory error.
 */
export class VisitedConfigurations {
  readonly #bytesMax: number;
  #entries = new Uint32Array(SLOTS_MIN * WORDS);
  #count = 0;
  #isFull = false;

  /**
   * Creates an empty set.
   *
   * @param bytesMax The memory limit, including the peak while the table is resized.
   */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#entries.byteLength;
  }

  /** True if the table cannot grow any more. Further additions are not stored. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /**
   * Adds a configuration and returns true if it is new.
   *
   * @param mark An extra number that distinguishes otherwise equal configurations.
   */
  add(taken: ZobristSetHash, state: number, mark = 0): boolean {
    const [a, b, c, d] = taken.with(state, mark);
    const at = slotOf(this.#entries, a, b, c, d);
    if (!isFree(this.#entries, at)) return false;
    if (this.#isFull) return true;
    write(this.#entries, at, a, b, c, d);
    if (++this.#count * WORDS > this.#entries.length * LOAD_FACTOR_MAX) this.#grow();
    return true;
  }

  #grow(): void {
    const old = this.#entries;
    this.#isFull = 3 * old.byteLength > this.#bytesMax;
    if (this.#isFull) return;
    const entries = new Uint32Array(old.length * 2);
    for (let from = 0; from < old.length; from += WORDS) {
      if (isFree(old, from)) continue;
      const [a = 0, b = 0, c = 0, d = 0] = [old[from], old[from + 1], old[from + 2], old[from + 3]];
      write(entries, slotOf(entries, a, b, c, d), a, b, c, d);
    }
    this.#entries = entries;
  }
}

/** Returns the hash table slot that holds the fingerprint, or the free slot where it belongs. */
function slotOf(entries: Uint32Array, a: number, b: number, c: number, d: number): number {
  const mask = entries.length - 1;
  let at = (a * WORDS) & mask;
  while (
    !isFree(entries, at) &&
    !(entries[at] === a && entries[at + 1] === b && entries[at + 2] === c && entries[at + 3] === d)
  )
    at = (at + WORDS) & mask;
  return at;
}

/** The last word of a fingerprint is never 0. */
function isFree(entries: Uint32Array, at: number): boolean {
  return entries[at + WORDS - 1] === 0;
}

function write(entries: Uint32Array, at: number, a: number, b: number, c: number, d: number): void {
  entries[at] = a;
  entries[at + 1] = b;
  entries[at + 2] = c;
  entries[at + 3] = d;
}
