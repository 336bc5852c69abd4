import { expect, it } from 'vitest';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { SnapshotCheck } from '../../../src-main/simulation/engine/snapshot-check.ts';

const [two, three] = [
  ['n1', 'n2'],
  ['n1', 'n2', 'n3'],
].map((voters) => createVoterConfiguration(voters));

it.each([
  [4, two, true],
  [4, three, false],
  [5, two, false],
  [5, three, true],
])('a snapshot at index %i with %j is right: %s', (index, configuration, isRight) => {
  const check = new SnapshotCheck(new Map([['n1', { status: { snapshot: { index, configuration } } }]]));
  const head = { source: 'n1' };
  check.check({ kind: 'node-started', configuration: two }, head);
  check.check({ kind: 'configuration', stage: 'committed', index: 5, configuration: three }, head);
  expect(check.check({ kind: 'snapshot', stage: 'saved', index }, head) === undefined).toBe(isRight);
});
