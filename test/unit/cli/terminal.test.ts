import { WriteStream } from 'node:tty';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { showTaskProgress } from '../../../src-main/cli/helper-process.ts';
import {
  printDetail,
  printError,
  printProgress,
  printWarning,
  setVerbosity,
} from '../../../src-main/cli/output.ts';
import { createBacklogReporter } from '../../../src-main/cli/run/backlog-reporter.ts';

const { isTTY, getColorDepth } = process.stderr;
const CLEAR = '\r\u001b[K';

beforeEach(() => {
  for (const name of ['NO_COLOR', 'FORCE_COLOR', 'NODE_DISABLE_COLORS', 'CI']) vi.stubEnv(name, undefined);
  vi.stubEnv('TERM', 'xterm-256color');
  setVerbosity('normal');
});
afterEach(() => {
  Object.assign(process.stderr, { isTTY, getColorDepth });
  setVerbosity('normal');
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function capture(isTerminal: boolean): string[] {
  const written: string[] = [];
  Object.assign(process.stderr, { isTTY: isTerminal, getColorDepth: WriteStream.prototype.getColorDepth });
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  return written;
}

it('shows a progress bar on a terminal, and erases it at the end', () => {
  const written = capture(true);
  [400, 100, 0].forEach(createBacklogReporter());
  expect(written.slice(1)).toEqual([`${CLEAR}Writing the trace [###############     ] 75%`, CLEAR]);
});

it.each([
  [true, 'normal', `${CLEAR}checking 50%${CLEAR}next\n`],
  [true, 'quiet', ''],
  [false, 'normal', 'next\n'],
] as const)('shows a percentage only on a terminal (%s, %s)', (isTerminal, level, expected) => {
  const written = capture(isTerminal);
  setVerbosity(level);
  showTaskProgress({ phase: 'checking', done: 1, total: 2 });
  printProgress('next');
  expect(written.join('')).toBe(expected);
});

it.each([
  ['quiet', 'error: a\nwarning: a\n'],
  ['normal', 'error: a\nwarning: a\na\n'],
  ['verbose', 'error: a\nwarning: a\na\ndebug: a\n'],
] as const)('prints the lines of the level %s', (level, expected) => {
  const written = capture(false);
  setVerbosity(level);
  for (const printer of [printError, printWarning, printProgress, printDetail]) printer('a');
  expect(written.join('')).toBe(expected);
});

it.each([
  [true, {}, true],
  [false, {}, false],
  [true, { NO_COLOR: '1' }, false],
  [true, { TERM: 'dumb' }, false],
  [false, { FORCE_COLOR: '1' }, true],
])('chooses colour (terminal: %s, %j), and never takes it from a message', (isTerminal, variables, isRed) => {
  const written = capture(isTerminal);
  for (const [name, value] of Object.entries<string>(variables)) vi.stubEnv(name, value);
  printError('\u001b[32m');
  expect(written).toEqual([`${isRed ? '\u001b[31merror:\u001b[39m' : 'error:'} \\u001b[32m\n`]);
});
