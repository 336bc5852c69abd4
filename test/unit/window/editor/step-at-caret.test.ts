import { expect, it } from 'vitest';
import { findStepAtCaret } from '../../../../src-renderer/features/editor/step-at-caret.ts';

const TEXT = 'steps:\n- kill\n- block:\n  - inner\n  times\n- [a, b]\nexpect';
const STEPS = ['kill', 'block:\n  - inner\n  times', 'inner', '[a, b]', 'a', 'b]'].map((step) => {
  const from = TEXT.indexOf(step);
  return { from, to: from + step.length, spans: [] };
});

it.each([
  ['steps', 'st|eps', -1],
  ['- kill', '|- kill', 0],
  ['kill', 'kill|', 0],
  ['  - inner', '|  - inner', 2],
  ['times', 'ti|mes', 1],
  ['[a', '[a|', 4],
  ['expect', '|expect', -1],
  ['kill', 'ki|xll', -1],
  ['steps:\n- kill', 'steps: # a longer line\n- k|ill', 0],
  ['kill\n- block', 'k|ill\n- blk', 0],
])('with %j as %j, the caret is in step %i', (before, after, step) => {
  const marked = TEXT.replace(before, after);
  expect(findStepAtCaret(STEPS, TEXT, marked.replace('|', ''), marked.indexOf('|'))).toBe(STEPS[step]);
});
