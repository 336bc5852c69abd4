import { expect, it } from 'vitest';
import { dependsOnLoad } from '../../../src-main/scenarios/language/depends-on-load.ts';
import { stepSchema } from '../../../src-main/scenarios/language/step.ts';

it.each([
  { wait: { operations: 100 } },
  { when: 'no leader or entry 50 committed', kill: 'n1' },
  { parallel: [[{ slice: { on: 'all', bytes: 10, gap: '1ms' } }]] },
  { kill: { node: 'n1', at: 'compact-in-write' } },
  { hold: { on: 'all', messages: 'InstallSnapshot' } },
  { expect: [{ that: 'n2 needs a snapshot' }] },
  { options: { snapshotEveryEntries: 100 } },
  { nemesis: { for: '1s', weights: { rate: 1 } } },
])('%j depends on the load', (step) => {
  expect(dependsOnLoad(stepSchema.parse(step))).toBe(true);
});

it.each([
  { kill: 'leader', caption: 'No acknowledged write may be lost', as: 'snapshot' },
  { put: { key: 'rate', value: 'entry 5' } },
  { clockDrift: { node: 'n1', rate: 2 } },
  { nemesis: { for: '1s', weights: { kill: 1, rate: 0 } } },
])('%j does not', (step) => {
  expect(dependsOnLoad(stepSchema.parse(step))).toBe(false);
});
