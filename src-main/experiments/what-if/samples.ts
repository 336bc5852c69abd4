/** Turns the trials of one setting into the values of the compared measure. */
import { median, quantile } from '../../runtime/quantile.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { WhatIfMeasure, WhatIfRow } from '../model/what-if.ts';
import { mean } from '../statistics/quantiles.ts';
import { listLowestValues } from '../statistics/sample.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readSample } from '../trials/values.ts';
import type { Variant } from './variant.ts';

export const MEASURES = {
  unavailable: { id: 'unavailable', title: 'Time in outages', unit: 'ms' },
  'write-latency': { id: 'write-latency', title: 'Write latency (p99)', unit: 'ms' },
  violations: { id: 'violations', title: 'Runs that broke a rule', unit: 'runs' },
  expectations: { id: 'expectations', title: 'Runs with the incident', unit: 'runs' },
} as const satisfies Record<WhatIfMeasure['id'], WhatIfMeasure>;

/** So few lower bounds hardly move the median or the ranks. */
const BOUNDS_SHARE_MAX = 0.1;

export interface Sample {
  readonly variant: Variant;
  readonly trials: readonly TrialResult[];
}

/** Returns the values in ascending order. */
export function listReadings(trials: readonly TrialResult[], measure: string): number[] {
  return [...listLowestValues(readSample(trials, measure))];
}

/** Summarizes the trials that have a value. */
export function toRow({ variant, trials }: Sample, { id, unit }: WhatIfMeasure): WhatIfRow {
  const { name, title, detail } = variant;
  const runs = trials.flatMap((trial) => {
    const value = readValue(trial, id, name === 'baseline');
    return value === undefined ? [] : { seed: trial.seed, value: round(value) };
  });
  const values = runs.map(({ value }) => value);
  const middle = median(values) ?? 0;
  const failed = values.filter((value) => value > 0).length;
  const typical = unit === 'runs' && name === 'baseline' ? Math.min(failed, 1) : middle;
  const outages = listReadings(trials, 'unavailable');
  const getOutageMs = (share: number): number | null =>
    outages.length === 0 ? null : round(quantile(outages, share));
  const bounds =
    unit === 'ms' ? readSample(trials, id === 'unavailable' ? id : 'commitLatencyP99').bounds : [];
  const isLowerBound = bounds.length > BOUNDS_SHARE_MAX * trials.length;
  return {
    name,
    title,
    detail,
    unavailableMs: { p50: getOutageMs(0.5), p90: getOutageMs(0.9) },
    values,
    value: unit === 'ms' || values.length === 0 ? middle : mean(values),
    ...(isLowerBound && { isLowerBound }),
    valueText:
      values.length === 0
        ? 'unknown'
        : unit === 'ms'
          ? `${isLowerBound ? 'at least ' : ''}${formatMilliseconds(middle)}`
          : `${failed} of ${values.length}`,
    typicalSeed: runs.find(({ value }) => value === typical)?.seed ?? 1,
  };
}

function readValue(
  trial: TrialResult,
  measure: WhatIfMeasure['id'],
  isBaseline: boolean,
): number | undefined {
  const isComplete = trial.failure === null;
  const read = (id: string): number | undefined => (isComplete ? listReadings([trial], id)[0] : undefined);
  switch (measure) {
    case 'unavailable':
      return read('unavailable');
    case 'write-latency':
      return read('commitLatencyP99');
    case 'violations':
      if (listViolatedRules(trial).length > 0) return 1;
      return isComplete ? 0 : undefined;
    case 'expectations':
      // A famous incident expects its failure, and its fix expects the absence of that failure.
      return Number((isComplete && trial.unmet.length === 0) === isBaseline);
  }
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** The share of the runs that must have a value. The others may be the worst ones. */
const MEASURED_SHARE_MIN = 0.8;

/** Returns a sentence about the runs that have no value, and whether the rest are too few for a verdict. */
export function describeMissingRuns(
  { trials }: Sample,
  { values }: WhatIfRow,
): { text: string; areTooMany: boolean } | undefined {
  if (values.length === trials.length) return undefined;
  const why = trials.find(({ failure }) => failure !== null)?.failure ?? 'They had no leader or no write.';
  return {
    text: `${trials.length - values.length} of ${trials.length} runs could not repeat the incident. ${why}`,
    areTooMany: values.length < MEASURED_SHARE_MIN * trials.length,
  };
}
