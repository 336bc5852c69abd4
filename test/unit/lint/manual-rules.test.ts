/** Keeps each fact of the manual in one place, and keeps the lab's first sentences in the words of the glossary. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { listUserDocuments } from '../../golden/docs/documents.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const pages = listUserDocuments().filter(({ file }) => file !== 'README.md');

/** Returns the written sentences of at least eight words, without their punctuation and markup. */
function listSentences(markdown: string): string[] {
  return markdown
    .replaceAll(/<!-- generated:[^]*?<!-- end -->|^```[^]*?^```|\]\([^)]*\)/gm, '')
    .split(/(?<=[.?!])\s+|\n\s*\n|\|/)
    .map((sentence) => sentence.toLowerCase().match(/\w+/g) ?? [])
    .filter((words) => words.length >= 8)
    .map((words) => words.join(' '));
}

it('no sentence is both in the manual and in the README of a folder', () => {
  const overviews = globSync('{src-main,src-renderer,test}/**/README.md', { cwd: root });
  const known = new Set(overviews.flatMap((file) => listSentences(read(file))));
  expect(known.size).toBeGreaterThan(1_000);
  expect(pages.flatMap(({ text }) => listSentences(text)).filter((one) => known.has(one))).toEqual([]);
});

it('no page for users mentions a campaign or a source path', () => {
  const found = pages
    .filter(({ file }) => !/(?:architecture|extending|performance)\.md$/.test(file))
    .flatMap(({ file, text }) =>
      (text.match(/npm run (?:-s )?campaign|\bsrc-(?:main|renderer)\b/g) ?? []).map(
        (one) => `${file}: ${one}`,
      ),
    );
  expect(found).toEqual([]);
});

it.each([
  [
    'a second name for one thing',
    /had no leader for|leaderless|unavailable|downtime|saturated|backlog|metric|invariant|finding|replicas?\b|\bservers?\b|\bmember\b|uncertain|not acknowledged|decided/g,
  ],
  ['a quoted name other than that of a rule', /(?<!rule )“[^”]*”/g],
  ['the id of a crash point, or the groups of a partition', /\w+-(?:before|after|in)-\w+| \| /g],
])('the opening lines of the shipped scenarios never have %s', (_what, pattern) => {
  const text = read('test/golden/opening-lines.txt')
    .replaceAll(/^##.*$/gm, '')
    .replaceAll(/\s+/g, ' ');
  expect(text.match(pattern) ?? []).toEqual([]);
});
