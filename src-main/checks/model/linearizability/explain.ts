/**
 * Explains why a history is not linearizable: a minimal set of contradicting operations, and the point at
 * which the last valid order fails.
 */
import { findMinimalContradiction } from './contradiction.ts';
import { findLastValidOrder } from './last-order.ts';
import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';
import type { SearchResult } from './search.ts';
import {
  readsSingleWrite,
  listContradictingOperations,
  describeContradiction,
} from './describe-contradiction.ts';
import { formatOperation } from './value-text.ts';

export interface ViolationExplanation {
  readonly key: string | null;
  /**
   * The smallest non-linearizable set of operations found, in invocation order. Removing any one of them, or
   * ignoring the result of one, makes the set linearizable.
   */
  readonly contradiction: readonly ExplainedOperation[];
  /**
   * The last valid sequential order of the contradicting operations, with the object's state after each one.
   */
  readonly lastOrder: readonly { readonly id: string; readonly leaves: string }[];
  /** The id of the operation whose return ruled out the last valid order. */
  readonly stuckAt: string;
  /** The time at which `stuckAt` returned. */
  readonly failsAt: number;
  /**
   * Every state that `stuckAt` could have observed in a valid order of the other operations. Empty if this
   * cannot be determined.
   */
  readonly possible: readonly string[];
  /** The operation that wrote the value returned by the failing read, or null if there is none. */
  readonly origin: ExplainedOperation | null;
  /** An initial value that would make the whole history linearizable. Absent if no such value was found. */
  readonly missingInitial?: string;
  /** A few sentences for a student on where and why the history fails, in reading order. */
  readonly story: readonly string[];
  /** The full explanation: one line per operation, followed by the sentences of `story`. */
  readonly text: string;
}

export interface ExplainedOperation {
  readonly id: string;
  readonly process: string;
  readonly text: string;
  readonly invoked: number;
  /** Null if the operation never returned. */
  readonly completed: number | null;
}

/**
 * Builds the explanation for a non-linearizable history.
 *
 * @param moment Formats a timestamp of the history, such as `1.342076 s`.
 */
export function explainViolation(
  model: ConsistencyModel,
  operations: readonly Operation[],
  found: SearchResult,
  key: string | undefined,
  moment: (at: number) => string = String,
): ViolationExplanation {
  const few = findMinimalContradiction(model, operations, found);
  const last = findLastValidOrder(model, few);
  const origin = findWriter(model, operations, last.failing);
  const words = {
    model,
    object: objectText(model, key),
    few,
    others: operations.length - few.length,
    last,
    origin,
    moment,
  };
  const story = describeContradiction(words);
  return {
    key: key ?? null,
    contradiction: few.map(explained),
    lastOrder: last.steps.map(({ operation, state }) => ({
      id: operation.id,
      leaves: model.describe(state),
    })),
    stuckAt: last.failing.id,
    failsAt: last.failing.completed ?? Infinity,
    possible: (last.found ?? []).map((state) => model.describe(state)),
    origin: origin === undefined ? null : explained(origin),
    story,
    text: [listContradictingOperations(words), ...story].join('\n'),
  };
}

function objectText({ name }: ConsistencyModel, key: string | undefined): string {
  if (name === 'list-append' || name === 'rw-register') return 'the store';
  return key === undefined ? `the ${name}` : `key ${key}`;
}

/**
 * Returns the last operation that wrote the value that the read returned. If no such write was invoked early
 * enough for the read to see it, returns a later one.
 */
function findWriter(
  model: ConsistencyModel,
  operations: readonly Operation[],
  read: Operation,
): Operation | undefined {
  if (!readsSingleWrite(model, read)) return undefined;
  const writers = operations.filter((other) => model.needs({ ...read, completed: null }, other));
  const inTime = writers.filter(({ invoked }) => invoked <= (read.completed ?? Infinity));
  return inTime.toSorted((a, b) => b.invoked - a.invoked)[0] ?? writers[0];
}

function explained(operation: Operation): ExplainedOperation {
  const { id, process, invoked, completed } = operation;
  return { id, process, text: formatOperation(operation), invoked, completed };
}
