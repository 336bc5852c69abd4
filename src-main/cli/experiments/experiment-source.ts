/** Finds the experiment file that `quorum-lab experiment` names. */
import path from 'node:path';
import { ELECTION_TIMEOUT_LIMITS_MS, type ElectionTimeoutRange } from '../../experiments/model/results.ts';
import { getBuiltInExperimentPath } from '../../experiments/trials/experiment.ts';
import {
  buildTimeoutExperiment,
  TEMPLATE_EXPERIMENT_NAME,
} from '../../experiments/trials/timeout-experiment.ts';
import { findUserDocument } from '../../runtime/user-documents.ts';
import { readText } from '../../scenarios/text-file.ts';
import { UsageError } from '../output.ts';

export interface ExperimentSource {
  /** The file name without its ending. */
  readonly name: string;
  /** The name or path, as it was typed. */
  readonly given: string;
  readonly file: string;
  readonly text: string;
  /** The name of the built-in experiment that the text comes from, if any. */
  readonly builtIn: string | undefined;
}

/** Reads the text without validating it. */
export function readExperimentSource(
  given: string,
  isName: boolean,
  timeouts: string | undefined,
): ExperimentSource {
  if (timeouts === undefined) {
    const own = isName ? findUserDocument('experiment', given) : path.resolve(given);
    const file = own ?? getBuiltInExperimentPath(given);
    const builtIn = own === undefined ? given : undefined;
    return { name: path.basename(file, '.yaml'), given, file, text: readText(file), builtIn };
  }
  if (given !== TEMPLATE_EXPERIMENT_NAME)
    throw new UsageError(
      `--timeouts applies only to ${TEMPLATE_EXPERIMENT_NAME}. Other experiments set their options in their files.`,
    );
  const { file, text } = buildTimeoutExperiment(rangesIn(timeouts));
  return { name: path.basename(file, '.yaml'), given, file, text, builtIn: given };
}

function rangesIn(list: string): ElectionTimeoutRange[] {
  return list.split(',').map((text) => {
    const [, from, to] = /^\s*([\d.]+)-([\d.]+)\s*$/.exec(text) ?? [];
    const range = { minMs: Number(from), maxMs: Number(to) };
    const { min, max } = ELECTION_TIMEOUT_LIMITS_MS;
    if (range.minMs >= min && range.minMs <= range.maxMs && range.maxMs <= max) return range;
    throw new UsageError(
      `--timeouts "${text}" is not a valid range. Give the minimum and maximum in milliseconds, between ${min} and ${max}, such as 150-300.`,
    );
  });
}
