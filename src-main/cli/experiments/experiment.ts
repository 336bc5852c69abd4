/** `quorum-lab experiment FILE|NAME`: runs a scenario many times and prints statistics. */
import { existsSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { FileError, withPinnedTexts } from '../../scenarios/text-file.ts';
import { readYaml } from '../../scenarios/yaml-file.ts';
import { readReportScope } from '../../experiments/results/outcome.ts';
import { ExperimentResultsDatabase, withStoredResults } from '../../experiments/results/saved-results.ts';
import {
  createExperimentSchema,
  switchExperimentEngine,
  type Experiment,
  type ExperimentOutline,
} from '../../experiments/trials/experiment.ts';
import {
  chooseResultsFolder,
  getResultsFilePath,
  type ResultsLocation,
} from '../../experiments/trials/results-location.ts';
import { ResultsFile } from '../../experiments/trials/results-file.ts';
import { ResultsFileError } from '../../experiments/trials/results-format.ts';
import { findShards, mergeShards, openMergedResults } from '../../experiments/shards/merge.ts';
import { findSubmissionGaps, type Submission } from '../../experiments/shards/submission.ts';
import type { Shard } from '../../experiments/trials/shard.ts';
import { runExperiment, runShard } from '../../experiments/trials/run-experiment.ts';
import { prepareExperiment, switchExperimentSystem } from '../../experiments/trials/trial-systems.ts';
import { runClaimsCommand } from './claims.ts';
import {
  readShardFlag,
  refuseFlags,
  reportMissingShards,
  SHARD_FLAGS,
  submitExperiment,
  TRIAL_FLAGS,
} from './experiment-shards.ts';
import { assertAsSubmitted, chooseDiskFolder, readSubmission } from './experiment-job.ts';
import { FIGURE_FLAGS } from './experiment-figure.ts';
import { parseReportFlags, reportResults, reportShard, type ReportRequest } from './experiment-report.ts';
import { applySelectionFlags } from './experiment-selection.ts';
import { readExperimentSource, type ExperimentSource } from './experiment-source.ts';
import { reportStoredResults } from './experiment-stored.ts';
import { runInterruptibly, createProgressReporter } from '../interruptible.ts';
import { UsageError, parseIntegerFlag, printNotice, printWarning } from '../output.ts';
import { openDataRootOrFileError } from '../../lab/runs/run-location.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import { parseEngineFlag } from '../run/option-flag.ts';
import { getMinSampleSize } from '../../experiments/statistics/quantiles.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { formatCliCommand, quoteForShell } from '../../runtime/command-text.ts';
import { EARLIER_TRACE } from '../earlier-trace.ts';
import { parseTrialTracePath } from '../../experiments/trials/trial.ts';

export async function runExperimentCommand(
  name: string | undefined,
  folders: readonly string[],
  flags: ExperimentFlags,
): Promise<number> {
  if (name === undefined) return reportStoredResults(flags);
  if (folders.length > 0 && name !== 'merge')
    throw new UsageError(
      `Unexpected argument "${folders[0]}": too many arguments. Only merge takes folders.`,
    );
  const submission = flags.fromSubmission ? await readSubmission() : undefined;
  const start = (): Promise<number> =>
    folders.length > 0 ? merge(folders, flags, submission) : experiment(name, flags, submission);
  try {
    return await (submission ? withPinnedTexts(new Map(submission.files), start) : start());
  } catch (error) {
    throw error instanceof ResultsFileError || error instanceof FileError
      ? offerStoredResults(error, flags)
      : error;
  }
}

async function experiment(
  name: string,
  flags: ExperimentFlags,
  submission: Submission | undefined,
): Promise<number> {
  // A job gets a file as an absolute path, and its output folder may have the name of the experiment.
  const isName = /^[a-z0-9-]+$/.test(name) && (submission !== undefined || !existsSync(name));
  if (isName && name === 'merge')
    throw new UsageError('merge needs the folders of the shards, such as merge shards/* --out merged.');
  if (isName && name === 'claims') {
    refuseFlags(flags, SHARD_FLAGS, 'The claims cannot run in shards.');
    refuseFlags(flags, FIGURE_FLAGS, 'The claims have no figure.');
    return runClaimsCommand(flags);
  }
  const shard = readShardFlag(flags);
  const readSource = (): ExperimentSource => readExperimentSource(name, isName, flags.timeouts);
  const threads = readThreads(flags);
  if ((flags.shard ?? flags.submit) !== undefined)
    refuseFlags(flags, FIGURE_FLAGS, 'Shards have no figure, but merge can draw one.');
  if ((flags.submit ?? flags.shards) !== undefined) {
    const files = new Map<string, string>();
    await withPinnedTexts(files, async () => {
      const source = readSource();
      const { asked } = await prepare(source, flags);
      submitExperiment(source, asked, files, flags);
    });
    return 0;
  }
  return run(readSource(), shard, threads, flags, submission);
}

/** Adds to a refusal how to see the results that the output folder already has. */
function offerStoredResults(error: Error, { out }: ExperimentFlags): UsageError {
  const hasResults =
    out !== undefined && withStoredResults(out, (saved) => saved.summary('').state === 'complete');
  const offer = hasResults
    ? `\nTo print or export the stored results, run: ${formatCliCommand(`experiment --out ${quoteForShell(out)}`)}`
    : '';
  return new UsageError(error.message + offer, { cause: error });
}

/** Validates the experiment and the flags against today's profiles, scenarios and installed systems. */
async function prepare(
  source: ExperimentSource,
  flags: ExperimentFlags,
): Promise<{ asked: Experiment; text: string; notes: readonly string[]; request: ReportRequest }> {
  const { value, text } = readYaml(
    source.file,
    source.text,
    createExperimentSchema(path.dirname(source.file), {
      trials: (flags.trials ?? flags.quantiles) !== undefined,
      engine: (flags.engine ?? flags.system) !== undefined,
      omittedMeasures: flags.without?.split(',') ?? [],
    }),
  );
  const read = flags.system === undefined ? value : switchExperimentSystem(value, flags.system);
  const engine = flags.engine === undefined ? read.engine : parseEngineFlag(flags.engine);
  const selected = applySelectionFlags(
    switchExperimentEngine(read, engine),
    flags,
    source.builtIn !== undefined,
  );
  const { experiment: asked, notes } = await prepareExperiment(selected);
  const omitted =
    (flags.details || flags.json) && flags.quantiles === undefined
      ? value.quantiles.filter((one) => !asked.quantiles.includes(one))
      : [];
  const omissions = omitted.map(
    (one) => `The results leave out p${one}, which needs at least ${getMinSampleSize(one / 100)} trials.`,
  );
  return { asked, text, notes: [...notes, ...omissions], request: parseReportFlags(asked, flags, source) };
}

/** Runs the missing trials, prints the results and returns the exit code. */
async function run(
  source: ExperimentSource,
  shard: Shard | undefined,
  threads: number,
  flags: ExperimentFlags,
  submission: Submission | undefined,
): Promise<number> {
  const { name } = source;
  const { asked, text, notes, request } = await prepare(source, flags);
  if (submission !== undefined) assertAsSubmitted(asked, submission);
  const diskFolder = submission && chooseDiskFolder(asked);
  const { folder, leftBehind }: ResultsLocation =
    flags.out === undefined
      ? chooseResultsFolder(path.join(openDataRootOrFileError().experiments, name), asked)
      : { folder: path.resolve(flags.out), leftBehind: undefined };
  if (leftBehind !== undefined)
    printWarning(
      `Starting a new run. The interrupted experiment cannot be resumed, because ${leftBehind.change}. Its results remain in ${leftBehind.folder}.`,
    );
  assertNoOtherTraces(folder, flags);
  const results = ResultsFile.open(getResultsFilePath(folder), asked, {
    text,
    ...describeEnvironment(),
    ...(shard && { shard, name }),
  });
  for (const note of notes) printNotice(note);
  try {
    const plan = {
      experiment: asked,
      results,
      folder,
      diskFolder,
      threads,
      progress: createProgressReporter(),
    };
    if (shard === undefined) {
      const isWhole = await runInterruptibly((signal) => runExperiment({ ...plan, signal }));
      return isWhole ? await report(name, asked, results, request) : reportInterruption(results);
    }
    const trials = await runInterruptibly((signal) => runShard({ ...plan, signal }, shard));
    if (trials === undefined) return reportInterruption(results);
    return reportShard(name, { shard, trials, ran: results.added, file: results.file }, flags);
  } finally {
    results.close();
  }
}

async function merge(
  folders: readonly string[],
  flags: ExperimentFlags,
  submission: Submission | undefined,
): Promise<number> {
  refuseFlags(flags, [...TRIAL_FLAGS, ...SHARD_FLAGS], 'merge takes its settings from the shards.');
  if (flags.out === undefined) throw new UsageError('merge needs --out, the folder for the merged results.');
  const [folder, threads] = [path.resolve(flags.out), readThreads(flags)];
  if (submission && reportMissingShards(findSubmissionGaps(submission, folders), flags)) return 1;
  const found = findShards(folders.map((one) => path.resolve(one)));
  for (const one of found.empty) printNotice(`There are no results in ${one}.`);
  if (reportMissingShards(found, flags)) return 1;
  assertNoOtherTraces(folder, flags);
  const { experiment: asked, results } = openMergedResults(found, folder);
  try {
    const request = parseReportFlags(asked, flags);
    const plan = { experiment: asked, results, folder, threads };
    const isWhole = await runInterruptibly((signal) => mergeShards(found, { ...plan, signal }));
    const name = found.shards[0].asked.name ?? asked.title;
    return isWhole ? await report(name, asked, results, request) : reportInterruption(results);
  } finally {
    results.close();
  }
}

/** In a folder without results, the files with the names of trials are not from this experiment. */
function assertNoOtherTraces(folder: string, { force }: ExperimentFlags): void {
  const traces = path.join(folder, 'traces');
  if (existsSync(getResultsFilePath(folder)) || !existsSync(traces + path.sep)) return;
  for (const name of readdirSync(traces))
    if (parseTrialTracePath(name) !== undefined)
      assertReplaceable({ file: path.join(traces, name), force, earlier: EARLIER_TRACE });
}

function readThreads({ workers }: ExperimentFlags): number {
  return parseIntegerFlag('--workers', workers ?? String(availableParallelism()), 1, 256);
}

function reportInterruption({ file }: ResultsFile): number {
  printNotice(`Interrupted. The results so far are in ${file}. Run the same command again to resume.`);
  return 1;
}

async function report(
  name: string,
  asked: ExperimentOutline,
  { file, added }: ResultsFile,
  request: ReportRequest,
): Promise<number> {
  const saved = new ExperimentResultsDatabase(file);
  try {
    return await reportResults(name, saved, request, { ...readReportScope(saved), experiment: asked }, added);
  } finally {
    saved.close();
  }
}
