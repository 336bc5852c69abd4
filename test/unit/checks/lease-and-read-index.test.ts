import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

/**
 * Returns a run in which entry 1 sets x to a and entry 2 sets it to b. Both writes are acknowledged to c1.
 */
function written(): History {
  const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').invoke('c1/1', 'put');
  run.write('n1', ['n2'], 'c1/1 put x a').complete('c1/1', 1).invoke('c1/2', 'put');
  return run.write('n1', ['n2'], 'c1/2 put x b').complete('c1/2', 2).decide(2, 'n2');
}

describe('Lease and ReadIndex', () => {
  it('holds if a read is served at or after the latest acknowledged entry', () => {
    const run = written().invoke('c2/1', 'get').complete('c2/1', 2, { read: 'read-index', value: 'b' });
    run.invoke('c2/2', 'get', 'y').complete('c2/2', 2, { read: 'lease', value: null });
    run.invoke('c2/3', 'get').write('n1', ['n2'], 'c2/3 get x').complete('c2/3', 3, { value: 'b' });
    expect(run.judge().of('lease-and-read-index')).toMatchObject({ verdict: 'holds', checked: 3 });
  });

  it('holds if a read misses a write that was acknowledged while the read was in flight', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .write('n1', ['n2'], 'c1/1 put x a')
      .complete('c1/1', 1);
    run.invoke('c2/1', 'get').write('n1', ['n2'], 'c1/2 put x b').complete('c1/2', 2);
    run.complete('c2/1', 1, { read: 'read-index', value: 'a' });
    expect(run.judge().broken).toEqual([]);
  });

  it('ignores stale reads, which also place no constraint on later reads', () => {
    const run = written().write('n1', ['n2'], 'c1/3 put x c').invoke('c2/1', 'get', 'x', { stale: true });
    run
      .complete('c2/1', 1, { read: 'stale', value: 'a' })
      .invoke('c2/2', 'get', 'x', { stale: true })
      .complete('c2/2', 3);
    run.invoke('c2/3', 'get').complete('c2/3', 2, { read: 'lease', value: 'b' });
    expect(run.judge().of('lease-and-read-index')).toMatchObject({ verdict: 'holds', checked: 1 });
  });

  it('holds if a retried read through the log returns its original result', () => {
    const run = written().invoke('c2/1', 'get').write('n1', ['n2'], 'c2/1 get x', 'c1/3 put x c');
    run.create('n1', 'c2/1 get x').sync('n1').copy('n1', 'n2').sync('n2').commit('n1', 5).apply('n1', 5, 5);
    expect(run.complete('c2/1', 5, { value: 'b' }).judge().broken).toEqual([]);
  });

  it('holds if a committed retry was never recorded as skipped, as after a crash', () => {
    const run = written().create('n1', 'c1/1 put x a').sync('n1').copy('n1', 'n2').sync('n2').commit('n1', 3);
    run.invoke('c2/1', 'get').complete('c2/1', 3, { read: 'read-index', value: 'b' });
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if the value of the key is unknown', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2');
    run.record('n1', { kind: 'append', first: 1, last: 1, term: 1, hash: 5 });
    run.record('n1', { kind: 'commit', from: 0, to: 1, hash: 5 });
    run.invoke('c2/1', 'get').complete('c2/1', 1, { read: 'lease', value: 'z' });
    expect(run.judge().findings('lease-and-read-index')).toEqual([]);
  });

  it('is violated if a read misses a write that was acknowledged before it', () => {
    const run = written()
      .invoke('c2/1', 'get')
      .complete('c2/1', 1, { read: 'read-index', value: 'a', node: 'n3' });
    const finding = run.judge().finding('lease-and-read-index');
    expect(finding.text).toBe(
      'Read c2/1 of x, served by n3, returned the state at entry 1, but entry 2 (x = b) had been acknowledged before the read was invoked (Raft dissertation §6.4).',
    );
    expect(finding.events).toHaveLength(3);
  });

  it('is violated if a read returns older state than an earlier read', () => {
    const run = written().write('n1', ['n2'], 'c1/3 put x c').invoke('c2/1', 'get');
    run
      .complete('c2/1', 3, { read: 'lease', value: 'c' })
      .invoke('c3/1', 'get')
      .complete('c3/1', 2, { read: 'lease', value: 'b' });
    expect(run.judge().verdict('lease-and-read-index')).toBe('violated');
  });

  it('is violated if a value differs from the committed state at its index', () => {
    const run = written().invoke('c2/1', 'get').complete('c2/1', 2, { read: 'lease', value: 'a' });
    expect(run.judge().finding('lease-and-read-index').text).toBe(
      'Read c2/1 of x, served under a lease, returned "a" at entry 2, but the committed state at that point has "b" (Raft dissertation §6.4).',
    );
  });

  it('takes compare-and-set and delete into account', () => {
    const run = written();
    const cas = (expected: string, value: string) => JSON.stringify({ op: 'cas', key: 'x', expected, value });
    const entries = [
      { id: 'c1/3', data: cas('a', 'wrong') },
      { id: 'c1/4', data: cas('b', 'right') },
      { id: 'c1/5', data: JSON.stringify({ op: 'delete', key: 'y' }) },
    ];
    run.record('n1', { kind: 'append', first: 3, last: 5, term: 1, hash: 55, entries });
    run.record('n1', { kind: 'commit', from: 2, to: 5, hash: 55 });
    run.invoke('c2/1', 'get').complete('c2/1', 5, { read: 'lease', value: 'right' });
    run.invoke('c2/2', 'get', 'y').complete('c2/2', 5, { read: 'lease', value: 'there' });
    expect(run.judge().finding('lease-and-read-index').text).toContain(
      'Read c2/2 of y, served under a lease, returned "there"',
    );
  });
});
