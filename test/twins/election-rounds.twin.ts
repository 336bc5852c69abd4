/** The rounds of each election against the `tally` and `role` events of its candidates. */
import { compareRounds } from '../elections/compare-rounds.ts';
import type { Twin } from './twin.ts';

export const electionRounds: Twin = {
  name: 'election-rounds',
  // Odd seeds plant a bug, which may make a candidate miscount.
  appliesTo: ({ kind, info, seed }) =>
    (kind === 'simulation' || kind === 'process') && info.protocol !== 'basic-paxos' && seed % 2 === 0,
  async compare({ trace }, comparisons) {
    await compareRounds(async (name, params) => trace.query(name, params), comparisons);
  },
};
