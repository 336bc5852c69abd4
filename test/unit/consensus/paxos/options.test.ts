import { expect, it } from 'vitest';
import { validatePaxosDiskReuse } from '../../../../src-main/consensus/paxos/options.ts';
import { PAXOS } from '../../../../src-main/consensus/paxos/definition.ts';

const among = (prepare: number, accept: number) => ({
  ...PAXOS.options.defaults,
  quorums: { prepare, accept },
});

it('allows reusing the disks of another cluster only if new leaders will learn every chosen value', () => {
  expect(validatePaxosDiskReuse(among(0, 0), among(3, 3), 5)).toBeUndefined();
  expect(validatePaxosDiskReuse(among(2, 4), among(0, 0), 5)).toBeUndefined();
  // The old and the new quorum sizes are each safe, but switching from one to the other on the same disks is
  // not.
  expect(validatePaxosDiskReuse(among(4, 2), among(0, 0), 5)).toMatch(
    /^quorums\.prepare cannot shrink from 4 to 3 of 5 voters: 2 were enough/,
  );
});
