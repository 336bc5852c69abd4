import { describe, expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { History, MS } from './history.ts';

/**
 * Returns a run in which n1 has committed two entries. It ends with a stable phase, a period in which n1 and
 * n2 are healthy and must make progress.
 */
function stable(leaderMustStay = true): History {
  const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
  run.create('n1', 'c1/1 put x a').sync('n1').copy('n1', 'n2').sync('n2').commit('n1', 2);
  run.phase = { fromNs: run.nowNs + MS, healthy: ['n1', 'n2'], boundNs: 100 * MS, leaderMustStay };
  return run.invoke('c1/2', 'put');
}

describe('Liveness', () => {
  it('holds if a new entry is committed within the time limit and the leader then stays', () => {
    const run = stable().wait(50).elect('n2', 2, 'n1').write('n2', ['n1'], 'no-op').wait(400);
    expect(run.judge().of('liveness')).toMatchObject({ verdict: 'holds', checked: 1 });
  });

  it('holds if the healthy nodes commit under a leader that is not one of them', () => {
    const run = stable()
      .copy('n1', 'n3')
      .elect('n3', 2, 'n1')
      .write('n3', ['n1'], 'no-op')
      .commit('n1', 3)
      .wait(400);
    expect(run.judge().verdict('liveness')).toBe('holds');
  });

  it('holds if the leader changes within the time limit', () => {
    const run = stable().write('n1', ['n2'], 'c1/2 put x b').elect('n2', 2, 'n1').wait(400);
    expect(run.judge().verdict('liveness')).toBe('holds');
  });

  it('holds if the leader changes later and the phase allows it', () => {
    const run = stable(false).write('n1', ['n2'], 'c1/2 put x b').wait(200).elect('n2', 2, 'n1');
    expect(run.judge().verdict('liveness')).toBe('holds');
  });

  it('is violated if the nodes commit only previously committed entries', () => {
    const run = stable().commit('n2', 2).wait(400);
    const finding = run.judge().finding('liveness');
    expect(finding.text).toBe(
      'The healthy majority (n1, n2) committed nothing in the stable phase, but must make progress within 100 ms (Raft §5.6).',
    );
  });

  it('is violated if the first commit comes after the time limit', () => {
    const run = stable().wait(150).write('n1', ['n2'], 'c1/2 put x b');
    expect(run.judge().finding('liveness').text).toMatch(
      /committed its first new entry after 15\d ms in the stable phase, but must make progress/,
    );
  });

  it('is violated if only unhealthy nodes commit', () => {
    const run = stable().elect('n3', 2).create('n3', 'no-op').sync('n3').commit('n3', 1).wait(400);
    expect(run.judge().verdict('liveness')).toBe('violated');
  });

  it('is violated if a new leader is elected after the time limit', () => {
    const run = stable().write('n1', ['n2'], 'c1/2 put x b').wait(200).elect('n2', 2, 'n1');
    expect(run.judge().finding('liveness').text).toMatch(
      /^n2 became leader of term 2 at 2\d\d ms into the stable phase, but the leader must not change after 100 ms/,
    );
  });

  it('checks a phase that an operator command declares, for the given duration', () => {
    const command = { kind: 'stable-phase', healthy: ['n1', 'n2'], boundMs: 100, calmMs: 300 };
    const named = (): History => {
      const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
      run.record('lab', { kind: 'operator', command, origin: 'scenario' });
      return run.write('n1', ['n2'], 'c1/1 put x a');
    };
    expect(named().wait(500).elect('n2', 2, 'n1').judge().verdict('liveness')).toBe('holds');
    expect(named().wait(200).elect('n2', 2, 'n1').judge().verdict('liveness')).toBe('violated');
  });

  it('is checked until the end of the run, even if nothing happens', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2');
    const command = { kind: 'stable-phase', healthy: ['n1', 'n2'], boundMs: 100 };
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    run
      .invoke('c1/1', 'put')
      .wait(200)
      .record('lab', { kind: 'run-stopped', reason: 'the scenario was over' });
    const checks = createInvariantChecker({ facts: { clientSessions: true } });
    for (const event of run.events) if (checks.wants(event)) checks.feed(event);
    checks.finish();
    expect(checks.reports.find(({ rule }) => rule === 'liveness')?.verdict).toBe('violated');
  });

  it('ends a phase when the next one starts, and requires a new commit in that one', () => {
    const command = { kind: 'stable-phase', healthy: ['n1', 'n2'], boundMs: 100 };
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    run.write('n1', ['n2'], 'c1/1 put x a').wait(200);
    expect(run.judge().verdict('liveness')).toBe('holds');
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    expect(run.invoke('c1/2', 'put').wait(200).judge().of('liveness')).toMatchObject({
      verdict: 'violated',
      violations: 1,
    });
  });

  it('ignores a phase in which the run was forked, and checks a phase declared afterwards', () => {
    const command = { kind: 'stable-phase', healthy: ['n1', 'n2'], boundMs: 100, calmMs: 300 };
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').write('n1', ['n2'], 'no-op');
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    run.wait(20).record('lab', { kind: 'operator', command: { kind: 'fork' }, origin: 'fork' });
    expect(run.wait(200).elect('n2', 2, 'n1').judge().rules).not.toContain('liveness');
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    expect(run.invoke('c1/1', 'put').wait(200).judge().verdict('liveness')).toBe('violated');
  });

  it.each([
    ['unknown', 'no write is in flight', ['n1', 'n2'], true],
    ['violated', 'an earlier write still waits', ['n1', 'n2'], false],
    ['violated', 'the healthy nodes elect no leader', ['n2', 'n3'], true],
  ])('is %s if the clients only read and %s', (verdict, _, healthy, isAnswered) => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').invoke('c1/1', 'put');
    if (isAnswered) run.write('n1', ['n2'], 'c1/1 put x a').complete('c1/1', 1);
    const command = { kind: 'stable-phase', healthy, boundMs: 100 };
    run.record('lab', { kind: 'operator', command, origin: 'scenario' });
    run.invoke('c2/1', 'get').wait(200).invoke('c3/1', 'put');
    expect(run.judge().verdict('liveness')).toBe(verdict);
  });

  it('is unknown if the run ends before the time limit', () => {
    expect(stable().wait(20).judge().verdict('liveness')).toBe('unknown');
  });

  it('does not apply unless a stable phase is declared', () => {
    expect(new History('n1').judge().rules).not.toContain('liveness');
  });
});
