/** Checks that every link to a page, section or picture of the manual resolves. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { faultSchema } from '../../../src-main/api/index.ts';
import { parseQuestionLink } from '../../../src-main/api/links.ts';
import { listWhyEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { toHeadingAnchor, splitIntoSections } from '../../../src-renderer/features/help/sections.ts';
import { RULE_IDS, getRuleHelpAnchor } from '../../../src-main/explain/wording/verdicts.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const DOCS = 'resources/docs';
const LINK = /\]\(([^)\s]+)\)/g;
const OUTSIDE = /^[a-z][a-z-]+:/;

const pages = filesIn(DOCS, /\.md$/);
const documents = [
  'README.md',
  ...filesIn('.github', /\.md$/),
  ...filesIn('resources/packaging', /\.md$/),
  ...['src-main', 'src-renderer', 'test'].flatMap((folder) => filesIn(folder, /README\.md$/)),
  ...pages,
];
const sources = [
  ...['src-main', 'src-renderer', 'test'].flatMap((folder) => filesIn(folder, /\.(?:ts|vue)$/)),
  ...['scenarios', 'exercises', 'experiments', 'profiles', 'schemas'].flatMap((folder) =>
    filesIn(`resources/${folder}`, /\.(?:yaml|json)$/),
  ),
];

function filesIn(folder: string, ending: RegExp): string[] {
  return readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => ending.test(file) && !file.includes('.results'))
    .map((file) => path.posix.join(folder, file.replaceAll(path.sep, '/')));
}

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

function hasSection(page: string, section: string): boolean {
  const summary = { name: page, title: page };
  return splitIntoSections(summary, read(page)).some((known) => known.section === section);
}

/**
 * Returns true if the page has a table row that starts with this name in bold. The UI can link to such rows
 * as well as to headings.
 */
function hasRow(page: string, name: string): boolean {
  return [...read(page).matchAll(/^\| \*\*(.+?)\*\*/gm)].some(
    ([, bold = '']) => toHeadingAnchor(bold) === name,
  );
}

/** Describes a broken link, or returns undefined if the target exists. */
function missing(target: string, section: string | undefined): string | undefined {
  if (!existsSync(path.join(root, target))) return `${target} does not exist`;
  return section === undefined || hasSection(target, section)
    ? undefined
    : `${target} has no section #${section}`;
}

describe('a link in the manual', () => {
  it.each(documents)('resolves: %s', (file) => {
    const prose = read(file).replaceAll(/^```[^]*?^```$/gm, '');
    const broken = [...prose.matchAll(LINK)].flatMap(([, link = '']) => {
      if (OUTSIDE.test(link)) return [];
      const [page = '', section] = link.split('#');
      return missing(page === '' ? file : path.posix.join(path.posix.dirname(file), page), section) ?? [];
    });
    expect(broken).toEqual([]);
  });

  it('to a question has the form that Help opens', () => {
    const names = listWhyEntries().map(({ name }) => name);
    const links = pages.flatMap((page) => [...read(page).matchAll(LINK)].map(([, link = '']) => link));
    const broken = links.filter(
      (link) => /\bwhy\//.test(link) && !names.includes(parseQuestionLink(link) ?? ''),
    );
    expect(broken, 'write ../scenarios/why/NAME.yaml').toEqual([]);
    expect(parseQuestionLink(`../scenarios/${names[0]}.yaml`)).toBe(names[0]);
  });

  it('to a picture has files for both themes', () => {
    const pictures = pages.flatMap((page) => [...read(page).matchAll(/\]\((images\/[\w-]+)\.png\)/g)]);
    const files = pictures.flatMap(([, name = '']) => [`${name}.png`, `${name}-dark.png`]);
    expect(files.filter((file) => !existsSync(path.join(root, DOCS, file)))).toEqual([]);
  });
});

describe('the code', () => {
  it('refers only to pages and sections that exist', () => {
    const broken = sources.flatMap((file) =>
      [...read(file).matchAll(/resources\/docs\/([\w-]+\.md)(?:#([\w-]+))?/g)]
        // Ignore `keys.md`, which appears only as an example import in the test of the layering rule.
        .filter(([, page]) => page !== 'keys.md')
        .flatMap(([, page = '', section]) => {
          const problem = missing(`${DOCS}/${page}`, section);
          return problem === undefined ? [] : [`${file}: ${problem}`];
        }),
    );
    expect(broken).toEqual([]);
  });

  it('opens only Help pages that exist', () => {
    const broken = sources
      .filter((file) => file.startsWith('src-renderer'))
      .flatMap((file) =>
        [...read(file).matchAll(/showHelp\('([\w-]+)'(?:, '([\w-]+)')?/g)].flatMap(
          ([, page = '', section]) => missing(`${DOCS}/${page}.md`, section) ?? [],
        ),
      );
    expect(broken).toEqual([]);
  });

  it('has a Help section for every rule and every fault', () => {
    const problems = [
      ...RULE_IDS.filter((id) => !hasRow(`${DOCS}/checks.md`, getRuleHelpAnchor(id) ?? '')).map((id) =>
        missing(`${DOCS}/checks.md`, getRuleHelpAnchor(id)),
      ),
      ...faultSchema.options.map((option) => missing(`${DOCS}/faults.md`, option.shape.type.value)),
    ];
    expect(problems.filter((problem) => problem !== undefined)).toEqual([]);
  });
});
