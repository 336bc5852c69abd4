import { describe, expect, it } from 'vitest';
import { History } from './history.ts';

/** Returns a run in which the operation c1/1 is committed as entry 2 and acknowledged to the client. */
function acknowledged(): History {
  const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').invoke('c1/1', 'put');
  run.write('n1', ['n2'], 'no-op', 'c1/1 put x a').answer('n1', 'c1/1', 2);
  return run.complete('c1/1', 2);
}

describe('No lost writes', () => {
  it('holds if the write is at its acknowledged index, whether or not it is compacted', () => {
    const run = acknowledged()
      .compact('n1', 2)
      .sync('n1')
      .decide(2, 'n2')
      .compact('n2', 2)
      .sync('n2')
      .restart('n2');
    expect(run.judge().of('acknowledged-never-lost')).toMatchObject({ verdict: 'holds', checked: 1 });
    expect(run.judge().broken).toEqual([]);
  });

  it('holds if the write is acknowledged at the index of a skipped retry', () => {
    const run = acknowledged()
      .create('n1', 'c1/1 put x a')
      .sync('n1')
      .copy('n1', 'n2')
      .sync('n2')
      .commit('n1', 3);
    run.apply('n1', 3, 3).answer('n1', 'c1/1', 3).complete('c1/1', 3);
    expect(run.judge().broken).toEqual([]);
  });

  it('ignores reads, failed operations and operations with an unknown outcome', () => {
    const run = acknowledged()
      .invoke('c2/1', 'get')
      .answer('n2', 'c2/1', 1)
      .complete('c2/1', 2, { read: 'read-index' });
    run.invoke('c2/2', 'put').complete('c2/2', 7, { outcome: 'fail' }).invoke('c2/3', 'put');
    run.record('load', { kind: 'complete', operation: 'c2/3', outcome: 'unknown', attempts: 1 });
    expect(run.judge().of('acknowledged-never-lost')).toMatchObject({ verdict: 'holds', checked: 1 });
  });

  it('is violated by a write that was never committed', () => {
    const run = acknowledged().answer('n1', 'c1/2', 9);
    const finding = run.judge().finding('acknowledged-never-lost');
    expect(finding.text).toBe(
      'Operation c1/2 was acknowledged at entry 9, but no entry after 2 was ever committed (Raft §8).',
    );
    // The evidence includes the last commit.
    expect(finding.events).toHaveLength(2);
  });

  it('is violated if a different operation is committed at that index', () => {
    const run = acknowledged().write('n1', ['n2'], 'c1/2 put x b').complete('c1/3', 3);
    expect(run.judge().finding('acknowledged-never-lost').text).toBe(
      'Operation c1/3 was acknowledged at entry 3, but operation c1/2 (x = b) from term 1 was committed there (Raft §8).',
    );
  });

  it('is violated if a different entry is committed at that index later', () => {
    const run = acknowledged().elect('n3', 2).write('n3', ['n2'], 'no-op', 'c2/1 put x b');
    const finding = run.judge().finding('acknowledged-never-lost');
    expect(finding.text).toBe(
      'Operation c1/1 (x = a) was acknowledged at entry 2, but n3 committed a different entry (x = b) there, from term 2 instead of term 1 (Raft §8).',
    );
    expect(finding.event.startsWith('n3/')).toBe(true);
  });

  it('is violated if two operations are acknowledged at the same index', () => {
    expect(acknowledged().complete('c1/2', 2).judge().verdict('acknowledged-never-lost')).toBe('violated');
  });

  it('counts a replaced write as lost once, and does not count the write that replaced it', () => {
    const run = acknowledged()
      .elect('n3', 2)
      .invoke('c2/1', 'put')
      .write('n3', ['n2'], 'no-op', 'c2/1 put x b');
    run.answer('n3', 'c2/1', 2).complete('c2/1', 2);
    expect(run.judge().of('acknowledged-never-lost')).toMatchObject({ verdict: 'violated', lostWrites: 1 });
  });

  it('counts a write that was acknowledged at two indexes as lost once', () => {
    const run = acknowledged().answer('n1', 'c1/2', 8).complete('c1/2', 9);
    expect(run.judge().of('acknowledged-never-lost')).toMatchObject({ violations: 2, lostWrites: 1 });
  });

  it('is violated if no node has the entry at the end', () => {
    const run = new History('n1', 'n2')
      .elect('n1', 1, 'n2')
      .create('n1', 'c1/1 put x a')
      .copy('n1', 'n2')
      .decide(1, 'n1');
    run.answer('n1', 'c1/1', 1).restart('n1').restart('n2');
    const finding = run.judge().finding('acknowledged-never-lost');
    expect(finding.text).toContain('no node has it at the end of the run');
    // The evidence is the commit, the reply and the contents of each disk afterwards.
    expect(finding.events).toHaveLength(4);
  });

  it('is unknown if the trace does not record the start of the nodes', () => {
    const run = new History();
    run.record('n1', { kind: 'commit', from: 0, to: 1, hash: 5 });
    expect(run.complete('c1/1', 1).judge().verdict('acknowledged-never-lost')).toBe('unknown');
  });

  it('is unknown if the relevant events are missing', () => {
    const run = acknowledged().lose('n1', 4).answer('n1', 'c1/2', 9);
    expect(run.judge().verdict('acknowledged-never-lost')).toBe('unknown');
    expect(acknowledged().lose('load').judge().unknown).toEqual([
      'acknowledged-never-lost',
      'lease-and-read-index',
      'stale-reads',
    ]);
  });
});
