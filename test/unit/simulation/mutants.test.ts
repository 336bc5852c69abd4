import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { PLANTED_BUGS } from '../../../src-main/node/planted-bugs.ts';
import { MESSAGE_TYPES } from '../../../src-main/trace/model/protocols/protocols.ts';
import { MUTANT_SETS, mutateFiles, readMutants } from '../../campaigns/mutants/mutant.ts';

const root = path.resolve(import.meta.dirname, '../../..');

it.each(MUTANT_SETS)('every mutant of %s still applies to the sources', (set) => {
  const mutants = readMutants(set);
  expect(mutants).not.toEqual([]);
  for (const mutant of mutants) expect(mutateFiles(root, mutant).size, mutant.id).toBeGreaterThan(0);
});

it('the default generator names no planted bug and no message type', () => {
  const folder = path.join(root, 'src-main/simulation/schedule');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^(generate|storm.).*\.ts$/.test(name),
  );
  expect(files.length).toBeGreaterThan(10);
  for (const file of files) {
    const text = readFileSync(path.join(folder, file), 'utf8');
    expect(
      [...PLANTED_BUGS, ...MESSAGE_TYPES].filter((name) => text.includes(`'${name}'`)),
      file,
    ).toEqual([]);
  }
});
