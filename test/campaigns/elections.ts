/**
 * Compares the rounds of generated elections with the candidates' own tallies.
 *
 * `npm run campaign -- elections [COUNT]` checks at least COUNT elections, 500 by default, not counting each run's first.
 */
import { compareRounds } from '../elections/compare-rounds.ts';
import { generateElections } from '../elections/generate-elections.ts';
import { queryScenario } from '../outages/simulate-scenario.ts';
import { TEST_SEED } from '../support/seed.ts';
import { Comparisons } from '../twins/twin.ts';

const counts: Record<string, number> = { elections: 0, differences: 0 };
const count = (name: string, times = 1): number => (counts[name] = (counts[name] ?? 0) + times);

for (let seed = TEST_SEED; count('elections', 0) < Number(process.argv[2] ?? 500); seed++) {
  const comparisons = new Comparisons();
  const all = await queryScenario(generateElections(seed), seed, (ask) => compareRounds(ask, comparisons));
  for (const difference of comparisons.differences) console.log(`Seed ${seed}: ${difference}`);
  count('differences', comparisons.differences.length);
  count('elections', all.length - 1);
  for (const { outcome, candidacies } of all.flatMap(({ rounds }) => rounds)) {
    count(`rounds: ${outcome}`);
    count('joint candidacies', candidacies.filter(({ quorums }) => quorums.length > 1).length);
    for (const { status } of candidacies.flatMap(({ votes }) => votes)) count(`votes: ${status}`);
  }
}
for (const name of Object.keys(counts).sort()) console.log(`${name.padEnd(24)}${counts[name]}`);
process.exitCode = Number(counts['differences'] !== 0);
