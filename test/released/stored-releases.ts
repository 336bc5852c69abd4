/** Says where the lists and samples of the releases are stored, and which commands wrote the samples. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { ScenarioList } from './scenario-flags.ts';
import type { SqlResults } from './sql-results.ts';

const TEST = path.resolve(import.meta.dirname, '..');
export const RELEASES_FOLDER = path.join(TEST, 'golden/releases');
export const SCENARIO_LIST_FILE = path.join(RELEASES_FOLDER, 'scenarios.json');
export const SQL_RESULTS_FILE = path.join(RELEASES_FOLDER, 'sql-results.json');
/** Beside the folders of a release: the medians that its `experiment` printed. */
export const MEDIANS_FILE = 'medians.json';

function listLogs(run: string): string[] {
  const folder = path.join(TEST, 'servers/causes/runs', run);
  return readdirSync(folder)
    .filter((file) => file.endsWith('.log.gz'))
    .map((file) => path.join(folder, file));
}

/** The commands, without `--out`, whose folders are stored in `COMMIT/finished/NAME`. */
export const OUT_COMMANDS = {
  experiment: ['experiment', path.join(TEST, 'golden/results/heartbeats.yaml')],
  // The recommended change also runs at the bounds of the model, in a folder of its own.
  'what-if': ['what-if', ...listLogs('etcd-3.4-json-disruptive-member'), '--trials=6'],
  // Release aa1083f2 made another model of these logs than the later ones.
  'what-if-change': ['what-if', ...listLogs('nomad-1.11-json-kill-leader'), '--trials=3', '--nodes=5'],
} as const;

export function getOutFolder(release: string): string {
  return path.join(RELEASES_FOLDER, release, 'finished');
}

export function readScenarioList(): ScenarioList {
  return JSON.parse(readFileSync(SCENARIO_LIST_FILE, 'utf8')) as ScenarioList;
}

export function readSqlResults(): SqlResults {
  return JSON.parse(readFileSync(SQL_RESULTS_FILE, 'utf8')) as SqlResults;
}
