import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

describe('Monotonicity', () => {
  it('holds if the commit and applied indexes are reset by a restart', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    run.forgetApplied('n1').restart('n1').decide(1, 'n1').decide(2, 'n1');
    const judged = run.judge();
    expect(judged.broken).toEqual([]);
    expect(judged.of('monotonic').checked).toBeGreaterThan(8);
  });

  it('holds if a term that never reached the disk is forgotten', () => {
    const run = new History('n1', 'n2').vote('n1', 1, 'n1');
    run.record('n1', { kind: 'term', from: 1, to: 2, reason: '' });
    expect(run.restart('n1').judge().verdict('monotonic')).toBe('holds');
  });

  it('holds if a node restarts with a different disk', () => {
    const run = new History('n1', 'n2').vote('n1', 5, 'n1').wipe('n1').vote('n1', 1, 'n2');
    expect(run.judge().verdict('monotonic')).toBe('holds');
  });

  it('is violated if a disk is wiped but keeps its storage id', () => {
    const run = new History('n1', 'n2').vote('n1', 5, 'n1').wipe('n1', 'n1-disk');
    const finding = run.judge().finding('monotonic');
    expect(finding.text).toBe('The persisted term of n1 decreased from 5 to 0 (Raft Figure 2).');
    expect(finding.events).toEqual(['n1/1/3', 'n1/2/1']);
  });

  it('is violated if the commit index decreases without a restart', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    expect(run.commit('n1', 1).judge().finding('monotonic').text).toBe(
      'The commit index of n1 decreased from 2 to 1 without a restart (Raft Figure 2).',
    );
  });

  it('is violated if an entry is applied again without a restart', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    expect(run.forgetApplied('n1').apply('n1', 2).judge().finding('monotonic').text).toBe(
      'The applied index of n1 decreased from 2 to 0 without a restart (Raft Figure 2).',
    );
  });
});
