/**
 * Runs generated experiments with delays, zones, slow disks and rates. Each row must be within 10% of its latency as
 * computed by hand, or be marked as overloaded, and no row that keeps up may be marked. Rows whose clients only just
 * keep up are counted apart if the result shows their queue as its own part.
 *
 * `npm run campaign -- loads [COUNT]` runs COUNT experiments, 100 by default.
 */
import { isRight, judgeGeneratedLoad } from '../load/generate-load.ts';
import { TEST_SEED } from '../support/seed.ts';

const counts: Record<string, number> = {};
for (let seed = TEST_SEED; seed < TEST_SEED + Number(process.argv[2] ?? 100); seed++)
  for (const row of await judgeGeneratedLoad(seed)) {
    counts[row.verdict] = (counts[row.verdict] ?? 0) + 1;
    if (isRight(row)) continue;
    console.log(`Seed ${seed}, ${row.verdict}: ${row.name}\n  ${row.detail}`);
    process.exitCode = 1;
  }
console.log(counts);
