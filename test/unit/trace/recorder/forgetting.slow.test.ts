import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { QueryResult } from '../../../../src-main/trace/model/queries/queries.ts';
import type { NewFinding } from '../../../../src-main/trace/model/queries/rows.ts';
import type { RetentionPolicy } from '../../../../src-main/trace/trace-messages.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import type { TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { elect, MS, replicate, sampleHeader, writeSampleRun } from '../sample-run.ts';
import { ThrottledTask } from '../../../../src-main/trace/recorder/throttled-task.ts';

const WINDOWS: RetentionPolicy = {
  beforeMs: 500,
  afterMs: 250,
  newestMs: 1_500,
  windowsMsMax: 2_000,
  spoolPartBytes: 1_000_000,
};
const END_MS = 11_000;
const FOUND_MS = 5_000;
const STEP_MS = 250;

let folder: string;
let whole: TraceHandle;
let windows: TraceHandle;
let finding: NewFinding;

/** Records the sample run followed by 10 s of operations and occasional elections, with a finding at 5 s. */
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'forgetting-'));
  const run = writeSampleRun(folder);
  const file = join(folder, 'windows.qlab');
  const start = () => TraceRecording.start(file, run.spoolFolder, sampleHeader(), { windows: WINDOWS });
  let recording = start();
  const all = TraceRecording.start(join(folder, 'whole.qlab'), run.spoolFolder, sampleHeader());
  const leaders = ['n2', 'n3'] as const;
  let term = 3;
  let index = 9;
  for (let ms = 1_000; ms < END_MS; ms += STEP_MS) {
    if (ms % 2_000 === 0) {
      const [leader, voter] = [leaders[term % 2] ?? 'n2', leaders[(term + 1) % 2] ?? 'n3'];
      run.at(ms - 20).record(voter, { kind: 'role', from: 'leader', to: 'follower', term, reason: 'over' });
      elect(run.at(ms - 10), leader, voter, term + 1, term);
      term++;
    }
    const leader = leaders[(term + 1) % 2] ?? 'n2';
    const others = ['n1', 'n2', 'n3'].filter((node) => node !== leader);
    for (let at = ms; at < ms + STEP_MS; at += 5) replicate(run.at(at), leader, others, term, index++);
    all.round(true);
    // On a slow machine, a correction can be postponed until its events are about to be discarded.
    const due = vi.spyOn(ThrottledTask.prototype, 'due', 'get').mockReturnValue(ms < 6_000 || ms >= 8_000);
    recording.round(true);
    due.mockRestore();
    if (ms === FOUND_MS) {
      const events = [run.record('n1', { kind: 'node-stopped', reason: 'shown' })];
      finding = { rule: 'monotonic', atNs: run.nowNs, event: events[0] ?? '', text: 'broken', events };
      recording.note([finding]);
    }
    if (ms === 8_500) {
      // A new recorder takes over.
      recording.abandon();
      recording = start();
    }
  }
  run.close();
  await recording.close('complete', 'over');
  await all.close('complete', 'over');
  windows = openTrace(file);
  whole = openTrace(join(folder, 'whole.qlab'));
});
afterAll(() => {
  whole.close();
  windows.close();
  rmSync(folder, { recursive: true });
});

type Buckets = QueryResult<'density'>['buckets'];

function eventsIn(trace: TraceHandle, fromMs: number, toMs: number): string[] {
  const window = { fromNs: fromMs * MS, toNs: toMs * MS };
  return trace.query('events', { ...window, limit: 100_000 }).events.map(({ id }) => id);
}

