import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

/** Returns a run in which n1 commits an entry, and n2 later commits a different one at the same index. */
function twoEntriesAtOneIndex(): History {
  const run = new History('n1', 'n2', 'n3')
    .elect('n1', 1, 'n2')
    .create('n1', 'c1/1 put x a', 'c1/2 put x b')
    .sync('n1');
  run.commit('n1', 1);
  return run.elect('n2', 2, 'n3').write('n2', ['n3'], 'c1/3 put x c', 'c1/4 put x d');
}

describe('State machine safety', () => {
  it('holds if nodes apply the same entries in different batches, across restarts and compactions', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2');
    run.write('n1', ['n2', 'n3'], 'no-op', 'c1/1 put x a', 'c1/2 put x b');
    run.decide(1, 'n2').decide(3, 'n2').decide(3, 'n3').compact('n3', 3).sync('n3');
    run.forgetApplied('n2').restart('n2').decide(2, 'n2').decide(3, 'n2').restart('n3');
    const judged = run.judge();
    expect(judged.broken).toEqual([]);
    expect(judged.of('state-machine-safety').checked).toBeGreaterThan(10);
  });

  it('is violated by two different hashes at the same applied index', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run.record('n2', { kind: 'apply', from: 1, to: 1, hash: 7 });
    const finding = run.judge().finding('state-machine-safety');
    expect(finding.text).toMatch(
      /^n2 and n1 committed different entries at or before entry 1 \(Raft §5\.4\.3\)\.$/,
    );
    expect(finding.events).toHaveLength(2);
  });

  it('is violated by different terms if no two nodes recorded a hash for the same index', () => {
    expect(twoEntriesAtOneIndex().judge().finding('state-machine-safety').text).toBe(
      'n2 committed entry 1 from term 2 (x = c), but n1 committed entry 1 from term 1 (x = a) (Raft §5.4.3).',
    );
  });

  it('is violated by a snapshot of a different state', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op').decide(1, 'n2');
    run.record('n2', { kind: 'snapshot', stage: 'saved', index: 1, term: 1, hash: 7 });
    expect(run.judge().broken).toContain('state-machine-safety');
  });
});
