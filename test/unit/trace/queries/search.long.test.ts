/** Tests searching a trace that is too long to scan in one query. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { generateLongSchedule, runLongSchedule } from '../../../../src-main/simulation/long-run.ts';
import { SimulatedEventSpoolWriter } from '../../../../src-main/bench/simulated-spools.ts';
import type { QueryResult } from '../../../../src-main/trace/model/queries/queries.ts';
import type { EventDetail } from '../../../../src-main/trace/model/queries/rows.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import type { TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { sampleHeader } from '../sample-run.ts';

const EVENTS = 20_000;
const ALL = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
const filter = { text: 'commit' };

let folder: string;
let trace: TraceHandle;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'search-'));
  const spoolFolder = join(folder, 'spool');
  mkdirSync(spoolFolder);
  const spools = new SimulatedEventSpoolWriter(spoolFolder);
  runLongSchedule(generateLongSchedule(5, EVENTS), EVENTS, (event) => spools.take(event));
  spools.close();
  const file = join(folder, 'run.qlab');
  const header = sampleHeader(['n1', 'n2', 'n3', 'n4', 'n5']);
  await TraceRecording.make(file, spoolFolder, header).close('complete', null);
  trace = openTrace(file);
});
afterAll(() => {
  trace.close();
  rmSync(folder, { recursive: true });
});
afterEach(() => vi.restoreAllMocks());

/**
 * Mocks the clock. With a step of 0, a search takes no time. With 5,000 ms, it times out after each time
 * range that it scans.
 */
function clock(stepMs: 0 | 5_000): void {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += stepMs));
}

describe('a text search that runs out of time', () => {
  it.each([false, true])(
    'returns where to resume, and eventually gives the same result (newest first: %s)',
    (newestFirst) => {
      clock(0);
      const whole = trace.query('events', { ...ALL, limit: 50_000, filter, newestFirst });
      expect(whole.goOnNs).toBeUndefined();
      expect(whole.total).toBeGreaterThan(100);
      clock(5_000);
      const events: EventDetail[] = [];
      const window = { ...ALL };
      let parts = 0;
      for (let goOnNs: number | undefined = 0; goOnNs !== undefined; parts++) {
        const part = trace.query('events', { ...window, limit: 50_000, filter, newestFirst });
        expect(part.total).toBe(part.events.length);
        events.push(...part.events);
        goOnNs = part.goOnNs;
        if (goOnNs !== undefined) window[newestFirst ? 'toNs' : 'fromNs'] = goOnNs;
      }
      expect(parts).toBeGreaterThan(2);
      expect(events.map(({ id }) => id)).toEqual(whole.events.map(({ id }) => id));
    },
  );

  it.each(['next', 'previous'] as const)('resumes a step from where it stopped: %s', (direction) => {
    clock(0);
    // Search for an operation at the far end of the trace. Only its own events contain its id.
    const { operations } = trace.query('operations', { ...ALL, limit: 5_000 });
    const text = `"${operations.at(direction === 'next' ? -1 : 0)?.id}"`;
    const step = (atNs: number): QueryResult<'step'> =>
      trace.query('step', { atNs, direction, kind: 'event', filter: { text } });
    let atNs = direction === 'next' ? 0 : trace.query('info', {}).durationNs + 1;
    const expected = step(atNs);
    expect(expected).toHaveProperty('id');
    clock(5_000);
    let answer = step(atNs);
    expect(answer).toHaveProperty('goOnNs');
    while (answer !== null && 'goOnNs' in answer) {
      expect(answer.goOnNs > atNs).toBe(direction === 'next');
      atNs = answer.goOnNs;
      answer = step(atNs);
    }
    expect(answer).toEqual(expected);
  });
});

describe('a message filter over a long time range', () => {
  it('returns the messages sent before the point where the search stopped', () => {
    const asked = { ...ALL, toNs: trace.query('info', {}).durationNs + 1, limit: 50_000, heartbeats: true };
    clock(0);
    const whole = trace.query('messages', { ...asked, filter: { text: 'n3' } });
    expect(whole.goOnNs).toBeUndefined();
    clock(5_000);
    const part = trace.query('messages', { ...asked, filter: { text: 'n3' } });
    const { goOnNs = 0 } = part;
    expect(goOnNs).toBeGreaterThan(0);
    const before = whole.rows.filter(({ sentNs }) => sentNs < goOnNs);
    expect(before.length).toBeLessThan(whole.total);
    expect(new Set(part.rows.map(({ id }) => id))).toEqual(new Set(before.map(({ id }) => id)));
    expect(part.all).toBe(whole.all);
  });
});
