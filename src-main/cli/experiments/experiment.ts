/** `quorum-lab experiment FILE|NAME`: runs a scenario many times and prints statistics. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { getAppVersion } from '../../runtime/version.ts';
import {
  ELECTION_TIMEOUT_LIMITS_MS,
  TRIALS_MAX,
  type ElectionTimeoutRange,
} from '../../experiments/model/results.ts';
import {
  validateTrialCount,
  parseExperiment,
  readExperiment,
  getBuiltInExperimentPath,
  getMaxTrialCount,
  switchExperimentEngine,
  filterGridPoints,
  type Experiment,
} from '../../experiments/trials/experiment.ts';
import {
  buildTimeoutExperiment,
  TEMPLATE_EXPERIMENT_NAME,
} from '../../experiments/trials/timeout-experiment.ts';
import {
  chooseResultsFolder,
  getResultsFilePath,
  type ResultsLocation,
} from '../../experiments/trials/results-location.ts';
import { ResultsFile, ResultsFileError } from '../../experiments/trials/results-file.ts';
import { findShards, mergeShards, openMergedResults } from '../../experiments/shards/merge.ts';
import { formatShard } from '../../experiments/trials/shard.ts';
import { runExperiment, runShard } from '../../experiments/trials/run-experiment.ts';
import { summarizeExperiment, type GridPointSummary } from '../../experiments/trials/summary.ts';
import { prepareExperiment, switchExperimentSystem } from '../../experiments/trials/trial-systems.ts';
import { pluralizePlain } from '../../text/words.ts';
import { runClaimsCommand } from './claims.ts';
import {
  readShardFlag,
  refuseFlags,
  reportMissingShards,
  SHARD_FLAGS,
  submitExperiment,
  TRIAL_FLAGS,
} from './experiment-shards.ts';
import { FIGURE_FLAGS, parseFigureFlags, type FigureRequest, writeFigure } from './experiment-figure.ts';
import { formatExperimentOutcome, type ExperimentOutcome } from './format-experiment.ts';
import { runInterruptibly, createProgressReporter } from '../interruptible.ts';
import { print, printJson, UsageError, parseIntegerFlag, printNotice, printWarning } from '../output.ts';
import { openDataRootOrFileError } from '../../lab/runs/run-location.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import { suggestName } from '../../text/nearest-name.ts';
import { parseEngineFlag } from '../run/option-flag.ts';
import { findUserDocument } from '../../runtime/user-documents.ts';

export async function runExperimentCommand(
  name: string,
  folders: readonly string[],
  flags: ExperimentFlags,
): Promise<number> {
  if (folders.length > 0 && name !== 'merge')
    throw new UsageError(
      `Unexpected argument "${folders[0]}": too many arguments. Only merge takes folders.`,
    );
  try {
    return await (folders.length > 0 ? merge(folders, flags) : experiment(name, flags));
  } catch (error) {
    throw error instanceof ResultsFileError ? new UsageError(error.message, { cause: error }) : error;
  }
}

async function experiment(name: string, flags: ExperimentFlags): Promise<number> {
  const isName = /^[a-z0-9-]+$/.test(name) && !existsSync(name);
  if (isName && name === 'merge')
    throw new UsageError('merge needs the folders of the shards, such as merge shards/* --out merged.');
  if (isName && name === 'claims') {
    refuseFlags(flags, SHARD_FLAGS, 'The claims cannot run in shards.');
    refuseFlags(flags, FIGURE_FLAGS, 'The claims have no figure.');
    return runClaimsCommand(flags);
  }
  const shard = readShardFlag(flags);
  const { file, ...read } = readFrom(name, isName, flags.timeouts);
  const { experiment: asked, notes } = await prepareExperiment(withFlags(read.experiment, flags));
  const [reference = 0] = pointsWith(asked, '--against', flags.against).chosen;
  const threads = readThreads(flags);
  if ((flags.shard ?? flags.submit) !== undefined)
    refuseFlags(flags, FIGURE_FLAGS, 'Shards have no figure, but merge can draw one.');
  const figure = parseFigureFlags(flags, asked.measures);
  const title = path.basename(file, '.yaml');
  if ((flags.submit ?? flags.shards) !== undefined) {
    submitExperiment(isName ? name : file, title, asked, flags);
    return 0;
  }
  const { folder, leftBehind }: ResultsLocation =
    flags.out === undefined
      ? chooseResultsFolder(path.join(openDataRootOrFileError().experiments, title), asked)
      : { folder: path.resolve(flags.out), leftBehind: undefined };
  for (const note of notes) printNotice(note);
  if (leftBehind !== undefined)
    printWarning(
      `Starting a new run. The interrupted experiment cannot be resumed, because ${leftBehind.change}. Its results remain in ${leftBehind.folder}.`,
    );
  const results = ResultsFile.open(getResultsFilePath(folder), asked, {
    text: read.text,
    ...describeEnvironment(),
    ...(shard && { shard, name: title }),
  });
  try {
    const plan = { experiment: asked, results, folder, threads, progress: createProgressReporter() };
    if (shard === undefined) {
      const isWhole = await runInterruptibly((signal) => runExperiment({ ...plan, signal }));
      return isWhole ? report(title, asked, results, reference, flags, figure) : reportInterruption(results);
    }
    const trials = await runInterruptibly((signal) => runShard({ ...plan, signal }, shard));
    if (trials === undefined) return reportInterruption(results);
    if (flags.json)
      printJson({
        experiment: title,
        shard: shard.index,
        shards: shard.count,
        trials,
        results: results.file,
      });
    else
      print(
        `Completed ${formatShard(shard)} (${pluralizePlain(trials, 'trial')}).\nresults  ${results.file}`,
      );
    return 0;
  } finally {
    results.close();
  }
}

async function merge(folders: readonly string[], flags: ExperimentFlags): Promise<number> {
  refuseFlags(flags, [...TRIAL_FLAGS, ...SHARD_FLAGS], 'merge takes its settings from the shards.');
  if (flags.out === undefined) throw new UsageError('merge needs --out, the folder for the merged results.');
  const [folder, threads] = [path.resolve(flags.out), readThreads(flags)];
  const found = findShards(folders.map((one) => path.resolve(one)));
  if (reportMissingShards(found, flags.json === true)) return 1;
  const { experiment: asked, results } = openMergedResults(found, folder);
  try {
    const [reference = 0] = pointsWith(asked, '--against', flags.against).chosen;
    const figure = parseFigureFlags(flags, asked.measures);
    const plan = { experiment: asked, results, folder, threads };
    const isWhole = await runInterruptibly((signal) => mergeShards(found, { ...plan, signal }));
    const name = found.shards[0].asked.name ?? asked.title;
    return isWhole ? report(name, asked, results, reference, flags, figure) : reportInterruption(results);
  } finally {
    results.close();
  }
}

function readThreads({ workers }: ExperimentFlags): number {
  return parseIntegerFlag('--workers', workers ?? String(availableParallelism()), 1, 256);
}

function reportInterruption({ file }: ResultsFile): number {
  printNotice(`Interrupted. The results so far are in ${file}. Run the same command again to resume.`);
  return 1;
}

/** Prints the statistics of a complete experiment and returns the exit code. */
function report(
  title: string,
  asked: Experiment,
  results: ResultsFile,
  reference: number,
  flags: ExperimentFlags,
  figure: FigureRequest | undefined,
): number {
  const points = summarizeExperiment(asked, results, reference);
  const outcome = { points, reference };
  if (figure) writeFigure(figure, results.file);
  if (flags.json) printJson(inJson(title, asked, outcome, results.file));
  else print(`${formatExperimentOutcome(asked, outcome)}\nresults  ${results.file}`);
  return points.every(({ trials, violated }) => trials > 0 && violated === 0) ? 0 : 1;
}

