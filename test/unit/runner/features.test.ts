/** Checks `test/runner/features.ts` against the checkout. A gap there would leave slow tests out of `npm test -- changed`. */
import { existsSync, globSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { FEATURES, findFeatures, isTestOfFeature, splitNames } from '../../runner/features.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const exists = (file) => existsSync(path.join(root, file));
const listFiles = (pattern) =>
  globSync(pattern, { cwd: root })
    .filter((file) => statSync(path.join(root, file)).isFile())
    .map((file) => file.replaceAll(path.sep, '/'));

const shipped = listFiles('{src-main,src-renderer,resources}/**').filter(
  (file) => !/(?:README\.md|tsconfig\.json)$/.test(file),
);
const slowTests = listFiles('test/**/*.slow.test.ts');
const REMEDY = 'Add these to a feature in test/runner/features.ts';

it('names only files and tests that exist', () => {
  const missing = Object.values(FEATURES).flatMap(({ files, tests }) => [
    ...splitNames(files).filter((name) => !exists(name)),
    ...splitNames(tests).filter((name) => !exists(`test/${name}`) && !exists(`test/${name}.slow.test.ts`)),
  ]);
  expect(missing).toEqual([]);
});

it('assigns every shipped file to a feature', () => {
  expect(shipped).toContain('src-main/cli/main.ts');
  expect(
    shipped.filter((file) => findFeatures(file).length === 0),
    REMEDY,
  ).toEqual([]);
});

it('assigns every slow test to a feature', () => {
  const names = Object.keys(FEATURES);
  expect(slowTests).toContain('test/e2e/window.slow.test.ts');
  expect(
    slowTests.filter((test) => !names.some((name) => isTestOfFeature(test, name))),
    REMEDY,
  ).toEqual([]);
});

it('gives a window test to every feature that has a part in the window', () => {
  const withoutTest = Object.entries(FEATURES).filter(
    ([, { files, tests }]) => files.includes('src-renderer/') && !tests.includes('e2e/'),
  );
  expect(withoutTest).toEqual([]);
});
