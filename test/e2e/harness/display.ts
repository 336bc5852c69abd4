/** Provides a virtual display for test windows. */
import { spawn } from 'node:child_process';
import type { Missing } from '../../runner/missing.ts';

type Display =
  | { readonly available: true; readonly name: string; stop(): void }
  | ({ readonly available: false } & Missing);

const SCREEN = '2200x1400x24';
const START_MS_MAX = 15_000;

/** Starts Xvfb on a free display number. Systems other than Linux need no X display. */
export function startDisplay(): Promise<Display> {
  if (process.platform !== 'linux')
    return Promise.resolve({ available: true, name: '', stop: () => undefined });
  return new Promise((resolve) => {
    const server = spawn(
      'Xvfb',
      ['-displayfd', '3', '-screen', '0', SCREEN, '-nolisten', 'tcp', '-noreset'],
      {
        stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
      },
    );
    const fail = (reason: string, packages: string[] = []) => {
      clearTimeout(late);
      server.kill();
      resolve({ available: false, reason, packages });
    };
    const late = setTimeout(() => fail(`Xvfb did not start within ${START_MS_MAX / 1000} s`), START_MS_MAX);
    server.once('error', () => fail('Xvfb is not installed', ['xvfb']));
    server.once('exit', (code) => fail(`Xvfb exited with code ${code}`));
    server.stdio[3]?.once('data', (number: Buffer) => {
      clearTimeout(late);
      resolve({ available: true, name: `:${number.toString().trim()}`, stop: () => server.kill() });
    });
  });
}
