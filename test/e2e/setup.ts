/** Once before all end-to-end tests: a build, displays, an Electron and a Chromium to test in, and a place for what tests share. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestProject } from 'vitest/node';
import { ensureBuilt } from '../../src-main/desktop/launcher/build.ts';
import { FILES_AT_ONCE } from '../files-at-once.ts';
import { startDisplay } from './harness/display.ts';
import type { ChromiumFound } from './harness/provided.ts';
import { provisionRuntime } from './runtime/provision.ts';

const root = path.resolve(import.meta.dirname, '../..');
/** One for each file that runs at the same time: windows on one display take the focus from each other. */
const DISPLAYS = FILES_AT_ONCE;
const say = (line: string) => console.log(`e2e: ${line}`);

function findChromium(): ChromiumFound {
  const named = process.env['CHROMIUM_EXEC_PATH'];
  const places = named
    ? [named]
    : [
        // The same engine without a browser's own bars and pages: it starts in a quarter of the processor time.
        '/usr/bin/chromium-headless-shell',
        '/usr/bin/chromium',
        '/usr/bin/chromium-browser',
        '/usr/bin/google-chrome',
        '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
        'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
      ];
  const executable = places.find((place) => existsSync(place));
  return executable
    ? { available: true, executable }
    : {
        available: false,
        reason: `no Chromium at ${places.join(', ')} ("apt-get install chromium", or CHROMIUM_EXEC_PATH)`,
      };
}

export default async function setup(project: TestProject): Promise<() => void> {
  await ensureBuilt(root, say);
  const displays = await Promise.all(Array.from({ length: DISPLAYS }, startDisplay));
  const runtime = await provisionRuntime(say, project.name === 'bench' ? 'benchmarks' : 'tests');
  const shared = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-e2e-shared-'));
  project.provide('shared', shared);
  project.provide('chromium', findChromium());
  const missing = displays.find((display) => !display.available);
  project.provide('electron', missing ? { available: false, reason: missing.reason } : runtime);
  project.provide(
    'displays',
    displays.flatMap((display) => (display.available ? [display.name] : [])),
  );
  if (runtime.available && !missing) say(`testing in ${runtime.origin}`);
  return () => {
    for (const display of displays) if (display.available) display.stop();
    rmSync(shared, { recursive: true, force: true });
  };
}
