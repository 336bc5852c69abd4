/**
 * Shrinks a non-linearizable history to a small set of contradicting operations.
 *
 * Removing operations must not create a new contradiction. For example, a read of 7 without the write of 7 is
 * non-linearizable but explains nothing. A set is therefore valid only if it includes every write that its
 * results may depend on. If the whole history were linearizable, such a set would be too.
 */
import type { HistorySubsetModelOverrides, ConsistencyModel } from './model.ts';
import { truncateHistoryAt, type Operation } from './operation.ts';
import { findLinearization, STEPS_PER_BUDGET_CHECK, type SearchResult } from './search.ts';

/**
 * Approximate limits on the number of search steps. The first is for all searches together (a few seconds of
 * work), and the second is for finding the first set of contradicting operations.
 */
const STEPS_MAX = 5_000_000;
const STEPS_TO_FIND_MAX = 1_000_000;
/**
 * The base step budget for checking one subset of the operations during shrinking. A subset rarely needs many
 * more steps than the set that it came from.
 */
const STEPS_TO_THIN_MIN = 20_000;
const CACHE_BYTES_MAX = 64 * 1024 * 1024;
/** The number of operations that can be scanned in the time of one search step. */
const OPERATIONS_PER_STEP = 16;
/**
 * In the cost estimate for a search step, string states up to this length count the same as numeric states.
 */
const CHARACTERS_FREE = 64;
/**
 * A contradicting set of this many operations is treated as minimal. If shrinking gives a larger set, it is
 * retried up to `TURNS_MAX` times, removing the operations in a different order.
 */
const MINIMAL_SIZE = 2;
const TURNS_MAX = 12;
/**
 * How many of the operations before the failing one to include in the first attempt. The number doubles on
 * each attempt.
 */
const NEAR_MIN = 4;

/**
 * Returns a small set of contradicting operations, in invocation order. An operation whose result is
 * irrelevant is reduced to a plain write (see {@link ConsistencyModel.effectOf}). Of two sets of equal size, the one
 * later in the history is preferred.
 *
 * @param found The search result for the history, which must be non-linearizable.
 */
export function findMinimalContradiction(
  model: ConsistencyModel,
  operations: readonly Operation[],
  found: SearchResult,
): readonly Operation[] {
  const failing = found.stuckAt === undefined ? undefined : operations[found.stuckAt];
  const history = new HistoryShrinker(
    model,
    failing === undefined ? operations : historyUntil(failing, operations, model),
  );
  const near = history.nearest(failing?.id);
  let few = model.isIndivisible === true ? near : history.thinned(near);
  // The result of shrinking depends on the order in which operations are removed.
  const turns = model.isIndivisible === true ? 0 : Math.min(near.length, TURNS_MAX);
  for (let turn = 0; turn < turns && few.length > MINIMAL_SIZE; turn++) {
    const other = history.thinned([...near.slice(turn), ...near.slice(0, turn)].toReversed());
    if (other.length < few.length) few = other;
  }
  const returns = new Map(operations.map(({ id, completed }) => [id, completed]));
  return history
    .among(few)
    .map((operation) => ({ ...operation, completed: returns.get(operation.id) ?? null }))
    .toSorted((a, b) => a.invoked - b.invoked);
}

/**
 * Returns the history as of the failing operation's return. Later invocations are dropped, and operations
 * still in flight become pending.
 */
function historyUntil(
  failing: Operation,
  operations: readonly Operation[],
  model: ConsistencyModel,
): Operation[] {
  return truncateHistoryAt(operations, failing.completed ?? Infinity).filter(
    (operation) => operation.completed !== null || !model.reads(operation),
  );
}

/**
 * The operations that remain in a shrunk history, by id. Each is either unchanged or reduced to its write,
 * without its result.
 */
type Kept = ReadonlyMap<string, Operation>;

