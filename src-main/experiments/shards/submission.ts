/** What a scheduler's job knows about the command that submitted it. */
import { z } from 'zod';
import { FileError } from '../../scenarios/text-file.ts';
import { getCodeIdentity } from '../trials/code-identity.ts';
import type { Experiment } from '../trials/experiment.ts';
import { hashExperimentInputs, hashJson } from '../trials/fingerprint.ts';
import { experimentRunSettingsSchema } from '../trials/results-format.ts';
import type { ShardGaps } from './merge.ts';
import { isFinishedWith, readStoredResults } from './stored-shard.ts';

const submissionSchema = z.object({
  /** The result of {@link hashStudy} on the login node. */
  study: z.string(),
  shards: z.int().min(1),
  settings: experimentRunSettingsSchema.pick({ trials: true, chosen: true, quantiles: true }),
  /** The text of each file that was read to load the experiment, by its absolute path. */
  files: z.array(z.tuple([z.string(), z.string()])),
});
export type Submission = z.infer<typeof submissionSchema>;

export function createSubmission(
  experiment: Experiment,
  shards: number,
  files: ReadonlyMap<string, string>,
): Submission {
  const { trials, chosen, quantiles } = experiment;
  return {
    study: hashStudy(experiment, shards),
    shards,
    settings: { trials, chosen: [...chosen], quantiles },
    files: [...files],
  };
}

/** Throws {@link FileError} if the text is not a submission in JSON. */
export function parseSubmission(text: string): Submission {
  try {
    return submissionSchema.parse(JSON.parse(text));
  } catch (error) {
    throw new FileError('This job cannot read what was submitted. Submit the experiment again.', {
      cause: error,
    });
  }
}

/** Returns a short hash of everything that the jobs of one study must agree on. */
export function hashStudy(experiment: Experiment, shards: number): string {
  const { trials, chosen, quantiles } = experiment;
  return hashBriefly([
    getCodeIdentity(),
    hashExperimentInputs(experiment),
    trials,
    chosen,
    quantiles,
    shards,
  ]);
}

/**
 * Finds the submitted shards that are not complete. Unlike `findShards`, it works if no shard has started, and it
 * counts a shard that has only the trials of an earlier submission.
 *
 * @param folders The folder of each shard, in order.
 */
export function findSubmissionGaps(
  { shards: count, settings }: Submission,
  folders: readonly string[],
): ShardGaps {
  const all = folders.map((folder, at) => ({
    folder,
    shard: { index: at + 1, count },
    stored: readStoredResults(folder),
  }));
  return {
    count,
    missing: all.filter(({ stored }) => stored === undefined).map(({ shard }) => shard.index),
    incomplete: all.filter(({ stored }) => stored !== undefined && !isFinishedWith(stored, settings)),
  };
}

/** Returns 12 hexadecimal digits, for the name of a job or a folder. */
export function hashBriefly(value: unknown): string {
  return hashJson(value).slice(0, 12);
}
