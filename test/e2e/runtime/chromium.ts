/** Finds an installed Chromium for the tests of the browser host. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Missing } from '../../runner/missing.ts';

export type ChromiumFound =
  | { readonly available: true; readonly executable: string }
  | ({ readonly available: false } & Missing);

/**
 * The browser commands to try, in order of preference. The headless shell needs only a quarter of the CPU
 * time of a full browser to start.
 */
const COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'microsoft-edge',
];

/** Browsers on macOS and Windows are not on the PATH. */
const APPLICATIONS = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];

/**
 * Check that the browser really runs, because Ubuntu's `chromium-browser` can be a script that only asks you
 * to install a snap. Skip the check on Windows, where `--version` opens a window.
 */
const runs = (file: string): boolean =>
  existsSync(file) &&
  (process.platform === 'win32' || spawnSync(file, ['--version'], { stdio: 'ignore' }).status === 0);

/** Returns the browser that `CHROMIUM_EXEC_PATH` names, or else the first one on the PATH or in a standard location. */
export function findChromium(environment: NodeJS.ProcessEnv = process.env): ChromiumFound {
  const named = environment['CHROMIUM_EXEC_PATH'];
  const folders = (environment['PATH'] ?? '').split(path.delimiter).filter(Boolean);
  const extension = process.platform === 'win32' ? '.exe' : '';
  const onPath = COMMANDS.flatMap((name) => folders.map((folder) => path.join(folder, name + extension)));
  const executable = (named ? [named] : [...onPath, ...APPLICATIONS]).find(runs);
  if (executable !== undefined) return { available: true, executable };
  if (named) return { available: false, reason: `CHROMIUM_EXEC_PATH (${named}) does not run`, packages: [] };
  const reason = 'no Chrome or Chromium on the PATH';
  return { available: false, reason, packages: process.platform === 'linux' ? ['chromium'] : [] };
}
