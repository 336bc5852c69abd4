/**
 * `npm run campaign -- why [NAME…] [--engines A,B] [--seeds N] [--keep FOLDER]`: checks that the runs of each question
 * meet their expectations and reach their notes, that the notes name only values that are in a log, that the two tables
 * differ, and that the run with the rule has no finding.
 *
 * Each question runs with N consecutive seeds in the simulation (default: 20), and once on real processes. A NAME is a
 * question, such as `two-phases`. The traces of failed runs are kept in FOLDER (default: `test/.results/why`).
 */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { WHY_PREFIX } from '../../src-main/scenarios/incidents/why-entry.ts';
import { listWhyEntries } from '../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { checkQuestion } from '../cluster/harness/why-runs.ts';
import { TEST_SEED } from '../support/seed.ts';
import { readGalleryArguments } from './gallery-arguments.ts';

const { entries, engines, seeds, keep } = readGalleryArguments(WHY_PREFIX, listWhyEntries());

for (const engine of engines)
  for (const entry of entries) {
    const count = engine === 'simulation' ? seeds : 1;
    let passed = 0;
    let deliveries: number[] = [];
    for (let seed = TEST_SEED; seed < TEST_SEED + count; seed++) {
      const folder = path.resolve(keep, `${path.basename(entry.name)}-${engine}-${seed}`);
      rmSync(folder, { recursive: true, force: true });
      const { runs, problems } = await checkQuestion(entry, engine, seed, folder);
      deliveries = runs.map((run, at) => Math.max(run.deliveries, deliveries[at] ?? 0));
      if (problems.length > 0) {
        console.log([`FAILED ${folder}`, ...problems].join('\n  '));
        process.exitCode = 1;
      } else {
        passed++;
        rmSync(folder, { recursive: true });
      }
    }
    console.log(
      `${entry.name} (${engine}): ${passed} of ${count} passed, at most ${deliveries.join(' and ')} deliveries`,
    );
  }
