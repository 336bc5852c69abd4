import { createSeededRandom } from '../../node/random.ts';
import { deriveProcessSeed } from '../../node/stream-seed.ts';

/** Returns a uniform random number in [0, 1). */
export type RandomStream = () => number;

interface Issued {
  readonly purpose: string;
  readonly number: number;
  draw: RandomStream;
}

/**
 * The random streams of a run, one per purpose (such as `link n1 n2` or `client c1`). Each depends only on
 * the run's seed and its name, so using one stream never affects another.
 */
export class RandomStreams {
  #seed: number;
  readonly #issued: Issued[] = [];

  constructor(seed: number) {
    this.#seed = seed;
  }

  of(purpose: string, number: number = 0): RandomStream {
    const issued = { purpose, number, draw: this.#draw(purpose, number) };
    this.#issued.push(issued);
    return () => issued.draw();
  }

  /** Switches all streams to a new seed from this point on. */
  reseed(seed: number): void {
    this.#seed = seed;
    for (const issued of this.#issued) issued.draw = this.#draw(issued.purpose, issued.number);
  }

  #draw(purpose: string, number: number): RandomStream {
    return createSeededRandom(deriveProcessSeed(this.#seed, purpose, number));
  }
}
