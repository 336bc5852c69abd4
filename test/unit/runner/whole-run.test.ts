import path from 'node:path';
import { expect, it } from 'vitest';
import { emptyTally } from '../../runner/tally.ts';
import { addToWholeRun } from '../../runner/whole-run.ts';
import { writeTree } from '../../support/write-tree.ts';

const file = path.join(writeTree({}), 'results');
const outcome = (stage, exitCode, seconds, durations?) => ({
  stage,
  exitCode,
  seconds,
  errors: '',
  tally: durations && { ...emptyTally(), passed: 1, durations },
});

it('lists the stages and the longest files of all commands so far, including a stage that failed', () => {
  const quick = [outcome('lint', 0, 2), outcome('unit', 0, 9, { a: 1, b: 7 })];
  addToWholeRun(file, { name: 'short', outcomes: quick }, 'nothing');
  const slow = [outcome('e2e', 1, 5, { c: 4 })];
  expect(addToWholeRun(file, { name: 'long, slow', outcomes: slow }, 'nothing')).toEqual([
    'Stages of the whole run:',
    '  short',
    '    lint      passed   2.0 s',
    '    unit      passed   9.0 s  1 passed, 0 failed, 0 skipped',
    '  long, slow',
    '    e2e       failed   5.0 s  1 passed, 0 failed, 0 skipped',
    'Longest files:',
    '    7.0 s  b',
    '    4.0 s  c',
    '    1.0 s  a',
  ]);
});
