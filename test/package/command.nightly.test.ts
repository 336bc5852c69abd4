/**
 * Tests the launcher script of the desktop packages against a stub app: what it starts and which errors it
 * prints.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';

const ORDINARY_USER = 1_000;
const ROOT = 0;

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-command-'));
  const script = path.resolve(import.meta.dirname, '../../resources/packaging/quorum-lab.sh');
  copyFileSync(script, path.join(folder, 'installed'));
  symlinkSync('installed', path.join(folder, 'quorum-lab'));
  const options = { mode: 0o755 };
  writeFileSync(
    path.join(folder, 'quorum-lab-window'),
    '#!/bin/sh\necho "${ELECTRON_RUN_AS_NODE-window}" "$*"\n',
    options,
  );
  writeFileSync(path.join(folder, 'id'), '#!/bin/sh\necho "$PRETENDED_USER"\n', options);
  writeFileSync(path.join(folder, 'a trace.qlab'), '');
  writeFileSync(path.join(folder, 'a trace.qlab.gz'), '');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeEach((context) => {
  if (process.platform === 'win32') context.skip('Windows has no sh');
});

function say(args: readonly string[], { user = ORDINARY_USER, display = ':0' } = {}) {
  const { status, stdout, stderr } = spawnSync('sh', [path.join(folder, 'quorum-lab'), ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: {
      PATH: `${folder}:${process.env['PATH'] ?? ''}`,
      PRETENDED_USER: String(user),
      ...(display === '' ? {} : { DISPLAY: display }),
    },
  });
  return { status, stdout: stdout.trim(), stderr };
}

it('opens the window when given no arguments, a trace or a link', () => {
  expect(say([])).toEqual({ status: 0, stdout: 'window', stderr: '' });
  expect(say(['a trace.qlab']).stdout).toBe('window a trace.qlab');
  expect(say(['a trace.qlab.gz']).stdout).toBe('window a trace.qlab.gz');
  expect(say(['quorum-lab://run/1']).stdout).toMatch(/^window/);
});

it("runs a command on the app's runtime, even as root and without a display", () => {
  const { status, stdout, stderr } = say(['doctor'], { user: ROOT, display: '' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toMatch(/^1 \S+\/resources\/app\.asar\/out\/main\/cli\.js doctor$/);
});

it.each([
  {
    what: 'a missing file',
    args: ['gone.qlab'],
    status: 2,
    says: /^The file gone\.qlab does not exist\.\n$/,
  },
  {
    what: 'root',
    args: [],
    user: ROOT,
    status: 1,
    says: /^The window cannot open as root[^\n]+"quorum-lab serve"[^\n]+\n$/,
  },
  {
    what: 'no display',
    args: [],
    display: '',
    status: 1,
    says: /^No display is available[^\n]+"quorum-lab serve"[^\n]+\n$/,
  },
])('prints a one-line error for $what', ({ args, status, says, ...where }) => {
  expect(say(args, where)).toEqual({ status, stdout: '', stderr: expect.stringMatching(says) });
});
