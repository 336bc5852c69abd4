/** The user's own scenarios, exercises and experiments, which are ordinary YAML files in the data folder. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { DocumentKind } from '../text/file-formats.ts';
import { writeFileAtomically } from './atomic-write.ts';
import { getDataFolder } from './data-folder.ts';
import { lockFolder } from './folder-lock.ts';
import { listResourceNames } from './resources.ts';

export interface UserDocument {
  /** The name on the command line and in the API. It is never that of a built-in file. */
  readonly name: string;
  readonly file: string;
}

const NAME_CHARS_MAX = 60;
const HASH_CHARS = 8;
const YAML_ENDING = /\.ya?ml$/i;
/** The words that a command takes in place of a name. */
const RESERVED_NAMES: Readonly<Record<DocumentKind, readonly string[]>> = {
  scenario: [],
  exercise: ['all'],
  experiment: ['claims', 'merge'],
};

export function getUserDocumentFolder(kind: DocumentKind): string {
  return path.join(getDataFolder(), `${kind}s`);
}

/** Runs a change to the user's files while no other lab can change them. */
export function withDocumentsLock<Result>(
  kind: DocumentKind,
  change: () => Result,
  folder = getUserDocumentFolder(kind),
): Result {
  const unlock = lockFolder(folder);
  try {
    return change();
  } finally {
    unlock();
  }
}

/** Lists the user's files, sorted by name. It does not read them, so they may be invalid. */
export function listUserDocuments(kind: DocumentKind, folder = getUserDocumentFolder(kind)): UserDocument[] {
  if (!existsSync(folder)) return [];
  const taken = listTakenNames(kind);
  const found = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !entry.name.startsWith('.') && YAML_ENDING.test(entry.name))
    .map(({ name: file }) => ({ file, name: toDocumentName(file, taken) }));
  return found
    .map(({ file, name }) => {
      const isAmbiguous =
        file !== `${name}.yaml` && found.some((one) => one.name === name && one.file !== file);
      return { name: isAmbiguous ? addSuffix(name, hashName(file)) : name, file: path.join(folder, file) };
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** Returns the path of the user's file with this name, or undefined if there is none. */
export function findUserDocument(kind: DocumentKind, name: string, folder?: string): string | undefined {
  return listUserDocuments(kind, folder).find((one) => one.name === name)?.file;
}

/**
 * Returns an unused name and path for a title or a file name, adding a number if necessary.
 * @param canReuse Returns true for an existing file that may be returned instead.
 */
export function chooseUserDocument(
  kind: DocumentKind,
  wanted: string,
  canReuse: (file: string) => boolean = () => false,
  folder = getUserDocumentFolder(kind),
): UserDocument {
  const taken = listTakenNames(kind);
  const existing = listUserDocuments(kind, folder);
  const first = toDocumentName(wanted, taken);
  for (let number = 1; ; number++) {
    const name = number === 1 ? first : addSuffix(first, String(number));
    const file = path.join(folder, `${name}.yaml`);
    const same = existing.find((one) => one.name === name);
    if (same !== undefined && canReuse(same.file)) return same;
    if (same === undefined && !taken.includes(name) && !existsSync(file)) return { name, file };
  }
}

/** Stores a copy of a file, unless it is already stored, and returns its name. It never replaces a file. */
export function importUserDocument(
  kind: DocumentKind,
  fileName: string,
  text: string,
  folder?: string,
): string {
  const hasText = (file: string): boolean => existsSync(file) && readFileSync(file, 'utf8') === text;
  const store = (): string => {
    const { name, file } = chooseUserDocument(kind, fileName, hasText, folder);
    if (!existsSync(file)) writeFileAtomically(file, text);
    return name;
  };
  return withDocumentsLock(kind, store, folder);
}

function listTakenNames(kind: DocumentKind): string[] {
  return [...RESERVED_NAMES[kind], ...listResourceNames(`${kind}s`)];
}

/**
 * `My study.yml` becomes `my-study`. If converting to ASCII drops letters or digits, a hash of the full name
 * keeps it unique: `Studie über 選挙.yaml` becomes `studie-uber-f1f60325`.
 */
function toDocumentName(file: string, taken: readonly string[]): string {
  const baseName = file.replace(YAML_ENDING, '').normalize('NFC').toLowerCase();
  const latin = baseName.normalize('NFKD').replace(/\p{M}/gu, '');
  const plain = latin.replace(/[^a-z0-9]+/g, '-').replace(/^-+|-+$/g, '');
  const isWhole = plain !== '' && plain.length <= NAME_CHARS_MAX && !/(?![a-z0-9])[\p{L}\p{N}]/u.test(latin);
  if (!isWhole) return addSuffix(plain || 'own', hashName(baseName));
  return taken.includes(plain) ? `own-${plain}` : plain;
}

function addSuffix(name: string, suffix: string): string {
  return `${name.slice(0, NAME_CHARS_MAX - suffix.length - 1).replace(/-$/, '')}-${suffix}`;
}

function hashName(name: string): string {
  return createHash('sha256').update(name).digest('hex').slice(0, HASH_CHARS);
}
