/** What people install on macOS: a bundle, in a disk image or an archive. */
import { chmodSync, copyFileSync, cpSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import type { Options } from '@electron/packager';
import { packApp } from './app.ts';
import type { GivenElectron } from './given-electron.ts';
import { runTool } from './tool.ts';

const BUNDLE = 'Quorum Lab.app';
const RESOURCES = `${BUNDLE}/Contents/Resources`;
const TRACE_TYPE = 'com.quorum-lab.trace';

/** The type of traces, and that this app opens them. */
const documents = {
  UTExportedTypeDeclarations: [
    {
      UTTypeIdentifier: TRACE_TYPE,
      UTTypeDescription: 'Trace of a consensus cluster',
      UTTypeConformsTo: ['public.data'],
      UTTypeTagSpecification: {
        'public.filename-extension': ['qlab'],
        'public.mime-type': ['application/vnd.quorum-lab.trace'],
      },
    },
  ],
  CFBundleDocumentTypes: [
    {
      CFBundleTypeName: 'Trace of a consensus cluster',
      CFBundleTypeRole: 'Viewer',
      LSHandlerRank: 'Owner',
      LSItemContentTypes: [TRACE_TYPE],
    },
  ],
};

/** @param signing of `macSigning` @returns the folder that holds the bundle */
export async function packMacApp(
  root: string,
  staged: string,
  destination: string,
  signing: Pick<Options, 'osxSign' | 'osxNotarize'>,
  given?: GivenElectron,
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const options: Partial<Options> = {
    icon: path.join(packaging, 'icon.icns'),
    appBundleId: 'com.quorum-lab.app',
    appCategoryType: 'public.app-category.developer-tools',
    appCopyright: 'MIT licence',
    protocols: [{ name: 'Link into a run', schemes: ['quorum-lab'] }],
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
  // Apple's processors run nothing without a signature; this one names nobody.
  if (signing.osxSign === undefined && process.platform === 'darwin')
    runTool('codesign', ['--sign', '-', '--force', '--deep', path.join(folder, BUNDLE)]);
  return folder;
}

/** A disk image from which the app is drawn onto the folder of applications. */
export function packDmg(folder: string, version: string, destination: string): string {
  const file = path.join(destination, `quorum-lab-${version}-macos-${process.arch}.dmg`);
  const shown = path.join(destination, 'image');
  rmSync(shown, { recursive: true, force: true });
  mkdirSync(shown);
  cpSync(path.join(folder, BUNDLE), path.join(shown, BUNDLE), { recursive: true, verbatimSymlinks: true });
  symlinkSync('/Applications', path.join(shown, 'Applications'));
  runTool('hdiutil', [
    'create',
    '-volname',
    'Quorum Lab',
    '-srcfolder',
    shown,
    '-ov',
    '-format',
    'UDZO',
    file,
  ]);
  rmSync(shown, { recursive: true });
  return file;
}

/** `ditto` keeps the links and attributes that a signature covers. */
export function packMacZip(folder: string, version: string, destination: string): string {
  const file = path.join(destination, `quorum-lab-${version}-macos-${process.arch}.zip`);
  runTool('ditto', ['-c', '-k', '--sequesterRsrc', '--keepParent', path.join(folder, BUNDLE), file]);
  return file;
}
