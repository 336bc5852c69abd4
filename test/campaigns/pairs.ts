/**
 * Expects that one more slow disk or link never gives a milder verdict, and that a hung disk is an outage.
 *
 * `npm run campaign -- pairs [COUNT]` checks COUNT pairs, 200 by default.
 */
import { compareSlowPair } from '../outages/compare-slow-pairs.ts';
import { TEST_SEED } from '../support/seed.ts';

const pairs = Number(process.argv[2] ?? 200);
const counts: Record<string, number> = {};
let wrong = 0;
for (let seed = TEST_SEED; seed < TEST_SEED + pairs; seed++) {
  const { errors, verdicts } = await compareSlowPair(seed);
  for (const error of errors) console.log(`Seed ${seed}: ${error}`);
  const change = verdicts.join(' to ');
  counts[change] = (counts[change] ?? 0) + 1;
  if (errors.length > 0) wrong++;
}
console.log(`${wrong} of ${pairs} pairs wrong. The verdicts without and with the additional fault:`, counts);
if (wrong > 0) process.exitCode = 1;
