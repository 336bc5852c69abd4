/**
 * Splits the time range of a search into slices. A filtered search may have to read the whole trace, so it
 * stops at a time limit and tells the caller where to continue.
 */
import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

/**
 * The time limit of one search. It is short because a search blocks other queries, and because the reader
 * process of an external trace is killed after three seconds of work (see `trace-tasks/reader-process.ts`).
 */
const SEARCH_MS_MAX = 1_000;
/**
 * The number of events per slice. Generating the descriptions of this many events takes a few tens of
 * milliseconds.
 */
const SLICE_EVENTS = 5_000;

interface SearchSlice {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /**
   * The time at which the search continues: the start of the unsearched range, or its end when searching
   * newest first. Undefined for the last slice.
   */
  readonly goOnNs: Nanoseconds | undefined;
}

/**
 * Yields consecutive slices of a time range, until the range is covered or the search's time limit is
 * reached. Always yields at least one slice.
 */
export function* splitIntoSearchSlices(
  trace: QueryableTrace,
  { fromNs, toNs }: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds },
  newestFirst = false,
): Generator<SearchSlice> {
  const deadlineMs = performance.now() + SEARCH_MS_MAX;
  const beyond = trace
    .statement(
      `SELECT at_ns FROM event INDEXED BY event_by_time WHERE at_ns >= ? AND at_ns < ?
      ORDER BY at_ns ${newestFirst ? 'DESC' : 'ASC'} LIMIT 1 OFFSET ${SLICE_EVENTS}`,
    )
    .pluck();
  let left = { fromNs, toNs };
  do {
    const atNs = beyond.get(left.fromNs, left.toNs) as Nanoseconds | undefined;
    // Events with the same timestamp stay in one slice.
    const goOnNs = atNs === undefined || newestFirst ? atNs : Math.max(atNs, left.fromNs + 1);
    if (goOnNs === undefined || goOnNs <= left.fromNs || goOnNs >= left.toNs) {
      yield { ...left, goOnNs: undefined };
      return;
    }
    yield newestFirst
      ? { fromNs: goOnNs, toNs: left.toNs, goOnNs }
      : { fromNs: left.fromNs, toNs: goOnNs, goOnNs };
    left = newestFirst ? { fromNs: left.fromNs, toNs: goOnNs } : { fromNs: goOnNs, toNs: left.toNs };
  } while (performance.now() < deadlineMs);
}
