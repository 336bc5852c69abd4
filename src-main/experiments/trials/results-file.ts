/** Stores an experiment's results in a SQLite file, with one row per completed trial. */
import { hostname } from 'node:os';
import path from 'node:path';
import { isRecorderAlive, getProcessIdentityToken } from '../../runtime/liveness.ts';
import {
  PathTooLongError,
  openDatabase,
  type SqliteDatabase,
  type SqliteStatement,
} from '../../trace/sqlite.ts';
import { MEASURE_REVISIONS } from '../measures/revisions.ts';
import { formatChangedFiles } from '../model/result-changes.ts';
import { formatSystems } from '../model/results.ts';
import { getCodeIdentity } from './code-identity.ts';
import { findBuiltInExperiment, type Experiment, type ExperimentOutline } from './experiment.ts';
import {
  hasEquivalentScenarios,
  hashExperimentInputs,
  hashProfiles,
  hasSameInputs,
  listChangedProfiles,
} from './fingerprint.ts';
import {
  isEmptyDatabase,
  isOldVersion,
  markAsResults,
  prepareToReadResults,
  ResultsFileError,
  type ExperimentRunSettings,
} from './results-format.ts';
import {
  ORIGIN_TABLE,
  readCorrections,
  readPointSystems,
  readScenarioTexts,
  readTrials,
  RESULTS_TABLES,
} from './results-tables.ts';
import { describeUnmet } from './rule-checks.ts';
import { formatShard, type Shard } from './shard.ts';
import type { TrialKey, TrialResult } from './trial.ts';
import { createFolder } from '../../runtime/data-folder.ts';

interface ResultsMetadata {
  /** The text of the experiment file. */
  readonly text: string;
  readonly versions: Readonly<Record<string, string>>;
  readonly machine: object;
  readonly shard?: Shard | undefined;
  readonly name?: string;
  readonly mergedShards?: number;
  readonly input?: ExperimentRunSettings['input'];
}

/** The metadata, and what identifies the inputs of the trials. */
interface ResultsHead extends ResultsMetadata, Pick<ExperimentRunSettings, 'profiles' | 'builtIn'> {
  readonly fingerprint: string;
}

/** True if the trials of an existing file have the same inputs as those that will be added. */
type InputsCheck = (database: SqliteDatabase, row: ExperimentRow) => boolean;

export class ResultsFile {
  readonly file: string;
  /** The number of trials that were added since the file was opened. */
  added = 0;
  readonly #database: SqliteDatabase;
  /** Set for a shard. It is stored with each trial, because a shard can be resumed on another machine. */
  readonly #origin: TrialResult['origin'];

