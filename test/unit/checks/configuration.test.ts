import { describe, expect, it } from 'vitest';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import type { Configuration } from '../../../src-main/consensus/replica.ts';
import { History } from './history.ts';

const joint = (outgoing: string[], voters: string[]): Configuration => ({
  ...EMPTY_CONFIGURATION,
  voters,
  outgoing,
});

/** Returns a run in which n1 leads n2 and n3 and has committed an entry in its term. */
function leader(): History {
  return new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
}

describe('Membership change safety', () => {
  it('holds if servers are added and removed one at a time, with each change committed before the next', () => {
    const run = leader().write('n1', ['n2', 'n3'], createVoterConfiguration(['n1', 'n2', 'n3', 'n4']));
    run.write('n1', ['n2', 'n3'], createVoterConfiguration(['n1', 'n2', 'n3', 'n4', 'n5']));
    run.write('n1', ['n2', 'n3'], createVoterConfiguration(['n1', 'n2', 'n3', 'n4']));
    const judged = run.judge();
    expect(judged.broken).toEqual([]);
    expect(judged.of('configuration').checked).toBe(9);
  });

  it('holds if a joint configuration replaces every voter and is left after it is committed', () => {
    const run = leader().join('n4', EMPTY_CONFIGURATION).join('n5', EMPTY_CONFIGURATION);
    run.write('n1', ['n2', 'n4', 'n5'], joint(['n1', 'n2', 'n3'], ['n4', 'n5']));
    run.write('n1', ['n4', 'n5'], createVoterConfiguration(['n4', 'n5']));
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if the joint configuration is left in the step that commits it', () => {
    const run = leader()
      .create('n1', joint(['n1', 'n2', 'n3'], ['n1', 'n2']))
      .sync('n1')
      .copy('n1', 'n2')
      .sync('n2');
    run.atOnce(() => run.commit('n1', 2).create('n1', createVoterConfiguration(['n1', 'n2'])));
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if a follower adopts several configurations at once, or starts without one', () => {
    const run = leader()
      .write('n1', ['n2'], createVoterConfiguration(['n1', 'n2']))
      .write('n1', ['n2'], createVoterConfiguration(['n1', 'n2', 'n4']));
    run.copy('n1', 'n3').adopt('n3', 3, createVoterConfiguration(['n1', 'n2', 'n4']));
    run
      .join('n4', EMPTY_CONFIGURATION)
      .copy('n1', 'n4')
      .adopt('n4', 2, createVoterConfiguration(['n1', 'n2']));
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if a new leader changes an inherited configuration after committing an entry in its own term', () => {
    const run = leader()
      .create('n1', createVoterConfiguration(['n1', 'n2', 'n3', 'n4']))
      .sync('n1')
      .copy('n1', 'n2')
      .sync('n2');
    run
      .adopt('n2', 2, createVoterConfiguration(['n1', 'n2', 'n3', 'n4']))
      .stepDown('n1')
      .elect('n2', 2, 'n3', 'n1');
    run
      .copy('n2', 'n3')
      .write('n2', ['n1', 'n3'], 'no-op')
      .create('n2', createVoterConfiguration(['n1', 'n2', 'n3']));
    expect(run.judge().broken).toEqual([]);
  });

  it('is violated by a second change while the first is uncommitted', () => {
    const run = leader()
      .create('n1', createVoterConfiguration(['n1', 'n2', 'n3', 'n4']))
      .create('n1', createVoterConfiguration(['n1', 'n2', 'n3']));
    const finding = run.judge().finding('configuration');
    expect(finding.text).toBe(
      'n1, the leader of term 1, proposed a configuration change in entry 3 while the change in entry 2 was still uncommitted: its commit index was 1 (Raft dissertation §4).',
    );
    expect(finding.events).toHaveLength(2);
  });

  it('is violated by a second change even if the first has not been adopted', () => {
    const change = (voters: string[]) => ({ data: JSON.stringify(createVoterConfiguration(voters)) });
    const run = leader();
    run.record('n1', {
      kind: 'append',
      first: 2,
      last: 2,
      term: 1,
      hash: 2,
      entries: [change(['n1', 'n2'])],
    });
    run.record('n1', {
      kind: 'append',
      first: 3,
      last: 3,
      term: 1,
      hash: 3,
      entries: [change(['n1', 'n3'])],
    });
    expect(run.judge().verdict('configuration')).toBe('violated');
  });

  it('is violated by a change before the leader has committed an entry in its own term', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', createVoterConfiguration(['n1', 'n2']));
    expect(run.judge().finding('configuration').text).toBe(
      'n1, the leader of term 1, proposed a configuration change in entry 1 before committing an entry of its own term: it had committed no entries (Raft dissertation §4).',
    );
    const next = leader()
      .stepDown('n1')
      .elect('n1', 2, 'n2')
      .create('n1', createVoterConfiguration(['n1', 'n2']));
    expect(next.judge().finding('configuration').text).toContain(
      'its last committed entry was 1, from term 1',
    );
  });

  it('is violated if two voters are added at once', () => {
    const run = leader().create('n1', createVoterConfiguration(['n1', 'n2', 'n3', 'n4', 'n5']));
    expect(run.judge().finding('configuration').text).toBe(
      'n1, the leader of term 1, changed the voters from n1 n2 n3 to n1 n2 n3 n4 n5 in entry 2, so the old and new quorums are not guaranteed to overlap (Raft dissertation §4).',
    );
  });

  it('is violated if the outgoing half of a joint configuration is not the active configuration', () => {
    const run = leader().create('n1', joint(['n2', 'n3'], ['n4', 'n5']));
    expect(run.judge().verdict('configuration')).toBe('violated');
  });

  it('is violated if the configuration after a joint one is not its incoming half', () => {
    const run = leader()
      .write('n1', ['n2'], joint(['n1', 'n2', 'n3'], ['n1', 'n2']))
      .create('n1', createVoterConfiguration(['n1', 'n3']));
    expect(run.judge().verdict('configuration')).toBe('violated');
  });
});
