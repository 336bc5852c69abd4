/** Packages the desktop app for macOS as a bundle in a disk image or a zip archive. */
import { chmodSync, copyFileSync, cpSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Options } from '@electron/packager';
import { removeFolder } from '../../runtime/busy-files.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { packApp } from './app.ts';
import type { LocalElectronArchive } from './local-electron.ts';
import { runExternalProgram } from './tool.ts';

const BUNDLE = 'Quorum Lab.app';
const RESOURCES = `${BUNDLE}/Contents/Resources`;
const TRACE_TYPE = 'com.quorum-lab.trace';
const HDIUTIL_BACKOFF_MS: readonly number[] = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000];

/** Declares the trace file type and registers this app to open it. */
const documents = {
  UTExportedTypeDeclarations: [
    {
      UTTypeIdentifier: TRACE_TYPE,
      UTTypeDescription: 'Consensus cluster trace',
      UTTypeConformsTo: ['public.data'],
      UTTypeTagSpecification: {
        'public.filename-extension': ['qlab'],
        'public.mime-type': ['application/vnd.quorum-lab.trace'],
      },
    },
  ],
  CFBundleDocumentTypes: [
    {
      CFBundleTypeName: 'Consensus cluster trace',
      CFBundleTypeRole: 'Viewer',
      LSHandlerRank: 'Owner',
      LSItemContentTypes: [TRACE_TYPE],
    },
  ],
};

/**
 * Packages the app and returns the folder that contains the bundle.
 *
 * @param signing The result of `getMacSigningOptions`.
 */
export async function packMacApp(
  root: string,
  staged: string,
  destination: string,
  signing: Pick<Options, 'osxSign' | 'osxNotarize'>,
  given?: LocalElectronArchive,
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const options: Partial<Options> = {
    icon: path.join(packaging, 'icon.icns'),
    appBundleId: 'com.quorum-lab.app',
    appCategoryType: 'public.app-category.developer-tools',
    appCopyright: 'MIT licence',
    protocols: [{ name: 'Quorum Lab link', schemes: ['quorum-lab'] }],
    extendInfo: documents,
    ...signing,
  };
  const complete = (folder: string) => {
    const command = path.join(folder, RESOURCES, 'quorum-lab');
    copyFileSync(path.join(packaging, 'quorum-lab-mac.sh'), command);
    chmodSync(command, 0o755);
  };
  const form = {
    platform: 'darwin',
    arch: process.arch === 'arm64' ? 'arm64' : 'x64',
    executable: BUNDLE,
    resources: RESOURCES,
    options,
    complete,
  } as const;
  const folder = await packApp(root, staged, destination, form, given);
  // Apple silicon runs only signed code, so apply an ad hoc signature.
  if (signing.osxSign === undefined && process.platform === 'darwin')
    runExternalProgram('codesign', ['--sign', '-', '--force', '--deep', path.join(folder, BUNDLE)]);
  return folder;
}

/** Builds a disk image from which the user drags the app to the Applications folder. */
export async function packDmg(folder: string, version: string, destination: string): Promise<string> {
  const file = path.join(destination, `quorum-lab-${version}-macos-${process.arch}.dmg`);
  const shown = path.join(destination, 'image');
  removeFolder(shown);
  mkdirSync(shown);
  cpSync(path.join(folder, BUNDLE), path.join(shown, BUNDLE), { recursive: true, verbatimSymlinks: true });
  symlinkSync('/Applications', path.join(shown, 'Applications'));
  await runHdiutil(['create', '-volname', 'Quorum Lab', '-srcfolder', shown, '-ov', '-format', 'UDZO', file]);
  removeFolder(shown);
  return file;
}

/**
 * Runs `hdiutil`, and retries while it reports "Resource busy", which happens at random on GitHub's runners.
 *
 * @param backoffMs The wait before each retry.
 */
export async function runHdiutil(
  args: readonly string[],
  backoffMs: readonly number[] = HDIUTIL_BACKOFF_MS,
): Promise<void> {
  for (const waitMs of backoffMs)
    try {
      return runExternalProgram('hdiutil', args);
    } catch (error) {
      if (!getErrorMessage(error).includes('Resource busy')) throw error;
      await wait(waitMs);
    }
  runExternalProgram('hdiutil', args);
}

/** Builds a zip archive with `ditto`, which preserves the links and attributes that the signature covers. */
export function packMacZip(folder: string, version: string, destination: string): string {
  const file = path.join(destination, `quorum-lab-${version}-macos-${process.arch}.zip`);
  runExternalProgram('ditto', [
    '-c',
    '-k',
    '--sequesterRsrc',
    '--keepParent',
    path.join(folder, BUNDLE),
    file,
  ]);
  return file;
}
