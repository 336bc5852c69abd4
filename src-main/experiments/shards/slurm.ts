/** Submits the missing shards of an experiment to Slurm as a job array, followed by a job that merges them. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { FileError } from '../../scenarios/text-file.ts';
import type { Experiment } from '../trials/experiment.ts';
import { hashExperimentInputs } from '../trials/fingerprint.ts';
import { createOtherCodeError } from '../trials/results-file.ts';
import { ResultsFileError } from '../trials/results-format.ts';
import { describeStudyDifference, isFinishedWith, readStoredResults } from './stored-shard.ts';
import { createSubmission, hashBriefly, type Submission } from './submission.ts';

/**
 * The variables that the script of a job sets, because `SBATCH_EXPORT=NONE` passes none. They make Electron run as
 * Node.js, find the runtime's libraries and the programs of other systems, and configure the lab.
 */
const JOB_VARIABLES = /^(?:ELECTRON_RUN_AS_NODE|NODE_OPTIONS|LD_LIBRARY_PATH|PATH|QUORUM_LAB_\w+)$/;

export interface SlurmPlan {
  readonly experiment: Experiment;
  /** The text of each file that was read to load the experiment, by its absolute path. */
  readonly files: ReadonlyMap<string, string>;
  readonly shards: number;
  /** The absolute path of the folder for the merged results, the shards and the logs. */
  readonly folder: string;
  /** The number of CPUs for each job. A shard on real processes gets a whole machine instead. */
  readonly threads: number;
  /** The command line that starts `quorum-lab experiment` on a compute node. It gets the {@link Submission} as its input. */
  readonly command: readonly string[];
  /** The arguments that select the experiment and its settings. */
  readonly shardArguments: readonly string[];
  readonly mergeArguments: readonly string[];
}

export interface SlurmSubmission {
  /** The indexes of the shards, by state. */
  readonly complete: readonly number[];
  readonly queued: readonly number[];
  readonly submitted: readonly number[];
  /** The id of the new job array, or null if no shard was missing. */
  readonly arrayJob: string | null;
  /** The id of the new or still queued merge job, or null if the results are already merged. */
  readonly mergeJob: string | null;
}

/**
 * Submits the shards that are neither complete nor in the queue. Throws {@link ResultsFileError} if the folder
 * belongs to another study, and a plain error with Slurm's message if Slurm refuses a job.
 */
export function submitToSlurm(plan: SlurmPlan): SlurmSubmission {
  const { experiment, files, shards, folder, threads, command } = plan;
  // Slurm drops backslashes from the path of a log, and then expands no placeholders in it.
  if (folder.includes('\\'))
    throw new ResultsFileError(`Slurm cannot write logs to ${folder}. Choose a folder without a backslash.`);
  mkdirSync(path.join(folder, 'logs'), { recursive: true });
  const name = `quorum-lab-${hashBriefly(realpathSync(folder))}`;
  const submission = createSubmission(experiment, shards, files);
  const { study } = submission;
  // Read the queue before the folders, so that a shard that finishes in between is not submitted again.
  const jobs = readQueue([name, `${name}-merge`]);
  const other = jobs.find(({ comment }) => comment !== study);
  if (other !== undefined)
    throw new ResultsFileError(
      `Slurm job ${other.id} writes to ${folder} with other settings. Wait for it, cancel it with scancel, or choose another folder with --out.`,
    );
  const tasks = jobs.filter((job) => job.name === name);
  const queuedMerge = jobs.findLast((job) => job.name !== name)?.id;
  const all = Array.from({ length: shards }, (_, at) => at + 1);
  const shardsFolder = path.join(folder, 'shards');
  const getShardFolder = (index: number): string => path.join(shardsFolder, String(index));
  const queued = all.filter((index) => tasks.some(({ task }) => task === index));
  const complete = all.filter(
    (index) => !queued.includes(index) && isDone(plan, getShardFolder(index), index),
  );
  const submitted = all.filter((index) => !queued.includes(index) && !complete.includes(index));
  const isMerged = isDone(plan, folder, undefined) && jobs.length === 0;
  if (isMerged) return { complete: all, queued: [], submitted: [], arrayJob: null, mergeJob: null };

  const logs = path.join(folder, 'logs').replaceAll('%', '%%');
  const common = [`--comment=${study}`, '--nodes=1', '--ntasks=1', '--open-mode=append'];
  const cpus = `--cpus-per-task=${threads}`;
  const start = [...command, `--workers=${threads}`];
  const arrayJob =
    submitted.length === 0
      ? null
      : submit(
          [
            `--job-name=${name}`,
            `--array=${submitted.join(',')}`,
            `--output=${logs}/shard-%a.log`,
            ...common,
            experiment.engine === 'process' ? '--exclusive' : cpus,
          ],
          `${quote([...start, ...plan.shardArguments])} --shard="$SLURM_ARRAY_TASK_ID/${shards}" --out=${quote([shardsFolder])}/"$SLURM_ARRAY_TASK_ID"`,
          submission,
        );
  if (arrayJob === null && queuedMerge !== undefined)
    return { complete, queued, submitted, arrayJob, mergeJob: queuedMerge };
  // With `afterany`, the merge also runs after a failed shard and names it, instead of waiting forever.
  // `singleton` makes it wait for earlier merge jobs.
  const arrays = new Set([...tasks.map(({ id }) => id), ...(arrayJob === null ? [] : [arrayJob])]);
  const dependency = [...[...arrays].map((id) => `afterany:${id}`), 'singleton'].join(',');
  const mergeJob = submit(
    [`--job-name=${name}-merge`, `--dependency=${dependency}`, `--output=${logs}/merge.log`, ...common, cpus],
    quote([...start, 'merge', ...all.map(getShardFolder), `--out=${folder}`, ...plan.mergeArguments]),
    submission,
  );
  return { complete, queued, submitted, arrayJob, mergeJob };
}

