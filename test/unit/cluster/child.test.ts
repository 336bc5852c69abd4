import { expect, it } from 'vitest';
import { wasKilled } from '../../../src-main/processes/child.ts';

it.each([
  ['linux', null, 'SIGKILL', undefined, true],
  ['linux', null, 'SIGSEGV', undefined, false],
  ['linux', 1, null, undefined, false],
  ['win32', null, 'SIGKILL', undefined, true],
  ['win32', 1, null, undefined, true],
  ['win32', 1, null, 'Error: no such module', false],
  ['win32', 0xc0000005, null, undefined, false],
  ['win32', 0, null, undefined, false],
] as const)(
  'on %s, exit code %s, signal %s and last output %s count as killed: %s',
  (platform, code, signal, lastWords, killed) => {
    expect(wasKilled({ code, signal, lastWords }, platform)).toBe(killed);
  },
);
