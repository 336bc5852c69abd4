/** The representation of client operations that all models and searches share. */

/**
 * A value that is written or read. Values are compared with `===`, so composite values must be encoded as
 * strings.
 */
export type Value = string | number | boolean | null;

/** One step of a transaction. */
export interface TransactionStep {
  readonly call: 'read' | 'write' | 'append';
  readonly key: string;
  /** The value written or appended, or read from a register. */
  readonly value?: Value;
  /** The elements read from a list. */
  readonly list?: readonly Value[];
}

export interface Operation {
  /** Unique within the history. */
  readonly id: string;
  /** The client that made the call. Each client makes one call at a time. */
  readonly process: string;
  /**
   * The name of the call: `read`, `write`, `cas`, `append`, `delete`, `acquire`, `release`, `enqueue`,
   * `dequeue`, `add` or `txn`.
   */
  readonly call: string;
  /** The key of the object. Absent if the history has only one object. */
  readonly key?: string;
  /** The value written, appended, or swapped in for `expected`. */
  readonly value?: Value;
  readonly expected?: Value;
  /**
   * The value of a read or dequeue, the success of a cas or acquire, or null for calls that return nothing.
   * Undefined if the result is unknown.
   */
  readonly result: Value | undefined;
  /** The elements returned by a read of a set. Valid only if `result` is known. */
  readonly elements?: readonly Value[];
  /**
   * The steps of a transaction, in order. They take effect atomically. Values read are valid only if `result`
   * is known.
   */
  readonly steps?: readonly TransactionStep[];
  /** True if the history was shrunk and `result` keeps only the parts written by the remaining operations. */
  readonly partial?: boolean;
  /** The invocation time. Operations with equal timestamps count as concurrent. */
  readonly invoked: number;
  /**
   * The return time. Null if the operation never returned; it may then take effect at any time after its
   * invocation, or never.
   */
  readonly completed: number | null;
}

/** Returns the history as of the given time. Operations still in flight at that time become pending. */
export function truncateHistoryAt(operations: readonly Operation[], until: number): Operation[] {
  return operations
    .filter(({ invoked }) => invoked <= until)
    .map((operation) =>
      operation.completed !== null && operation.completed > until
        ? { ...operation, completed: null }
        : operation,
    );
}