/**
 * True if the folder contains the finished shard with this index, or the finished merge if the index is
 * undefined. Throws if a job would refuse to write to the folder.
 */
function isDone({ experiment, shards }: SlurmPlan, folder: string, index: number | undefined): boolean {
  const stored = readStoredResults(folder);
  if (stored === undefined) return false;
  if (stored.isFromOtherCode) throw createOtherCodeError(folder);
  const { asked } = stored;
  const study = { ...experiment, fingerprint: hashExperimentInputs(experiment) };
  const isSamePart = asked.shard?.index === index && (asked.shard?.count ?? asked.mergedShards) === shards;
  const difference =
    describeStudyDifference(stored, study) ?? (isSamePart ? undefined : 'another number of shards');
  if (difference !== undefined)
    throw new ResultsFileError(
      `The results in ${folder} have ${difference}. Choose another folder with --out.`,
    );
  return isFinishedWith(stored, experiment);
}

interface QueuedJob {
  readonly name: string;
  /** The id of the job, or of its array. */
  readonly id: string;
  /** The index in the array. NaN for other jobs. */
  readonly task: number;
  readonly comment: string;
}

/** Returns the user's pending and running jobs that have one of these names. */
function readQueue(names: readonly string[]): QueuedJob[] {
  const options = ['--me', '--all', '--noheader', '--array', `--name=${names.join(',')}`];
  return runSlurmCommand('squeue', [...options, '--format=%j|%F|%K|%k'])
    .split('\n')
    .map((line) => {
      const [name = '', id = '', task, comment = ''] = line.trim().split('|');
      return { name, id, task: Number(task), comment };
    })
    .filter(({ name }) => names.includes(name));
}

/** Submits a shell command and returns the id of the job. */
function submit(options: readonly string[], command: string, submission: Submission): string {
  const exports = Object.entries(process.env)
    .filter(([name]) => JOB_VARIABLES.test(name))
    .map(([name, value = '']) => `export ${name}=${quote([value])}`);
  // Slurm keeps its own copy of the script, so nothing can change the submission while the job waits.
  const script = ['#!/bin/sh', ...exports, `exec ${command} <<'END'`, JSON.stringify(submission), 'END\n'];
  const output = runSlurmCommand('sbatch', ['--parsable', ...options], script.join('\n'));
  const id = /^\d+(?=;|$)/m.exec(output)?.[0];
  if (id === undefined) throw new Error(`sbatch printed no job id: ${output.trim()}`);
  return id;
}

function runSlurmCommand(program: string, args: readonly string[], input = ''): string {
  // The user's `SQUEUE_` defaults could hide jobs. A job inherits the environment, and must not expect npm to
  // be its parent.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(
      ([key]) => !key.startsWith('SQUEUE_') && key !== 'npm_lifecycle_event',
    ),
  );
  const { error, status, stdout, stderr } = spawnSync(program, args, { input, env, encoding: 'utf8' });
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT')
    throw new FileError(`${program} was not found. Run this command on a login node of a Slurm cluster.`);
  if (status !== 0)
    throw new Error(
      `${program} failed: ${stderr?.trim() || (error?.message ?? 'no message')}\nRun the same command again to submit what is still missing.`,
    );
  return stdout;
}

/** Quotes words for a POSIX shell. */
function quote(words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ');
}
