/**
 * Builds the Debian and Ubuntu package, which includes the app, the `quorum-lab` command, a menu entry, and
 * handlers for traces and links.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import { runExternalProgram } from './tool.ts';

const APP_FOLDER = 'usr/lib/quorum-lab';
const ICON_SIZES = [16, 32, 48, 128, 256, 512];

const DEPENDENCIES = [
  // Electron needs these.
  'libgtk-3-0',
  'libnotify4',
  'libnss3',
  'xdg-utils',
  'libatspi2.0-0',
  'libdrm2',
  'libgbm1',
  'libxcb-dri3-0',
  'libsecret-1-0',
  'libasound2t64 | libasound2',
  // The prebuilt binary of better-sqlite3 needs this glibc version.
  'libc6 (>= 2.34)',
];

/** Maps files of the checkout to their place in `/usr/share`. */
const SHARED_FILES = {
  LICENSE: 'doc/quorum-lab/copyright',
  'resources/packaging/quorum-lab.desktop': 'applications/quorum-lab.desktop',
  'resources/packaging/mime.xml': 'mime/packages/quorum-lab.xml',
  'resources/packaging/icon.svg': 'icons/hicolor/scalable/apps/quorum-lab.svg',
  ...Object.fromEntries(
    ICON_SIZES.map((size) => [
      `resources/packaging/icons/${size}.png`,
      `icons/hicolor/${size}x${size}/apps/quorum-lab.png`,
    ]),
  ),
  'resources/completion/quorum-lab.bash': 'bash-completion/completions/quorum-lab',
  'resources/completion/quorum-lab.zsh': 'zsh/vendor-completions/_quorum-lab',
  'resources/completion/quorum-lab.fish': 'fish/vendor_completions.d/quorum-lab.fish',
};

/**
 * Builds the package and returns its path.
 *
 * @param app The folder of the packaged app.
 * @param compression `zstd` is faster, but Debian 11 does not support it.
 */
export function packDeb(root: string, app: string, destination: string, compression: 'xz' | 'zstd'): string {
  const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
    version: string;
    description: string;
  };
  // In a Debian version, the tilde sorts a prerelease before its release.
  const version = manifest.version.replace('-', '~');
  const arch = process.arch === 'x64' ? 'amd64' : process.arch;
  mkdirSync(destination, { recursive: true });
  const tree = mkdtempSync(path.join(destination, 'deb-'));
  try {
    copyContents(root, app, tree);
    const kib = Number.parseInt(
      execFileSync('du', ['-sk', '--apparent-size', tree], { encoding: 'utf8' }),
      10,
    );
    // The lab needs strace to slow down the disk of etcd, Consul or Nomad.
    const control = `Package: quorum-lab
Version: ${version}
Section: devel
Priority: optional
Architecture: ${arch}
Depends: ${DEPENDENCIES.join(', ')}
Recommends: strace
Installed-Size: ${kib}
Maintainer: The Quorum Lab maintainers <maintainers@quorum-lab.invalid>
Description: ${manifest.description}
 Runs real consensus clusters on this machine, injects faults, records every
 message and replays the runs.
`;
    writeFileSync(path.join(tree, 'DEBIAN/control'), control);
    // The installed files must not depend on the builder's umask.
    runExternalProgram('chmod', ['-R', 'u=rwX,go=rX,g-s', tree]);
    // Without user namespaces, Chromium's sandbox needs its helper to be setuid.
    chmodSync(path.join(tree, APP_FOLDER, 'chrome-sandbox'), 0o4755);
    // The file name has no tilde, because GitHub would rename the file, and `SHA256SUMS` would no longer list it.
    const file = path.join(destination, `quorum-lab_${manifest.version}_${arch}.deb`);
    runExternalProgram('dpkg-deb', [`-Z${compression}`, '--root-owner-group', '--build', tree, file]);
    return file;
  } finally {
    tryRemoveFolder(tree);
  }
}

function copyContents(root: string, app: string, tree: string): void {
  cpSync(app, path.join(tree, APP_FOLDER), { recursive: true, verbatimSymlinks: true });
  for (const [source, target] of Object.entries(SHARED_FILES))
    cpSync(path.join(root, source), path.join(tree, 'usr/share', target));
  mkdirSync(path.join(tree, 'usr/bin'));
  symlinkSync('../lib/quorum-lab/quorum-lab', path.join(tree, 'usr/bin/quorum-lab'));
  for (const script of ['postinst', 'postrm']) {
    cpSync(path.join(root, 'resources/packaging', script), path.join(tree, 'DEBIAN', script));
    chmodSync(path.join(tree, 'DEBIAN', script), 0o755);
  }
}
