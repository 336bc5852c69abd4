/** Reads the pages of the manual, for the Help view of the app and of a replay page. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { getResourceFolder } from './resources.ts';

/** Matches the comments that mark generated sections. */
const MARKS = /^<!-- .* -->\n/gm;
/** Matches a picture. The groups are its description and its path without the extension. */
export const MANUAL_PICTURE = /!\[([^\]]*)\]\((images\/[\w-]+)\.png\)/g;

export function getManualFolder(): string {
  return path.join(getResourceFolder(), 'docs');
}

/** Reads the page `NAME.md`. Its title is its first heading. */
export function readManualPage(name: string): { title: string; markdown: string } {
  const markdown = readFileSync(path.join(getManualFolder(), `${name}.md`), 'utf8').replaceAll(MARKS, '');
  return { title: /^#\s+(.+)$/m.exec(markdown)?.[1] ?? name, markdown };
}

/** Reads a list of licences that the build generated, without the bundler's heading and introduction. */
export function readLicenceList(file: string): string {
  return readFileSync(file, 'utf8').replace(/^# .*\n+[^#]*/, '');
}
