/** `QUORUM_LAB_ELECTRON` names a local Electron archive, for machines that cannot download one. */

/** A local Electron archive to use instead of downloading one. */
export interface LocalElectronArchive {
  readonly version: string;
  /** The folder that contains `electron-v<version>-<platform>-<arch>.zip`. */
  readonly zipFolder: string;
  /** A build of better-sqlite3 that this Electron version can load. */
  readonly sqliteBinding?: string;
}

export const LOCAL_ELECTRON_SYNTAX = 'QUORUM_LAB_ELECTRON=VERSION:FOLDER[:SQLITE]';

/**
 * Parses the value of `QUORUM_LAB_ELECTRON`. Returns undefined if it is unset or empty. On Windows, the colon
 * after a drive letter is part of the path.
 *
 * @throws If the value is malformed.
 */
export function parseLocalElectron(
  value: string | undefined,
  platform: NodeJS.Platform = process.platform,
): LocalElectronArchive | undefined {
  if (value === undefined || value === '') return undefined;
  const drive = platform === 'win32' ? String.raw`(?:[A-Za-z]:[\\/])?` : '';
  const [, version, zipFolder, sqliteBinding] =
    new RegExp(`^([^:]+):(${drive}[^:]+)(?::(.+))?$`).exec(value) ?? [];
  if (version === undefined || zipFolder === undefined)
    throw new Error(
      `QUORUM_LAB_ELECTRON has the invalid value "${value}". Use ${LOCAL_ELECTRON_SYNTAX}, or unset it.`,
    );
  return { version, zipFolder, ...(sqliteBinding === undefined ? {} : { sqliteBinding }) };
}
