/** Reads and writes the files of the editor. No function here destroys text that the window has not seen. */
import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { isScalar, parseDocument, stringify } from 'yaml';
import type { MethodParams } from '../../api/contract.ts';
import type {
  DocumentContent,
  DocumentId,
  DocumentVersion,
  SavedDocument,
} from '../../api/document-types.ts';
import { DOCUMENT_CHARS_MAX } from '../../api/limits.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { chooseUserDocument, findUserDocument, withDocumentsLock } from '../../runtime/user-documents.ts';
import { renamePath } from '../../runtime/busy-files.ts';
import { keepTextIfBusy, saveFinishedText } from '../../runtime/finished-work.ts';
import { loadBuiltInScenario } from '../../scenarios/scenario.ts';
import { readText } from '../../scenarios/text-file.ts';
import { removeSchemaComment, type DocumentKind } from '../../text/file-formats.ts';
import { addVersion, getVersionsFile, listVersions, renameVersions } from './document-versions.ts';
import { createFolder } from '../../runtime/data-folder.ts';

/** The shortest limit that one of the formats has for a title. */
const TITLE_CHARS_MAX = 80;
const BYTES_PER_CHAR_MAX = 4;
const COPY_MARK = ' (copy)';
const LARGE_DELETION_CHARS = 100;
const OWNER_WRITE = 0o200;

/** The revision that this process last saved, by path. */
const savedRevisions = new Map<string, string>();

export function readDocument({ kind, name, isBuiltIn }: DocumentId): DocumentContent {
  if (isBuiltIn) return { text: toLineFeeds(removeSchemaComment(readBuiltIn(kind, name))), revision: '' };
  const file = locate(kind, name);
  if (statSync(file).size <= DOCUMENT_CHARS_MAX * BYTES_PER_CHAR_MAX) {
    // The revision is read first, so that a change between the two reads is detected later.
    const revision = toRevision(readFileSync(file));
    const text = toLineFeeds(readText(file));
    if (text.length <= DOCUMENT_CHARS_MAX) return { text, revision };
  }
  throw new Error(`${file} is too large for the editor, whose limit is ${DOCUMENT_CHARS_MAX} characters.`);
}

/** Saves a new file, which is named after its title. Without a text, it starts from a template. */
export function createDocument({ kind, text, isCopy }: MethodParams<'createDocument'>): SavedDocument {
  const given = text ?? readText(path.join(getResourceFolder(), 'templates', `${kind}.yaml`));
  const create = (wanted: string, content: string): SavedDocument =>
    withDocumentsLock(kind, () => writeNew(kind, wanted, content));
  const node = parseDocument(given).get('title', true);
  if (!isScalar(node) || !node.range) return create(kind, given);
  if (isCopy !== true) return create(String(node.value), given);
  const title =
    String(node.value)
      .trim()
      .slice(0, TITLE_CHARS_MAX - COPY_MARK.length) + COPY_MARK;
  const from = node.range[0];
  const to = given.slice(0, node.range[1]).trimEnd().length;
  const written =
    node.type === 'PLAIN' ? stringify(title, { lineWidth: 0 }).trimEnd() : JSON.stringify(title);
  return create(title, given.slice(0, from) + written + given.slice(to));
}

/** Replaces a file if it still has the given revision, and otherwise saves the text as a new file. */
export function saveDocument({ kind, name, text, revision }: MethodParams<'saveDocument'>): SavedDocument {
  return withDocumentsLock(kind, () => {
    const file = findUserDocument(kind, name);
    if (file === undefined) return writeNew(kind, name, text);
    const before = readFileSync(file);
    const written = before.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
    const saved = { name, revision: toRevision(written) };
    if (toRevision(before) === saved.revision) return saved;
    if (toRevision(before) !== revision) return writeNew(kind, name, text, statSync(file).mode | OWNER_WRITE);
    assertWritable(file);
    const replaced = toLineFeeds(readText(file));
    keepTextIfBusy(written, file, () => {
      if (savedRevisions.get(file) !== revision) addVersion(kind, name, 'first-edit', replaced);
      else if (replaced.length - text.length >= LARGE_DELETION_CHARS)
        addVersion(kind, name, 'deletion', replaced);
      writeFileAtomically(realpathSync(file), written);
    });
    savedRevisions.set(file, saved.revision);
    return saved;
  });
}

export function keepDocumentVersion({ kind, name, text }: MethodParams<'keepDocumentVersion'>): object {
  withDocumentsLock(kind, () => {
    if (findUserDocument(kind, name) !== undefined) addVersion(kind, name, 'valid', text);
  });
  return {};
}

export function listDocumentVersions({ kind, name }: MethodParams<'listDocumentVersions'>): {
  versions: DocumentVersion[];
} {
  // Only the name of an existing file may become part of a path.
  locate(kind, name);
  return { versions: listVersions(kind, name) };
}

export function renameDocument({ kind, name, to }: MethodParams<'renameDocument'>): { name: string } {
  return withDocumentsLock(kind, () => {
    const file = locate(kind, name);
    const next = chooseUserDocument(kind, to, (existing) => existing === file);
    renamePath(file, next.file);
    try {
      renameVersions(kind, name, next.name);
    } catch (error) {
      renamePath(next.file, file);
      throw error;
    }
    return { name: next.name };
  });
}

/** The versions go to the trash too, because they may contain the only good text. */
export function moveDocumentToTrash({ kind, name }: MethodParams<'deleteDocument'>, trash: string): void {
  createFolder(trash);
  withDocumentsLock(kind, () => {
    const stem = path.join(trash, `${kind}-${name}-${Date.now()}`);
    renamePath(locate(kind, name), `${stem}.yaml`);
    const versions = getVersionsFile(kind, name);
    if (existsSync(versions)) renamePath(versions, `${stem}.versions.json`);
  });
}

function readBuiltIn(kind: DocumentKind, name: string): string {
  if (kind === 'scenario') return loadBuiltInScenario(name).text;
  if (!listResourceNames(`${kind}s`).includes(name))
    throw new Error(`There is no built-in ${kind} "${name}".`);
  return readText(path.join(getResourceFolder(), `${kind}s`, `${name}.yaml`));
}

function locate(kind: DocumentKind, name: string): string {
  const file = findUserDocument(kind, name);
  if (file === undefined) throw new Error(`Your ${kind} "${name}" is no longer in the data folder.`);
  return file;
}

function writeNew(kind: DocumentKind, wanted: string, text: string, mode?: number): SavedDocument {
  const { name, file } = chooseUserDocument(kind, wanted);
  saveFinishedText(file, text, mode);
  return { name, revision: toRevision(text) };
}

/** An atomic write would also replace a read-only file. */
function assertWritable(file: string): void {
  try {
    accessSync(file, constants.W_OK);
  } catch (cause) {
    throw new Error(`${file} is read-only. Change its permissions, or choose Duplicate.`, { cause });
  }
}

function toRevision(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

function toLineFeeds(text: string): string {
  return text.replaceAll(/\r\n?/g, '\n');
}
