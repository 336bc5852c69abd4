import { describe, expect, it } from 'vitest';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { sized } from '../../support/full-size.ts';
import { compareTwins } from '../../twins/compare-twins.ts';
import type { RunId } from '../../twins/generate-run.ts';
import { STORED_RUNS } from '../../twins/stored-runs.ts';
import { TWINS } from '../../twins/twins.ts';

const REAL_RUN = /^raft, .* 0 violations/;

/** A sample of the runs of `npm run campaign -- twins`, each with the description that it is here for. */
const RUNS: readonly (RunId & { readonly is: RegExp })[] = [
  { kind: 'simulation', seed: 15, is: /^raft with stale-read, .* ([2-9]\d|\d{3,}) violations$/ },
  { kind: 'simulation', seed: 4, is: /^paxos, .* 0 violations$/ },
  // The lost writes are compacted.
  { kind: 'simulation', seed: 731_041, is: /^paxos with gap-applied-over, .* 8 lost writes/ },
  // The last leader keeps a write that the other nodes have overwritten.
  { kind: 'simulation', seed: 771_139, is: /^paxos with learns-by-index, .* 1 lost write/ },
  // One commit has two conflicting slots, and then 13 that agree.
  { kind: 'simulation', seed: 5_371, is: /^paxos with learns-by-index, .* 4 lost writes/ },
  // A leader with a lower ballot is elected late.
  { kind: 'simulation', seed: 731_122, is: /^paxos, .* 0 violations$/ },
  // A planned transfer beside one outage, and beside several.
  { kind: 'simulation', seed: 144, is: /^raft, .* 0 violations$/ },
  { kind: 'simulation', seed: 30, is: /^raft, .* 0 violations$/ },
  // A node that lost its term starts the failover, in the term of the lost leader.
  { kind: 'simulation', seed: 1, scenario: 'power-loss-lying-disk', is: /^raft, .* 300 lost writes/ },
  // A partition begins in the second outage of an incident.
  { kind: 'simulation', seed: 940_134, is: /^raft, .* 0 violations$/ },
  // The leader is killed just after other nodes.
  { kind: 'simulation', seed: 1, scenario: 'figure-7', is: /^raft, .* 0 violations$/ },
  // The last outage never ends.
  { kind: 'simulation', seed: 1, scenario: 'bugs/prevote-deadlock', is: / 1 violations$/ },
  // Compare-and-sets fail around the failovers.
  { kind: 'simulation', seed: 18, is: /^raft, .* 0 violations$/ },
  { kind: 'simulation', seed: 2, is: /^basic-paxos, .* 0 violations$/ },
  { kind: 'groups', seed: 3, is: / \d+ lost writes/ },
  { kind: 'groups', seed: 21, is: / \d+ lost writes/ },
  { kind: 'logs', seed: 1, is: /^raft, / },
  // No seed fixes the timing of real processes, so only the campaign records these runs again.
  ...sized([], STORED_RUNS).map((run) => ({ ...run, is: REAL_RUN })),
];

const FOR_REAL_RUNS = [
  'copies',
  'foreign-formats',
  'kept-windows',
  'linearizability',
  'live-view',
  'lost-writes',
  'outage-durations',
  'query-schemas',
  'state-caches',
  'time-slots',
  'totals',
  'verdicts',
  'client-measures',
];
/** The twins that must make comparisons on each stored run. */
const APPLYING = {
  process: [...FOR_REAL_RUNS, 'election-rounds', 'election-tables', 'migration'],
  etcd: [...FOR_REAL_RUNS, 'etcd-logs'],
};

describe('two routes to one answer', () => {
  it.for(RUNS)('agree on $kind:$seed', async (run, context) => {
    if (run.kind === 'etcd') skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const { differences, description } = await compareTwins(run, TWINS);
    expect(differences).toEqual([]);
    expect(description).toMatch(run.is);
  });

  it.for(STORED_RUNS)('agree on the stored recording of $kind:$seed', async (run) => {
    const { differences, description, twins } = await compareTwins({ ...run, isStored: true }, TWINS);
    expect(differences, 'test/twins/README.md says when to record the run again').toEqual([]);
    expect(description).toMatch(REAL_RUN);
    const compared = twins.filter(({ comparisons }) => comparisons > 0).map(({ name }) => name);
    expect(compared).toEqual(expect.arrayContaining(APPLYING[run.kind]));
  });
});
