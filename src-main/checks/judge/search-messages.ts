/** The messages between the linearizability checker and its worker threads. */
import type { Operation, Value } from '../model/linearizability/operation.ts';
import type { SearchResult } from '../model/linearizability/search.ts';

export interface SearchTask {
  readonly task: number;
  readonly model: string;
  /** The initial value of the object, if the user specified one. */
  readonly initial?: Value;
  readonly operations: readonly Operation[];
  /** The deadline of the search, as a `Date.now()` value. */
  readonly untilMs: number;
  readonly cacheBytesMax: number;
}

export interface SearchTaskResult {
  readonly task: number;
  readonly result: SearchResult;
}
