/** The parts of `quorum-lab experiment` for studies on many machines: `--shard`, `merge` and `--submit`. */
import path from 'node:path';
import type { ShardGaps } from '../../experiments/shards/merge.ts';
import { submitToSlurm } from '../../experiments/shards/slurm.ts';
import { hashStudy } from '../../experiments/shards/submission.ts';
import type { Experiment } from '../../experiments/trials/experiment.ts';
import { getResultsFilePath } from '../../experiments/trials/results-location.ts';
import { formatShard, SHARDS_MAX, type Shard } from '../../experiments/trials/shard.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import type { ExperimentSource } from './experiment-source.ts';
import { parseChoiceFlag, parseIntegerFlag, print, printJson, UsageError, printNotice } from '../output.ts';
import { openDataRootOrFileError } from '../../lab/runs/run-location.ts';

type FlagName = keyof ExperimentFlags;

/** The flags that decide which trials run. Every shard of a study needs the same ones. */
export const TRIAL_FLAGS: readonly FlagName[] = [
  'engine',
  'system',
  'without',
  'trials',
  'quantiles',
  'only',
  'timeouts',
];
/** The flags that affect only how complete results are reported. */
const REPORT_FLAGS: readonly FlagName[] = ['against'];
export const SHARD_FLAGS: readonly FlagName[] = ['shard', 'submit', 'shards'];

export function refuseFlags(flags: ExperimentFlags, names: readonly FlagName[], reason: string): void {
  const given = names.find((name) => flags[name] !== undefined);
  if (given !== undefined) throw new UsageError(`${reason} Remove --${given}.`);
}

/** Returns the shard that `--shard` names, or undefined without that flag. */
export function readShardFlag(flags: ExperimentFlags): Shard | undefined {
  if (flags.shard === undefined) return undefined;
  const [, index = 0, count = 0] = (/^(\d+)\/(\d+)$/.exec(flags.shard) ?? []).map(Number);
  if (index < 1 || index > count || count > SHARDS_MAX)
    throw new UsageError(
      `--shard must be I/N, such as 3/8, with I from 1 to N and N at most ${SHARDS_MAX}, not "${flags.shard}".`,
    );
  refuseFlags(flags, ['submit', 'shards'], '--shard runs one shard on this machine.');
  refuseFlags(flags, REPORT_FLAGS, 'A shard reports no statistics; merge does.');
  if (flags.out === undefined)
    throw new UsageError('--shard needs --out, with a separate folder for each shard.');
  return { index, count };
}

/** Names the shards that a merge still needs, and returns true if there are any. */
export function reportMissingShards(
  { count, missing, incomplete }: ShardGaps,
  { json, fromSubmission }: ExperimentFlags,
): boolean {
  if (missing.length === 0 && incomplete.length === 0) return false;
  for (const index of missing) printNotice(`Missing: ${formatShard({ index, count })}`);
  for (const { shard, folder } of incomplete) printNotice(`Incomplete: ${formatShard(shard)} in ${folder}`);
  const remedy = fromSubmission
    ? 'Submit again with the same command, which runs only these shards.'
    : 'Run or resume these shards, then merge again.';
  printNotice(`Nothing was merged. ${remedy}`);
  if (json)
    printJson<'experiment merge'>({
      shards: count,
      missing,
      incomplete: incomplete.map(({ shard }) => shard.index),
    });
  return true;
}

/**
 * Submits the experiment's missing shards to a scheduler.
 *
 * @param files The text of each file that was read to load the experiment, by its absolute path.
 */
export function submitExperiment(
  source: ExperimentSource,
  experiment: Experiment,
  files: ReadonlyMap<string, string>,
  flags: ExperimentFlags,
): void {
  if (flags.submit === undefined || flags.shards === undefined)
    throw new UsageError('Use --submit and --shards together, such as --submit slurm --shards 8.');
  parseChoiceFlag('--submit', ['slurm'], flags.submit);
  const shards = parseIntegerFlag('--shards', flags.shards, 1, SHARDS_MAX);
  const folder = path.resolve(
    flags.out ??
      path.join(openDataRootOrFileError().experiments, source.name, `slurm-${hashStudy(experiment, shards)}`),
  );
  const toArguments = (names: readonly FlagName[]): string[] =>
    names.flatMap((name) => [flags[name] ?? []].flat().map((value) => `--${name}=${value}`));
  const submission = submitToSlurm({
    experiment,
    files,
    shards,
    folder,
    threads: parseIntegerFlag('--workers', flags.workers ?? '1', 1, 256),
    command: [
      process.execPath,
      ...process.execArgv,
      process.argv[1] ?? '',
      'experiment',
      '--from-submission',
    ],
    shardArguments: [source.builtIn ?? source.file, ...toArguments(TRIAL_FLAGS)],
    mergeArguments: toArguments(REPORT_FLAGS),
  });
  const [results, logs] = [getResultsFilePath(folder), path.join(folder, 'logs')];
  if (flags.json) {
    printJson<'experiment --submit'>({ shards, ...submission, results, logs });
    return;
  }
  const { complete, queued, submitted, arrayJob, mergeJob } = submission;
  const list = (indexes: readonly number[]): string => indexes.join(', ') || 'none';
  print(
    [
      `complete shards   ${list(complete)}`,
      `queued shards     ${list(queued)}`,
      `submitted shards  ${list(submitted)}${arrayJob === null ? '' : ` (job ${arrayJob})`}`,
      `merge             ${mergeJob === null ? 'complete' : `job ${mergeJob}`}`,
      `logs              ${logs}`,
      `results           ${results}`,
    ].join('\n'),
  );
}
