import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

describe('Election safety', () => {
  it('holds if each term has one leader, on which the followers agree', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').elect('n2', 2, 'n3').elect('n1', 3, 'n3');
    run.record('n3', { kind: 'leader', term: 3, leader: 'n1' });
    run.record('n2', { kind: 'leader', term: 3, leader: null });
    expect(run.judge().of('election-safety')).toMatchObject({ verdict: 'holds', checked: 4 });
  });

  it('holds if a candidate wins a term after a later term already has a leader', () => {
    const run = new History('n1', 'n2', 'n3', 'n4', 'n5').elect('n1', 2, 'n2', 'n3').lead('n4', 1);
    expect(run.judge().verdict('election-safety')).toBe('holds');
  });

  it('is violated by two leaders in one term, however far apart in time', () => {
    const run = new History('n1', 'n2', 'n3')
      .lead('n1', 4)
      .lead('n2', 5)
      .wait(60_000)
      .restart('n3')
      .lead('n3', 4);
    const finding = run.judge().finding('election-safety');
    expect(finding.text).toBe('n3 became leader of term 4, which already had n1 as its leader (Raft §5.2).');
    expect(finding.events).toEqual(['n1/1/2', 'n3/2/2']);
    expect(finding.atNs).toBe(run.nowNs);
  });

  it('is violated, with one finding, if followers recognise different leaders in one term', () => {
    const run = new History('n1', 'n2', 'n3', 'n4');
    run.record('n1', { kind: 'leader', term: 2, leader: 'n3' });
    run.record('n2', { kind: 'leader', term: 2, leader: 'n4' });
    run.lead('n4', 2);
    expect(run.judge().finding('election-safety').text).toBe(
      'n4 was recognised by n2 as the leader of term 2, which already had n3 as its leader (Raft §5.2).',
    );
  });
});
