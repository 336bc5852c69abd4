/** Runs the simulated trials of a plan on worker threads. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import type { MeasureId } from '../measures/definitions.ts';
import type { FailoverQuantiles, PlanExperiment, PlanProgress } from '../model/plan.ts';
import { getMinSampleSize } from '../statistics/quantiles.ts';
import { parseExperiment } from '../trials/experiment.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { TrialBatch } from '../trials/worker-messages.ts';
import { runTrialPool } from '../trials/worker-pool.ts';
import { keepAwake } from '../../runtime/sleep/keep-awake.ts';

export interface PlanOptions {
  /** The number of worker threads. The result does not depend on it. */
  readonly threads: number;
  /** The simulated crashes for each row, rounded up to the same number for each member. */
  readonly trials?: number | undefined;
  readonly signal?: AbortSignal;
  readonly progress?: (at: PlanProgress) => void;
}

/** The trials to run of one experiment. */
export interface TrialOrder {
  readonly experiment: PlanExperiment;
  /** The only measure to take, in place of those in the file. */
  readonly measure: MeasureId;
  /** The trial numbers for each grid point. A trial's number determines its seed. */
  readonly numbers: readonly (readonly number[])[];
}

const BATCH_TRIALS = 20;
/** The number of trials for which another thread is worth starting. */
const THREAD_TRIALS_MIN = 200;

/**
 * Returns, for each order and each of its grid points, the values of its measure. A trial that
 * timed out or failed has the value Infinity.
 */
export async function simulate(
  orders: readonly TrialOrder[],
  { threads, signal, progress }: PlanOptions,
): Promise<Map<TrialOrder, number[][]>> {
  const runs = orders.map((order) => ({
    order,
    experiment: parseExperiment(order.experiment.file, order.experiment.text, null),
    values: order.numbers.map((): number[] => []),
  }));
  const wanted = orders.flatMap(({ numbers }) => numbers.flat()).length;
  let done = 0;
  // Starting a thread costs more than many trials, so experiments with the same measure run as one.
  for (const [measure, group] of Map.groupBy(runs, ({ order }) => order.measure)) {
    const [first] = group;
    if (first === undefined) continue;
    const points = group.flatMap(({ experiment }) => experiment.points);
    const valuesByPoint = group.flatMap(({ values }) => values);
    const batches = group.flatMap(({ order }) => order.numbers).flatMap(toBatches);
    const take = (results: readonly TrialResult[]): void => {
      for (const { point, readings, failure } of results) {
        const value = readings[measure];
        valuesByPoint[point]?.push(typeof value === 'number' && failure === null ? value : Infinity);
      }
      done += results.length;
      progress?.({ done, wanted });
    };
    const trials = batches.flatMap(({ numbers }) => numbers).length;
    await keepAwake(() =>
      runTrialPool(
        { experiment: { ...first.experiment, points, measures: [measure], checkRules: false }, folder: '' },
        batches,
        Math.min(threads, Math.ceil(trials / THREAD_TRIALS_MIN)),
        take,
        signal,
      ),
    );
  }
  return new Map(runs.map(({ order, values }) => [order, values]));
}

function toBatches(numbers: readonly number[], point: number): TrialBatch[] {
  return Array.from({ length: Math.ceil(numbers.length / BATCH_TRIALS) }, (_, at) => ({
    point,
    numbers: numbers.slice(at * BATCH_TRIALS, (at + 1) * BATCH_TRIALS),
    record: false,
  }));
}

/** Returns the median and the 99th percentile, rounded to 0.1 ms. The latter needs at least 100 values. */
export function summarizeValues(values: readonly number[]): FailoverQuantiles {
  const sorted = sortAscending(values);
  const at = (share: number): number | null => {
    const value = quantile(sorted, share);
    return Number.isFinite(value) ? Math.round(value * 10) / 10 : null;
  };
  return { p50: at(0.5), p99: values.length < getMinSampleSize(0.99) ? null : at(0.99) };
}
