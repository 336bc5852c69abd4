/** Simulates a stored trial again, to record the trace that was not kept. */
import { isDeepStrictEqual } from 'node:util';
import { formatList } from '../../text/words.ts';
import { formatChangedFiles } from '../model/result-changes.ts';
import type { Experiment } from '../trials/experiment.ts';
import { listChangedProfiles } from '../trials/fingerprint.ts';
import { recordSimulatedTrial } from '../trials/simulated-trial.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { findRecordedExperiment } from './stored-experiment.ts';

export interface TrialReplay {
  readonly experiment: Experiment;
  readonly trial: TrialResult;
}

/** Throws a user-facing error if other code ran the trial, or if its profile has changed. */
export function planReplay(saved: ExperimentResultsDatabase, trial: TrialResult): TrialReplay {
  if (saved.corrections !== undefined)
    throw createReplayError('another version of Quorum Lab, or an edited one, ran it');
  const experiment = findRecordedExperiment(saved);
  if (experiment === undefined)
    throw createReplayError(`${formatChangedFiles(listChangedProfiles(saved.asked.profiles))} since it ran`);
  return { experiment, trial };
}

/** Records the trial in `file`. Throws a user-facing error if the replay is not the run that was measured. */
export async function replayTrial({ experiment, trial }: TrialReplay, file: string): Promise<void> {
  const { point, number } = trial;
  const { readings } = await recordSimulatedTrial(experiment, { point, number }, file);
  const different = experiment.measures.filter((id) => !isDeepStrictEqual(readings[id], trial.readings[id]));
  if (different.length > 0)
    throw createReplayError(`the simulation no longer gives its value of ${formatList(different)}`);
}

function createReplayError(reason: string): Error {
  return new Error(`This trial cannot be replayed, because ${reason}. Run the experiment again.`);
}
