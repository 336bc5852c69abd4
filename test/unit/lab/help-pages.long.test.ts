import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { listHelpPages, readHelpPage } from '../../../src-main/lab/content/help-pages.ts';
import { searchHelp } from '../../../src-renderer/features/help/search-index.ts';
import { RELEASED_PAGES_FILE } from '../../released/manual-pages.ts';
import { index, pages } from './help-index.ts';

const folder = path.resolve(import.meta.dirname, '../../../resources/docs');
const DEVELOPER_PAGES = ['architecture', 'extending'];

it('Help lists every page except those for developers', () => {
  const files = readdirSync(folder).filter((file) => file.endsWith('.md') && file !== 'README.md');
  expect(
    [...pages.map(({ name }) => name), ...DEVELOPER_PAGES].map((name) => `${name}.md`).sort(),
    'add each new page to `lab/content/manual-contents.ts`',
  ).toEqual(files.sort());
});

it('Help opens on the contents, which link to every page', () => {
  const contents = readHelpPage(listHelpPages()[0].name);
  expect(pages.filter(({ name }) => !contents.includes(`](${name}.md)`))).toEqual([]);
});

it('an unknown page opens the contents, and says so', () => {
  expect(readHelpPage('nothing')).toBe(
    `**There is no page “nothing”.** Search Help, or choose a page below.\n\n${readHelpPage('contents')}`,
  );
});

it('every page of the last release still exists', () => {
  const released = JSON.parse(readFileSync(RELEASED_PAGES_FILE, 'utf8')) as string[];
  expect(pages.map(({ name }) => name)).toEqual(expect.arrayContaining(released));
});

it.each([
  ['trace-format.md#how-a-trace-stores-a-fault', 'trace-format#how-a-trace-stores-a-fault'],
  ['faults.md#no-such-section', 'faults'],
])('a search for the link %s finds only %s', (link, id) => {
  expect(searchHelp(index, link, 5)).toMatchObject([{ id }]);
});

it('a search finds the page of every link to the manual in the schema files', () => {
  const schemas = path.join(folder, '../schemas');
  const text = readdirSync(schemas)
    .map((file) => readFileSync(path.join(schemas, file), 'utf8'))
    .join('\n');
  const links = [...new Set(text.match(/resources\/docs\/[\w-]+\.md(#[\w-]+)?/g))];
  expect(links).not.toEqual([]);
  for (const link of links)
    expect(searchHelp(index, link, 5)).toMatchObject([{ id: path.basename(link).replace('.md', '') }]);
});
