/**
 * The npm `prepare` script, which builds the CLI when npm installs Quorum Lab from a git URL. A source
 * checkout skips it (see `.npmrc`) and builds on first use. It does nothing if the development dependencies
 * are not installed.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { ensureBuilt } from '../launcher/build.ts';

const root = path.resolve(import.meta.dirname, '../../..');

if (existsSync(path.join(root, 'node_modules/electron-vite'))) {
  try {
    await ensureBuilt(root, (line) => console.error(line));
  } catch (error) {
    console.error(getErrorMessage(error));
    process.exitCode = 1;
  }
}