describe('a trace that retains only time windows', () => {
  it('keeps all events around a finding and in the most recent time range', () => {
    const [fromMs, toMs] = [finding.atNs / MS - WINDOWS.beforeMs, finding.atNs / MS + WINDOWS.afterMs];
    for (const [from, to] of [
      [fromMs, toMs],
      [END_MS - WINDOWS.newestMs, END_MS],
    ] as const) {
      const events = eventsIn(whole, from, to);
      expect(events.length).toBeGreaterThan(1_000);
      expect(eventsIn(windows, from, to)).toEqual(events);
      const states = (trace: TraceHandle) =>
        [from, (from + to) / 2, to - 1].map((ms) => trace.query('stateAt', { atNs: ms * MS }));
      expect(states(windows)).toEqual(states(whole));
      const logs = (trace: TraceHandle) => trace.query('logs', { atNs: from * MS, count: 20 });
      expect(logs(windows)).toEqual(logs(whole));
    }
  });

  it('discards the rest, records the discarded ranges, and is smaller', () => {
    const { forgotten } = windows.query('info', {});
    expect(forgotten).toHaveLength(2);
    expect(forgotten[0]?.fromNs).toBe(0);
    for (const { fromNs, toNs } of forgotten) {
      const left = windows.query('events', { fromNs, toNs, limit: 1_000 });
      expect(left.total).toBeLessThan(100);
      expect(left.events.filter(({ event }) => event.kind === 'append')).toEqual([]);
      const { rows } = windows.query('messages', { fromNs, toNs, limit: 10, heartbeats: true });
      // One undelivered message is kept, because it could still have been delivered later. No delivered
      // message remains.
      expect(rows.filter(({ deliveredNs }) => deliveredNs !== null)).toEqual([]);
    }
    expect(whole.query('info', {}).forgotten).toEqual([]);
    expect(statSync(windows.file).size).toBeLessThan(statSync(whole.file).size / 2);
  });

  it('keeps the summary of the whole run: elections, lanes, faults, counts and densities', () => {
    const all = { fromNs: 0, toNs: END_MS * MS };
    const course = (trace: TraceHandle) => ({
      // The waits of clients come from the operations, which are discarded.
      elections: trace.query('elections', {}).elections.map(({ downtimeMs: _wait, ...row }) => row),
      leaderless: trace.query('leaderless', {}),
      lanes: trace.query('lanes', all),
      faults: trace.query('faults', {}),
      totals: { ...trace.query('totals', {}), findings: [] },
      traffic: trace.query('traffic', { ...all, buckets: 11, limit: 0, heartbeats: true }).haze,
      commits: trace.query('commits', { ...all, buckets: 11 }),
      operations: trace
        .query('operationBuckets', { ...all, buckets: 11 })
        .buckets.map(({ p50Ms: _p50, p99Ms: _p99, ...counts }) => counts),
    });
    expect(course(windows)).toEqual(course(whole));
    const density = (trace: TraceHandle): Buckets => trace.query('density', { ...all, buckets: 11 }).buckets;
    expect(density(windows)).toEqual(density(whole));
  });

  it('discards nothing that the checks have not processed yet', async () => {
    const slow = mkdtempSync(join(folder, 'slow-'));
    const run = writeSampleRun(slow);
    const file = join(slow, 'slow.qlab');
    const recording = TraceRecording.start(file, run.spoolFolder, sampleHeader(), { windows: WINDOWS });
    const live = openTrace(file);
    const forgottenToNs = (): number => live.query('info', {}).forgotten.at(-1)?.toNs ?? 0;
    const seenNs = 6_000 * MS;
    recording.checkedNs = seenNs;
    let index = 9;
    for (let ms = 1_000; ms < END_MS; ms += 5) {
      replicate(run.at(ms), 'n2', ['n1', 'n3'], 3, index++);
      if (ms % STEP_MS === 0) recording.round(true);
    }
    expect(forgottenToNs()).toBeGreaterThan(0);
    expect(forgottenToNs()).toBeLessThanOrEqual(seenNs - WINDOWS.newestMs * MS);
    recording.checkedNs = Infinity;
    recording.round(true);
    expect(forgottenToNs()).toBeGreaterThan(seenNs);
    live.close();
    run.close();
    await recording.close('complete', 'over');
  });
});
