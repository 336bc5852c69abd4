/** A client's call as a history tells of it, whether that stands in a file or in a trace that was made of one. */
import type { Edn } from '../../trace/exchange/edn.ts';

export interface HistoryCall {
  /** Unique within its history: where it stands, or the operation of a trace. */
  readonly id: string;
  /** The line of the file on which the call begins; absent for a trace. */
  readonly line?: number;
  readonly process: string;
  readonly f: string;
  /** The object that was called, where it stands beside the value. */
  readonly key: string | undefined;
  readonly asked: Edn;
  /** unknown: it may take effect at any time after its call, or never. */
  readonly outcome: 'ok' | 'fail' | 'unknown';
  /** The value with which it ended. */
  readonly gave: Edn;
  /** A compare-and-set that failed because it found another value. */
  readonly isUnequal: boolean;
  /** False where its values were too long for the trace that tells of it. */
  readonly isKept: boolean;
  /** In the order of real time: lines of a file, nanoseconds of a trace. */
  readonly invoked: number;
  readonly completed: number | null;
}

/** The history holds a call of which nothing can be said. */
export class Unfit extends Error {
  readonly call: HistoryCall;

  /** @param message goes on from the name of the call: `calls merge, which no model knows` */
  constructor(call: HistoryCall, message: string) {
    super(message);
    this.call = call;
  }
}

/** No recorder of any object writes such a call. */
export class Malformed extends Unfit {}

/** Names of calls where they were recorded, and here. */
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

export function callOf({ f }: Pick<HistoryCall, 'f'>): string {
  return Object.hasOwn(CALLS, f) ? (CALLS[f] ?? f) : f;
}
