/** A sample of `npm run campaign -- fates`. */
import { expect, it } from 'vitest';
import { compareWithOracle } from '../../fates/compare-fates.ts';
import { generateFateRun } from '../../fates/generate-writes.ts';

it.each([
  ['a Paxos snapshot drops the tail of the log', 1143, 'committed'],
  ['a Raft snapshot drops the tail of the log', 1243, 'committed'],
  ['a node commits past a gap', 1153, 'committed'],
  ['a node fills a gap behind another gap', 2179, 'committed'],
  ['a node compacts a slot that was overwritten after it was applied', 499, 'lost'],
  ['every disk is wiped in Raft', 24, 'lost'],
  ['every disk is wiped in Multi-Paxos', 4, 'lost'],
  ['Raft meets random faults', 12, 'removed'],
  ['Multi-Paxos meets random faults', 16, 'pending'],
  ['basic Paxos meets random faults', 14, 'lost'],
])(
  'every write has the fate and the copies that the logs and disks show when %s',
  async (_name, seed, fate) => {
    const { fates, errors } = await compareWithOracle(generateFateRun(seed));
    expect(errors).toEqual([]);
    expect(fates).toContain(fate);
  },
);
