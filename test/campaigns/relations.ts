/**
 * Generates scenarios with faults for all three protocols. Steps that do no harm must change no measure, and every route
 * must give the same latency, longest wait and throughput.
 *
 * `npm run campaign -- relations [COUNT] [FOLDER]` runs COUNT scenarios, 200 by default, and keeps their traces in FOLDER.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { checkRelations } from '../load/check-relations.ts';
import { TEST_SEED } from '../support/seed.ts';
import { Comparisons } from '../twins/twin.ts';

const [count = '200', kept] = process.argv.slice(2);
const totals = { scenarios: 0, comparisons: 0, differences: 0 };
for (let seed = TEST_SEED; seed < TEST_SEED + Number(count); seed++) {
  const folder = kept ?? mkdtempSync(path.join(tmpdir(), 'quorum-lab-relations-'));
  const comparisons = new Comparisons();
  await checkRelations(seed, folder, comparisons);
  if (kept === undefined) rmSync(folder, { recursive: true });
  for (const difference of comparisons.differences) console.log(`Seed ${seed}: ${difference}`);
  totals.scenarios++;
  totals.comparisons += comparisons.count;
  totals.differences += comparisons.differences.length;
}
console.log(totals);
if (totals.differences > 0) process.exitCode = 1;
