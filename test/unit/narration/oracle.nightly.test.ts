/** A sample of the campaign `explanations`. */
import { expect, it } from 'vitest';
import { compareExplanations } from '../../explanations/compare-explanations.ts';
import { CLUSTER_KINDS, generateClusterRun } from '../../explanations/generate-clusters.ts';

const RUNS = Array.from({ length: 2 * CLUSTER_KINDS.length }, (_, at) => generateClusterRun(at + 1));

it.each(RUNS)('explains a run of the kind $kind as its replicas saw it (seed $seed)', async (run) => {
  const { compared, differences } = await compareExplanations(run);
  expect(differences).toEqual([]);
  expect(compared['fates: committed']).toBeGreaterThan(0);
  expect(Object.keys(compared).filter((name) => /^(votes|copies|reasons)/.test(name))).not.toEqual([]);
});
