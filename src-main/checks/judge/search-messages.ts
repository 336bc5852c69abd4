/** The task that the linearizability checker sends to a worker thread, which replies with a `KeySearchResult`. */
import type { Operation, Value } from '../model/linearizability/operation.ts';
import type { KeySearchLimits } from './search-key.ts';

export interface SearchTask {
  readonly key: string | undefined;
  readonly model: string;
  /** The initial value of the object, if the user specified one. */
  readonly initial?: Value;
  readonly operations: readonly Operation[];
  readonly limits: KeySearchLimits;
}
