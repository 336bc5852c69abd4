/**
 * Compares the fate of every write with the truth.
 *
 * `npm run campaign -- fates [SIMULATED [REAL]]` watches the logs of the nodes in 500 simulated runs by default, and
 * reads the disks after 20 runs on real processes.
 */
import { createScratchFolder } from '../../src-main/runtime/scratch.ts';
import { compareWithDisks, compareWithOracle, type FateComparison } from '../fates/compare-fates.ts';
import { generateFateRun, generateHealedRun } from '../fates/generate-writes.ts';
import { TEST_SEED } from '../support/seed.ts';

const counts: Record<string, number> = { errors: 0 };
const count = (name: string): number => (counts[name] = (counts[name] ?? 0) + 1);
const listSeeds = (length: number): number[] => Array.from({ length }, (_, at) => TEST_SEED + at);

function report(
  kind: string,
  { protocol, seed }: { protocol: string; seed: number },
  result: FateComparison,
): void {
  count(`${kind} runs: ${protocol}`);
  for (const fate of result.fates) count(`${kind} writes: ${fate}`);
  for (const error of result.errors.slice(0, 3)) console.log(`${kind} ${protocol} ${seed}: ${error}`);
  counts['errors']! += result.errors.length;
}

for (const run of listSeeds(Number(process.argv[2] ?? 500)).map(generateFateRun))
  report('simulated', run, await compareWithOracle(run));
for (const run of listSeeds(Number(process.argv[3] ?? 20)).map(generateHealedRun)) {
  const { folder, remove } = createScratchFolder('fates');
  report('real', run, await compareWithDisks(run, folder).finally(remove));
}
for (const name of Object.keys(counts).sort()) console.log(`${name.padEnd(40)}${counts[name]}`);
process.exitCode = Number(counts['errors'] !== 0);
