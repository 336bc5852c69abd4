/** Prepares the manual's pages for the Help view. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { HelpPageSummary } from '../../api/contract.ts';
import { getManualFolder, MANUAL_PICTURE, readLicenceList, readManualPage } from '../../runtime/manual.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { adaptCliCommandsToInstallation } from '../../runtime/command-text.ts';
import { CHROMIUM_LICENCES_URL_PATH, readElectronLicence } from './electron-licences.ts';
import { MANUAL_CONTENTS } from './manual-contents.ts';

/** The name of `README.md` in Help. */
const CONTENTS_PAGE = 'contents';
const LICENCES_PAGE = 'licences';
/** The licence lists that the build generates for bundled software and fonts. */
const LICENCES = [
  'main/licences.md',
  'renderer/licences.md',
  'renderer/font-licences.md',
  'replay/worker-licences.md',
  'replay/sqlite-licences.md',
];

/** Lists the pages of Help: the contents, the manual, and the licences. */
export function listHelpPages(): HelpPageSummary[] {
  return [
    { name: CONTENTS_PAGE, title: 'Contents' },
    ...MANUAL_CONTENTS.map((page) => ({ ...page, title: readManualPage(page.name).title })),
    ...(findLicenceLists().length > 0 ? [{ name: LICENCES_PAGE, title: 'Licences' }] : []),
  ];
}

/**
 * Returns the Markdown of a page, or of the contents if the page is unknown. A link can also open the developers'
 * pages, which Help does not list.
 */
export function readHelpPage(name: string): string {
  if (name === LICENCES_PAGE) return formatLicencesPage();
  const file = name === CONTENTS_PAGE ? 'README' : name;
  const folder = getManualFolder();
  if (name !== CONTENTS_PAGE && !existsSync(path.join(folder, `${file}.md`)))
    return `**There is no page “${name}”.** Search Help, or choose a page below.\n\n${readHelpPage(CONTENTS_PAGE)}`;
  return withPictures(adaptCliCommandsToInstallation(readManualPage(file).markdown), folder);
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

/** Returns no files if the app has not been built, because nothing is bundled then. */
function findLicenceLists(): string[] {
  return LICENCES.map((file) => path.join(getResourceFolder(), '../out', file)).filter((file) =>
    existsSync(file),
  );
}

function formatLicencesPage(): string {
  const own = readFileSync(path.join(getResourceFolder(), '../LICENSE'), 'utf8');
  const parts = findLicenceLists().map(readLicenceList);
  const electron = readElectronLicence();
  const runtime =
    electron === undefined
      ? []
      : [
          'Quorum Lab runs on Electron:',
          electron,
          `Electron includes [Chromium and its components](${CHROMIUM_LICENCES_URL_PATH}).`,
        ];
  return [
    '# Licences',
    'Quorum Lab:',
    own,
    ...runtime,
    'Quorum Lab includes the following software and fonts:',
    ...parts,
  ].join('\n\n');
}
