/**
 * Builds the Debian and Ubuntu package, which includes the app, the `quorum-lab` command, a menu entry, and
 * handlers for traces and links.
 */
import { cpSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { Installer } from 'electron-installer-debian';

const SIZES = [16, 32, 48, 128, 256, 512];
const TRACE_TYPE = 'application/vnd.quorum-lab.trace';
/**
 * Adds the ALSA library as a dependency. Electron requires it, but electron-installer-debian lists it only as
 * recommended.
 */
const SOUND = 'libasound2t64 | libasound2';
/** The prebuilt binary of better-sqlite3 needs this glibc version. */
const GLIBC = 'libc6 (>= 2.34)';

/**
 * Builds the package and returns its path.
 *
 * @param app The folder of the packaged app.
 * @param compression `zstd` is faster, but Debian 11 does not support it.
 */
export async function packDeb(
  root: string,
  app: string,
  destination: string,
  compression: 'xz' | 'zstd',
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const icons = SIZES.map((size) => [`${size}x${size}`, path.join(packaging, `icons/${size}.png`)]);
  const installer = new WithSharedFiles({
    src: app,
    dest: destination,
    rename: (folder: string) => path.join(folder, '<%= name %>_<%= version %>_<%= arch %>.deb'),
    logger: () => undefined,
    options: {
      name: 'quorum-lab',
      bin: 'quorum-lab',
      arch: process.arch === 'x64' ? 'amd64' : process.arch,
      productName: 'Quorum Lab',
      genericName: 'Consensus lab',
      maintainer: 'The Quorum Lab maintainers <maintainers@quorum-lab.invalid>',
      productDescription:
        'Runs real consensus clusters on this machine, injects faults, records every message and replays the runs.',
      section: 'devel',
      compression,
      // The lab needs strace to slow down the disk of etcd, Consul or Nomad.
      recommends: ['strace'],
      mimeType: [TRACE_TYPE, 'x-scheme-handler/quorum-lab'],
      icon: { ...Object.fromEntries(icons), scalable: path.join(packaging, 'icon.svg') },
      desktopTemplate: path.join(packaging, 'desktop.ejs'),
      scripts: { postinst: path.join(packaging, 'postinst'), postrm: path.join(packaging, 'postrm') },
    },
  });
  installer.resources = path.join(root, 'resources');
  await installer.generateDefaults();
  installer.generateOptions();
  // Drop the dependency on `trash-cli` and its alternatives. The app does not use the desktop trash, and on a
  // minimal Debian the dependency pulls in much of KDE.
  const needed = installer.options.depends.filter((one) => !one.includes('trash-cli'));
  installer.options.depends = [...needed, SOUND, GLIBC];
  await installer.createStagingDir();
  await installer.createContents();
  await installer.createPackage();
  mkdirSync(destination, { recursive: true });
  await installer.movePackage();
  const [file] = installer.options.packagePaths ?? [];
  if (file === undefined) throw new Error('The installer produced no package.');
  return file;
}

/** Maps files in `resources` to their place in `/usr/share`. */
const SHARED_FILES = {
  'packaging/mime.xml': 'mime/packages/quorum-lab.xml',
  'completion/quorum-lab.bash': 'bash-completion/completions/quorum-lab',
  'completion/quorum-lab.zsh': 'zsh/vendor-completions/_quorum-lab',
  'completion/quorum-lab.fish': 'fish/vendor_completions.d/quorum-lab.fish',
};

/** Adds a step that installs the MIME type for traces and the completion scripts, which the installer does not support itself. */
class WithSharedFiles extends Installer {
  resources = '';

  override get contentFunctions(): string[] {
    return [...super.contentFunctions, 'copySharedFiles'];
  }

  copySharedFiles(): void {
    for (const [source, target] of Object.entries(SHARED_FILES))
      cpSync(path.join(this.resources, source), path.join(this.stagingDir, 'usr/share', target));
  }
}
