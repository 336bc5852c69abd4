/** Code that explains or checks a run must work from its events, and so may not know which bug was planted. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { PLANTED_BUGS } from '../../../src-main/node/planted-bugs.ts';

const ROOT = path.resolve(import.meta.dirname, '../../..');

const MAY_NAME_BUGS = [
  // The protocols and the planting.
  'src-main/consensus/**',
  'src-main/node/{planted-bugs,host-defects}.ts',
  'src-main/node/groups/{planted-bugs,quiescent-replica}.ts',
  // The hints for `--bug`.
  'src-main/simulation/schedule/bias.ts',
  // The catalogue, and the list of the published demonstrations.
  'src-main/lab/content/bug-descriptions.ts',
  'src-main/desktop/packaging/demo.ts',
  'src-main/*/migrate/**',
];

function findBugNames(source: string): string[] {
  // A name counts in any string, also inside SQL. A comment may use it as a word, as in "the stale-read rule".
  const code = source.replaceAll(/^\s*(?:\/\/|\/?\*).*$/gm, '');
  return PLANTED_BUGS.filter((bug) => new RegExp(`(?<![\\w-])${bug}(?![\\w-])`).test(code));
}

it('recognizes the name of a bug in code', () => {
  expect(findBugNames("if (bug === 'no-log-check') return;")).toEqual(['no-log-check']);
  expect(findBugNames("const rule = 'stale-reads';")).toEqual([]);
});

it('finds no planted bug by name outside the code that plants, hunts or lists them', () => {
  const files = globSync('{src-main,src-renderer}/**/*.{ts,vue}', { cwd: ROOT, exclude: MAY_NAME_BUGS });
  expect(files.length).toBeGreaterThan(1_000);
  const uses = files.flatMap((file) =>
    findBugNames(readFileSync(path.join(ROOT, file), 'utf8')).map((bug) => `${file}: ${bug}`),
  );
  // A stale read is also a kind of harm, whatever caused it.
  expect(uses.sort()).toEqual([
    'src-main/checks/model/harms.ts: stale-read',
    'src-main/explain/changed-rules/explain-harm.ts: stale-read',
  ]);
});
