const SEEDS = [0x2f6e2b1b, 0x85ebca77, 0xc2b2ae3d, 0x27d4eb2f] as const;
const STATE_SEEDS = [0x165667b1, 0xd3a2646d, 0xfd7046c5, 0xb55a4f09] as const;
const MARK_SEEDS = [0x2545f491, 0x6c8e9cf5, 0xbe5466cf, 0x4cf5ad43] as const;

/**
 * An incrementally updated 128-bit Zobrist hash of a set of small integers. The order of updates does not
 * affect it.
 */
export class ZobristSetHash {
  #a = 0;
  #b = 0;
  #c = 0;
  #d = 0;

  /** Adds the integer to the set if it is absent, and removes it if it is present. */
  toggle(member: number): void {
    this.#a ^= hash32(member, SEEDS[0]);
    this.#b ^= hash32(member, SEEDS[1]);
    this.#c ^= hash32(member, SEEDS[2]);
    this.#d ^= hash32(member, SEEDS[3]);
  }

  /**
   * Returns the hash of the set combined with two numbers, as four 32-bit words. The last word is never 0.
   */
  with(state: number, mark: number): readonly [number, number, number, number] {
    return [
      (this.#a ^ hash32(state, STATE_SEEDS[0]) ^ hash32(mark, MARK_SEEDS[0])) >>> 0,
      (this.#b ^ hash32(state, STATE_SEEDS[1]) ^ hash32(mark, MARK_SEEDS[1])) >>> 0,
      (this.#c ^ hash32(state, STATE_SEEDS[2]) ^ hash32(mark, MARK_SEEDS[2])) >>> 0,
      ((this.#d ^ hash32(state, STATE_SEEDS[3]) ^ hash32(mark, MARK_SEEDS[3])) | 1) >>> 0,
    ];
  }
}

/** Hashes `value` and `seed` to a well-distributed 32-bit number, using the MurmurHash3 finaliser. */
export function hash32(value: number, seed: number): number {
  let hash = Math.imul(value, 0x9e3779b1) ^ seed;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
