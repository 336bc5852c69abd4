/** Tests labels that must stay readable although they are short. */
import { expect, it } from 'vitest';
import { formatFaultTitle } from '../../../../src-main/explain/wording/faults.ts';
import { dropTimeUnit } from '../../../../src-main/explain/wording/time.ts';

it.each([
  ['kill n5', 'kill', ['n5'], {}],
  ['slow disk 100 ms on n5', 'slow-disk', ['n5'], { write: { kind: 'fixed', ms: 100 } }],
  ['partition n1 ⇄ n3', 'partition', ['n1>n3', 'n3>n1'], { shape: 'links' }],
])('titles a fault “%s”', (title, type, targets, parameters) => {
  expect(formatFaultTitle({ type, targets, parameters })).toBe(title);
});

it('drops the unit of a time', () => {
  expect(['8.25 s', '05:46:02 UTC'].map(dropTimeUnit)).toEqual(['8.25', '05:46:02']);
});
