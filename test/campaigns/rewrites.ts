/**
 * `npm run campaign -- rewrites [--seeds N] [--first-seed N]`: rewrites generated scenarios without changing their runs
 * (see `test/outages`), and prints each answer that changes. Exits with 1 if any does.
 */
import { parseArgs } from 'node:util';
import { compareRewrites } from '../outages/compare-rewrites.ts';
import { generateEqualScenarios } from '../outages/rewrite-scenario.ts';
import { formatScenario } from '../outages/simulate-scenario.ts';
import { TEST_SEED } from '../support/seed.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '200' },
    'first-seed': { type: 'string', default: String(TEST_SEED) },
  },
});
const [first, count] = [Number(values['first-seed']), Number(values.seeds)];

let equal = 0;
for (let seed = first; seed < first + count; seed++) {
  const differences = await compareRewrites(seed).catch((error) => [String(error)]);
  const scenarios = Object.values(generateEqualScenarios(seed)).map(formatScenario);
  if (differences.length === 0) equal++;
  else console.log([`seed ${seed}`, ...differences, ...scenarios].join('\n  '));
}
console.log(`The answers are equal for ${equal} of ${count} seeds.`);
process.exitCode = equal === count ? 0 : 1;
