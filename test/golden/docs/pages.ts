/**
 * `npm run rewrite -- docs`: regenerates the generated parts of the manual. Each part is enclosed by
 * `<!-- generated: NAME -->` and `<!-- end -->`. It also writes `resources/sql/measures.sql`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { formatGeneratedFile } from '../formatted.ts';
import { measuresSqlText } from './measure-tables.ts';
import { TABLES } from './tables.ts';

const FOLDER = path.resolve(import.meta.dirname, '../../../resources/docs');
const GENERATED = /(<!-- generated: (\S+) -->\n)[^]*?(<!-- end -->)/g;

/** Folder overviews that have generated parts, relative to the manual. */
const OVERVIEWS = ['../../src-main/checks/model/README.md', '../../src-main/experiments/claims/README.md'];

export const pageNames = [...readdirSync(FOLDER).filter((file) => file.endsWith('.md')), ...OVERVIEWS];

export function pageInFile(name: string): string {
  return readFileSync(path.join(FOLDER, name), 'utf8');
}

/** Returns the page with its generated parts up to date. Rejects if it names an unknown table. */
export async function pageText(name: string): Promise<string> {
  const file = path.join(FOLDER, name);
  const text = pageInFile(name).replaceAll(GENERATED, (_all, begin: string, table: string, end: string) => {
    const make = TABLES[table];
    if (make === undefined) throw new Error(`${name}: unknown generated table "${table}".`);
    return `${begin}\n${make()}\n\n${end}`;
  });
  return formatGeneratedFile(file, text);
}

if (process.argv[1] === import.meta.filename) {
  for (const name of pageNames) writeFileSync(path.join(FOLDER, name), await pageText(name));
  writeFileSync(path.join(FOLDER, '../sql/measures.sql'), measuresSqlText());
}
