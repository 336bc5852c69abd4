/**
 * Plants one delay and one decoy in each run, and counts how often the lab names the planted part.
 *
 * `npm run campaign -- waterfalls [COUNT]` makes COUNT runs, 100 by default, and a tenth as many with CPU stalls.
 */
import { TEST_SEED } from '../support/seed.ts';
import { PLANTED_PARTS, readNamedParts } from '../writes/plant-delay.ts';

async function judge(parts: readonly string[], runs: number) {
  const counts = { right: 0, unnamed: 0, wrong: 0, badSums: 0 };
  for (let seed = TEST_SEED; seed < TEST_SEED + runs; seed++) {
    const part = parts[seed % parts.length];
    const { named, addsUp } = await readNamedParts(part, seed);
    const verdict = named.length === 0 ? 'unnamed' : named.every((one) => one === part) ? 'right' : 'wrong';
    counts[verdict]++;
    counts.badSums += Number(!addsUp);
    if (verdict !== 'right' || !addsUp) console.log(`Seed ${seed}, ${part}:`, { named, addsUp });
  }
  console.log(`${parts.join(', ')}:`, counts);
  return counts;
}

const count = Number(process.argv[2] ?? 100);
const delays = await judge(PLANTED_PARTS, count);
const stalls = await judge(['cpu-stall'], count / 10);
process.exitCode = Number(
  delays.right < count * 0.9 ||
    delays.wrong > count * 0.02 ||
    delays.badSums + stalls.badSums + stalls.wrong > 0,
);
