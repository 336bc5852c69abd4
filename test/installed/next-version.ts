/**
 * Builds a later version of a package for upgrade tests. As in a real upgrade, every built file gets a
 * different name or a different offset in the archive.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createPackageWithOptions, extractAll } from '@electron/asar';

const NAMED_BY_CONTENT = /-([\w-]{8})\.(?:js|css|woff2?)$/;
const HOLDS_NAMES = /\.(?:js|cjs|css|html)$/;

/**
 * Builds the next version of a Debian package, and returns its path and version.
 * @param work An empty working folder.
 */
export async function nextVersion(file: string, work: string): Promise<{ file: string; version: string }> {
  const folder = path.join(work, 'package');
  execFileSync('dpkg-deb', ['--raw-extract', file, folder]);
  const archive = path.join(folder, 'usr/lib/quorum-lab/resources/app.asar');
  const app = path.join(work, 'app');
  extractAll(archive, app);
  const version = raiseVersion(path.join(app, 'package.json'), path.join(folder, 'DEBIAN/control'));
  renameBuilt(path.join(app, 'out'));
  writeFileSync(path.join(app, 'NEWS'), 'This file shifts the offsets of all other files.\n'.repeat(1_000));
  rmSync(archive);
  rmSync(`${archive}.unpacked`, { recursive: true });
  await createPackageWithOptions(app, archive, { unpack: '**/*.node' });
  const made = path.join(work, 'next.deb');
  execFileSync('dpkg-deb', ['--root-owner-group', '-Zzstd', '-z1', '--build', folder, made]);
  return { file: made, version };
}

function raiseVersion(manifestFile: string, controlFile: string): string {
  const manifest = JSON.parse(readFileSync(manifestFile, 'utf8')) as { version: string };
  const version = `${manifest.version}+next`;
  writeFileSync(manifestFile, JSON.stringify({ ...manifest, version }));
  const control = readFileSync(controlFile, 'utf8');
  writeFileSync(controlFile, control.replace(/^(Version: .*)$/m, '$1+next'));
  return version;
}

/**
 * Renames the built files. The bundler names files by content hash, so a real upgrade shares almost no file
 * names with the running version.
 */
function renameBuilt(built: string): void {
  const files = readdirSync(built, { recursive: true, encoding: 'utf8' }).map((name) =>
    path.join(built, name),
  );
  const hashes = new Set(files.flatMap((file) => NAMED_BY_CONTENT.exec(file)?.[1] ?? []));
  const renamed = (text: string) =>
    [...hashes].reduce((all, hash) => all.replaceAll(hash, [...hash].reverse().join('')), text);
  for (const file of files.filter((name) => HOLDS_NAMES.test(name)))
    writeFileSync(file, renamed(readFileSync(file, 'utf8')));
  for (const file of files)
    if (NAMED_BY_CONTENT.test(file))
      renameSync(file, path.join(path.dirname(file), renamed(path.basename(file))));
}
