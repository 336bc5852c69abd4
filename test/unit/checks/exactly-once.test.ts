import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

/** Returns a run whose log contains the same operation twice. */
function retried(): History {
  const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2');
  return run.create('n1', 'c1/1 put x a', 'c1/1 put x a').sync('n1').copy('n1', 'n2').sync('n2');
}

describe('Exactly once', () => {
  it('holds if every node skips the retry', () => {
    const run = retried().commit('n1', 2).apply('n1', 2, 2).commit('n2', 2).apply('n2', 1).apply('n2', 2, 2);
    expect(run.judge().of('exactly-once')).toMatchObject({ verdict: 'holds', checked: 3 });
  });

  it('holds if the first attempt was lost with its leader', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op', 'c1/1 put x a')
      .sync('n1');
    run.elect('n2', 2, 'n3').write('n2', ['n3'], 'no-op', 'c1/2 put y b', 'c1/1 put x a').decide(3, 'n3');
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if a restarted node applies the same entry again', () => {
    const run = new History('n1', 'n2')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'c1/1 put x a')
      .forgetApplied('n1');
    expect(run.restart('n1').decide(1, 'n1').judge().verdict('exactly-once')).toBe('holds');
  });

  it('is violated if a retry is applied', () => {
    const run = retried().decide(2, 'n1');
    const finding = run.judge().finding('exactly-once');
    expect(finding.text).toBe(
      'Operation c1/1 (x = a) was applied twice: at entry 1, and again by n1 at entry 2 (Raft dissertation §6.3).',
    );
  });

  it('is violated if one node applies a retry that another skipped', () => {
    const run = retried().commit('n1', 2).apply('n1', 2, 2).decide(2, 'n2');
    expect(run.judge().finding('exactly-once').text).toContain('again by n2 at entry 2');
  });

  it('is violated if a node skips the first occurrence, as it would after forgetting that it had applied the entry', () => {
    const run = new History('n1', 'n2')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'c1/1 put x a')
      .commit('n2', 1);
    expect(run.apply('n2', 1, 1).judge().finding('exactly-once').text).toBe(
      'n2 skipped operation c1/1 (x = a) at entry 1 as a duplicate, but n1 applied it there for the first time (Raft dissertation §6.3).',
    );
  });

  it('does not apply without client sessions', () => {
    const judged = retried().decide(2, 'n1').judge(false);
    expect(judged.rules).not.toContain('exactly-once');
  });
});
