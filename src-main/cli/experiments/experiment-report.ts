/** Prints the results of `quorum-lab experiment`. */
import {
  countReuse,
  describeChangedFiles,
  describeCorrections,
  describeReuse,
} from '../../experiments/model/result-changes.ts';
import type { ResultChanges } from '../../experiments/model/results.ts';
import type { ReportScope } from '../../experiments/results/outcome.ts';
import type { ExperimentResultsDatabase } from '../../experiments/results/saved-results.ts';
import type { ExperimentOutline } from '../../experiments/trials/experiment.ts';
import { formatShard, type Shard } from '../../experiments/trials/shard.ts';
import {
  createTrialReader,
  summarizeExperiment,
  type GridPointSummary,
} from '../../experiments/trials/summary.ts';
import { hasFailedStep } from '../../experiments/trials/trial.ts';
import { quoteForShell } from '../../runtime/command-text.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { pluralizePlain } from '../../text/words.ts';
import { printWithHints, print, printJson, printNotice, printWarning } from '../output.ts';
import { parseFigureFlags, writeFigure } from './experiment-figure.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import { selectGridPoints } from './experiment-selection.ts';
import type { ExperimentSource } from './experiment-source.ts';
import type { ExperimentOutcome } from './format-experiment-details.ts';
import {
  findTableReference,
  formatExperiment,
  concludePrimary,
  type TextRequest,
} from './format-experiment.ts';
import type { ConfigurationJson, ExperimentJson, StatisticsJson } from '../json/experiment-json.ts';

export interface ReportRequest extends TextRequest {
  readonly isJson: boolean;
}

interface CompletedShard {
  readonly shard: Shard;
  readonly trials: number;
  /** How many of the trials this command ran. */
  readonly ran: number;
  readonly file: string;
  readonly changes?: ResultChanges;
}

/** @param source Undefined for merged shards. */
export function parseReportFlags(
  experiment: ExperimentOutline,
  flags: ExperimentFlags,
  source?: ExperimentSource,
): ReportRequest {
  const against = flags.against && selectGridPoints(experiment, '--against', flags.against).chosen[0];
  return {
    against,
    showsDetails: flags.details === true,
    figure: parseFigureFlags(flags, experiment, source ? [source.file] : []),
    hasOutFolder: flags.out !== undefined,
    selection: source && listSelectionArguments(source, flags),
    isJson: flags.json === true,
  };
}

function listSelectionArguments(
  { given }: ExperimentSource,
  { timeouts, only = [] }: ExperimentFlags,
): string[] {
  return [
    given,
    ...(timeouts === undefined ? [] : ['--timeouts', timeouts]),
    ...only.flatMap((filter) => ['--only', filter]),
  ].map(quoteForShell);
}

/**
 * Prints the statistics of a complete experiment and returns the exit code.
 *
 * @param added The number of trials that this command added to the results.
 */
export async function reportResults(
  name: string,
  saved: ExperimentResultsDatabase,
  { isJson, ...text }: ReportRequest,
  scope: ReportScope,
  added: number,
): Promise<number> {
  const { experiment, counted, changes } = scope;
  const results = { counted, read: saved.read.bind(saved), file: saved.file };
  const reference =
    findTableReference(experiment, results, text.against) ?? text.against ?? experiment.chosen[0] ?? 0;
  const points = summarizeExperiment(experiment, results, reference);
  const outcome = { points, reference };
  const reuse = countReuse(
    points.reduce((sum, { trials, failed }) => sum + trials + failed, 0),
    added,
  );
  printChanges(changes);
  if (text.figure) await writeFigure(text.figure, saved, scope);
  if (isJson) {
    const { sentences, limits } = concludePrimary(experiment, results);
    printJson<'experiment'>({
      ...changes,
      ...(reuse && { reuse }),
      conclusion: sentences,
      limits,
      ...inJson(name, experiment, outcome, saved),
    });
  } else printWithHints(formatExperiment(experiment, results, outcome, text, reuse));
  const read = createTrialReader(results, counted);
  const [primary = ''] = experiment.measures;
  const hasFailed =
    points.every(({ trials }) => trials === 0) ||
    points.some(({ violated }) => violated > 0) ||
    experiment.chosen.some((point) => read(point).some((trial) => hasFailedStep(trial, primary)));
  return hasFailed ? 1 : 0;
}

/** Says that a shard is complete and returns the exit code. */
export function reportShard(
  name: string,
  { shard, trials, ran, file, changes = {} }: CompletedShard,
  { json }: ExperimentFlags,
): number {
  const reuse = countReuse(trials, ran);
  printChanges(changes);
  if (json)
    printJson<'experiment --shard'>({
      experiment: name,
      shard: shard.index,
      shards: shard.count,
      trials,
      results: file,
      ...changes,
      ...(reuse && { reuse }),
    });
  else
    print(
      `Completed ${formatShard(shard)} (${pluralizePlain(trials, 'trial')}).${reuse ? ` ${describeReuse(reuse)}` : ''}\nResults: ${file}`,
    );
  return 0;
}

function printChanges(changes: ResultChanges): void {
  const [note, warning] = [describeChangedFiles(changes), describeCorrections(changes)];
  if (note !== undefined) printNotice(note);
  if (warning !== undefined) printWarning(warning);
}

/**
 * Builds the `--json` output. The statistics of the first metric are in the row itself, and those of the
 * other metrics are under `measures`.
 */
function inJson(
  name: string,
  { title, engine, seed, measures, points: all, chosen }: ExperimentOutline,
  { points, reference }: ExperimentOutcome,
  { file, version }: ExperimentResultsDatabase,
): Omit<ExperimentJson, 'conclusion' | 'limits'> {
  const [first = '', ...others] = measures;
  const systems = all.filter((_, at) => chosen.includes(at)).map(({ system }) => system);
  const [system] = systems;
  return {
    experiment: name,
    title,
    engine,
    system: systems.every((other) => other?.id === system?.id)
      ? (system ?? { id: readSystem(undefined).id, version })
      : null,
    seed,
    measure: first,
    comparedWith: points.length > 1 ? (all[reference]?.labels ?? null) : null,
    points: points.map(({ labels, figures, rates, overload, measured, ...rest }, at): ConfigurationJson => ({
      // A grid parameter may be named `overload` or `measured`, and then keeps its value.
      overload,
      measured,
      ...labels,
      // A grid parameter may be named `system`, so this field needs another name.
      ...(systems[at] && { ranOn: systems[at] }),
      ...flat(figures[first]),
      ...rates,
      ...rest,
      measures: Object.fromEntries(others.map((id) => [id, flat(figures[id])])),
    })),
    results: file,
  };
}

function flat(figures: GridPointSummary['figures'][string] | undefined): StatisticsJson {
  if (figures === undefined) return {};
  const { quantiles, median: _, ...rest } = figures;
  return { ...quantiles, ...rest };
}
