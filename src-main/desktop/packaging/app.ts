/** Packages the staged files with Electron as a desktop app folder for one platform. */
import { chmodSync, cpSync, existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { flipFuses } from '@electron/fuses';
import { packager, type Options } from '@electron/packager';
import { fuses } from '../fuses.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { removeFile, removeFolder, renamePath } from '../../runtime/busy-files.ts';
import { LOCAL_ELECTRON_SYNTAX, type LocalElectronArchive } from './local-electron.ts';

/** The platform-specific packaging settings. */
interface PlatformPackaging {
  readonly platform: 'linux' | 'win32' | 'darwin';
  readonly arch: 'x64' | 'arm64';
  /**
   * The path of the Electron binary, or of the bundle that contains it. The Electron fuses are set in this
   * binary.
   */
  readonly executable: string;
  /** The folder in which Electron looks for the app on this platform. */
  readonly resources: string;
  readonly options: Partial<Options>;
  /** Adds platform-specific files. This runs before signing, so the signature covers them. */
  readonly complete: (folder: string) => void;
}

const SQLITE = 'node_modules/better-sqlite3';
/** The only locale to keep, because Chromium's own UI text is never shown. */
const LOCALE = 'en-US.pak';

/** Packages the app and returns its folder. */
export async function packApp(
  root: string,
  staged: string,
  destination: string,
  form: PlatformPackaging,
  given?: LocalElectronArchive,
): Promise<string> {
  copySqliteModule(root, staged, form, given?.sqliteBinding);
  const electronVersion = given?.version ?? installedElectron(root);
  const [folder] = await packager({
    dir: staged,
    name: 'Quorum Lab',
    platform: form.platform,
    arch: form.arch,
    electronVersion,
    ...(given === undefined ? {} : { electronZipDir: given.zipFolder }),
    out: destination,
    overwrite: true,
    prune: false,
    quiet: true,
    // The operating system cannot load a native library from inside an archive.
    asar: { unpack: '**/*.node' },
    ...form.options,
    // Add an extra resource, because the packager calls `afterCopyExtraResources` only if there is one.
    extraResource: path.join(root, 'LICENSE'),
    afterCopyExtraResources: [
      async ({ buildPath }) => {
        // Make the folder readable by all users, because the packager creates it as private to its owner.
        chmodSync(buildPath, 0o755);
        dropLocales(path.join(buildPath, 'locales'));
        keepLicences(buildPath, path.join(buildPath, form.resources));
        form.complete(buildPath);
        await flipFuses(path.join(buildPath, form.executable), fuses);
      },
    ],
  }).catch((error: unknown) => {
    throw explainDownload(error, `electron-v${electronVersion}-${form.platform}-${form.arch}.zip`);
  });
  if (folder === undefined) throw new Error('The packager produced no output.');
  return folder;
}

/** Replaces the error of a failed download, often just "fetch failed", with one that names the archive and a remedy. Returns other errors unchanged. */
function explainDownload(error: unknown, archive: string): unknown {
  if (!(error instanceof Error)) return error;
  const isNetworkError = error instanceof TypeError && ['fetch failed', 'terminated'].includes(error.message);
  if (!isNetworkError && !('response' in error)) return error;
  const why = (isNetworkError && getErrorMessage(error.cause ?? '')) || error.message;
  return new Error(
    `Could not download ${archive} (${why}). Check the network connection, or put that archive in a folder and set ${LOCAL_ELECTRON_SYNTAX}.`,
    { cause: error },
  );
}

function installedElectron(root: string): string {
  const file = path.join(root, 'node_modules/electron/package.json');
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}

/**
 * Copies better-sqlite3 into `staged`, without its sources and with only the binary for the given platform.
 */
export function copySqliteModule(
  root: string,
  staged: string,
  form: Pick<PlatformPackaging, 'platform' | 'arch'>,
  binding?: string,
): void {
  const from = path.join(root, SQLITE);
  const to = path.join(staged, SQLITE);
  removeFolder(to);
  for (const name of ['lib', 'package.json', 'LICENSE'])
    cpSync(path.join(from, name), path.join(to, name), { recursive: true });
  const built = `prebuilds/${form.platform}-${form.arch}.node`;
  cpSync(binding ?? path.join(from, built), path.join(to, built));
}

function dropLocales(folder: string): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) if (name !== LOCALE) removeFile(path.join(folder, name));
}

/**
 * Moves the Electron and Chromium licences to the app's resources folder, where the Help view finds them on
 * every platform (see `electron-licences.ts`).
 */
function keepLicences(folder: string, resources: string): void {
  renamePath(path.join(folder, 'LICENSE'), path.join(resources, 'LICENSE.electron.txt'));
  const chromium = path.join(folder, 'LICENSES.chromium.html');
  // The text is repetitive, so compression shrinks it from 9 MB to 1 MB.
  writeFileSync(
    path.join(resources, 'LICENSES.chromium.html.gz'),
    gzipSync(readFileSync(chromium), { level: 9 }),
  );
  removeFile(chromium);
}
