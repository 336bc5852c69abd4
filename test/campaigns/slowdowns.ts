/**
 * Expects no slowdown from harmless faults or a change of load, and exactly one from a delay among such faults.
 *
 * `npm run campaign -- slowdowns [COUNT]` checks COUNT runs of each kind, 50 by default.
 */
import { judgeSlowdowns } from '../outages/judge-slowdowns.ts';
import { TEST_SEED } from '../support/seed.ts';

const runs = Number(process.argv[2] ?? 50);
for (const isPlanted of [false, true]) {
  const counts: Record<string, number> = {};
  let wrong = 0;
  for (let seed = TEST_SEED; seed < TEST_SEED + runs; seed++) {
    const { errors, effects } = await judgeSlowdowns(seed, isPlanted);
    for (const error of errors) console.log(`Seed ${seed}: ${error}`);
    for (const effect of effects) counts[effect] = (counts[effect] ?? 0) + 1;
    if (errors.length > 0) wrong++;
  }
  console.log(
    `${isPlanted ? 'With a delay' : 'Harmless'}: ${wrong} of ${runs} runs wrong. Effects of the decoys:`,
    counts,
  );
  if (wrong > 0) process.exitCode = 1;
}
