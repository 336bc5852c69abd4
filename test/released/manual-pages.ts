/** Lists the pages of the manual, to which users may have links. */
import path from 'node:path';
import { MANUAL_CONTENTS } from '../../src-main/lab/content/manual-contents.ts';
import { RELEASES_FOLDER } from './stored-releases.ts';

export const RELEASED_PAGES_FILE = path.join(RELEASES_FOLDER, 'manual-pages.json');

export function listManualPages(): string[] {
  return MANUAL_CONTENTS.map(({ name }) => name);
}