function readFrom(
  name: string,
  isName: boolean,
  timeouts: string | undefined,
): { readonly file: string; readonly experiment: Experiment; readonly text: string } {
  if (timeouts === undefined) {
    const file = isName
      ? (findUserDocument('experiment', name) ?? getBuiltInExperimentPath(name))
      : path.resolve(name);
    return { file, ...readExperiment(file) };
  }
  if (name !== TEMPLATE_EXPERIMENT_NAME)
    throw new UsageError(
      `--timeouts applies only to ${TEMPLATE_EXPERIMENT_NAME}. Other experiments set their options in their files.`,
    );
  const { file, text } = buildTimeoutExperiment(rangesIn(timeouts));
  return { file, text, experiment: parseExperiment(file, text, null) };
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

function withFlags(written: Experiment, flags: ExperimentFlags): Experiment {
  const { engine: name, system, without, trials, quantiles, only } = flags;
  const read = system === undefined ? written : switchExperimentSystem(written, system);
  const engine = name === undefined ? read.engine : parseEngineFlag(name);
  const asked = {
    ...pointsWith(switchExperimentEngine(read, engine), '--only', only),
    ...(without === undefined ? {} : { measures: omitMeasures(read.measures, without.split(',')) }),
    ...(trials === undefined ? {} : { trials: parseIntegerFlag('--trials', trials, 1, TRIALS_MAX) }),
    ...(quantiles === undefined ? {} : { quantiles: readQuantiles(quantiles) }),
  };
  const flaw = validateTrialCount(getMaxTrialCount(asked), asked);
  if (flaw !== undefined) throw new UsageError(`--trials: ${flaw} with --quantiles.`);
  return asked;
}

/**
 * Restricts the experiment to the parameter combinations that match all the given filters.
 *
 * @param flag The flag that supplied the filters, for error messages.
 */
function pointsWith(experiment: Experiment, flag: string, given: readonly string[] = []): Experiment {
  return given.reduce((some, one) => {
    const [, parameter, values] = /^([^=]+)=(.+)$/.exec(one) ?? [];
    if (parameter === undefined || values === undefined)
      throw new UsageError(`${flag} ${one}: give a parameter and its values, such as nodes=3,5.`);
    return filterGridPoints(some, parameter, values.split(','));
  }, experiment);
}

function omitMeasures([first = '', ...others]: readonly string[], omitted: readonly string[]): string[] {
  const wrong = omitted.find((id) => !others.includes(id));
  if (wrong === undefined) return [first, ...others.filter((id) => !omitted.includes(id))];
  throw new UsageError(
    `--without "${wrong}": only the measures after the first can be left out. This experiment has ${[first, ...others].join(', ')}.${suggestName(wrong, others)}`,
  );
}

function readQuantiles(list: string): number[] {
  return list.split(',').map((text) => {
    const percent = Number(text);
    if (text.trim() !== '' && percent > 0 && percent < 100) return percent;
    throw new UsageError(
      `--quantiles "${text}" is not a valid percentile. Give numbers between 0 and 100, such as 50,90,99.`,
    );
  });
}

/**
 * Builds the `--json` output. The statistics of the first metric are in the row itself, and those of the
 * other metrics are under `measures`.
 */
function inJson(
  name: string,
  { title, engine, seed, measures, rows, points: all, chosen }: Experiment,
  { points, reference }: ExperimentOutcome,
  results: string,
): object {
  const [first = '', ...others] = measures;
  const systems = all.filter((_, at) => chosen.includes(at)).map(({ system }) => system);
  const [system] = systems;
  return {
    experiment: name,
    title,
    engine,
    system: systems.every((other) => other?.id === system?.id)
      ? (system ?? { id: readSystem(undefined).id, version: getAppVersion() })
      : null,
    seed,
    measure: first,
    comparedWith: points.length > 1 ? (all[reference]?.labels ?? null) : null,
    [rows]: points.map(({ labels, figures, rates, ...rest }, at) => ({
      ...labels,
      // A grid parameter may be named `system`, so this field needs another name.
      ...(systems[at] && { ranOn: systems[at] }),
      ...flat(figures[first]),
      ...rates,
      ...rest,
      measures: Object.fromEntries(others.map((id) => [id, flat(figures[id])])),
    })),
    results,
  };
}

function flat(figures: GridPointSummary['figures'][string] | undefined): object {
  if (figures === undefined) return {};
  const { quantiles, ...rest } = figures;
  return { ...quantiles, ...rest };
}
