/**
 * Finds where two runs diverge. Each source's outline is compared with that of the same source in the other
 * run. Only the order within a source matters, because concurrent events on different nodes have no defined
 * order. The search compares digests of long ranges and bisects where they differ, so it needs only a few
 * queries per trace and transfers very little data. Pure.
 */
import type { CourseScope, CourseStep } from './course.ts';
import type { EventId, Nanoseconds, SourceId } from './events.ts';
import type { QueryAnswer, QueryParams } from './queries.ts';

/** Queries one trace for a range of outline steps. */
export type AskCourse = (params: QueryParams<'course'>) => Promise<QueryAnswer<'course'>>;

/** One of the two runs being compared. */
export interface ComparedRun {
  ask: AskCourse;
  /** The time in this run at which the two runs are aligned. */
  alignNs: Nanoseconds;
  /** Events before this time are not compared. Use 0 to compare the whole run. */
  fromNs: Nanoseconds;
}

/** The first step at which one source behaves differently in the two runs. */
export interface Parting {
  source: SourceId;
  /** The number of identical steps before the difference. */
  same: number;
  /** The step in the first run, or null if the source has no more steps there. */
  a: CourseStep | null;
  b: CourseStep | null;
}

export interface Divergence {
  /** The earliest difference, judged by the earlier of its two events relative to the alignment time. */
  first: Parting;
  /** The first difference of each source that differs, earliest first. */
  partings: Parting[];
}

export interface DivergenceSearch {
  sources: readonly SourceId[];
  scope: CourseScope;
  /** Called after each range with the number of steps known to be identical. */
  onProgress?: (same: number) => void;
  /** Polled before each range. Return true to cancel the search. */
  isCancelled?: () => boolean;
}

type Stretch = QueryAnswer<'course'>;

/** Ranges of at most this many steps are compared step by step. */
const FEW = 64;
const FIRST_STRETCH = 1_024;
const STRETCH_MAX = 65_536;

/**
 * Finds the first difference between two runs. Returns null if there is none or if the search was cancelled.
 * Rejects if `ask` rejects.
 */
export async function findDivergence(
  a: ComparedRun,
  b: ComparedRun,
  search: DivergenceSearch,
): Promise<Divergence | null> {
  let known = 0;
  const partings: Parting[] = [];
  for (const source of search.sources) {
    const parting = await partingOf(source, a, b, search, (same) => search.onProgress?.(known + same));
    if (search.isCancelled?.() === true) return null;
    known += parting?.same ?? 0;
    if (parting !== null && (parting.a !== null || parting.b !== null)) partings.push(parting);
  }
  const when = (parting: Parting): number =>
    Math.min(
      parting.a === null ? Infinity : parting.a.atNs - a.alignNs,
      parting.b === null ? Infinity : parting.b.atNs - b.alignNs,
    );
  partings.sort((x, y) => when(x) - when(y));
  const [first] = partings;
  return first === undefined ? null : { first, partings };
}

/**
 * Finds the first difference of one source. Both steps are null if there is none. Returns null if cancelled.
 */
async function partingOf(
  source: SourceId,
  a: ComparedRun,
  b: ComparedRun,
  { scope, isCancelled }: DivergenceSearch,
  onProgress: (same: number) => void,
): Promise<Parting | null> {
  let afterA: EventId | undefined;
  let afterB: EventId | undefined;
  let same = 0;
  let limit = FIRST_STRETCH;
  let narrowing = false;
  while (isCancelled?.() !== true) {
    const few = limit <= FEW;
    const stretch = (run: ComparedRun, after: EventId | undefined): QueryParams<'course'> => ({
      source,
      scope,
      fromNs: run.fromNs,
      limit,
      steps: few,
      ...(after === undefined ? {} : { after }),
    });
    const [inA, inB]: [Stretch, Stretch] = await Promise.all([
      a.ask(stretch(a, afterA)),
      b.ask(stretch(b, afterB)),
    ]);
    if (inA.count === inB.count && inA.digest === inB.digest) {
      same += inA.count;
      onProgress(same);
      if (!inA.more && !inB.more) return { source, same, a: null, b: null };
      afterA = inA.last ?? afterA;
      afterB = inB.last ?? afterB;
      limit = narrowing ? Math.max(FEW, limit >> 1) : Math.min(limit * 4, STRETCH_MAX);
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
      limit = Math.max(FEW, limit >> 1);
    }
  }
  return null;
}

/** Describes what the source did in each run, labelled with the runs' names. */
export function describeParting({ source, a, b }: Parting, names: { a: string; b: string }): string {
  const nothing = `${source} has no further events`;
  return `${names.a}: ${a?.text ?? nothing}. ${names.b}: ${b?.text ?? nothing}.`;
}
