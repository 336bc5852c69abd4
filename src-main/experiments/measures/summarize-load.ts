/** Summarizes what the lab's own clients added to the trials of a grid point. */
import { getQuantileRank } from '../../runtime/quantile.ts';
import { isOverload, type Backlog } from '../../trace/model/load/backlog.ts';
import { isQueueMaterial } from '../../trace/model/load/latency.ts';
import { getPartNames } from './latency-measures.ts';
import { readBacklog } from './load-values.ts';
import { ENDS_IN_OUTAGE, type GridPointResults, type MeasureStatistics } from '../model/results.ts';
import type { MeasuredValue } from './measured-value.ts';
import { readMeasuredTime } from './window-values.ts';

interface Trial {
  readonly readings: Readonly<Record<string, MeasuredValue>>;
}

/** The trials that did not sustain their load, and the backlog of the median one. */
export interface Overload {
  readonly trials: number;
  readonly backlog: Backlog;
}

/** Returns the backlog of a trial that did not sustain its load. Clients that wait for an outage to end are no such case. */
export function readOverload({ readings }: Trial): Backlog | undefined {
  const backlog = readBacklog(readings);
  const isBlockedByOutage = backlog?.trend === 'blocked' && readings[ENDS_IN_OUTAGE];
  return isOverload(backlog) && !isBlockedByOutage ? backlog : undefined;
}

export function findOverload(trials: readonly Trial[]): Overload | undefined {
  const backlogs = trials.flatMap((trial) => readOverload(trial) ?? []);
  const backlog = selectMedian(backlogs, ({ sent, due }) => sent / due);
  return backlog && { trials: backlogs.length, backlog };
}

/** Returns the backlog of the median trial, whatever its trend. Undefined if most trials have none. */
export function findTypicalBacklog(trials: readonly Trial[]): Backlog | undefined {
  const backlogs = trials.map(({ readings }) => ({ backlog: readBacklog(readings) }));
  return selectMedian(backlogs, ({ backlog }) => (backlog ? backlog.sent / backlog.due : 2))?.backlog;
}

export function summarizeOverload(trials: readonly Trial[]): Pick<GridPointResults, 'overload'> {
  const found = findOverload(trials);
  if (found === undefined) return {};
  const { perSecond, reachedPerSecond, clients, due, sent } = found.backlog;
  return { overload: { trials: found.trials, perSecond, reachedPerSecond, clients, due, sent } };
}

export function summarizeMeasuredTime(trials: readonly Trial[]): Pick<GridPointResults, 'measured'> {
  const times = trials.flatMap(({ readings }) => readMeasuredTime(readings) ?? []);
  const measured = selectMedian(times, ({ ms }) => ms);
  return measured ? { measured } : {};
}

export function summarizeLatencyParts(
  trials: readonly Trial[],
  measure: string,
): Pick<MeasureStatistics, 'latencyParts'> {
  const measured = trials.flatMap(({ readings }) => {
    const reading = readings[measure] ?? null;
    return reading === null ? [] : { readings, ms: typeof reading === 'number' ? reading : reading.atLeast };
  });
  const { queued, answer } = getPartNames(measure);
  const readings = selectMedian(measured, ({ ms }) => ms)?.readings ?? {};
  const [queuedMs, answerMs] = [Number(readings[queued]), Number(readings[answer])];
  return isQueueMaterial(queuedMs, queuedMs + answerMs) ? { latencyParts: { queuedMs, answerMs } } : {};
}

function selectMedian<T>(items: readonly T[], read: (item: T) => number): T | undefined {
  return items.toSorted((a, b) => read(a) - read(b))[getQuantileRank(0.5, items.length) - 1];
}
