import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

describe('Vote durability', () => {
  it('holds if a vote is persisted, sent and recovered after a restart', () => {
    const run = new History('n1', 'n2', 'n3')
      .vote('n2', 1, 'n1')
      .grant('n2', 1, 'n1')
      .restart('n2')
      .grant('n2', 1, 'n1');
    expect(run.judge().of('vote-durability')).toMatchObject({ verdict: 'holds', checked: 4 });
  });

  it('holds if an earlier vote never left the memory of a node that crashed', () => {
    const run = new History('n1', 'n2', 'n3');
    run.record('n2', { kind: 'vote', term: 1, candidate: 'n1', reason: '' });
    run.restart('n2').vote('n2', 1, 'n3').grant('n2', 1, 'n3');
    expect(run.judge().verdict('vote-durability')).toBe('holds');
  });

  it('holds if a rejection is sent to another candidate', () => {
    const run = new History('n1', 'n2', 'n3').vote('n2', 1, 'n1');
    const body = { granted: false };
    run.record('n2', { kind: 'send', to: 'n3', type: 'RequestVoteReply', term: 1, bytes: 1, body });
    expect(run.judge().verdict('vote-durability')).toBe('holds');
  });

  it('holds if pre-votes are granted to several candidates', () => {
    const run = new History('n1', 'n2', 'n3');
    for (const to of ['n1', 'n3'])
      run.record('n2', {
        kind: 'send',
        to,
        type: 'PreVoteReply',
        term: 1,
        bytes: 1,
        body: { granted: true },
      });
    expect(run.judge().verdict('vote-durability')).toBe('holds');
  });

  it('holds if a node votes again with a new storage id', () => {
    const run = new History('n1', 'n2', 'n3').vote('n2', 1, 'n1').wipe('n2').vote('n2', 1, 'n3');
    expect(run.judge().verdict('vote-durability')).toBe('holds');
  });

  it('is violated if a vote is sent before it is persisted and is then forgotten', () => {
    const run = new History('n1', 'n2', 'n3')
      .grant('n2', 1, 'n1')
      .restart('n2')
      .vote('n2', 1, 'n3')
      .grant('n2', 1, 'n3');
    const [finding] = run.judge().findings('vote-durability');
    expect(finding?.text).toBe(
      'n2 persisted a vote for n3 in term 1, but had already voted for n1 in that term (Raft §5.2).',
    );
    expect(finding?.events).toEqual(['n2/1/2', 'n2/2/3']);
  });

  it('is violated if a candidate steps down and votes for another in the same term', () => {
    const run = new History('n1', 'n2', 'n3').vote('n2', 1, 'n2').vote('n2', 1, 'n3');
    expect(run.judge().verdict('vote-durability')).toBe('violated');
  });

  it('is violated if a wiped disk keeps its storage id and votes again', () => {
    const run = new History('n1', 'n2', 'n3').vote('n2', 1, 'n1').wipe('n2', 'n2-disk').grant('n2', 1, 'n3');
    expect(run.judge().broken).toContain('vote-durability');
  });
});
