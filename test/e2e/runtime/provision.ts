/**
 * Provides the Electron binary that the end-to-end tests drive: the version that the app ships if it is
 * available, and otherwise an older one from conda-forge.
 */
import path from 'node:path';
import { checkElectronBinary, localSystemInfo } from '../../../src-main/desktop/launcher/startup-checks.ts';
import {
  downloadElectron,
  findElectron,
  type ElectronBinary,
} from '../../../src-main/desktop/launcher/electron-binary.ts';
import { getErrorMessage } from '../../../src-main/runtime/error-message.ts';
import type { Missing } from '../../runner/missing.ts';
import {
  FALLBACK_ELECTRON_VERSION,
  findFallbackElectron,
  provideFallbackElectron,
} from './fallback-electron.ts';

export interface Electron {
  readonly executable: string;
}

export type TestRuntime =
  | ({ readonly available: true } & Electron)
  | ({ readonly available: false } & Missing);

const root = path.resolve(import.meta.dirname, '../../..');
/** The Debian packages of the libraries that Electron links against. */
const LIBRARIES = ['libgtk-3-0', 'libnss3', 'libasound2', 'libgbm1', 'libxss1'];

async function ifItRuns(executable: string): Promise<TestRuntime> {
  const obstacle = await checkElectronBinary(localSystemInfo, executable);
  if (obstacle === undefined) return { available: true, executable };
  return {
    available: false,
    reason: obstacle.reason,
    packages: process.platform === 'linux' ? LIBRARIES : [],
  };
}

const unavailable = (reason: string): TestRuntime => ({ available: false, reason, packages: [] });

async function ifFound(binary: ElectronBinary): Promise<TestRuntime> {
  return binary.found ? ifItRuns(binary.executable) : unavailable(`${binary.reason}; ${binary.remedy}`);
}

/** Returns the Electron that `npm start` would use, or else the fallback if it is in the cache. Downloads nothing. */
export async function installedRuntime(): Promise<TestRuntime> {
  const installed = findElectron(root);
  if (installed !== undefined) return ifFound(installed);
  const fallback = findFallbackElectron();
  return fallback
    ? ifItRuns(fallback)
    : unavailable('Electron is not downloaded; run "npx install-electron"');
}

/** Returns the Electron that `npm start` would use, or the fallback if that cannot be downloaded. */
export async function provisionRuntime(say: (line: string) => void): Promise<TestRuntime> {
  const installed = findElectron(root);
  if (installed !== undefined) return ifFound(installed);
  const binary = await downloadElectron(root, say);
  if (binary.found || process.platform !== 'linux' || process.arch !== 'x64') return ifFound(binary);
  const fallback = `Electron ${FALLBACK_ELECTRON_VERSION} from conda-forge`;
  say(`${binary.reason}; using ${fallback} instead`);
  return provideFallbackElectron(say).then(ifItRuns, (error: unknown) =>
    unavailable(`${binary.reason}, and ${fallback} could not be set up: ${getErrorMessage(error)}`),
  );
}
