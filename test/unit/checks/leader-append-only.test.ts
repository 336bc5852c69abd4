import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

describe('Leader append-only', () => {
  it('holds if a former leader truncates its uncommitted entries', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op', 'c1/1 put x a')
      .sync('n1');
    run.elect('n2', 2, 'n3').create('n2', 'no-op').sync('n2').stepDown('n1').copy('n2', 'n1');
    expect(run.judge().of('leader-append-only')).toMatchObject({ verdict: 'holds', checked: 2 });
  });

  it('holds if a former leader restarts as a follower and truncates entries', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op', 'c1/1 put x a')
      .sync('n1');
    run.restart('n1').truncate('n1', 2);
    expect(run.judge().verdict('leader-append-only')).toBe('holds');
  });

  it('holds if a leader appends after losing its unsynced entries in a crash', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').create('n1', 'no-op', 'c1/1 put x a');
    run.restart('n1').elect('n1', 2, 'n2').create('n1', 'no-op');
    expect(run.judge().verdict('leader-append-only')).toBe('holds');
  });

  it('is violated if a leader truncates entries', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').create('n1', 'no-op', 'c1/1 put x a');
    const finding = run.truncate('n1', 2).judge().finding('leader-append-only');
    expect(finding.text).toBe('n1, the leader of term 1, removed entry 2 from its own log (Raft §5.3).');
    expect(finding.events).toHaveLength(2);
  });

  it('is violated if a leader overwrites entries without recording a truncation', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op', 'c1/1 put x a', 'c1/2 put x b');
    run.drop('n1', 2).create('n1', 'c1/3 put x c');
    expect(run.judge().finding('leader-append-only').text).toBe(
      'n1, the leader of term 1, overwrote entries 2 to 3 in its own log (Raft §5.3).',
    );
  });

  it('is violated if a leader replaces its log with a snapshot', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op').lead('n2', 2);
    expect(run.install('n1', 'n2', 1).judge().broken).toContain('leader-append-only');
  });

  it('is unknown for a node with missing events', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op', 'c1/1 put x a')
      .lose('n1', 3);
    const judged = run.truncate('n1', 2).judge();
    expect(judged.of('leader-append-only')).toMatchObject({
      verdict: 'unknown',
      reason: '3 events from n1 are missing',
    });
  });
});
