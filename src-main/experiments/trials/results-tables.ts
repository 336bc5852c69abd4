/**
 * Defines the tables of a results file and reads their rows. SQLite stores the comments in the statements, and the manual
 * refers users to them.
 */
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { MeasuredValue } from '../measures/measured-value.ts';
import type { Corrections } from '../model/results.ts';
import type { MachineTimingNoise } from './noise.ts';
import { findCorrections, provenanceSchema } from './provenance.ts';
import type { UnmetExpectation } from './rule-checks.ts';
import type { TrialResult } from './trial.ts';

export const RESULTS_TABLES = [
  `CREATE TABLE experiment (
    -- The experiment that ran. code is a hash of the source code that made the trials. revisions is a JSON
    -- object with the revisions of the measures' definitions.
    id INTEGER PRIMARY KEY CHECK (id = 1),
    title TEXT NOT NULL,
    engine TEXT NOT NULL,
    seed INTEGER NOT NULL,
    fingerprint TEXT NOT NULL,
    text TEXT NOT NULL,
    versions TEXT NOT NULL,
    machine TEXT NOT NULL,
    started_at TEXT NOT NULL,
    finished_at TEXT,
    pid INTEGER,
    token TEXT,
    asked TEXT,
    revisions TEXT,
    code TEXT
  )`,
  `CREATE TABLE point (
    -- One row for each configuration. system and system_version are null for the lab's own nodes.
    point INTEGER PRIMARY KEY,
    parameters TEXT NOT NULL,
    scenario TEXT NOT NULL,
    trials INTEGER,
    system TEXT,
    system_version TEXT
  )`,
  `CREATE TABLE trial (
    -- One row for each trial. unmet is a JSON list of sentences about unmet expectations. unmet_details
    -- has them as objects with text, measured and, where they apply, step and rule. simulated_ms is the
    -- length of a simulated trial in virtual time.
    point INTEGER NOT NULL REFERENCES point,
    trial INTEGER NOT NULL,
    seed INTEGER NOT NULL,
    failure TEXT,
    unmet TEXT NOT NULL,
    noise TEXT,
    trace TEXT,
    safety TEXT,
    unmet_details TEXT NOT NULL,
    simulated_ms REAL,
    PRIMARY KEY (point, trial)
  ) WITHOUT ROWID`,
  `CREATE TABLE value (
    -- One row for each measure of each trial. at_least is 1 if the value is only a lower bound.
    -- Where they apply, a trial also stores these values:
    --   unansweredShare, unansweredReadShare: the fraction of the writes, or reads, without an answer
    --   noWrites, noReads: 1 if the clients sent no such operation
    --   endsInOutage: 1 if the trial ended during an outage
    --   endsWithoutQuorum: 1 if too few nodes were then running and connected to form a quorum
    --   endsPartitioned: 1 if enough of them were running; endsWithOmittedNode: 1 if the partition's groups omit a node
    --   a latency's name with Queued or Answer: its wait for a free client, and the cluster's answer, in ms
    --   deposedLeaders: how often a timeout deposed a connected leader, outside the measured failover
    --   failedNodes: with a changed rule, how many nodes stopped on an error
    --   loadPerSecond: the rate of the workload
    --   loadTrend: if operations were still queued at the end, 0 (draining), 1 (saturated), 2 (blocked) or 3 (rising)
    --   loadClients, loadDue, loadSent, loadReachedPerSecond, loadReadShare: the other fields of that
    --     queue, as in the backlog of the JSON output
    point INTEGER NOT NULL,
    trial INTEGER NOT NULL,
    measure TEXT NOT NULL,
    value REAL,
    at_least INTEGER NOT NULL,
    PRIMARY KEY (point, measure, trial)
  ) WITHOUT ROWID`,
];

/** Only shards and merged results have this table. */
export const ORIGIN_TABLE = `CREATE TABLE origin (
    -- Where each trial ran. machine is a JSON object with host, os, cpu, cores and versions.
    point INTEGER NOT NULL,
    trial INTEGER NOT NULL,
    shard INTEGER NOT NULL,
    machine TEXT NOT NULL,
    PRIMARY KEY (point, trial)
  ) WITHOUT ROWID`;

/**
 * Returns the results of trials 1 to `count` of a grid point, in order, skipping any that have not been
 * completed.
 */
export function readTrials(database: SqliteDatabase, point: number, count: number): TrialResult[] {
  const readings = new Map<number, Record<string, MeasuredValue>>();
  const values = database
    .prepare('SELECT trial, measure, value, at_least FROM value WHERE point = ? AND trial <= ?')
    .raw()
    .all(point, count) as [number, string, number | null, 0 | 1][];
  for (const [trial, measure, value, isOpen] of values) {
    const known = readings.get(trial) ?? {};
    known[measure] = isOpen === 1 && value !== null ? { atLeast: value } : value;
    readings.set(trial, known);
  }
  const rows = database
    .prepare('SELECT * FROM trial WHERE point = ? AND trial <= ? ORDER BY trial')
    .all(point, count) as TrialRow[];
  return rows.map(
    ({ trial, seed, failure, unmet_details: unmet, noise, trace, safety, simulated_ms: simulatedMs }) => ({
      point,
      number: trial,
      seed,
      failure,
      trace,
      ...(safety && { safety }),
      ...(simulatedMs !== null && { simulatedMs }),
      readings: readings.get(trial) ?? {},
      unmet: JSON.parse(unmet) as UnmetExpectation[],
      noise: noise === null ? null : (JSON.parse(noise) as MachineTimingNoise),
    }),
  );
}

/** Returns the system of each grid point, or undefined where the lab's own nodes ran. */
export function readPointSystems(database: SqliteDatabase): (RunSystem | undefined)[] {
  const rows = database.prepare('SELECT system, system_version FROM point ORDER BY point').raw().all();
  return (rows as [string | null, string | null][]).map(([id, version]) =>
    id === null || version === null ? undefined : { id, version },
  );
}

/** Returns the scenario text of each grid point. */
export function readScenarioTexts(database: SqliteDatabase): string[] {
  return database.prepare('SELECT scenario FROM point ORDER BY point').pluck().all() as string[];
}

/** Returns undefined if today's code made the results, or if they have no trial yet. */
export function readCorrections(database: SqliteDatabase): Corrections | undefined {
  const row = database
    .prepare(
      "SELECT code, revisions, asked ->> 'measures' FROM experiment WHERE EXISTS (SELECT 1 FROM trial)",
    )
    .raw()
    .get() as [string | null, string, string] | undefined;
  if (row === undefined) return undefined;
  const [code, revisions, measures] = row;
  return findCorrections(
    provenanceSchema.parse({ ...JSON.parse(revisions), code }),
    JSON.parse(measures) as string[],
  );
}

interface TrialRow {
  trial: number;
  seed: number;
  failure: string | null;
  unmet_details: string;
  noise: string | null;
  trace: string | null;
  simulated_ms: number | null;
  safety: TrialResult['safety'] | null;
}
