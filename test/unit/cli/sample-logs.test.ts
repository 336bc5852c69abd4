/** Tests how the name of the bundled logs is resolved. `hints.nightly.test.ts` passes it to the commands. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { SAMPLE_LOGS } from '../../../src-main/cli/definitions/constants.ts';
import { resolveInput, withPipedInputs } from '../../../src-main/cli/traces/piped-inputs.ts';

beforeEach(() => {
  const before = process.cwd();
  process.chdir(mkdtempSync(path.join(tmpdir(), 'empty-')));
  return () => process.chdir(before);
});

it.each([SAMPLE_LOGS, `${SAMPLE_LOGS}/`])('%s names a temporary copy of the bundled logs', async (given) => {
  const copy = await withPipedInputs([resolveInput(given)], async ([{ file, name }]) => {
    expect(name).toBe('etcd-slow-disk');
    expect(readdirSync(file)).toEqual(expect.arrayContaining(['alpha.log', 'beta.log', 'gamma.log']));
    return file;
  });
  expect(existsSync(copy)).toBe(false);
  expect(readdirSync('.')).toEqual([]);
});

it('does not hide a folder of the same name', async () => {
  mkdirSync(SAMPLE_LOGS, { recursive: true });
  const inputs = await withPipedInputs([resolveInput(SAMPLE_LOGS)], async (found) => found);
  expect(inputs).toEqual([{ file: path.resolve(SAMPLE_LOGS) }]);
});
