/** Prepares the manual's pages for the Help view. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { HelpPageSummary } from '../../api/contract.ts';
import { getManualFolder, MANUAL_PICTURE, readLicenceList, readManualPage } from '../../runtime/manual.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { adaptCliCommandsToInstallation } from '../../runtime/command-text.ts';
import { CHROMIUM_LICENCES_URL_PATH, readElectronLicence } from './electron-licences.ts';

interface HelpPage extends HelpPageSummary {
  readonly markdown: string;
}

/** The guides in reading order, each with its reference pages. `resources/docs/README.md` lists the same. */
const GUIDES: Readonly<Record<string, readonly string[]>> = {
  'getting-started': ['command-line', 'disk-space', 'limits'],
  primer: ['raft', 'paxos', 'glossary'],
  'reading-the-views': ['checks'],
  'break-a-cluster': ['faults', 'scenarios', 'editor', 'zones', 'many-groups', 'planted-bugs', 'incidents'],
  investigating: [
    'causes',
    'outages',
    'fault-effects',
    'elections',
    'slow-writes',
    'remedies',
    'what-if',
    'incident-models',
    'server-logs',
    'server-warnings',
    'log-inference',
    'fork',
  ],
  sharing: ['report', 'exchange'],
  sql: ['trace-format'],
  'run-an-experiment': ['experiments', 'measures', 'simulation', 'many-machines', 'performance'],
  'choose-timeouts': ['calibration'],
  'real-systems': [],
  'own-programs': ['stages'],
  teaching: ['workshops'],
  'writing-exercises': ['exercise-files', 'tours'],
};
const LICENCES_PAGE = 'licences';
/** The licence lists that the build generates for bundled software and fonts. */
const LICENCES = [
  'main/licences.md',
  'renderer/licences.md',
  'renderer/font-licences.md',
  'replay/worker-licences.md',
  'replay/sqlite-licences.md',
];

/** Returns the pages that Help lists and searches: each guide and its reference pages, then the licences. */
export function loadHelpPages(): HelpPage[] {
  const pages = Object.entries(GUIDES).flatMap(([guide, references]) =>
    [guide, ...references].map((name) => ({ name, guide, ...readPage(name) })),
  );
  const licences = licencesPage();
  return licences === undefined ? pages : [...pages, licences];
}

/** Returns the Markdown of a page. A link can also open the developers' pages, which Help does not list. */
export function readHelpPage(name: string): string {
  const exists = existsSync(path.join(getManualFolder(), `${name}.md`));
  const page = name === LICENCES_PAGE ? licencesPage() : exists ? readPage(name) : undefined;
  if (page === undefined) throw new Error(`There is no help page "${name}".`);
  return page.markdown;
}

function readPage(name: string): { title: string; markdown: string } {
  const { title, markdown } = readManualPage(name);
  return { title, markdown: withPictures(adaptCliCommandsToInstallation(markdown), getManualFolder()) };
}

/**
 * Inlines pictures as data URLs, because the UI cannot load their files. Both the light and the dark version
 * are included, and the UI shows one.
 */
function withPictures(markdown: string, folder: string): string {
  return markdown.replaceAll(MANUAL_PICTURE, (_all, words: string, name: string) => {
    const pictured = (file: string, theme: string): string =>
      `![${words}](data:image/png;base64,${readFileSync(path.join(folder, file), 'base64')}#${theme})`;
    return `${pictured(`${name}.png`, 'light')}${pictured(`${name}-dark.png`, 'dark')}`;
  });
}

/**
 * Builds the page that lists the licences of bundled software. Returns undefined if the app has not been
 * built, because nothing is bundled then.
 */
function licencesPage(): HelpPage | undefined {
  const folder = path.join(getResourceFolder(), '..');
  const built = LICENCES.map((file) => path.join(folder, 'out', file)).filter((file) => existsSync(file));
  if (built.length === 0) return undefined;
  const own = readFileSync(path.join(folder, 'LICENSE'), 'utf8');
  const parts = built.map(readLicenceList);
  const electron = readElectronLicence();
  const runtime =
    electron === undefined
      ? []
      : [
          'Quorum Lab runs on Electron:',
          electron,
          `Electron includes [Chromium and its components](${CHROMIUM_LICENCES_URL_PATH}).`,
        ];
  const markdown = [
    '# Licences',
    'Quorum Lab:',
    own,
    ...runtime,
    'Quorum Lab includes the following software and fonts:',
    ...parts,
  ];
  return { name: LICENCES_PAGE, title: 'Licences', guide: LICENCES_PAGE, markdown: markdown.join('\n\n') };
}
