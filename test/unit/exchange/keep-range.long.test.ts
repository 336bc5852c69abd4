import { statSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import type { TimeInterval } from '../../../src-main/trace/model/time-intervals.ts';
import type { TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
let run: string;
let copy: string;
let durationNs: number;
let range: TimeInterval;
beforeAll(async () => {
  run = folder.file('qlab');
  await writeSimulatedTrace(generateMixedSchedule(7), run, sampleHeader());
  ({ durationNs } = withTrace(run, (trace) => trace.query('info', {})));
  range = { fromNs: Math.round(durationNs * 0.4), toNs: Math.round(durationNs * 0.5) };
  copy = await folder.copied(run, { range });
});
afterAll(() => folder.remove());

const listDiscarded = (file: string): TimeInterval[] =>
  withTrace(file, (trace) => trace.query('info', {}).forgotten);

describe('a copy of one time range', () => {
  it('is smaller, and marks the rest of the run as discarded', () => {
    expect(statSync(copy).size).toBeLessThan(statSync(run).size / 2);
    expect(listDiscarded(copy)).toEqual([
      { fromNs: 0, toNs: range.fromNs },
      { fromNs: range.toNs, toNs: durationNs },
    ]);
  });

  it('has the same details within the range, and the same overview of the whole run', () => {
    const ask = (trace: TraceHandle): unknown[] => [
      ...[range.fromNs, range.toNs - 1, durationNs].map((atNs) => trace.query('stateAt', { atNs })),
      trace.query('events', { ...range, limit: 5_000 }),
      trace.query('messages', { ...range, limit: 5_000, heartbeats: true }),
      trace.query('operations', { ...range, limit: 5_000 }),
      // The wait of a failover needs its operations.
      trace.query('elections', {}).elections.map(({ downtimeMs: _, ...row }) => row),
      ...(['leaderless', 'faults', 'totals'] as const).map((name) => trace.query(name, {})),
    ];
    expect(withTrace(copy, ask)).toEqual(withTrace(run, ask));
  });

  it('measures its clients in the range', () => {
    const { window, writes } = withTrace(copy, (trace) => trace.query('clientMeasures', {}));
    expect(window).toMatchObject({ ...range, opening: 'kept' });
    expect(writes).toEqual(
      withTrace(run, (trace) => trace.query('clientMeasures', { ranges: [range] }).writes),
    );
  });

  it('has only unknown verdicts', async () => {
    const { rules, linearizability } = await checkTrace(copy);
    expect(new Set([linearizability, ...rules].map(({ verdict }) => verdict))).toEqual(new Set(['unknown']));
  });

  it('can be redacted and compressed', async () => {
    const file = await folder.unpacked(await folder.copied(run, { range, redact: true, compressed: true }));
    expect(listDiscarded(file)).toEqual(listDiscarded(copy));
    expect(withTrace(file, (trace) => trace.query('info', {}).title)).toBe('Redacted trace');
  });

  it('can be narrowed again, but not redacted afterwards', async () => {
    const fromNs = range.fromNs + 1e6;
    expect(listDiscarded(await folder.copied(copy, { range: { fromNs, toNs: durationNs } }))).toEqual([
      { fromNs: 0, toNs: fromNs },
      { fromNs: range.toNs, toNs: durationNs },
    ]);
    await expect(folder.copied(copy, { redact: true })).rejects.toThrow('contains only time windows');
  });

  it('discards nothing if the range covers the run, and is refused if the range misses it', async () => {
    expect(listDiscarded(await folder.copied(run, { range: { fromNs: 0, toNs: Infinity } }))).toEqual([]);
    await expect(folder.copied(run, { range: { fromNs: durationNs, toNs: Infinity } })).rejects.toThrow(
      'contains no part of the run',
    );
  });
});
