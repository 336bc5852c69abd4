/** Answers `quorum-lab experiment` from stored trials alone, if this installation cannot add any to them. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describesStoredTrials, findChanges, isStoredExperiment } from '../../experiments/results/changes.ts';
import { tryOpenResults, type ExperimentResultsDatabase } from '../../experiments/results/saved-results.ts';
import { buildOutline } from '../../experiments/results/stored-outline.ts';
import { getMaxTrialCount, type ExperimentOutline } from '../../experiments/trials/experiment.ts';
import { experimentFieldsSchema, type ExperimentFields } from '../../experiments/trials/experiment-fields.ts';
import { expandGrid } from '../../experiments/trials/parameters.ts';
import { countRequiredTrials } from '../../experiments/trials/run-experiment.ts';
import { readScenarioNames } from '../../experiments/trials/scenario-texts.ts';
import { isTrialInShard, type Shard } from '../../experiments/trials/shard.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { readYaml } from '../../scenarios/yaml-file.ts';
import { printNotice } from '../output.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import { parseReportFlags, reportResults, reportShard } from './experiment-report.ts';
import { applySelectionFlags } from './experiment-selection.ts';
import type { ExperimentSource } from './experiment-source.ts';

/** Returns the exit code, or undefined if `--out` does not contain every trial that the command asks for. */
export async function reportStoredResults(
  source: ExperimentSource,
  shard: Shard | undefined,
  flags: ExperimentFlags,
): Promise<number | undefined> {
  const saved = flags.out === undefined ? undefined : tryOpenResults(path.resolve(flags.out));
  if (saved === undefined) return undefined;
  try {
    if (saved.summary('').state === 'running' || !isDeepStrictEqual(saved.asked.shard, shard))
      return undefined;
    const current = readYaml(source.file, source.text, experimentFieldsSchema).value;
    const isBuiltIn = isOfBuiltIn(saved, source, current, flags);
    if (!isBuiltIn && !describesStoredTrials(saved, current, path.dirname(source.file))) return undefined;
    const fields = isBuiltIn ? saved.fields : current;
    const experiment = applySelectionFlags(buildOutline(saved, fields), flags, source.builtIn !== undefined);
    if (!isDeepStrictEqual(experiment.measures, saved.asked.measures)) return undefined;
    if (!ranAsRequested(experiment, fields, flags)) return undefined;
    const counted = countStoredTrials(saved, experiment, shard);
    if (counted === undefined) return undefined;
    const request = parseReportFlags(experiment, flags, source);
    const changes = findChanges(
      saved,
      isBuiltIn && !isStoredExperiment(saved, current) ? source.builtIn : undefined,
    );
    if ((changes.changed ?? changes.corrections) === undefined)
      printNotice('These are stored results. This installation cannot add trials to them.');
    if (shard === undefined)
      return await reportResults(source.name, saved, request, { experiment, counted, changes }, 0);
    const trials = counted.reduce((sum, count) => sum + count, 0);
    return reportShard(source.name, { shard, trials, ran: 0, file: saved.file, changes }, flags);
  } finally {
    saved.close();
  }
}

/** True if the results come from any version of the built-in experiment that the command names. */
function isOfBuiltIn(
  { asked, points }: ExperimentResultsDatabase,
  { builtIn }: ExperimentSource,
  { grid = {} }: ExperimentFields,
  { timeouts }: ExperimentFlags,
): boolean {
  if (builtIn === undefined) return false;
  if (timeouts === undefined) return asked.builtIn === builtIn;
  return isDeepStrictEqual(
    points.map(({ labels }) => labels),
    expandGrid(grid).map(({ labels }) => labels),
  );
}

/** True if the selected grid points ran on the engine and the systems that the file and the flags ask for. */
function ranAsRequested(
  { engine, points, chosen }: ExperimentOutline,
  fields: ExperimentFields,
  flags: ExperimentFlags,
): boolean {
  const defaultEngine =
    readSystem(flags.system).abilities.simulation === undefined ? fields.engine : 'process';
  return (
    engine === (flags.engine ?? defaultEngine) &&
    points.every(
      ({ system, text }, at) =>
        !chosen.includes(at) ||
        readSystem(system?.id).id === readSystem(flags.system ?? readScenarioNames(text).cluster.system).id,
    )
  );
}

/** Returns the number of requested trials of each grid point, or undefined if any of them is missing. */
function countStoredTrials(
  saved: ExperimentResultsDatabase,
  experiment: ExperimentOutline,
  shard: Shard | undefined,
): number[] | undefined {
  const most = getMaxTrialCount(experiment);
  const counts = experiment.points.map(() => 0);
  for (const point of experiment.chosen) {
    const trials = saved.read(point, most);
    const stored = new Set(trials.map(({ number }) => number));
    const length = shard === undefined ? countRequiredTrials(experiment, trials) : most;
    const required = Array.from({ length }, (_, at) => at + 1).filter(
      (number) => shard === undefined || isTrialInShard({ point, number }, shard),
    );
    if (!required.every((number) => stored.has(number))) return undefined;
    counts[point] = required.length;
  }
  return counts;
}
