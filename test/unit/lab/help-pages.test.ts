import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listHelpPages, readHelpPage } from '../../../src-main/lab/content/help-pages.ts';
import { MOVED_LINKS, resolveHelpLocation } from '../../../src-renderer/features/help/moved-pages.ts';
import { searchHelp } from '../../../src-renderer/features/help/search-index.ts';
import { splitIntoSections } from '../../../src-renderer/features/help/sections.ts';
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

it('an unknown page is an error', () => {
  expect(() => readHelpPage('nothing')).toThrow('There is no help page "nothing".');
});

describe('a page of a released manual', () => {
  const released = Object.entries(
    JSON.parse(readFileSync(path.join(import.meta.dirname, '../../golden/docs/released-pages.json'), 'utf8')),
  ) as [string, { title: string; sections: string }][];

  it.each(released)('still opens, also from a link to a section: %s', (page, { sections }) => {
    const links = [{ page }, ...(sections.match(/\S+/g) ?? []).map((section) => ({ page, section }))];
    const names = [...pages.map(({ name }) => name), ...DEVELOPER_PAGES];
    expect(links.filter((link) => !names.includes(resolveHelpLocation(link).page))).toEqual([]);
  });

  it('moved to a section that exists', () => {
    const broken = [...MOVED_LINKS.values()].filter((link) => {
      const [name] = link.split('#');
      return !splitIntoSections({ name, title: name }, readHelpPage(name)).some(({ id }) => id === link);
    });
    expect(broken).toEqual([]);
  });

  it.each([
    ['exchange.md#import-a-jepsen-history', 'sharing#import-a-jepsen-history'],
    ['faults.md#how-a-trace-stores-a-fault', 'trace-format#how-a-trace-stores-a-fault'],
    ['exchange.md#no-such-section', 'sharing'],
    ['faults.md#no-such-section', 'faults'],
  ])('opens %s at %s', (link, id) => {
    expect(searchHelp(index, link, 5)).toMatchObject([{ id }]);
  });

  it.each(released.filter(([page]) => !DEVELOPER_PAGES.includes(page)))(
    'is found by its file name and by its title: %s',
    (page, { title }) => {
      const now = resolveHelpLocation({ page });
      expect(searchHelp(index, `resources/docs/${page}.md`, 5)).toMatchObject([now]);
      expect(searchHelp(index, title, 5).map((hit) => hit.page)).toContain(now.page);
    },
  );
});
