/** The budget and the result of a linearization search. */
export interface SearchBudget {
  /** Polled periodically. If it returns true, the search ends with an unknown verdict. */
  readonly isOver: () => boolean;
  /** The approximate memory limit for the cache of visited search states. */
  readonly cacheBytesMax: number;
}

export type SearchVerdict = 'linearizable' | 'not-linearizable' | 'unknown';

export interface SearchResult {
  readonly verdict: SearchVerdict;
  /** The indexes of the operations in linearization order. Empty if no linearization was found. */
  readonly order: readonly number[];
  /**
   * For a non-linearizable history, the operation whose result rules out every order, regardless of later
   * events. For an unknown verdict, the first operation that the search could not linearize.
   */
  readonly stuckAt: number | undefined;
  /** The reason why the verdict is unknown. */
  readonly reason: 'deadline' | 'memory' | undefined;
  readonly steps: number;
}

/** The number of search steps between budget checks. */
export const STEPS_PER_BUDGET_CHECK = 1_024;
