/** Runs once before the end-to-end tests: provides a build, displays, an Electron, a Chromium, and a folder that test files share. */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestProject } from 'vitest/node';
import { ensureBuilt } from '../../src-main/desktop/launcher/build.ts';
import { checkDisplay, localSystemInfo } from '../../src-main/desktop/launcher/startup-checks.ts';
import { FILES_AT_ONCE } from '../runner/files-at-once.ts';
import { startDisplay } from './harness/display.ts';
import './harness/provided.ts';
import { findChromium } from './runtime/chromium.ts';
import { installedRuntime, provisionRuntime } from './runtime/provision.ts';

const root = path.resolve(import.meta.dirname, '../..');
const say = (line: string) => console.log(`e2e: ${line}`);

export default async function setup(project: TestProject): Promise<() => void> {
  await ensureBuilt(root, say);
  const isQuick = project.name === 'e2e-quick';
  const isBenchmark = project.name === 'bench';
  const runtime = isQuick ? await installedRuntime() : await provisionRuntime(say);

  // Each test file that runs in parallel gets its own X display, because windows on one display steal the
  // focus from each other. The short check has only one window, which can also open on the user's desktop.
  const displays = await Promise.all(Array.from({ length: isQuick ? 1 : FILES_AT_ONCE }, startDisplay));
  const hasDesktop = isQuick && checkDisplay(localSystemInfo) === undefined;
  const noDisplay = hasDesktop ? undefined : displays.find((display) => !display.available);
  const electron = runtime.available ? (noDisplay ?? runtime) : runtime;
  if (electron.available) say(`testing in ${electron.executable}`);

  const shared = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-e2e-shared-'));
  project.provide('shared', shared);
  project.provide('isBenchmark', isBenchmark);
  project.provide('chromium', findChromium());
  project.provide('electron', electron);
  project.provide(
    'displays',
    displays.flatMap((display) => (display.available ? [display.name] : [])),
  );
  return () => {
    for (const display of displays) if (display.available) display.stop();
    rmSync(shared, { recursive: true, force: true });
  };
}
