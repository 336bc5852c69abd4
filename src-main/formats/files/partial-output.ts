/** The temporary files of an import or export, and their removal after an interruption. */
import { tryRemoveFile, tryRemoveFolder } from '../../runtime/busy-files.ts';
import { SQLITE_SIDE_FILE_SUFFIXES } from '../../trace/side-files.ts';

/**
 * Returns the folder for an import's spools (temporary event files). It is next to the trace, so that both
 * can be removed if the import is cancelled.
 */
export function getImportSpoolFolder(part: string): string {
  return `${part}.spools`;
}

/** Returns the folder for extracted input files and for the temporary data of an importer. */
export function getImportScratchFolder(part: string): string {
  return `${part}.unpacked`;
}

/** Returns the path of the temporary NDJSON file of redacted events, from which a redacted trace is built. */
export function getRedactedEventsPath(part: string): string {
  return `${part}.ndjson`;
}

/** Returns the path at which a compressed trace is written until it is complete. */
export function getCompressedPartPath(part: string): string {
  return `${part}.gz`;
}

const SIDES = ['', ...SQLITE_SIDE_FILE_SUFFIXES, '.making', '.making-journal'];

/**
 * Removes all temporary files of an import or export.
 *
 * @param part The temporary path of the output file.
 */
export function removePartialOutput(part: string): void {
  const text = getRedactedEventsPath(part);
  tryRemoveFolder(getImportScratchFolder(part));
  for (const file of [part, `${part}.made`]) {
    for (const side of SIDES) tryRemoveFile(file + side);
    tryRemoveFolder(getImportSpoolFolder(file));
  }
  for (const file of [text, `${text}.part`, getCompressedPartPath(part)]) tryRemoveFile(file);
}
