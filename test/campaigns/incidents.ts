/**
 * `npm run campaign -- incidents [NAME…] [--engines A,B] [--seeds N] [--keep FOLDER]`: checks that each incident of the
 * gallery shows its failure, that its fix prevents or shortens it, and that both runs reach all their notes.
 *
 * Each scenario runs with N consecutive seeds in the simulation (default: 20), once on real processes, and once on each
 * of its entry's `realSystems`. A scenario that cannot be simulated runs 5 times on processes.
 *
 * A NAME is an entry, such as `cloudflare-2020`. `--engines` selects from `simulation`, `process` and the real
 * systems, such as `etcd`. By default, everything runs. The traces of failed runs are kept in FOLDER (default:
 * `test/.results/incidents`). Exits with 0 if every run passed. A real system that is not installed fails its runs.
 */
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { ENGINES, type ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import {
  INCIDENT_PREFIX,
  listIncidentEntries,
  type IncidentEntry,
} from '../../src-main/scenarios/incidents/incident-entry.ts';
import { loadBuiltInScenario, type BuiltInScenario } from '../../src-main/scenarios/scenario.ts';
import { listIncidentProblems, simulateScenario } from '../cluster/harness/incident-runs.ts';
import { runCliWith } from '../cluster/harness/run-cli.ts';
import { TEST_SEED } from '../support/seed.ts';

const RUNS_WITHOUT_SIMULATION = 5;
const RUN_MS_MAX = 300_000;

const entries = listIncidentEntries();
const knownNames = entries.map(({ name }) => name.slice(INCIDENT_PREFIX.length));
const knownEngines = [
  ...new Set([...ENGINES.toReversed(), ...entries.flatMap(({ realSystems }) => realSystems)]),
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    engines: { type: 'string', default: knownEngines.join() },
    seeds: { type: 'string', default: '20' },
    keep: { type: 'string', default: path.join(import.meta.dirname, '../.results/incidents') },
  },
});
const names = positionals.map((name) => name.replace(INCIDENT_PREFIX, ''));
const engines = values.engines.split(',');
const seeds = Number(values.seeds);

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function requireKnown(what: string, given: readonly string[], known: readonly string[]): void {
  const unknown = given.find((one) => !known.includes(one));
  if (unknown !== undefined) refuse(`Unknown ${what} "${unknown}". Choose from ${known.join(', ')}.`);
}

function countRuns({ realSystems }: IncidentEntry, { scenario }: BuiltInScenario, engine: string): number {
  const canSimulate = scenario.engines.includes('simulation');
  if (engine === 'simulation') return canSimulate ? seeds : 0;
  if (engine === 'process') return canSimulate ? 1 : RUNS_WITHOUT_SIMULATION;
  return realSystems.includes(engine) ? 1 : 0;
}

/** Runs a scenario once, and returns its problems. */
async function check(
  source: BuiltInScenario,
  engine: string,
  seed: number,
  folder: string,
): Promise<string[]> {
  const { name } = source;
  if (engine === 'simulation')
    return listIncidentProblems(name, await simulateScenario(source, seed, folder));
  const system = engine === 'process' ? [] : ['--system', engine];
  const flags = [...system, '--seed', String(seed), '--trace', path.join(folder, 'run.qlab'), '--json'];
  const { code, stdout, stderr } = await runCliWith({ timeout: RUN_MS_MAX }, 'run', name, ...flags);
  if (code !== 0 && code !== 1) return [stderr.trim()];
  return listIncidentProblems(name, JSON.parse(stdout) as ScenarioResult);
}

requireKnown('incident', names, knownNames);
requireKnown('engine', engines, knownEngines);
if (!Number.isInteger(seeds) || seeds < 1) refuse(`--seeds must be a positive integer, not ${values.seeds}.`);

const chosen = entries.filter(
  ({ name }) => names.length === 0 || names.includes(name.slice(INCIDENT_PREFIX.length)),
);
const series = engines
  .flatMap((engine) =>
    chosen.flatMap((entry) =>
      [entry.name, entry.fixedName].map((name) => {
        const source = loadBuiltInScenario(name);
        return { source, engine, runs: countRuns(entry, source, engine) };
      }),
    ),
  )
  .filter(({ runs }) => runs > 0);
if (series.length === 0)
  refuse(`None of these incidents runs on ${engines.join(' or ')}. Choose other engines.`);

for (const { source, engine, runs } of series) {
  let passed = 0;
  for (let seed = TEST_SEED; seed < TEST_SEED + runs; seed++) {
    const folder = path.resolve(values.keep, `${path.basename(source.name)}-${engine}-${seed}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const problems = await check(source, engine, seed, folder);
    if (problems.length > 0) {
      console.log([`FAILED ${folder}`, ...problems].join('\n  '));
      process.exitCode = 1;
    } else {
      passed++;
      rmSync(folder, { recursive: true });
    }
  }
  console.log(`${source.name} (${engine}): ${passed} of ${runs} passed`);
}
