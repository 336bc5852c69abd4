/** The short and long suites also run on macOS and Windows, and a release needs them to pass there. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { findUnportableCode } from '../../lint/portability.ts';
import { select } from '../../runner/selection.ts';
import { writeTree } from '../../support/write-tree.ts';

it('finds no unguarded use of /proc, a shell or SIGSTOP in the short and long suites', () => {
  const root = path.resolve(import.meta.dirname, '../../..');
  const files = select(root, ['short', 'long']).tests.flatMap(({ files }) => files);
  // The examples below are only text.
  const others = files.filter((file) => path.join(root, file) !== import.meta.filename);
  expect(others.length).toBeGreaterThan(100);
  expect(
    findUnportableCode(root, others),
    "port the test, or guard it as in it.skipIf(process.platform === 'win32')",
  ).toEqual([]);
});

const PROC = '/proc, and fails on darwin and win32';
const SHELL = 'a shell, and fails on win32';
const PAUSE = 'SIGSTOP, and fails on win32';
const HELPER = "import { isRunning, listOpen } from './helper.ts';";

const CASES = [
  ["it('a', () => execSync('bash x'));", SHELL],
  ["it('a', () => execFileSync('./x.sh'));", SHELL],
  ["const stat = read('/proc/self/stat'); it.runIf(process.platform === 'linux')('a', () => stat);", PROC],
  ["it.skipIf(process.platform === 'win32' && x)('a', () => spawn('sh'));", SHELL],
  ["it.skipIf(process.platform === 'win32' || x)('a', () => spawn('sh'));", undefined],
  ["it('a', ({ skip }) => { if (process.platform === 'win32') { skip(); } spawn('sh'); });", undefined],
  ["it('a', () => read(`/proc/${pid}/stat`));", PROC],
  ["it('a', () => execFileSync('sh', [file]));", SHELL],
  ["it('a', () => child.kill('SIGSTOP'));", PAUSE],
  ["const STEPS = ['SIGSTOP']; it('a', () => run(STEPS));", PAUSE],
  ["beforeEach(() => install()); function install() { write('#!/bin/sh'); }", SHELL],
  [`${HELPER} it('a', () => pids.filter(isRunning));`, PROC],
  ["it.skipIf(process.platform === 'win32')('a', () => read('/proc'));", '/proc, and fails on darwin'],
  ["it.skipIf(process.platform === 'linux')('a', () => read('/proc'));", PROC],
  ["it.runIf(process.platform === 'linux')('a', run); it('b', () => read('/proc'));", PROC],
  ["it('a', (context) => { spawn('bash'); if (process.platform === 'win32') context.skip(); });", SHELL],
  ["it('a', (context) => { if (process.platform === 'win32') context.skip(); spawn('bash'); });", undefined],
  [`${HELPER} describe.runIf(process.platform === 'linux')('a', () => it('b', isRunning));`, undefined],
  [`${HELPER} it('a', () => listOpen());`, undefined],
  ["it.skipIf(process.platform === 'win32').each([1])('a', () => spawn('sh'));", undefined],
  ["it('a', () => run(process.platform === 'win32' ? 'SIGKILL' : 'SIGSTOP'));", undefined],
  ["it('a', () => fakeFiles({ '/proc/version': 'Linux' }));", undefined],
].map(([code, need], index) => ({ code, need, file: `test/cluster/${index}.test.ts` }));

const examples = writeTree({
  'test/cluster/helper.ts': `
    export const isRunning = (pid) => readStat(pid) !== '';
    function readStat(pid) { return read('/proc/' + pid); }
    export function listOpen() { if (process.platform !== 'linux') return []; return list('/proc'); }`,
  ...Object.fromEntries(CASES.map(({ file, code }) => [file, code])),
});

it.each(CASES)('$code needs $need', ({ file, need }) => {
  expect(findUnportableCode(examples, [file])).toEqual(need ? [`${file}:1 needs ${need}`] : []);
});
