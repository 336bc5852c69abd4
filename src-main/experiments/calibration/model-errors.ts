/** The measured differences between a simulated profile and its real system. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import { mean } from '../statistics/quantiles.ts';
import { getBuiltInExperimentsFolder } from '../trials/experiment.ts';

const comparisonSchema = z.object({
  /** The name of the case in the calibration campaign. */
  id: z.string(),
  system: z.enum(['etcd', 'consul', 'nomad']),
  /** The version of the real program. */
  version: z.string(),
  /**
   * `election`, `failover` and `write` are medians in ms. `stall` is the percentage of trials in which one stall of the
   * leader's disk caused an election.
   */
  quantity: z.enum(['election', 'failover', 'write', 'stall']),
  /** The layout or the length of the stall, such as "3 nodes, 40 ms apart". */
  setting: z.string(),
  /** The size of the cluster, its longest round trip, and the delay that was added to every sync. */
  conditions: z.object({ members: z.int(), roundTripMs: z.number(), fsyncMs: z.number() }),
  /** The value of each trial on the real program. */
  realValues: z.array(z.number()).min(1),
  /** The statistic of the simulated trials. */
  simulated: z.number(),
  simulatedTrials: z.int(),
});

/** One experiment that ran on both a profile and its real system, as it is stored. */
export type StoredComparison = z.infer<typeof comparisonSchema>;
export type CalibrationConditions = StoredComparison['conditions'];

export interface ModelError extends Omit<StoredComparison, 'realValues'> {
  readonly real: number;
  readonly realTrials: number;
  /** Simulated minus real: in percent of the real value, or in percentage points for a `stall`. */
  readonly error: number;
}

/** Returns the folder of the calibration's experiments and measurements. */
export function getCalibrationFolder(): string {
  return path.join(getBuiltInExperimentsFolder(), 'calibration');
}

export function getComparisonsPath(): string {
  return path.join(getCalibrationFolder(), 'measurements.json');
}

export function readComparisons(): StoredComparison[] {
  return z.array(comparisonSchema).parse(JSON.parse(readFileSync(getComparisonsPath(), 'utf8')));
}

/** Returns the statistic that is compared for a quantity, from the values of its trials. */
export function summarizeTrials(quantity: StoredComparison['quantity'], values: readonly number[]): number {
  return quantity === 'stall'
    ? 100 * mean(values.map((leaderChanges) => (leaderChanges > 0 ? 1 : 0)))
    : quantile(sortAscending(values), 0.5);
}

export function computeModelError({ realValues, ...comparison }: StoredComparison): ModelError {
  const real = summarizeTrials(comparison.quantity, realValues);
  const difference = comparison.simulated - real;
  const error = comparison.quantity === 'stall' ? difference : (100 * difference) / real;
  return { ...comparison, real, realTrials: realValues.length, error };
}

/** Returns every comparison of a system with its profile. */
export function modelErrors(system: StoredComparison['system']): ModelError[] {
  return readComparisons()
    .filter((comparison) => comparison.system === system)
    .map(computeModelError);
}
