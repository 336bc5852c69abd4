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
import { INCIDENT_PREFIX, type IncidentEntry } from '../../src-main/scenarios/incidents/incident-entry.ts';
import { listIncidentEntries } from '../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario, type BuiltInScenario } from '../../src-main/scenarios/scenario.ts';
import { listIncidentProblems, runGalleryScenario } from '../cluster/harness/incident-runs.ts';
import { TEST_SEED } from '../support/seed.ts';
import { readGalleryArguments, refuse } from './gallery-arguments.ts';

const RUNS_WITHOUT_SIMULATION = 5;

const all = listIncidentEntries();
const systems = all.flatMap(({ realSystems }) => realSystems);
const { entries, engines, seeds, keep } = readGalleryArguments(INCIDENT_PREFIX, all, systems);

function countRuns({ realSystems }: IncidentEntry, { scenario }: BuiltInScenario, engine: string): number {
  const canSimulate = scenario.engines.includes('simulation');
  if (engine === 'simulation') return canSimulate ? seeds : 0;
  if (engine === 'process') return canSimulate ? 1 : RUNS_WITHOUT_SIMULATION;
  return realSystems.includes(engine) ? 1 : 0;
}

const series = engines
  .flatMap((engine) =>
    entries.flatMap((entry) =>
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
    const folder = path.resolve(keep, `${path.basename(source.name)}-${engine}-${seed}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const result = await runGalleryScenario(source, engine, seed, folder);
    const problems = typeof result === 'string' ? [result] : await listIncidentProblems(source.name, result);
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
