/** The sequential specification that a history is checked against. */
import type { Operation, Value } from './operation.ts';
import type { SearchBudget, SearchResult } from './search-result.ts';

/** The precondition and effect of an operation on an object that holds a single value. */
export interface ValueTransition {
  /** The value that the object must hold before the operation. */
  readonly finds?: Value;
  /** A value that the object must not hold before the operation. */
  readonly findsNot?: Value;
  /** The value after the operation. Undefined if the operation changes nothing. */
  readonly leaves?: Value;
}

/**
 * Overrides for a model that make a subset of a history behave as if the other operations had never happened.
 * Omitted members default to those of the model.
 */
export interface HistorySubsetModelOverrides {
  /** Like {@link ConsistencyModel.needs}, for operations whose results were adjusted by {@link HistorySubsetModelOverrides.among}. */
  readonly needs: ConsistencyModel['needs'];
  readonly replaces?: ConsistencyModel['replaces'];
  readonly effectOf?: ConsistencyModel['effectOf'];
  /** Set if no operation depends on another, so every subset is self-contained. */
  readonly isFree?: true;
  /** Adjusts the results of the given operations as if the rest of the history had never happened. */
  readonly among: (set: readonly Operation[]) => readonly Operation[];
}

/**
 * A deterministic sequential object. To add a model, define its initial state, the effect of each call, and
 * which states are equivalent. `State` values must be immutable.
 */
export interface ConsistencyModel<State = unknown> {
  readonly name: string;
  readonly initial: State;
  /** The names of the supported calls. */
  readonly calls: readonly string[];
  /** Returns the state after the operation, or undefined if its result is impossible in this state. */
  step(state: State, operation: Operation): State | undefined;
  /** Returns a key that is equal for two states if and only if they behave identically from now on. */
  identify(state: State): string | number | boolean | null;
  /** Formats the state for explanations. */
  describe(state: State): string;
  /**
   * Describes the operation as a precondition and an effect on a single value, which enables a much faster
   * search than `step` does. Defined only for objects that hold a single value, starting at `initial`.
   * Returns undefined if the operation cannot be described that way.
   */
  readonly exchange?: (operation: Operation) => ValueTransition | undefined;
  /**
   * An optional specialised search. Returns undefined if this history needs the general search.
   *
   * @param operations The operations, in invocation order.
   */
  readonly search?: (operations: readonly Operation[], budget: SearchBudget) => SearchResult | undefined;
  /** Returns the same model with a different initial value. Absent if the initial state is fixed. */
  readonly startingWith?: (value: Value) => ConsistencyModel;
  /** The initial value, if the user specified one. */
  readonly initialValue?: Value;
  /** Returns a model in which states that this history cannot distinguish are merged. */
  readonly seenBy?: (history: readonly Operation[]) => ConsistencyModel;
  /** True if no read observed this state, or any state reachable from it without an overwrite. */
  isUnseen?(state: State): boolean;
  /**
   * True for a store of many objects, one per key. With other models, the whole history is about one object
   * unless its operations have keys.
   */
  readonly isKeyed: boolean;
  /**
   * True if the operation never changes the state. Such an operation can be ignored if its result is unknown.
   */
  readonly reads: (operation: Operation) => boolean;
  /**
   * True if the result of `operation` may depend on `other`. Removing operations that no remaining operation
   * depends on preserves linearizability, which is how contradictions are shrunk.
   */
  readonly needs: (operation: Operation, other: Operation) => boolean;
  /**
   * True if the operation certainly overwrites the state, so the previous state is irrelevant once it has
   * returned.
   */
  readonly replaces: (operation: Operation) => boolean;
  /** Set if every read depends on every update, so only reads can be removed when a history is shrunk. */
  readonly isIndivisible?: true;
  /**
   * Returns the operation reduced to its write, without the result that it observed. Returns undefined if it
   * changes nothing.
   */
  readonly effectOf: (operation: Operation) => Operation | undefined;
  /**
   * For objects whose reads reveal every update, such as lists: returns a model of how a subset of the
   * history would behave without the rest. Returns undefined if that cannot be determined.
   */
  readonly apart?: (history: readonly Operation[]) => HistorySubsetModelOverrides | undefined;
}
