import { spawnSync } from 'node:child_process';
import path from 'node:path';

/**
 * Builds the tarball for `npm install --global FILE` and returns its path.
 *
 * @param staged The folder with the package contents.
 */
export function packNpm(staged: string, destination: string): string {
  // On Windows npm is a script that only a shell can start. No path appears in the command, so none needs quoting.
  const { status, stdout, stderr } = spawnSync('npm pack . --json --ignore-scripts', {
    cwd: staged,
    env: { ...process.env, npm_config_pack_destination: path.resolve(destination) },
    encoding: 'utf8',
    shell: true,
  });
  if (status !== 0) throw new Error(`npm pack failed:\n${stderr.trim()}`);
  // The output is an array, or since npm 11 an object keyed by package name.
  const answer = JSON.parse(stdout) as { filename: string }[] | Record<string, { filename: string }>;
  const [packed] = Object.values(answer);
  if (packed === undefined) throw new Error('npm pack produced no file.');
  return path.join(destination, packed.filename);
}
