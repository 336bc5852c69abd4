/**
 * Compares the counts, quorums and reasons of opening lines, narration and fates with what the replicas did.
 *
 * `npm run campaign -- explanations [RUNS]` simulates 300 runs by default, with learners, removals, joint
 * configurations, flexible quorums, wiped disks and forced clusters.
 */
import { compareExplanations } from '../explanations/compare-explanations.ts';
import { generateClusterRun } from '../explanations/generate-clusters.ts';
import { TEST_SEED } from '../support/seed.ts';

const counts: Record<string, number> = { differences: 0, 'runs with a difference': 0 };
const count = (name: string, times = 1): number => (counts[name] = (counts[name] ?? 0) + times);

for (let seed = TEST_SEED; seed < TEST_SEED + Number(process.argv[2] ?? 300); seed++) {
  const run = generateClusterRun(seed);
  const { compared, differences } = await compareExplanations(run);
  count(`runs: ${run.kind}`);
  for (const [name, times] of Object.entries(compared)) count(name, times);
  for (const difference of differences.slice(0, 3))
    console.log(`Seed ${seed}, ${run.kind}, ${run.protocol}: ${difference}`);
  count('differences', differences.length);
  count('runs with a difference', Number(differences.length > 0));
}
for (const name of Object.keys(counts).sort()) console.log(`${name.padEnd(40)}${counts[name]}`);
process.exitCode = Number(counts['differences'] !== 0);
