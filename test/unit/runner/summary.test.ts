import { expect, it } from 'vitest';
import { closingLines, stageLine, stateOf } from '../../runner/summary.ts';
import type { Skip } from '../../runner/tally.ts';

const noBrowser = { file: 'test/e2e/a.test.ts', name: 'a', reason: 'no Chromium', packages: ['chromium'] };
const noSignals = { file: 'test/unit/b.test.ts', name: 'b', reason: 'no SIGSTOP' };
const outcome = (passed: number, skipped: Skip[], exitCode = 0) => ({
  stage: 'e2e',
  exitCode,
  seconds: 1,
  tally: { passed, failed: [], skipped },
});

it.each([
  ['passed', outcome(3, []), 'nothing'],
  ['partial', outcome(12, Array<Skip>(129).fill(noBrowser)), 'anything'],
  ['skipped', outcome(0, [noBrowser]), 'anything'],
  ['partial', outcome(3, [noSignals]), 'platform'],
  ['failed', outcome(3, [noBrowser]), 'platform'],
  ['failed', outcome(3, [noSignals]), 'nothing'],
  ['failed', outcome(3, [], 1), 'anything'],
  ['failed', outcome(0, []), 'anything'],
] as const)('case %#: the stage is %s', (state, given, policy) => {
  expect(stateOf(given, policy)).toBe(state);
});

it('prints the CPU time of a stage if it is known', () => {
  const build = { stage: 'build', exitCode: 0, seconds: 12 };
  expect(stageLine({ ...build, cpuSeconds: 20.04 }, 'nothing')).toBe(
    'build     passed   12.0 s (CPU 20.0 s)',
  );
  expect(stageLine(build, 'nothing')).toBe('build     passed   12.0 s');
});

it('ends with one line that names the skipped tests and one install command', () => {
  const noZip = ['a', 'b', 'c', 'd'].map((name) => ({
    file: `test/package/${name}.slow.test.ts`,
    name,
    reason: 'no zip',
    packages: ['zip'],
  }));
  expect(closingLines([outcome(7, noZip), outcome(0, [noBrowser])], 'anything', false)).toEqual([
    '7 passed, 0 failed, 5 skipped: 4 in test/package (no zip); 1 in test/e2e/a.test.ts (no Chromium). ' +
      'Install what they need (Debian): sudo apt-get install zip chromium',
  ]);
});

it('says why a forbidden skip fails the run', () => {
  expect(closingLines([outcome(1, [noSignals])], 'nothing', true).slice(0, 2)).toEqual([
    'Skipped tests count as failures, because QUORUM_LAB_MAY_SKIP is "nothing".',
    'failed stages: e2e',
  ]);
});
