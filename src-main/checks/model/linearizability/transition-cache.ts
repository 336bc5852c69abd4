import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';

const IMPOSSIBLE = -1;
/**
 * The estimated memory use, in bytes, of one state, one character of a state's identity string, and one
 * cached transition.
 */
const STATE_BYTES = 200;
const CHARACTER_BYTES = 2;
const STEP_BYTES = 40;

/** Numbers the states of a model and memoizes the transition for each state and operation. */
export class TransitionCache<State> {
  readonly initial: number;
  readonly #model: ConsistencyModel<State>;
  readonly #operations: readonly Operation[];
  readonly #states: State[] = [];
  readonly #numbers = new Map<string | number | boolean | null, number>();
  /** The cached transitions, indexed by state and then by operation. */
  readonly #known: Map<number, number>[] = [];

  /** The approximate memory use of the cache. */
  bytes = 0;

  constructor(model: ConsistencyModel<State>, operations: readonly Operation[]) {
    this.#model = model;
    this.#operations = operations;
    this.initial = this.#numberOf(model.initial);
  }

  step(state: number, at: number): number | undefined {
    const known = this.#known[state] ?? new Map<number, number>();
    let after = known.get(at);
    if (after === undefined) {
      after = this.#compute(state, at);
      known.set(at, after);
      this.bytes += STEP_BYTES;
    }
    return after === IMPOSSIBLE ? undefined : after;
  }

  stateOf(number: number): State | undefined {
    return this.#states[number];
  }

  #compute(state: number, at: number): number {
    const before = this.#states[state];
    const operation = this.#operations[at];
    if (before === undefined || operation === undefined) return IMPOSSIBLE;
    const after = this.#model.step(before, operation);
    return after === undefined ? IMPOSSIBLE : this.#numberOf(after);
  }

  #numberOf(state: State): number {
    const identity = this.#model.identify(state);
    let number = this.#numbers.get(identity);
    if (number === undefined) {
      number = this.#states.length;
      this.#states.push(state);
      this.#known.push(new Map());
      this.#numbers.set(identity, number);
      // A state takes about as much memory as its identity string.
      this.bytes += STATE_BYTES + (typeof identity === 'string' ? 2 * CHARACTER_BYTES * identity.length : 0);
    }
    return number;
  }
}
