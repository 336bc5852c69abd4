/** Simulates a stored trial again, to record the trace that was not kept. */
import { isDeepStrictEqual } from 'node:util';
import { SCHEDULE_VERSION } from '../../simulation/schedule/schedule.ts';
import { formatList } from '../../text/words.ts';
import type { Experiment } from '../trials/experiment.ts';
import { recordSimulatedTrial } from '../trials/simulated-trial.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { loadExperimentForReplay } from './stored-experiment.ts';

export interface TrialReplay {
  readonly experiment: Experiment;
  readonly trial: TrialResult;
  /** The measures that no correction affects. The replay must give their stored values. */
  readonly unchanged: readonly string[];
}

/** Throws a user-facing error if another version of the simulation ran the trial, or its conditions are unknown. */
export function planReplay(saved: ExperimentResultsDatabase, trial: TrialResult): TrialReplay {
  if (saved.revisions.schedule !== SCHEDULE_VERSION)
    throw new Error(
      'This trial cannot be replayed, because another version of the simulation ran it. Run the experiment again.',
    );
  const experiment = loadExperimentForReplay(saved);
  const corrected = saved.findCorrections()?.measures ?? [];
  const unchanged = experiment.measures.filter((id) => id in trial.readings && !corrected.includes(id));
  return { experiment, trial, unchanged };
}

/** Records the trial in `file`. Throws a user-facing error if the replay is not the run that was measured. */
export async function replayTrial(
  { experiment, trial, unchanged }: TrialReplay,
  file: string,
): Promise<void> {
  const { point, number } = trial;
  const { readings } = await recordSimulatedTrial(experiment, { point, number }, file);
  const different = unchanged.filter((id) => !isDeepStrictEqual(readings[id], trial.readings[id]));
  if (different.length > 0)
    throw new Error(
      `This trial cannot be replayed, because the simulation no longer gives its value of ${formatList(different)}. Run the experiment again.`,
    );
}
