import type { RandomStream } from '../engine/streams.ts';

/** Makes random choices using a single seeded random number generator. */
export class RandomChoices {
  readonly #random: RandomStream;

  constructor(random: RandomStream) {
    this.#random = random;
  }

  chance(share: number): boolean {
    return this.#random() < share;
  }

  between(min: number, max: number): number {
    return min + this.#random() * (max - min);
  }

  /** Like {@link between}, but every order of magnitude is equally likely. */
  scale(min: number, max: number): number {
    return min * (max / min) ** this.#random();
  }

  /** Returns a random integer from `min` to `max`, inclusive. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.#random() * (max - min + 1));
  }

  /** Returns a random item. Throws a RangeError if the list is empty. */
  pick<T>(list: readonly T[]): T {
    const picked = list[Math.floor(this.#random() * list.length)];
    if (picked === undefined) throw new RangeError('cannot pick from an empty list');
    return picked;
  }

  /** Returns `count` distinct items in random order, or all items if there are fewer. */
  sample<T>(list: readonly T[], count: number): T[] {
    const left = [...list];
    const drawn: T[] = [];
    while (drawn.length < count && left.length > 0)
      drawn.push(...left.splice(Math.floor(this.#random() * left.length), 1));
    return drawn;
  }

  /**
   * Returns a random key, with a probability proportional to its weight. Throws a RangeError if all weights
   * are 0.
   */
  weighted<K extends string>(weights: Readonly<Record<K, number>>): K {
    const entries = Object.entries(weights) as [K, number][];
    const total = entries.reduce((sum, [, weight]) => sum + weight, 0);
    let left = this.#random() * total;
    for (const [name, weight] of entries) {
      left -= weight;
      if (left < 0) return name;
    }
    throw new RangeError('every weight is 0');
  }
}
