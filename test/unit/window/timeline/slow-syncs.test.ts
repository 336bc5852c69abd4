/** Tests slow syncs from the query to the drawn spans. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { SlowSync, TraceQueryFunction } from '../../../../src-main/api/index.ts';
import { createTimeAxis } from '../../../../src-main/explain/drawing/axis.ts';
import { createPalette } from '../../../../src-main/explain/drawing/palette.ts';
import {
  chooseSyncRanges,
  drawSlowSyncs,
  layoutSlowSyncs,
  loadSlowSyncs,
} from '../../../../src-main/explain/timeline/faults/slow-syncs.ts';
import { layoutLaneMarkers } from '../../../../src-main/explain/timeline/lane-marks.ts';
import { layoutTimeline } from '../../../../src-main/explain/timeline/layout.ts';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import { FULL_COVERAGE } from '../../../../src-main/trace/model/coverage/coverage.ts';
import { TraceConnection } from '../../../../src-main/trace/reader/connection.ts';
import { querySlowSyncs } from '../../../../src-main/trace/reader/queries/timeline/slow-syncs.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { createFaultAction, MS, plainSchedule, writer } from '../../simulation/plain-schedule.ts';
import { sampleHeader } from '../../trace/sample-run.ts';
import { colour } from '../plain-colours.ts';
import { recordedCanvas } from './recorded-canvas.ts';
import { laneMark } from './timeline-rows.ts';

const folder = new ExchangeFolder();
const END_NS = 3_000 * MS;
let trace: TraceConnection;

beforeAll(async () => {
  const file = folder.file('qlab');
  const slowDisk = {
    type: 'slow-disk',
    node: 'n2',
    write: { kind: 'uniform', minMs: 199, maxMs: 201 },
  } as const;
  const schedule = plainSchedule({
    clients: [writer('c1', 80, 30)],
    actions: [createFaultAction(1_000 * MS, slowDisk, 1_000 * MS)],
    untilMs: END_NS / MS,
  });
  await writeSimulatedTrace(schedule, file, sampleHeader());
  trace = new TraceConnection(file);
});
afterAll(() => {
  trace.close();
  folder.remove();
});

const until = (toNs: number) => [{ fromNs: 0, toNs }];
const askInPagesOf = (syncsMax: number): TraceQueryFunction =>
  (async (_, params) => querySlowSyncs(trace, params, syncsMax)) as TraceQueryFunction;

it('finds the syncs of a slow disk, each with its duration, and no others', async () => {
  const { syncs } = await loadSlowSyncs(askInPagesOf(1e6), until(END_NS));
  expect(syncs.length).toBeGreaterThanOrEqual(4);
  for (const { node, fromNs, toNs, longestNs } of syncs) {
    expect(node).toBe('n2');
    expect(fromNs).toBeGreaterThanOrEqual(1_000 * MS);
    expect(fromNs).toBeLessThanOrEqual(2_000 * MS);
    expect(toNs - fromNs).toBe(longestNs);
    expect((toNs - fromNs) / MS).toBeCloseTo(200, -1);
  }
});

it('searches a range with very many events only during its disk faults, and finds their syncs', async () => {
  const faults = [
    { type: 'kill', parameters: {}, fromNs: 0, toNs: null },
    {
      type: 'slow-disk',
      parameters: { write: { kind: 'fixed', ms: 200 } },
      fromNs: 1_000 * MS,
      toNs: 2_000 * MS,
    },
  ];
  const info = { events: 1e6, durationNs: 10 * END_NS, coverage: FULL_COVERAGE };
  const ranges = chooseSyncRanges(until(info.durationNs)[0], faults, info);
  expect(ranges).toEqual([{ fromNs: 1_000 * MS, toNs: 2_400 * MS }]);
  expect(chooseSyncRanges(until(END_NS)[0], faults, info)).toEqual(until(END_NS));
  const ask = askInPagesOf(1e6);
  expect((await loadSlowSyncs(ask, ranges)).syncs).toEqual((await loadSlowSyncs(ask, until(END_NS))).syncs);
});

it('finds the same syncs in small pages, and while a run grows', async () => {
  const { syncs } = await loadSlowSyncs(askInPagesOf(1e6), until(END_NS));
  const ask = askInPagesOf(3);
  expect((await loadSlowSyncs(ask, until(END_NS))).syncs).toEqual(syncs);
  const half = await loadSlowSyncs(ask, until(1_500 * MS));
  expect(half.syncs.length).toBeLessThan(syncs.length);
  const all = await loadSlowSyncs(ask, until(END_NS), half);
  expect(all.syncs).toEqual(syncs);
  expect((await loadSlowSyncs(ask, until(2 * END_NS), all)).syncs).toBe(all.syncs);
});

const palette = createPalette({ colour, term: () => '#305070', curve: () => '#305070', rem: 16 });
const layout = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes: ['n1', 'n2'], faultRows: 1 });

const axis = createTimeAxis({ fromNs: 0, toNs: 1e9 }, layout.plotPx);
const marks = layoutLaneMarkers([laneMark({ atNs: 650 * MS })], layout, axis);

/** Draws syncs of n1, given as their start and duration. One pixel is one millisecond. */
function draw(...timesMs: [number, number][]): { spans: number[][]; labels: unknown[] } {
  const syncs = timesMs.map(([fromMs, tookMs], at): SlowSync => {
    const [fromNs, longestNs] = [fromMs * MS, tookMs * MS];
    return { node: 'n1', id: `n1/1/${at}`, fromNs, toNs: fromNs + longestNs, count: 1, longestNs };
  });
  const spans = layoutSlowSyncs(syncs, layout, axis);
  const { context, drawn } = recordedCanvas();
  drawSlowSyncs(context, spans, marks, layout.plotPx, palette);
  return {
    spans: spans.map(({ x, width }) => [Math.round(x), Math.round(width)]),
    labels: drawn.filter(({ call }) => call === 'fillText').map(({ args }) => args[0]),
  };
}

it('draws a sync across its duration, even if it ends after the view', () => {
  expect(draw([100, 300])).toEqual({ spans: [[100, 300]], labels: ['slow sync, 300 ms'] });
  expect(draw([800, 4_000])).toEqual({ spans: [[800, 202]], labels: ['slow sync, 4.00 s'] });
  expect(draw([100, 25])).toEqual({ spans: [[100, 25]], labels: ['25.0 ms'] });
});

it('writes no duration where a marker would cover it', () => {
  expect(draw([600, 25])).toEqual({ spans: [[600, 25]], labels: [] });
});

it('joins narrow syncs that follow each other, and draws no dots', () => {
  const burst = Array.from({ length: 10 }, (_, at): [number, number] => [100 + 30 * at, at === 4 ? 30 : 29]);
  expect(draw(...burst)).toEqual({ spans: [[100, 299]], labels: ['10 slow syncs, up to 30.0 ms'] });
  expect(draw([100, 2]).spans).toEqual([]);
});
