import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

describe('Log matching', () => {
  it('holds if diverging entries have different terms', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'no-op', 'c1/1 put x a');
    run.create('n1', 'c1/2 put x b').elect('n2', 2, 'n3').write('n2', ['n3'], 'no-op', 'c1/3 put x c');
    run.stepDown('n1').copy('n2', 'n1').decide(4, 'n1', 'n3').compact('n3', 4);
    const judged = run.judge();
    expect(judged.broken).toEqual([]);
    expect(judged.of('log-matching').checked).toBeGreaterThan(10);
  });

  it('is violated by two different entries with the same index and term, even if one was removed earlier', () => {
    const run = new History('n1', 'n2', 'n3')
      .lead('n1', 1)
      .create('n1', 'c1/1 put x a')
      .stepDown('n1')
      .truncate('n1', 1);
    const finding = run.lead('n2', 1).create('n2', 'c1/2 put x b').judge().finding('log-matching');
    expect(finding.text).toMatch(
      /^n2 and n1 both have entry 1 of term 1, but their logs up to that entry differ: it was created as x = a and as x = b \(Raft §5\.3\)\.$/,
    );
    expect(finding.events).toEqual(['n1/1/3', 'n2/1/3']);
  });

  it('compares terms if the trace has no hashes', () => {
    const run = new History('n1', 'n2', 'n3');
    const append = (node: string, first: number, term: number): void => {
      run.record(node, { kind: 'append', first, last: first, term, hash: 0 });
    };
    append('n1', 1, 1);
    append('n1', 2, 3);
    append('n2', 1, 1);
    append('n2', 2, 3);
    expect(run.judge().of('log-matching')).toMatchObject({ verdict: 'holds', checked: 2 });
    append('n3', 1, 2);
    append('n3', 2, 3);
    expect(run.judge().finding('log-matching').text).toBe(
      'n3 and n1 both have entry 2 of term 3, but their logs differ at entry 1, which has term 2 on n3 and term 1 on n1 (Raft §5.3).',
    );
  });

  it('is violated by a snapshot of a different prefix', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run.record('n2', { kind: 'snapshot', stage: 'installed', index: 1, term: 1, hash: 7 });
    expect(run.judge().broken).toContain('log-matching');
  });

  it('is violated if an apply event shows that two logs with the same terms differ', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op').commit('n2', 1);
    run.record('n2', { kind: 'apply', from: 1, to: 1, hash: 7 });
    expect(run.judge().broken).toEqual(['log-matching', 'state-machine-safety']);
  });
});
