/**
 * Finds where two runs diverge. For each event source, such as a node, it compares the sequences of
 * significant events in the two runs. Only the order within a source matters, because concurrent events on
 * different nodes have no defined order.
 *
 * The search compares digests of long ranges and bisects where they differ, so it needs only a few queries
 * per trace and transfers very little data. This module does no I/O.
 */
import type { RunComparisonScope, ComparedEvent } from './run-outline.ts';
import type { EventId, Nanoseconds, SourceId } from '../events.ts';
import type { QueryResult, QueryParams } from './queries.ts';

/** Queries one trace for a range of the events that are compared between runs (see `run-outline.ts`). */
export type RunOutlineQuery = (params: QueryParams<'outline'>) => Promise<QueryResult<'outline'>>;

/** One of the two runs being compared. */
export interface ComparedRun {
  ask: RunOutlineQuery;
  /** The time in this run that is lined up with the other run's `alignNs` when the two are compared. */
  alignNs: Nanoseconds;
  /** Events before this time are not compared. Use 0 to compare the whole run. */
  fromNs: Nanoseconds;
}

/**
 * The first compared event at which one event source, such as a node, behaves differently in the two runs.
 */
export interface EventSourceDivergence {
  source: SourceId;
  /** The number of compared events that are identical in both runs before the difference. */
  same: number;
  /** The differing event in the first run, or null if the source has no more events in that run. */
  a: ComparedEvent | null;
  b: ComparedEvent | null;
}

export interface RunDivergence {
  /**
   * The earliest difference across all event sources. The time of a difference is that of the earlier of its
   * two events, each measured from its run's `alignNs`.
   */
  first: EventSourceDivergence;
  /**
   * The first difference of each event source (such as a node) that behaves differently in the two runs,
   * earliest first.
   */
  partings: EventSourceDivergence[];
}

interface DivergenceSearchOptions {
  sources: readonly SourceId[];
  scope: RunComparisonScope;
  /**
   * Called after each range of events has been compared, with the number of events known to be identical so
   * far.
   */
  onProgress?: (same: number) => void;
  /** Polled before each range of events is compared. Return true to cancel the search. */
  isCancelled?: () => boolean;
}

type OutlineRange = QueryResult<'outline'>;

/** Ranges of at most this many events are compared event by event instead of by digest. */
const STEPWISE_MAX = 64;
const FIRST_RANGE = 1_024;
const RANGE_MAX = 65_536;

/**
 * Finds the first difference between two runs. Returns null if there is none or if the search was cancelled.
 * Rejects if a trace query fails.
 */
export async function findDivergence(
  a: ComparedRun,
  b: ComparedRun,
  search: DivergenceSearchOptions,
): Promise<RunDivergence | null> {
  let known = 0;
  const partings: EventSourceDivergence[] = [];
  for (const source of search.sources) {
    const parting = await findSourceDifference(source, a, b, search, (same) =>
      search.onProgress?.(known + same),
    );
    if (search.isCancelled?.() === true) return null;
    known += parting?.same ?? 0;
    if (parting !== null && (parting.a !== null || parting.b !== null)) partings.push(parting);
  }
  const when = (parting: EventSourceDivergence): number =>
    Math.min(
      parting.a === null ? Infinity : parting.a.atNs - a.alignNs,
      parting.b === null ? Infinity : parting.b.atNs - b.alignNs,
    );
  partings.sort((x, y) => when(x) - when(y));
  const [first] = partings;
  return first === undefined ? null : { first, partings };
}

/**
 * Finds the first event at which one source, such as a node, differs between the two runs. If there is no
 * difference, both events in the result are null. Returns null if the search is cancelled.
 */
async function findSourceDifference(
  source: SourceId,
  a: ComparedRun,
  b: ComparedRun,
  { scope, isCancelled }: DivergenceSearchOptions,
  onProgress: (same: number) => void,
): Promise<EventSourceDivergence | null> {
  let afterA: EventId | undefined;
  let afterB: EventId | undefined;
  let same = 0;
  let limit = FIRST_RANGE;
  let narrowing = false;
  while (isCancelled?.() !== true) {
    const few = limit <= STEPWISE_MAX;
    const rangeParams = (run: ComparedRun, after: EventId | undefined): QueryParams<'outline'> => ({
      source,
      scope,
      fromNs: run.fromNs,
      limit,
      steps: few,
      ...(after === undefined ? {} : { after }),
    });
    const [inA, inB]: [OutlineRange, OutlineRange] = await Promise.all([
      a.ask(rangeParams(a, afterA)),
      b.ask(rangeParams(b, afterB)),
    ]);
    if (inA.count === inB.count && inA.digest === inB.digest) {
      same += inA.count;
      onProgress(same);
      if (!inA.more && !inB.more) return { source, same, a: null, b: null };
      afterA = inA.last ?? afterA;
      afterB = inB.last ?? afterB;
      limit = narrowing ? Math.max(STEPWISE_MAX, limit >> 1) : Math.min(limit * 4, RANGE_MAX);
    } else if (few) {
      const at = inA.steps.findIndex((step, position) => step.key !== inB.steps[position]?.key);
      const position = at < 0 ? inA.steps.length : at;
      return {
        source,
        same: same + position,
        a: inA.steps[position] ?? null,
        b: inB.steps[position] ?? null,
      };
    } else {
      narrowing = true;
      limit = Math.max(STEPWISE_MAX, limit >> 1);
    }
  }
  return null;
}

/** Describes what the source did in each run, labelled with the runs' names. */
export function describeEventSourceDivergence(
  { source, a, b }: EventSourceDivergence,
  names: { a: string; b: string },
): string {
  const nothing = `${source} has no further events`;
  return `${names.a}: ${a?.text ?? nothing}. ${names.b}: ${b?.text ?? nothing}.`;
}
