import path from 'node:path';
import { expect, it } from 'vitest';
import { MUTANT_SETS, mutateFiles, readMutants } from '../../campaigns/mutants/mutant.ts';

const root = path.resolve(import.meta.dirname, '../../..');

it.each(MUTANT_SETS)('every mutant of %s still applies to the sources', (set) => {
  const mutants = readMutants(set);
  expect(mutants).not.toEqual([]);
  for (const mutant of mutants) expect(mutateFiles(root, mutant).size, mutant.id).toBeGreaterThan(0);
});
