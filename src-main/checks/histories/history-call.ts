/** One client call in a history, read from a history file or from a trace that was imported from one. */
import type { Edn } from '../../formats/history/edn.ts';

export interface HistoryCall {
  /** Unique within the history: the position in the file, or the operation id in a trace. */
  readonly id: string;
  /** The line of the file on which the call begins. Absent for a trace. */
  readonly line?: number;
  readonly process: string;
  readonly f: string;
  /** The key of the target object, if the history records it separately from the value. */
  readonly key: string | undefined;
  readonly asked: Edn;
  /** `unknown` means that the call may take effect at any time after its invocation, or never. */
  readonly outcome: 'ok' | 'fail' | 'unknown';
  /** The value that the call returned. */
  readonly gave: Edn;
  /** True for a compare-and-set that failed because the current value differed from the expected one. */
  readonly isUnequal: boolean;
  /** Set if the history omits the later calls on this key, because an outside client changed it. */
  readonly endsKey?: true;
  /** False if the call's values were too long to be stored in the trace. */
  readonly isKept: boolean;
  /** The invocation time: a line number in a file, or nanoseconds in a trace. */
  readonly invoked: number;
  readonly completed: number | null;
}

/** Thrown when a history contains a call that the model cannot check. */
export class UnsupportedCallError extends Error {
  readonly call: HistoryCall;

  /**
   * Creates the error for a call.
   *
   * @param message Completes a sentence whose subject is the call: `calls merge, which no model supports`.
   */
  constructor(call: HistoryCall, message: string) {
    super(message);
    this.call = call;
  }
}

/** Thrown for a call that is invalid under every model. */
export class MalformedCallError extends UnsupportedCallError {}

/**
 * Maps the operation names that other tools use in their histories to the names that this checker's models
 * use.
 */
const CALLS: Readonly<Record<string, string>> = {
  get: 'read',
  r: 'read',
  put: 'write',
  set: 'write',
  w: 'write',
  del: 'delete',
  lock: 'acquire',
  unlock: 'release',
  send: 'enqueue',
  recv: 'dequeue',
};

export function getCanonicalCallName({ f }: Pick<HistoryCall, 'f'>): string {
  return Object.hasOwn(CALLS, f) ? (CALLS[f] ?? f) : f;
}