class HistoryShrinker {
  readonly #model: ConsistencyModel;
  /** The original model, without the adjustments for removed operations. */
  readonly #whole: ConsistencyModel;
  readonly #all: readonly Operation[];
  readonly #among: HistorySubsetModelOverrides['among'];
  readonly #isFree: boolean;
  #steps = 0;
  /** The step limit for a single search. */
  #stepsMax: number;

  constructor(model: ConsistencyModel, all: readonly Operation[]) {
    const apart = model.apart?.(all);
    this.#model = { ...model, ...apart };
    this.#whole = model;
    this.#isFree = apart?.isFree === true;
    this.#among = apart?.among ?? ((set) => set);
    this.#all = all.toSorted((a, b) => a.invoked - b.invoked);
    this.#stepsMax = STEPS_TO_FIND_MAX / estimateSearchStepCost(this.#among(all));
  }

  /** Adjusts the results of the given operations as if the rest of the history had never happened. */
  among(few: readonly Operation[]): readonly Operation[] {
    return this.#among(few);
  }

  /**
   * Returns a non-linearizable set that consists of the given operation and as few preceding operations as
   * needed.
   */
  nearest(id: string | undefined): readonly Operation[] {
    const failing = this.#all.filter((operation) => operation.id === id);
    const others = this.#all.filter((operation) => operation.id !== id);
    // If operations can be removed independently of each other, first look for just two that contradict each
    // other. They may be far apart in the history.
    const pair = this.#isFree ? this.#pairWith(failing) : undefined;
    if (pair !== undefined) return pair;
    const telling = others.filter((one) => this.#model.reads(one) || this.#model.effectOf(one) !== undefined);
    return this.#nearestOf(telling, failing) ?? this.#nearestOf(others, failing) ?? this.#all;
  }

  /**
   * Searches for a contradicting pair. Most contradictions involve two operations, which may be far apart.
   */
  #pairWith(failing: readonly Operation[]): readonly Operation[] | undefined {
    const [one] = failing;
    if (one === undefined) return undefined;
    if (this.#isContradiction(failing)) return failing;
    // First try the writes that returned before the failing operation was invoked, but whose effect it did
    // not observe.
    const isMissing = (other: Operation): boolean =>
      (other.completed ?? Infinity) < one.invoked &&
      !this.#whole.reads(other) &&
      !this.#whole.needs(one, other);
    const others = this.#all.filter((other) => other !== one).toReversed();
    for (const other of [...others.filter(isMissing), ...others]) {
      const pair = [other, one];
      if (this.#isContradiction(pair)) return pair;
      if (this.#steps > STEPS_TO_FIND_MAX) return undefined;
    }
    return undefined;
  }

  #nearestOf(others: readonly Operation[], failing: readonly Operation[]): readonly Operation[] | undefined {
    for (let near = 0; near < others.length; near = Math.max(NEAR_MIN, near * 2)) {
      const set = this.#withSources([...others.slice(Math.max(0, others.length - near)), ...failing]);
      const before = this.#steps;
      if (!this.#isContradiction(set)) continue;
      this.#stepsMax = STEPS_TO_THIN_MIN + 2 * (this.#steps - before);
      return set;
    }
    return undefined;
  }

  /**
   * Shrinks the set while it stays non-linearizable. Going from front to back, each operation is removed or,
   * failing that, reduced to its write without its result.
   */
  thinned(from: readonly Operation[]): readonly Operation[] {
    let left = from;
    for (let size = Math.max(1, left.length >> 1); ;) {
      const before = left;
      for (let at = 0; at < left.length && this.#steps < STEPS_MAX;) {
        const fewer = this.#fewer(left, at, size);
        if (fewer === undefined) at += size;
        else left = fewer;
      }
      if (size > 1) size >>= 1;
      // Repeat, because a removal may have made another operation unnecessary.
      else if (left === before || this.#steps >= STEPS_MAX) return left;
    }
  }

  #fewer(left: readonly Operation[], at: number, size: number): readonly Operation[] | undefined {
    const without = this.#closed([...left.slice(0, at), ...left.slice(at + size)]);
    if (this.#isContradiction(without)) return without;
    const effects = left.slice(at, at + size).flatMap((operation) => this.#model.effectOf(operation) ?? []);
    if (effects.every((effect) => left.includes(effect))) return undefined;
    const blind = this.#closed([...left.slice(0, at), ...effects, ...left.slice(at + size)]);
    return this.#isContradiction(blind) ? blind : undefined;
  }

  /** True if the set is non-linearizable. Returns false if the search exceeds its budget. */
  #isContradiction(set: readonly Operation[]): boolean {
    if (set.length === 0 || this.#steps >= STEPS_MAX) return false;
    const until = this.#steps + this.#stepsMax;
    const isOver = (): boolean => (this.#steps += STEPS_PER_BUDGET_CHECK) > until;
    this.#steps += set.reduce((sum, operation) => sum + sizeOf(operation), 0) / OPERATIONS_PER_STEP;
    const { verdict, steps } = findLinearization(this.#model, this.#among(set), {
      isOver,
      cacheBytesMax: CACHE_BYTES_MAX,
    });
    this.#steps += steps % STEPS_PER_BUDGET_CHECK;
    return verdict === 'not-linearizable';
  }

  /** Returns the set plus the writes that its results may depend on. */
  #withSources(set: readonly Operation[]): readonly Operation[] {
    const kept = new Map(set.map((operation) => [operation.id, operation]));
    for (const operation of kept.values()) {
      for (const source of Array.from(this.#sourcesOutside(kept, operation)))
        kept.set(source.id, this.#model.effectOf(source) ?? source);
    }
    return this.#all.flatMap(({ id }) => kept.get(id) ?? []);
  }

  /** Returns the set without the operations whose results may depend on operations outside it. */
  #closed(set: readonly Operation[]): readonly Operation[] {
    let closed = set;
    for (;;) {
      const kept = new Map(closed.map((operation) => [operation.id, operation]));
      const left = closed.filter((operation) => this.#sourcesOutside(kept, operation).next().done === true);
      if (left.length === closed.length) return closed;
      closed = left;
    }
  }

  #sourcesOutside(kept: Kept, operation: Operation): Generator<Operation, undefined> {
    this.#steps += (kept.size + this.#all.length) / OPERATIONS_PER_STEP;
    return sourcesOutside(this.#model, this.#all, kept, operation);
  }
}

/** Returns the number of elements that the operation read. */
function sizeOf({ elements = [], steps = [] }: Operation): number {
  return steps.reduce((sum, { list = [] }) => sum + list.length, elements.length);
}

/**
 * Estimates the cost of a search step relative to one with small states. A search stores every state that it
 * visits, and string states can be long.
 */
export function estimateSearchStepCost(operations: readonly Operation[]): number {
  return operations.reduce((most, { result }) => {
    const characters = typeof result === 'string' ? result.length : 0;
    return Math.max(most, characters / CHARACTERS_FREE);
  }, 1);
}

/**
 * True if the set includes every write that its results may depend on. `history` must be in invocation order.
 */
export function isClosedUnderWriteDependencies(
  model: ConsistencyModel,
  history: readonly Operation[],
  set: readonly Operation[],
): boolean {
  const kept = new Map(set.map((operation) => [operation.id, operation]));
  return set.every((operation) => sourcesOutside(model, history, kept, operation).next().done === true);
}

/**
 * Yields the operations outside `kept` that the operation's result may depend on. Writes that a kept
 * operation had certainly overwritten are excluded.
 */
function* sourcesOutside(
  model: ConsistencyModel,
  history: readonly Operation[],
  kept: Kept,
  operation: Operation,
): Generator<Operation, undefined> {
  let replacedSince = -Infinity;
  for (const one of kept.values()) {
    const wasBefore = one.completed !== null && one.completed < operation.invoked;
    if (wasBefore && one.invoked > replacedSince && model.replaces(one)) replacedSince = one.invoked;
  }
  for (const other of history) {
    const isReplaced = other.completed !== null && other.completed < replacedSince;
    if (!isReplaced && !kept.has(other.id) && model.needs(operation, other)) yield other;
  }
}
