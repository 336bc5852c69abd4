import type { ValueTransition } from './model.ts';
import type { Value } from './operation.ts';

const NONE = -1;

/**
 * The values that operations on a single-value object require and write, encoded as small integers. -1 means
 * none.
 */
export class IntegerEncodedOperationValues {
  readonly initial: number;
  /** The value that each operation must observe. */
  readonly finds: Int32Array;
  /** The value that each operation must not observe. */
  readonly findsNot: Int32Array;
  readonly leaves: Int32Array;
  /** The equivalence class of each operation. Interchangeable operations have the same number. */
  readonly kind: Int32Array;
  readonly kinds: number;
  readonly count: number;

  constructor(initial: Value, exchanges: readonly ValueTransition[]) {
    const numbers = new Map<Value, number>();
    const numberOf = (value: Value | undefined): number => {
      if (value === undefined) return NONE;
      const known = numbers.get(value) ?? numbers.size;
      numbers.set(value, known);
      return known;
    };
    this.initial = numberOf(initial);
    this.finds = Int32Array.from(exchanges, ({ finds }) => numberOf(finds));
    this.findsNot = Int32Array.from(exchanges, ({ findsNot }) => numberOf(findsNot));
    // Values that no operation observes are indistinguishable, so they share one number.
    const unseen = numbers.size;
    this.leaves = Int32Array.from(exchanges, ({ finds, leaves }) =>
      leaves === undefined || leaves === finds ? NONE : (numbers.get(leaves) ?? unseen),
    );
    this.count = numbers.size + 1;
    const kinds = new Map<string, number>();
    this.kind = Int32Array.from(exchanges, (_, at) => {
      const name = `${this.finds[at] ?? NONE} ${this.findsNot[at] ?? NONE} ${this.leaves[at] ?? NONE}`;
      const known = kinds.get(name) ?? kinds.size;
      kinds.set(name, known);
      return known;
    });
    this.kinds = kinds.size;
  }
}
