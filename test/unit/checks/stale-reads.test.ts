import { describe, expect, it } from 'vitest';
import { RAFT_VOCABULARY } from '../../../src-main/trace/model/protocol-vocabulary.ts';
import { StalenessLog, describeStaleness } from '../../../src-main/checks/model/staleness.ts';
import { History } from './history.ts';

/** Returns a run in which entries 1, 2 and 3 set x to a, b and c. */
function written(): History {
  const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2');
  return run.write('n1', ['n2'], 'c1/1 put x a', 'c1/2 put x b').write('n1', ['n2'], 'c1/3 put x c');
}

const read = (run: History, index: number, value: string | null, key = 'x'): History =>
  run
    .invoke('c2/1', 'get', key, { stale: true })
    .complete('c2/1', index, { read: 'stale', value, node: 'n3' });

describe('Stale reads', () => {
  it('hold however old the state is, if there was such a state', () => {
    for (const [index, value] of [
      [0, null],
      [1, 'a'],
      [2, 'b'],
      [3, 'c'],
    ] as const)
      expect(read(written(), index, value).judge().of('stale-reads')).toMatchObject({
        verdict: 'holds',
        checked: 1,
      });
  });

  it('are broken by a value that nobody ever wrote, and by one of another entry', () => {
    const finding = read(written(), 2, 'z').judge().finding('stale-reads');
    expect(finding.text).toBe(
      'stale read c2/1 of x at n3 returned "z" at entry 2, where the committed sequence has "b" (Raft §5.4.3).',
    );
    expect(finding.events).toHaveLength(2);
    expect(read(written(), 1, 'c').judge().broken).toEqual(['stale-reads']);
    expect(read(written(), 3, 'c', 'y').judge().broken).toEqual(['stale-reads']);
  });

  it('are measured by how long and by how many entries their answers were behind', () => {
    const run = written();
    const committedNs = run.events.findLast(({ kind }) => kind === 'commit')?.atNs ?? 0;
    run.wait(5).record('n3', { kind: 'answer', operation: 'c2/1', outcome: 'ok', index: 2, read: 'stale' });
    run.record('n1', { kind: 'answer', operation: 'c2/2', outcome: 'ok', index: 3, read: 'stale' });
    const behindMs = ((run.events.at(-2)?.atNs ?? 0) - committedNs) / 1e6;
    expect(behindMs).toBeGreaterThan(4);
    expect(run.judge().staleness).toEqual({
      answers: 2,
      medianMs: 0,
      worstMs: behindMs,
      medianEntries: 0,
      worstEntries: 1,
    });
    expect(written().judge().staleness).toBeNull();
  });

  it('are told in a sentence, however many there were', () => {
    const log = new StalenessLog();
    log.add(3e6, 1);
    const text = () => log.staleness && describeStaleness(log.staleness, RAFT_VOCABULARY);
    expect(text()).toBe('The only answer was 3.0 ms and 1 entry behind the newest commit.');
    for (let at = 0; at < 200_000; at++) log.add(at * 1e3, at);
    expect(log.staleness).toMatchObject({ answers: 200_001, worstMs: 199.999, worstEntries: 199_999 });
    expect(log.staleness?.medianEntries).toBeCloseTo(100_000, -2);
    expect(text()).toMatch(
      /^Half of 200001 answers were at most 100\.0 ms and \d+ entries behind .*, the worst/,
    );
  });
});
