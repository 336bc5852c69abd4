/** Stores the earlier versions of each of the user's files. To change them, the caller holds the documents' lock. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { DocumentVersion } from '../../api/document-types.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { getUserDocumentFolder } from '../../runtime/user-documents.ts';
import { removeFile, renamePath } from '../../runtime/busy-files.ts';
import type { DocumentKind } from '../../text/file-formats.ts';
import { pruneVersions } from './prune-versions.ts';

const HEAD = { format: 'quorum-lab/document-versions', version: 1 } as const;
/** The user can make a file private at any time, so its versions are always private. */
const OWNER_ONLY = 0o600;

const fileSchema = z.object({
  format: z.literal(HEAD.format),
  version: z.literal(HEAD.version),
  versions: z.array(
    z.object({
      keptAt: z.iso.datetime(),
      reason: z.enum(['valid', 'first-edit', 'deletion']),
      text: z.string(),
    }),
  ),
});

/** Returns the versions of a file, newest first, with each text once. A text that is known to be valid has that reason. */
export function listVersions(kind: DocumentKind, name: string): DocumentVersion[] {
  const file = getVersionsFile(kind, name);
  const versions = read(file);
  if (versions === undefined)
    throw new Error(
      `${file} is damaged, belongs to another user, or needs a newer Quorum Lab. Try opening it in a text editor.`,
    );
  const valid = new Set(versions.filter(({ reason }) => reason === 'valid').map(({ text }) => text));
  return versions
    .filter(({ text }, at) => versions.findIndex((one) => one.text === text) === at)
    .map((version) => (valid.has(version.text) ? { ...version, reason: 'valid' } : version));
}

export function addVersion(
  kind: DocumentKind,
  name: string,
  reason: DocumentVersion['reason'],
  text: string,
): void {
  const file = getVersionsFile(kind, name);
  const versions = readOrSetAside(file);
  if (versions.find((one) => one.reason === reason)?.text === text) return;
  write(file, [{ keptAt: new Date().toISOString(), reason, text }, ...versions]);
}

/** The new name may still have the versions of a file that another program deleted. They count as older. */
export function renameVersions(kind: DocumentKind, name: string, newName: string): void {
  const [from, to] = [getVersionsFile(kind, name), getVersionsFile(kind, newName)];
  if (from === to || !existsSync(from)) return;
  write(to, [...readOrSetAside(from), ...readOrSetAside(to)]);
  removeFile(from);
}

export function getVersionsFile(kind: DocumentKind, name: string): string {
  return path.join(getUserDocumentFolder(kind), '.versions', `${name}.json`);
}

/** Returns undefined if the file exists but is unreadable. */
function read(file: string): DocumentVersion[] | undefined {
  return existsSync(file) ? tryReadJson(file, fileSchema)?.versions : [];
}

/** An unreadable file must neither block a save nor be overwritten. */
function readOrSetAside(file: string): DocumentVersion[] {
  const versions = read(file);
  if (versions === undefined) renamePath(file, `${file}.${Date.now()}.unread`);
  return versions ?? [];
}

function write(file: string, versions: readonly DocumentVersion[]): void {
  writeFileAtomically(file, JSON.stringify({ ...HEAD, versions: pruneVersions(versions) }), OWNER_ONLY);
}
