/** Reduces the trials of a grid point to what a conclusion needs. */
import type { Backlog } from '../../trace/model/load/backlog.ts';
import { DEPOSED_LEADERS, FAILED_NODES, FAILOVER_TIMES } from '../measures/elections.ts';
import { explainAbsentValue } from '../measures/explain-absent-value.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import { LOAD_VALUES } from '../measures/load-values.ts';
import {
  ENDS_IN_OUTAGE,
  ENDS_PARTITIONED,
  ENDS_WITH_OMITTED_NODE,
  ENDS_WITHOUT_QUORUM,
  type GridPointResults,
  type MeasureStatistics,
} from '../model/results.ts';
import { isExplainedByOutage } from '../measures/stored-values.ts';
import { countAbove, countValues, estimateQuantile, type Sample } from '../statistics/sample.ts';
import {
  findOverload,
  findTypicalBacklog,
  readOverload,
  summarizeLatencyParts,
  summarizeMeasuredTime,
  type Overload,
} from '../measures/summarize-load.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readSample } from '../trials/values.ts';

/** One measure at one grid point. */
export interface Row
  extends
    Sample,
    Pick<GridPointResults, 'labels' | 'measured' | 'changedRules'>,
    Pick<MeasureStatistics, 'latencyParts'> {
  /** Null if the trials that timed out or gave no value leave it unknown. */
  readonly median: number | null;
  /** A lower bound of the median. Null if a trial has no value. */
  readonly medianAtLeast: number | null;
  readonly trials: number;
  /** The number of trials with a value above 0. */
  readonly affected: number;
  /** The number of trials that ended before this measure was complete. Overloads are not counted. */
  readonly timedOut: number;
  /** The number of other trials that gave no value. */
  readonly missing: number;
  /** The number of trials that have no value because a step failed. They may have been the slowest. */
  readonly dropped: number;
  /** The number of trials that have a value although a step failed. */
  readonly cutShort: number;
  /** The number of trials that ended during an outage that can explain this measure. */
  readonly unrecovered: number;
  /** The number of those in which no quorum was left. */
  readonly withoutQuorum: number;
  /** The number of those in which enough nodes were running, but were cut off from each other. */
  readonly partitioned: number;
  /** The number of those in which the groups of the partition omit a node. */
  readonly withOmittedNode: number;
  /** For the time of a failover: the number of trials in which a healthy leader was also deposed. */
  readonly deposed: number;
  /** With a changed rule: the number of trials in which a node stopped on an error. */
  readonly withFailedNode: number;
  /** The distinct reasons why trials gave no value. A reason is undefined if a step failed, or if it is unknown. */
  readonly absences: readonly (string | undefined)[];
  /** The rate of the workload. Undefined for a closed loop, and if the trials did not store it. */
  readonly perSecond: number | undefined;
  /** Set if at least half of the trials did not sustain their load. */
  readonly overload: Overload | undefined;
  /** Otherwise, the number of trials that did not. Near the limit, a short trial can fall behind by chance. */
  readonly behind: number;
  /** That of the median trial. */
  readonly backlog: Backlog | undefined;
}

export type KnownRow = Row & { readonly median: number };

export function hasMedian(row: Row): row is KnownRow {
  return row.median !== null;
}

/** True if the row has no median because its load was not sustained. */
export function isOverloaded({ median, overload, timedOut, missing }: Row): boolean {
  return median === null && overload !== undefined && overload.trials > timedOut + missing;
}

export function readRow(labels: Row['labels'], trials: readonly TrialResult[], measure: string): Row {
  const sample = readSample(trials, measure);
  const finished = trials.filter(({ readings }) => typeof (readings[measure] ?? 0) === 'number');
  const overloaded = trials.filter(
    (trial) =>
      LATENCY_MEASURES.has(measure) &&
      typeof (trial.readings[measure] ?? 0) === 'object' &&
      readOverload(trial) !== undefined,
  );
  const absences = finished
    .filter(({ readings }) => (readings[measure] ?? null) === null)
    .map(({ readings, failure }) => (failure === null ? explainAbsentValue(measure, readings) : undefined));
  const perSecond = trials[0]?.readings[LOAD_VALUES.perSecond];
  const measured = finished.filter(({ readings }) => typeof readings[measure] === 'number').length;
  const { value: median, atLeast } = estimateQuantile(sample, 0.5);
  const isKnown = Number.isFinite(median) && 2 * (measured + sample.bounds.length) >= trials.length;
  const overload = findOverload(trials);
  const isDoubtful = overload !== undefined && 2 * overload.trials < trials.length;
  const countStored = (name: string): number => trials.filter(({ readings }) => readings[name]).length;
  return {
    ...sample,
    labels,
    median: isKnown ? median : null,
    medianAtLeast: countValues(sample) === trials.length && trials.length > 0 ? atLeast : null,
    trials: trials.length,
    affected: countAbove(sample, 0),
    timedOut: trials.length - finished.length - overloaded.length,
    missing: finished.length - measured,
    dropped: trials.filter(({ readings, failure }) => failure && (readings[measure] ?? null) === null).length,
    cutShort: finished.filter(({ readings, failure }) => failure && typeof readings[measure] === 'number')
      .length,
    unrecovered: countStored(isExplainedByOutage(measure) ? ENDS_IN_OUTAGE : ENDS_WITHOUT_QUORUM),
    withoutQuorum: countStored(ENDS_WITHOUT_QUORUM),
    partitioned: countStored(ENDS_PARTITIONED),
    withOmittedNode: countStored(ENDS_WITH_OMITTED_NODE),
    deposed: FAILOVER_TIMES.has(measure) ? countStored(DEPOSED_LEADERS) : 0,
    withFailedNode: countStored(FAILED_NODES),
    absences: [...new Set(absences)],
    perSecond: typeof perSecond === 'number' ? perSecond : undefined,
    overload: isDoubtful ? undefined : overload,
    behind: isDoubtful ? overload.trials : 0,
    backlog: findTypicalBacklog(trials),
    ...summarizeMeasuredTime(trials),
    ...summarizeLatencyParts(trials, measure),
  };
}

/** Returns the first of these grid points that has a median, which is the default reference of the comparisons. */
export function findReferencePoint(
  points: readonly number[],
  read: (point: number) => readonly TrialResult[],
  measure: string,
): number | undefined {
  return points.find((point) => hasMedian(readRow({}, read(point), measure)));
}
