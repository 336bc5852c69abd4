/**
 * Compares the findings about Paxos values with what the simulated nodes really accepted, committed and applied.
 *
 * `npm run campaign -- paxos [COUNT]` runs every Paxos scenario in `bugs`, and COUNT generated scenarios, 20 by
 * default, for each variant of Paxos and each planted bug.
 */
import { compareFindings, listGeneratedRuns, listShippedRuns } from '../paxos-values/compare-findings.ts';
import { TEST_SEED } from '../support/seed.ts';

const seeds = Array.from({ length: Number(process.argv[2] ?? 20) }, (_, at) => TEST_SEED + at);
const counts: Record<string, number> = { runs: 0, errors: 0 };
const count = (name: string): number => (counts[name] = (counts[name] ?? 0) + 1);

for (const run of [...listShippedRuns(TEST_SEED), ...seeds.flatMap(listGeneratedRuns)]) {
  const { broken, errors } = await compareFindings(run);
  count('runs');
  for (const rule of broken) count(`runs that break ${rule}`);
  for (const error of errors) {
    console.log(`${run.name}: ${error}`);
    count('errors');
    count(`errors: ${error.split(':')[0]}`);
  }
}
for (const name of Object.keys(counts).sort()) console.log(`${name.padEnd(56)}${counts[name]}`);
process.exitCode = Number(counts['errors'] !== 0);
