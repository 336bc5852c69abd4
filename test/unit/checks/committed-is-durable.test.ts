import { describe, expect, it } from 'vitest';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { History } from './history.ts';

/** Returns a run in which n1 leads n2 and n3 and has one entry, synced only to its own disk. */
function entryAtTheLeader(): History {
  return new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').create('n1', 'no-op').sync('n1');
}

describe('Commit durability', () => {
  it('holds if a quorum has synced the entry, even without the leader', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').create('n1', 'no-op');
    run.copy('n1', 'n2').copy('n1', 'n3').sync('n2', 'n3').commit('n1', 1);
    expect(run.judge().of('committed-is-durable')).toMatchObject({ verdict: 'holds', checked: 1 });
  });

  it('holds if the follower that synced the entry has since been killed', () => {
    const run = entryAtTheLeader().copy('n1', 'n2').sync('n2');
    run.record('lab', {
      kind: 'process-exited',
      node: 'n2',
      of: 1,
      reason: 'killed',
      code: null,
      signal: 'SIGKILL',
    });
    expect(run.commit('n1', 1).judge().verdict('committed-is-durable')).toBe('holds');
  });

  it('holds if the disk of the follower that synced the entry has since been wiped', () => {
    const run = entryAtTheLeader().copy('n1', 'n2').sync('n2').wipe('n2').commit('n1', 1);
    expect(run.judge().verdict('committed-is-durable')).toBe('holds');
  });

  it('holds if the sync and the commit have the same timestamp, in either order', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op')
      .sync('n1')
      .copy('n1', 'n3');
    run.atOnce(() => run.commit('n1', 1).sync('n3'));
    expect(run.judge().verdict('committed-is-durable')).toBe('holds');
  });

  it('holds if a follower has the entry in a snapshot', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    run.install('n1', 'n3', 2).sync('n3').create('n1', 'c1/2 put x b').sync('n1').copy('n1', 'n3').sync('n3');
    run.commit('n1', 3).compact('n3', 3).sync('n3').elect('n3', 2, 'n2').write('n3', ['n2'], 'no-op');
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if the reported last index no longer counts compacted entries', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    run.decide(2, 'n2').compact('n2', 2).sync('n2');
    run.record('n2', {
      kind: 'persist-completed',
      ids: [9],
      tookNs: 1,
      lastIndex: 0,
      term: 1,
      votedFor: 'n1',
    });
    run.stepDown('n1').elect('n1', 2, 'n2').commit('n1', 2);
    expect(run.judge().verdict('committed-is-durable')).toBe('holds');
  });

  it('does not count entries that were appended after the write started', () => {
    const run = entryAtTheLeader().copy('n1', 'n2');
    run.record('n2', { kind: 'persist-begun', ids: [5], rows: 1 });
    run.create('n1', 'c1/1 put x a').copy('n1', 'n2');
    run.record('n2', {
      kind: 'persist-completed',
      ids: [5],
      tookNs: 1,
      lastIndex: 1,
      term: 1,
      votedFor: 'n1',
    });
    run.commit('n1', 1);
    expect(run.judge().verdict('committed-is-durable')).toBe('holds');
    run.commit('n1', 2);
    expect(run.judge().verdict('committed-is-durable')).toBe('violated');
  });

  it('is violated if a leader counts a follower that has not synced the entry', () => {
    const run = entryAtTheLeader().copy('n1', 'n2').commit('n1', 1);
    const finding = run.judge().finding('committed-is-durable');
    expect(finding.text).toBe(
      'n1, the leader of term 1, committed entry 1 of term 1 (a no-op) when only 1 of the 3 voters had synced it to disk; a quorum is 2 (Raft §5.3).',
    );
    // The evidence is the commit event, and the last disk event of each voter that lacks the entry.
    expect(finding.events).toEqual(['n2/1/3', 'n3/1/1', 'n1/1/8']);
  });

  it('is violated if the follower has synced a different entry at that index', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n2', 1, 'n3')
      .create('n2', 'no-op')
      .sync('n2')
      .stepDown('n2');
    run.elect('n1', 2, 'n3').create('n1', 'no-op').sync('n1').commit('n1', 1);
    expect(run.judge().verdict('committed-is-durable')).toBe('violated');
  });

  it('is violated if a follower lost the entry from its disk before the commit', () => {
    const run = entryAtTheLeader().copy('n1', 'n2').sync('n2').drop('n2', 1).sync('n2').commit('n1', 1);
    expect(run.judge().verdict('committed-is-durable')).toBe('violated');
  });

  it('requires both halves of a joint configuration and ignores learners', () => {
    const joint = {
      ...EMPTY_CONFIGURATION,
      voters: ['n1', 'n4'],
      outgoing: ['n1', 'n2', 'n3'],
      learners: ['n5'],
    };
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run.join('n4', EMPTY_CONFIGURATION).join('n5', EMPTY_CONFIGURATION);
    run.create('n1', joint).sync('n1').copy('n1', 'n2').copy('n1', 'n5').sync('n2', 'n5').commit('n1', 2);
    expect(run.judge().finding('committed-is-durable').text).toContain(
      'only 1 of the 2 voters in the incoming configuration had synced it to disk; a quorum is 2',
    );
    const sound = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    sound.join('n4', EMPTY_CONFIGURATION).create('n1', joint).sync('n1');
    sound.copy('n1', 'n4').copy('n1', 'n2').sync('n2', 'n4').commit('n1', 2);
    expect(sound.judge().broken).toEqual([]);
  });

  it('does not count a leader that is no longer a voter', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run
      .create('n1', createVoterConfiguration(['n2', 'n3']))
      .sync('n1')
      .copy('n1', 'n2')
      .sync('n2')
      .commit('n1', 2);
    expect(run.judge().finding('committed-is-durable').text).toContain('1 of the 2 voters');
  });

  it('is unknown if the quorum depends on a node with missing events', () => {
    const run = entryAtTheLeader().lose('n2').copy('n1', 'n2').commit('n1', 1);
    expect(run.judge().verdict('committed-is-durable')).toBe('unknown');
  });
});
