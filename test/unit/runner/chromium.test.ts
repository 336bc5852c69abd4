import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { findChromium } from '../../e2e/runtime/chromium.ts';

it('finds a browser anywhere on the PATH, and skips a placeholder that does not run', (context) => {
  if (process.platform === 'win32') context.skip('Windows does not run shell scripts');
  const folder = mkdtempSync(path.join(tmpdir(), 'browsers-'));
  context.onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, 'chromium-browser'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  writeFileSync(path.join(folder, 'google-chrome'), '#!/bin/sh\n', { mode: 0o755 });
  const PATH = ['/nowhere', folder].join(path.delimiter);
  expect(findChromium({ PATH })).toEqual({ available: true, executable: path.join(folder, 'google-chrome') });
  expect(findChromium({ PATH, CHROMIUM_EXEC_PATH: 'none' })).toMatchObject({ available: false });
});
