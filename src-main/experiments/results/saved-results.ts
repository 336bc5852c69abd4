/** Reads a results file, which another process may still be writing. */
import { existsSync, statSync } from 'node:fs';
import { z } from 'zod';
import { isRecorderAlive } from '../../runtime/liveness.ts';
import { readYaml } from '../../scenarios/yaml-file.ts';
import { openOrCopy } from '../../trace/reader/connection.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import { formatSystems, TRIALS_MAX } from '../model/results.ts';
import type { Corrections, GridPointTrials, ResultsId, ExperimentRunSummary } from '../model/results.ts';
import { experimentFieldsSchema, type ExperimentFields } from '../trials/experiment-fields.ts';
import {
  experimentRunSettingsSchema,
  prepareToReadResults,
  type ExperimentRunSettings,
} from '../trials/results-format.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import {
  readCorrections,
  readPointSystems,
  readScenarioTexts,
  readTrials,
} from '../trials/results-tables.ts';
import type { ParameterLabel } from '../trials/parameters.ts';
import type { TrialResult } from '../trials/trial.ts';

const headSchema = z.object({
  title: z.string(),
  engine: z.enum(['simulation', 'process']),
  seed: z.number(),
  text: z.string(),
  versions: z.string(),
  started_at: z.string(),
  finished_at: z.string().nullable(),
  fingerprint: z.string(),
  pid: z.number().nullable(),
  token: z.string().nullable(),
  asked: z.string(),
});
const labelsSchema = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));

/**
 * The maximum number of individual trial results that are sent to the UI for each grid point (parameter
 * combination).
 */
const TRIALS_LISTED_MAX = 20_000;

export class ExperimentResultsDatabase {
  readonly file: string;
  readonly head: z.infer<typeof headSchema>;
  /** The settings of the most recent run. */
  readonly asked: ExperimentRunSettings;
  /** Undefined unless other code made the trials. */
  readonly corrections: Corrections | undefined;
  readonly #database: SqliteDatabase;
  readonly #copy: { remove(): void } | undefined;
  #fields: ExperimentFields | undefined;

  /** Throws a user-facing error if the file is missing or is not a results file. */
  constructor(file: string) {
    this.file = file;
    if (!existsSync(file)) throw new Error(`There are no results at ${file}; they may have been removed.`);
    const { database, temporary } = openOrCopy(file);
    this.#database = database;
    this.#copy = temporary;
    try {
      prepareToReadResults(this.#database);
      this.head = headSchema.parse(this.#database.prepare('SELECT * FROM experiment').get());
      this.asked = experimentRunSettingsSchema.parse(JSON.parse(this.head.asked));
      this.corrections = readCorrections(this.#database);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** The fields of the stored experiment file. Throws a user-facing error if this version cannot parse them. */
  get fields(): ExperimentFields {
    this.#fields ??= readYaml(`the experiment in ${this.file}`, this.head.text, experimentFieldsSchema).value;
    return this.#fields;
  }

  /** The version of Quorum Lab that ran the first trials. */
  get version(): string {
    return z.record(z.string(), z.string()).parse(JSON.parse(this.head.versions))['quorum-lab'] ?? 'unknown';
  }

  /** The parameters of every grid point, in order. */
  get points(): { labels: Record<string, ParameterLabel>; counted: number | null }[] {
    const rows = this.#database
      .prepare('SELECT parameters, trials FROM point ORDER BY point')
      .raw()
      .all() as [string, number | null][];
    return rows.map(([parameters, counted]) => ({
      labels: labelsSchema.parse(JSON.parse(parameters)),
      counted,
    }));
  }

  /** The scenario text of each grid point. */
  get scenarios(): string[] {
    return readScenarioTexts(this.#database);
  }

  /** The system of each grid point, or undefined for the lab's own nodes. */
  get systems(): (RunSystem | undefined)[] {
    return readPointSystems(this.#database);
  }

  /** The index of the first grid point that has trials, or null if none has. */
  get firstPoint(): number | null {
    return this.#database.prepare('SELECT min(point) FROM trial').pluck().get() as number | null;
  }

  read(point: number, count: number): TrialResult[] {
    return readTrials(this.#database, point, count);
  }

  /** Returns the machine of each trial as JSON, by trial number. Throws unless the file is a shard or a merge. */
  readMachines(point: number): Map<number, string> {
    const rows = this.#database.prepare('SELECT trial, machine FROM origin WHERE point = ?').raw().all(point);
    return new Map(rows as [number, string][]);
  }

  summary(id: ResultsId): ExperimentRunSummary {
    const { title, engine, started_at: startedAt, finished_at: finishedAt, pid, token } = this.head;
    const done = this.#database.prepare('SELECT count(*) FROM trial').pluck().get() as number;
    const state = finishedAt !== null ? 'complete' : isRecorderAlive(pid, token) ? 'running' : 'interrupted';
    const { trials, chosen } = this.asked;
    const wanted = state === 'complete' ? done : typeof trials === 'number' ? trials * chosen.length : null;
    const systems = this.systems.filter((_, at) => chosen.includes(at));
    return {
      id,
      title,
      engine,
      ...(systems.some((system) => system !== undefined) && { systems: formatSystems(systems) }),
      startedAt,
      state,
      ...(this.corrections && { isFromOtherCode: true }),
      done,
      wanted,
      bytes: statSync(this.file).size,
      error: null,
    };
  }

  /**
   * Returns the individual trials of a grid point, up to `TRIALS_LISTED_MAX`.
   *
   * @param counted The number of trials included in the statistics, or null to include all while the
   *   experiment is incomplete.
   */
  trials(point: number, counted: number | null, measures: readonly string[]): GridPointTrials {
    const last = counted ?? TRIALS_MAX;
    const some = this.read(point, Math.min(last, TRIALS_LISTED_MAX));
    const total = this.#database
      .prepare('SELECT count(*) FROM trial WHERE point = ? AND trial <= ?')
      .pluck()
      .get(point, last) as number;
    const valuesOf = (measure: string): (number | null)[] =>
      some.map(({ readings }) => {
        const reading = readings[measure] ?? null;
        return typeof reading === 'object' && reading !== null ? reading.atLeast : reading;
      });
    const positions = (holds: (trial: TrialResult) => boolean): number[] =>
      some.flatMap((trial, at) => (holds(trial) ? [at] : []));
    return {
      point,
      trials: some.map(({ number }) => number),
      values: Object.fromEntries(measures.map((measure) => [measure, valuesOf(measure)])),
      open: Object.fromEntries(
        measures.map((id) => [id, positions(({ readings }) => typeof (readings[id] ?? 0) === 'object')]),
      ),
      recorded: positions(({ trace }) => trace !== null),
      total,
    };
  }

  close(): void {
    this.#database.close();
    this.#copy?.remove();
  }
}

/** Returns undefined if the folder has no readable results. The caller reports why it could not use the folder. */
export function tryOpenResults(folder: string): ExperimentResultsDatabase | undefined {
  try {
    return new ExperimentResultsDatabase(getResultsFilePath(folder));
  } catch {
    return undefined;
  }
}

/** Like {@link tryOpenResults}, but passes the results to `read`, and closes them. */
export function withStoredResults<Value>(
  folder: string,
  read: (saved: ExperimentResultsDatabase) => Value,
): Value | undefined {
  const saved = tryOpenResults(folder);
  try {
    return saved && read(saved);
  } finally {
    saved?.close();
  }
}
