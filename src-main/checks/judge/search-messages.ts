/** The task that the linearizability checker sends to a worker thread, which replies with a `SearchResult`. */
import type { Operation, Value } from '../model/linearizability/operation.ts';

export interface SearchTask {
  readonly key: string | undefined;
  readonly model: string;
  /** The initial value of the object, if the user specified one. */
  readonly initial?: Value;
  readonly operations: readonly Operation[];
  /** The deadline of the search, as a `Date.now()` value. */
  readonly untilMs: number;
  readonly cacheBytesMax: number;
}
