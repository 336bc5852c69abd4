/** Checks which tests `npm test -- changed` selects in this checkout. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { SMOKE_TESTS } from '../../runner/named-files.ts';
import { listAffected, narrowToFeatures } from '../../runner/selection.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const selectFor = (...files) => narrowToFeatures(root, files, listAffected(root, files));
const slow = (name) => `test/${name}.slow.test.ts`;

it('selects fewer than 20 cluster, window and package files for the first change in CONTRIBUTING', () => {
  const files = [
    'src-main/server-logs/facts/etcd-warnings.ts',
    'test/unit/server-logs/warning-forms.test.ts',
  ];
  const guide = readFileSync(path.join(root, '.github/CONTRIBUTING.md'), 'utf8');
  for (const file of files) expect(guide).toContain(file);
  const selected = selectFor(...files);
  expect(selected).toEqual(expect.arrayContaining([files[1], slow('cluster/traces/diagnose')]));
  expect(selected.filter((file) => !file.startsWith('test/unit/')).length).toBeLessThan(20);
});

it.each([
  ['src-renderer/features/compare/alignment.ts', 'e2e/views/compare'],
  ['src-renderer/views/QueryView.vue', 'e2e/views/query'],
  ['resources/sql/measures.sql', 'cluster/traces/sql'],
  ['test/twins/stored/etcd-2/run.json.br', 'cluster/traces/twins'],
  // No feature links the following files to their test: it imports them, loads them as a helper, or is the file.
  ['src-main/trace/sqlite.ts', 'cluster/scenarios/both-engines'],
  ['test/twins/totals.twin.ts', 'cluster/traces/twins'],
  [slow('package/mac'), 'package/mac'],
])('selects the smoke tests for %s, and %s, but not another feature', (file, test) => {
  const selected = selectFor(file);
  expect(selected).toEqual(expect.arrayContaining([...SMOKE_TESTS, slow(test)]));
  expect(selected).not.toContain(slow('e2e/views/images'));
});
