/** Selects the Help pages that a replay page contains. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parseQuestionLink } from '../api/links.ts';
import type { ReplayContents } from '../api/replay-page.ts';
import { MANUAL_PICTURE, readLicenceList, readManualPage } from '../runtime/manual.ts';
import { getResourceFolder } from '../runtime/resources.ts';

/** The pages that help to read a run. They include every page that a view links to. */
const PAGES = [
  'primer',
  'reading-the-views',
  'investigating',
  'sharing',
  'faults',
  'checks',
  'server-logs',
  'glossary',
];
const LICENCE_LISTS = ['window-licences.md', 'font-licences.md', 'worker-licences.md', 'sqlite-licences.md'];
const LINK = /\[([^\]]+)\]\(([^)]+)\)/g;
const LINK_TO_PAGE = /\[([^\]]+)\]\((?:\.\/)?([a-z0-9-]+)\.md(?:#[^)]*)?\)/g;

/**
 * Returns the Help pages and the licences of the embedded software. Pictures are left out to keep the page
 * small, and links to other pages of the manual and to questions become plain text.
 */
export function loadReplayHelp(viewerFolder: string): ReplayContents['help'] {
  const pages = PAGES.map((name) => {
    const { title, markdown } = readManualPage(name);
    const text = markdown
      .replaceAll(MANUAL_PICTURE, '')
      .replaceAll(LINK, (link, words: string, href: string) => (parseQuestionLink(href) ? words : link))
      .replaceAll(LINK_TO_PAGE, (link, words: string, page: string) => (PAGES.includes(page) ? link : words));
    return { name, title, markdown: text };
  });
  const licences = [
    '# Licences',
    'Quorum Lab:',
    readFileSync(path.join(getResourceFolder(), '..', 'LICENSE'), 'utf8'),
    'This page includes the following software and fonts:',
    ...LICENCE_LISTS.map((file) => readLicenceList(path.join(viewerFolder, file))),
  ];
  return [...pages, { name: 'licences', title: 'Licences', markdown: licences.join('\n\n') }];
}