  private constructor(file: string, database: SqliteDatabase, { shard, machine, versions }: ResultsHead) {
    this.#origin = shard && {
      shard: shard.index,
      machine: JSON.stringify({ host: hostname(), ...machine, versions }),
    };
    this.file = file;
    this.#database = database;
  }

  /**
   * Creates the file, or reopens one that contains trials of the same experiment and code. Throws
   * {@link ResultsFileError} otherwise.
   */
  static open(file: string, experiment: Experiment, metadata: ResultsMetadata): ResultsFile {
    const head = {
      ...metadata,
      fingerprint: hashExperimentInputs(experiment),
      profiles: hashProfiles(experiment),
      builtIn: findBuiltInExperiment(metadata.text),
    };
    return ResultsFile.#open(file, experiment, head, (database, row) =>
      isOfExperiment(database, row, experiment),
    );
  }

  /** Like {@link open}, but records the inputs that the shards stored, instead of today's. */
  static openForMerge(file: string, experiment: ExperimentOutline, head: ResultsHead): ResultsFile {
    return ResultsFile.#open(file, experiment, head, (_, row) => row.fingerprint === head.fingerprint);
  }

  static #open(
    file: string,
    experiment: ExperimentOutline,
    head: ResultsHead,
    checkInputs: InputsCheck,
  ): ResultsFile {
    createFolder(path.dirname(file));
    const database = openResultsDatabase(file);
    try {
      const results = new ResultsFile(file, database, head);
      // One transaction, so that a killed process leaves either an empty file or one that can be resumed.
      database
        .transaction(() => {
          if (isEmptyDatabase(database)) results.#make(experiment, head);
          else results.#assertUsable(experiment, head, checkInputs);
          results.#takeOver(experiment, head);
        })
        .immediate();
      return results;
    } catch (error) {
      database.close();
      throw error;
    }
  }

  /** The time at which all requested trials were complete, or null if some are missing. */
  get finishedAt(): string | null {
    return this.#database.prepare('SELECT finished_at FROM experiment').pluck().get() as string | null;
  }

  /**
   * Returns the trial numbers that have been completed for a grid point. They are not necessarily
   * consecutive.
   */
  done(point: number): ReadonlySet<number> {
    const numbers = this.#database.prepare('SELECT trial FROM trial WHERE point = ?').pluck().all(point);
    return new Set(numbers as number[]);
  }

  /** Adds trial results in a single transaction. */
  add(results: readonly TrialResult[]): void {
    const trial = this.#database.prepare(
      'INSERT INTO trial (point, trial, seed, failure, unmet, noise, trace, safety, unmet_details, simulated_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
    );
    const value = this.#database.prepare('INSERT INTO value VALUES (?, ?, ?, ?, ?)');
    let addOrigin: SqliteStatement | undefined;
    this.#database.transaction(() => {
      for (const {
        point,
        number,
        seed,
        readings,
        failure,
        unmet,
        noise,
        trace,
        safety = null,
        simulatedMs = null,
        origin = this.#origin,
      } of results) {
        if (origin !== undefined) {
          addOrigin ??= this.#database.prepare('INSERT INTO origin VALUES (?, ?, ?, ?)');
          addOrigin.run(point, number, origin.shard, origin.machine);
        }
        const noiseText = noise === null ? null : JSON.stringify(noise);
        const sentences = JSON.stringify(unmet.map(describeUnmet));
        const details = JSON.stringify(unmet, ['text', 'measured', 'step', 'rule']);
        trial.run(point, number, seed, failure, sentences, noiseText, trace, safety, details, simulatedMs);
        for (const [measure, reading] of Object.entries(readings)) {
          const isOpen = typeof reading === 'object' && reading !== null;
          value.run(point, number, measure, isOpen ? reading.atLeast : reading, isOpen ? 1 : 0);
        }
      }
    })();
    this.added += results.length;
  }

  /**
   * Returns the results of trials 1 to `count` of a grid point, in order, skipping any that have not been
   * completed.
   */
  read(point: number, count: number): TrialResult[] {
    return readTrials(this.#database, point, count);
  }

  setTrace({ point, number }: TrialKey, trace: string | null): void {
    this.#database
      .prepare('UPDATE trial SET trace = ? WHERE point = ? AND trial = ?')
      .run(trace, point, number);
  }

  /** Removes all trials from merged results, and returns those that had a trace. */
  clear(): TrialKey[] {
    const traced = this.#database
      .prepare('SELECT point, trial AS number FROM trial WHERE trace NOT NULL')
      .all();
    this.reopen();
    this.#database.exec(
      'DELETE FROM trial; DELETE FROM value; DELETE FROM origin; UPDATE point SET trials = NULL',
    );
    return traced as TrialKey[];
  }

  /** Marks the experiment as unfinished. */
  reopen(): void {
    this.#database.prepare('UPDATE experiment SET finished_at = NULL').run();
  }

  /**
   * Marks the experiment as finished and stores the number of trials for each grid point (parameter
   * combination). A count of 0 means that the grid point was not selected to run.
   */
  finish(trials: readonly number[]): void {
    const set = this.#database.prepare('UPDATE point SET trials = ? WHERE point = ?');
    this.#database.transaction(() => {
      for (const [point, count] of trials.entries()) if (count > 0) set.run(count, point);
      this.#database
        .prepare('UPDATE experiment SET finished_at = coalesce(finished_at, ?)')
        .run(new Date().toISOString());
    })();
  }

  /**
   * For each grid point (parameter combination), the number of trials included in its statistics. Null while
   * its trials are incomplete.
   */
  get counted(): (number | null)[] {
    return this.#database.prepare('SELECT trials FROM point ORDER BY point').pluck().all() as (
      | number
      | null
    )[];
  }

  close(): void {
    this.#database.prepare('UPDATE experiment SET pid = NULL, token = NULL').run();
    this.#database.close();
  }

  #make(experiment: ExperimentOutline, head: ResultsHead): void {
    const { text, versions, machine, shard, mergedShards, fingerprint } = head;
    const { title, engine, seed, points } = experiment;
    this.#database.transaction(() => {
      markAsResults(this.#database);
      for (const statement of RESULTS_TABLES) this.#database.exec(statement);
      if ((shard ?? mergedShards) !== undefined) this.#database.exec(ORIGIN_TABLE);
      this.#database
        .prepare(
          `INSERT INTO experiment (id, title, engine, seed, fingerprint, text, versions, machine, started_at)
          VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)`,
        )
        .run(
          title,
          engine,
          seed,
          fingerprint,
          text,
          JSON.stringify(versions),
          JSON.stringify(machine),
          new Date().toISOString(),
        );
      const add = this.#database.prepare(
        'INSERT INTO point (point, parameters, scenario, system, system_version) VALUES (?, ?, ?, ?, ?)',
      );
      for (const [at, { labels, text: scenario, system }] of points.entries())
        add.run(at, JSON.stringify(labels), scenario, system?.id ?? null, system?.version ?? null);
    })();
  }

  #assertUsable(experiment: ExperimentOutline, head: ResultsMetadata, checkInputs: InputsCheck): void {
    if (readCorrections(this.#database) !== undefined) throw createOtherCodeError(this.file);
    const row = this.#database.prepare('SELECT * FROM experiment').get() as ExperimentRow;
    if (!checkInputs(this.#database, row)) {
      const same = row.title === experiment.title && row.engine === experiment.engine;
      const before = formatSystems(readPointSystems(this.#database));
      const now = formatSystems(experiment.points.map(({ system }) => system));
      const what =
        before !== now
          ? `"${row.title}" on ${before}, not on ${now}`
          : same
            ? `an earlier version of "${row.title}" (${describeChange(this.#database, row, experiment)})`
            : `another experiment, "${row.title}" on the ${row.engine} engine`;
      throw new ResultsFileError(
        `${this.file} contains results of ${what}, started at ${row.started_at}. Choose another folder with --out.`,
      );
    }
    const conflict = describePartConflict(row, head);
    if (conflict !== undefined)
      throw new ResultsFileError(`${this.file} contains ${conflict}. Choose another folder with --out.`);
    if (row.pid !== process.pid && isRecorderAlive(row.pid, row.token))
      throw new ResultsFileError(
        `${this.file} is being written by another lab (process ${row.pid}). Wait for it to finish, or choose another folder with --out.`,
      );
  }

  #takeOver(
    experiment: ExperimentOutline,
    { shard, name, mergedShards, profiles, builtIn, input }: ResultsHead,
  ): void {
    const { trials, chosen, quantiles, measures } = experiment;
    const row = this.#database.prepare('SELECT * FROM experiment').get() as ExperimentRow;
    const asked: ExperimentRunSettings = {
      trials,
      chosen: [...chosen],
      quantiles,
      measures,
      shard,
      name,
      mergedShards,
      profiles,
      input: input ?? readPart(row).input,
      // Stored text that is resumed may come from an earlier version of a built-in experiment.
      builtIn: builtIn ?? readPart(row).builtIn ?? null,
    };
    this.#database
      .prepare('UPDATE experiment SET pid = ?, token = ?, asked = ?, code = ?, revisions = ?')
      .run(
        process.pid,
        getProcessIdentityToken(),
        JSON.stringify(asked),
        getCodeIdentity(),
        JSON.stringify({ measures: MEASURE_REVISIONS }),
      );
  }
}

/** Says what the file contains if that rules out writing this shard, merge or run in one piece to it. */
function describePartConflict(row: ExperimentRow, head: ResultsMetadata): string | undefined {
  const { shard, mergedShards } = readPart(row);
  const describe = (part: Shard | undefined): string => (part ? formatShard(part) : 'a whole experiment');
  if (describe(shard) !== describe(head.shard)) return `${describe(shard)}, not ${describe(head.shard)}`;
  if (head.mergedShards !== undefined && mergedShards === undefined)
    return 'results that a merge would overwrite';
  return undefined;
}

function readPart({ asked }: ExperimentRow): Partial<ExperimentRunSettings> {
  return JSON.parse(asked ?? '{}') as Partial<ExperimentRunSettings>;
}

function isOfExperiment(database: SqliteDatabase, row: ExperimentRow, experiment: Experiment): boolean {
  return hasSameInputs(experiment, row.fingerprint, readScenarioTexts(database));
}

/** Says why saved results no longer match their experiment, and names the changed profiles if there are any. */
function describeChange(database: SqliteDatabase, row: ExperimentRow, experiment: ExperimentOutline): string {
  const texts = readScenarioTexts(database);
  // With other scenarios, the results may never have used today's profiles.
  const changed = hasEquivalentScenarios(experiment, texts)
    ? listChangedProfiles(readPart(row).profiles ?? {})
    : [];
  return changed.length === 0 ? 'its file or its seed has changed' : formatChangedFiles(changed);
}

/** The refusal to add trials to the results in this file or folder. */
export function createOtherCodeError(place: string): ResultsFileError {
  return new ResultsFileError(
    `${place} contains results of another version of Quorum Lab, or of an edited one, which cannot be mixed with new trials. Choose another folder with --out.`,
  );
}

/** Stores the path of a trial's trace. Safe to call while another process is writing the file. */
export function storeTracePath(file: string, { point, number }: TrialKey, trace: string): void {
  const database = openDatabase(file);
  try {
    database.prepare('UPDATE trial SET trace = ? WHERE point = ? AND trial = ?').run(trace, point, number);
  } finally {
    database.close();
  }
}

/**
 * Checks whether a results file holds an interrupted run that can be resumed. Returns `same` if it belongs to
 * this experiment, and what has changed if the experiment file, a profile or Quorum Lab itself has changed since.
 * Returns undefined for any other file, including one that a process is still writing.
 */
export function classifyInterruptedRun(
  file: string,
  experiment: Experiment,
): 'same' | { readonly change: string } | undefined {
  let database: SqliteDatabase | undefined;
  try {
    database = openDatabase(file, { readonly: true });
    prepareToReadResults(database);
    const row = database.prepare('SELECT * FROM experiment').get() as ExperimentRow;
    if (row.finished_at !== null || isRecorderAlive(row.pid, row.token)) return undefined;
    const { shard, mergedShards } = readPart(row);
    if ((shard ?? mergedShards) !== undefined) return undefined;
    const isOtherCode = isOldVersion(database) || readCorrections(database) !== undefined;
    if (!isOtherCode && isOfExperiment(database, row, experiment)) return 'same';
    const stored = readPointSystems(database);
    if (experiment.points.some(({ system }, at) => system?.id !== stored[at]?.id)) return undefined;
    return row.title === experiment.title && row.engine === experiment.engine
      ? {
          change: isOtherCode
            ? 'the code of Quorum Lab has changed'
            : describeChange(database, row, experiment),
        }
      : undefined;
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

interface ExperimentRow {
  title: string;
  engine: string;
  fingerprint: string;
  /** Null only while the file is being created. */
  asked: string | null;
  started_at: string;
  finished_at: string | null;
  pid: number | null;
  token: string | null;
}

function openResultsDatabase(file: string): SqliteDatabase {
  let database: SqliteDatabase | undefined;
  try {
    database = openDatabase(file);
    if (!isEmptyDatabase(database) && isOldVersion(database)) throw createOtherCodeError(file);
    database.pragma('journal_mode = WAL');
    return database;
  } catch (error) {
    database?.close();
    if (error instanceof ResultsFileError) throw error;
    if (error instanceof PathTooLongError) throw new ResultsFileError(error.message, { cause: error });
    throw new ResultsFileError(
      `${file} is not an experiment results file (${(error as Error).message}). Choose another folder with --out.`,
      { cause: error },
    );
  }
}
