/** Scrolls the Timeline's table through a trace in which thousands of events have the same timestamp. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import {
  getPositionAt,
  RAFT_VOCABULARY,
  type EventFilter,
  type TableName,
} from '../../../../src-main/api/index.ts';
import { openTrace, type TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { useRowWindow } from '../../../../src-renderer/features/timeline/table/row-window.ts';
import { toTableRow } from '../../../../src-renderer/features/timeline/table/table-rows.ts';
import { MS, replicate, sampleHeader, SampleRun } from '../../trace/sample-run.ts';

const ALL = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 50_000 };
const folder = mkdtempSync(join(tmpdir(), 'table-'));
let trace: TraceHandle;
beforeAll(async () => {
  const run = new SampleRun(folder);
  for (let index = 1; index <= 20; index++) replicate(run.at(index * 4), 'n1', ['n2'], 1, index);
  for (let at = 0; at < 5_200; at++)
    run.at(100).message(`n${1 + (at % 2)}`, 'n3', 'RequestVote', 2, {}, { lost: true });
  for (let index = 21; index <= 40; index++) replicate(run.at(index * 5), 'n1', ['n2'], 1, index);
  run.close();
  const file = join(folder, 'run.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', null);
  trace = openTrace(file);
});
afterAll(() => {
  trace.close();
  rmSync(folder, { recursive: true });
});
afterEach(() => vi.restoreAllMocks());

function createWindow(table: TableName, limit: number, filter: EventFilter = {}) {
  return effectScope().run(() =>
    useRowWindow((start, isBackward) => {
      const { items, next } = trace.query('tablePage', {
        table,
        start,
        isBackward,
        limit,
        filter,
        heartbeats: true,
      });
      return Promise.resolve({ rows: items.map((item) => toTableRow(item, RAFT_VOCABULARY)), next });
    }),
  )!;
}

/** Opens in the middle, scrolls to the end, and returns the ids that appear on the way back to the start. */
async function scrollThrough({ loaded, open, extend }: ReturnType<typeof createWindow>): Promise<string[]> {
  await open(getPositionAt(100 * MS));
  const passes: string[][] = [];
  for (const end of ['later', 'earlier'] as const) {
    const seen = new Set<string>();
    for (let pages = 0; ; await extend(end)) {
      expect(++pages).toBeLessThan(100);
      const ids = loaded.value!.rows.map(({ id }) => id);
      expect(new Set(ids).size).toBe(ids.length);
      expect(ids.length).toBeLessThanOrEqual(600);
      for (const id of end === 'later' ? ids : ids.reverse()) seen.add(id);
      if (loaded.value![end] === null) break;
    }
    passes.push([...seen]);
  }
  const [down, all] = [passes[0]!, passes[1]!.reverse()];
  expect(down).toEqual(all.slice(-down.length));
  return all;
}

it.each<EventFilter>([{}, { types: ['commit', 'AppendEntries'], nodes: ['n1'] }, { text: 'commit' }])(
  'shows every event that matches %j once and in order, even if each search times out',
  async (filter) => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0);
    const expected = trace.query('events', { ...ALL, filter }).events.map(({ id }) => id);
    expect(expected.length).toBeGreaterThan(30);
    now.mockImplementation(() => now.mock.calls.length * 5_000);
    expect(await scrollThrough(createWindow('events', 160, filter))).toEqual(expected);
  },
);

it('shows every message and operation', async () => {
  const messages = trace.query('messages', { ...ALL, heartbeats: true }).rows.map(({ id }) => id);
  expect((await scrollThrough(createWindow('messages', 150))).sort()).toEqual(messages.sort());
  const operations = trace.query('operations', ALL).operations.map(({ id }) => id);
  expect(operations).toHaveLength(40);
  expect(await scrollThrough(createWindow('operations', 7))).toEqual(operations);
});

it('opens at one event among those with the same timestamp, and discards an earlier read', async () => {
  const { loaded, open, covers } = createWindow('events', 150);
  await Promise.all([open(getPositionAt(0)), open([100 * MS, 'n2', 1, 1_500])]);
  expect(loaded.value?.rows[150]?.id).toBe('n2/1/1500');
  expect(covers(getPositionAt(100 * MS))).toBe(false);
});
