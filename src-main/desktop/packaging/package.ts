/** `npm run package -- FORMAT…`: builds installable packages in `dist/`. */
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { build } from '../launcher/build.ts';
import { packDeb } from './deb.ts';
import { LOCAL_ELECTRON_SYNTAX, parseLocalElectron, type LocalElectronArchive } from './local-electron.ts';
import { packLinuxApp } from './linux-app.ts';
import { packDmg, packMacApp, packMacZip } from './mac.ts';
import { packNpm } from './npm.ts';
import { getMacSigningOptions, signForWindows } from './signing.ts';
import { stagePackageFiles } from './stage.ts';
import { isProgramInstalled, runExternalProgram } from './tool.ts';
import { packWindowsInstaller, packWindowsApp, packWindowsZip } from './windows.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const dist = path.join(root, 'dist');
const staged = path.join(dist, 'stage');
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string };

const givenElectron = (): LocalElectronArchive | undefined =>
  parseLocalElectron(process.env['QUORUM_LAB_ELECTRON']);

/** Memoizes a build step, because several formats contain the same app. */
function once(make: () => Promise<string>): () => Promise<string> {
  let made: Promise<string> | undefined;
  return () => (made ??= make());
}

const linuxApp = once(() => packLinuxApp(root, staged, dist, givenElectron()));
const macApp = once(() => packMacApp(root, staged, dist, getMacSigningOptions(), givenElectron()));
const windowsApp = once(async () => {
  const app = await packWindowsApp(root, staged, dist, givenElectron());
  await signForWindows({ appDirectory: app }, 'the app');
  return app;
});

/** Builds a tar archive that can be unpacked anywhere without root. */
async function packTar(): Promise<string> {
  const folder = path.basename(await linuxApp());
  const name = `quorum-lab-${version}-linux-${process.arch}`;
  const file = path.join(dist, `${name}.tar.gz`);
  const args = ['--create', '--gzip', '--file', file, '--directory', dist];
  runExternalProgram('tar', [...args, '--transform', `s,^${folder},${name},`, folder]);
  return file;
}

async function packExe(): Promise<string> {
  const file = packWindowsInstaller(root, await windowsApp(), version, dist);
  await signForWindows({ files: [file] }, 'the installer');
  return file;
}

const packZip = async (): Promise<string> =>
  process.platform === 'darwin'
    ? packMacZip(await macApp(), version, dist)
    : packWindowsZip(await windowsApp(), version, dist);

interface Format {
  readonly make: () => string | Promise<string>;
  /** The platforms that can build this format. The default is all of them. */
  readonly madeOn?: Readonly<Partial<Record<NodeJS.Platform, string>>>;
  /** The external tools that the format needs, and how to install them. */
  readonly tools?: { readonly names: readonly string[]; readonly remedy: string };
}

const FORMATS: Readonly<Record<string, Format>> = {
  npm: { make: () => packNpm(staged, dist) },
  deb: {
    make: async () => packDeb(root, await linuxApp(), dist, 'xz'),
    madeOn: { linux: 'Linux' },
    tools: { names: ['dpkg-deb'], remedy: 'install dpkg, or build the package on Debian or Ubuntu' },
  },
  tar: { make: packTar, madeOn: { linux: 'Linux' } },
  exe: {
    make: packExe,
    madeOn: { linux: 'Linux', win32: 'Windows' },
    tools: { names: ['makensis'], remedy: 'install NSIS ("apt install nsis", "choco install nsis")' },
  },
  zip: {
    make: packZip,
    // macOS and Windows have built-in tools that create zip files.
    ...(process.platform === 'linux' ? { tools: { names: ['zip'], remedy: 'run "apt install zip"' } } : {}),
  },
  dmg: { make: async () => packDmg(await macApp(), version, dist), madeOn: { darwin: 'macOS' } },
};
const USAGE = `npm run package -- ${Object.keys(FORMATS).join(' | ')}`;
const HELP = `Usage: ${USAGE}

Builds the app once and writes each named package to dist/. You can name several.

The desktop packages download Electron. To use a local archive instead, set
  ${LOCAL_ELECTRON_SYNTAX}
FOLDER contains electron-vVERSION-PLATFORM-ARCH.zip. SQLITE is an optional build of better-sqlite3.

resources/packaging/README.md describes the formats and code signing.`;

/** Returns the reason why this machine cannot build the package format, or undefined if it can. */
function obstacle(name: string): string | undefined {
  const format = FORMATS[name];
  if (format === undefined) return `Unknown package format "${name}". Usage: ${USAGE}`;
  const { madeOn, tools } = format;
  if (madeOn !== undefined && !(process.platform in madeOn))
    return `The "${name}" package can only be built on ${Object.values(madeOn).join(' or ')}.`;
  const lacking = tools?.names.find((tool) => !isProgramInstalled(tool));
  if (tools === undefined || lacking === undefined) return undefined;
  return `The "${name}" package needs ${lacking}, which is not installed: ${tools.remedy}.`;
}

async function main(names: readonly string[]): Promise<number> {
  if (names.includes('--help') || names.includes('-h')) {
    console.log(HELP);
    return 0;
  }
  const found =
    names.length === 0
      ? `Specify a package format: ${USAGE}`
      : names.map(obstacle).find((text) => text !== undefined);
  if (found !== undefined) {
    console.error(found);
    return 2;
  }
  const warnings = await build(root);
  if (warnings) console.error(warnings);
  mkdirSync(dist, { recursive: true });
  stagePackageFiles(root, staged);
  for (const name of names) {
    const file = await FORMATS[name]?.make();
    if (file === undefined) continue;
    console.log(`${path.relative(process.cwd(), file)}  ${(statSync(file).size / 1e6).toFixed(2)} MB`);
  }
  return 0;
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  console.error(getErrorMessage(error));
  process.exitCode = 1;
}
