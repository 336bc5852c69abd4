import { expect, it } from 'vitest';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { isQuorum } from '../../../src-main/consensus/members.ts';
import {
  countQuorum,
  countToleratedFailures,
  formatQuorumCount,
  formsQuorum,
  MAJORITY,
  readQuorums,
} from '../../../src-main/trace/model/quorums.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const SUBSETS = Array.from({ length: 32 }, (_, bits) => FIVE.filter((_, at) => (bits >> at) & 1));

it('agrees with the replicas on every configuration of five nodes', () => {
  const differing = SUBSETS.flatMap((voters) =>
    SUBSETS.flatMap((outgoing) => {
      const configuration = { ...createVoterConfiguration(voters), outgoing };
      return SUBSETS.filter((some) => {
        const isCounted = (node: string) => some.includes(node);
        return formsQuorum(configuration, MAJORITY, isCounted) !== isQuorum(configuration, isCounted);
      });
    }),
  );
  expect(differing).toEqual([]);
});

it.each([
  ['learners', ['n1', 'n2', 'n3'], [], 0, ['n1', 'n4', 'n5'], false, 'majority', '1 of 3 voters'],
  ['one voter', ['n1'], [], 0, ['n1', 'n2'], true, 'majority', '1 of 1 voter'],
  [
    'a joint configuration',
    ['n3', 'n4', 'n5'],
    ['n1', 'n2', 'n3'],
    0,
    ['n1', 'n2', 'n3'],
    false,
    'majority',
    '3 of 3 old and 1 of 3 new voters',
  ],
  ['a small quorum', FIVE, [], 2, ['n1', 'n2'], true, 'quorum', '2 of 5 voters'],
  ['a large quorum', FIVE, [], 4, ['n1', 'n2', 'n3'], false, 'quorum', '3 of 5 voters'],
  ['a size that is a majority', FIVE, [], 3, ['n1', 'n2', 'n3'], true, 'majority', '3 of 5 voters'],
])('counts with %s', (_, voters, outgoing, accept, some, isEnough, name, text) => {
  const { commit } = readQuorums({ quorums: { accept } });
  const count = countQuorum({ voters, outgoing }, commit, (node) => some.includes(node));
  expect([count.isQuorum, count.name, formatQuorumCount(count, 'voters')]).toEqual([isEnough, name, text]);
});

it('tolerates only the failures that leave the larger quorum', () => {
  expect([3, 4, 5].map((voters) => countToleratedFailures(voters, readQuorums({})))).toEqual([1, 1, 2]);
  expect(countToleratedFailures(5, readQuorums({ quorums: { prepare: 4, accept: 2 } }))).toBe(1);
});
