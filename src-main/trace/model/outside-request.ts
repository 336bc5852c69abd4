/** Requests that reach a real system from a client other than the lab's, such as etcdctl. */

/** The keys from `from` up to but not including `to`, in byte order. The bounds are hexadecimal. */
export interface KeyRange {
  readonly from: string;
  /** Absent if the range has no upper bound. */
  readonly to?: string;
}

/** The keys that a request may change, by the names that the lab's clients use. */
export interface ChangedKeys {
  readonly keys?: readonly string[];
  readonly ranges?: readonly KeyRange[];
  /** Set if the lab cannot tell which keys the request changes. */
  readonly anyKey?: boolean;
}

export interface OutsideRequest extends ChangedKeys {
  /** The lab's name for the type of request, such as `put` or `lease grant`. It contains no text of the client. */
  readonly name: string;
  /** The request's arguments, shortened and escaped for display. */
  readonly detail?: string;
}

const encoder = new TextEncoder();

/** Returns a function that tests whether a range contains `key`. */
export function containsKey(key: string): (range: KeyRange) => boolean {
  const hex = Array.from(encoder.encode(key), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return ({ from, to }) => from <= hex && (to === undefined || hex < to);
}
