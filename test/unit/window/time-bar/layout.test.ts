/** Tests the marks and the throughput line of the time bar. */
import { describe, expect, it } from 'vitest';
import { chooseMark, groupMarks, type TimeMark } from '../../../../src-renderer/features/time-bar/marks.ts';
import { toThroughputLine } from '../../../../src-renderer/features/time-bar/throughput.ts';
import { drawTimeBar, findCoveredPeriod } from '../../../../src-renderer/features/time-bar/draw-time-bar.ts';
import { recordedCanvas } from '../timeline/recorded-canvas.ts';

const mark = (kind: TimeMark['kind'], atNs: number, number?: number): TimeMark => ({
  kind,
  atNs,
  text: '',
  go: () => undefined,
  ...(number && { number }),
});

describe('marks', () => {
  const marks = [
    mark('incident', 10, 1),
    mark('bookmark', 100),
    mark('incident', 105, 2),
    mark('incident', 110, 3),
  ];

  it('merge where they would overlap, and a violation stays visible', () => {
    const describeGroups = (all: TimeMark[]) =>
      groupMarks(all, 1).map(({ kind, label }) => `${kind} ${label}`);
    expect(describeGroups(marks)).toEqual(['incident 1', 'incident 2–3']);
    expect(describeGroups([...marks, mark('violation', 112)])).toEqual(['incident 1', 'violation 2–3 !']);
  });

  it('never overlap and are never dropped, however many there are', () => {
    const many = Array.from({ length: 200 }, (_, at) => mark('incident', at ** 1.3, at + 1));
    const groups = groupMarks(many, 1);
    expect(groups.flatMap((group) => group.marks)).toEqual(many);
    for (const [at, { x, widthPx }] of groups.slice(1).entries())
      expect(x - widthPx / 2).toBeGreaterThan(groups[at]!.x + groups[at]!.widthPx / 2);
  });

  it('of one group are visited in turn by repeated clicks', () => {
    const group = groupMarks(marks, 1)[1]!;
    expect([0, 100, 105, 110].map((atNs) => chooseMark(group, atNs)?.atNs)).toEqual([100, 105, 110, 100]);
  });
});

describe('the throughput line', () => {
  it('shows neither the incomplete last bucket nor discarded time as a drop', () => {
    const buckets = [10, 30, 0, 0, 20, 20, 1, 0].map((acknowledged, at) => ({
      fromNs: at * 1e9,
      toNs: (at + 1) * 1e9,
      acknowledged,
    }));
    const line = toThroughputLine(buckets, 2e9, 6.1e9, [{ fromNs: 2e9, toNs: 4e9 }]);
    expect(line.map(({ perSecond }) => perSecond)).toEqual([20, null, 20]);
  });
});

it('names a leader once in each term', () => {
  const { context, drawn } = recordedCanvas();
  const band = ['n3', 'n3', 'n1', 'n3'].map((node, at) => ({
    kind: 'leader' as const,
    node,
    term: Math.max(at, 1),
    fromNs: at,
    toNs: at + 1,
  }));
  const palette = { term: () => ({ solid: {} }), sans: String, mono: String } as never;
  drawTimeBar(context, 800, { endNs: 4, band, incidents: [], throughput: [], ticks: [], palette });
  expect(drawn.filter(({ call }) => call === 'fillText').map(({ args }) => args[0])).toEqual([
    'n3',
    'n1',
    'n3',
  ]);
});

it.each([
  [116, 146],
  [50, 110],
  [400, 110],
])('with the handle at %i px, writes the name of the leader at %i px', (cursorNs, x) => {
  const { context, drawn } = recordedCanvas();
  const band = [{ kind: 'leader' as const, node: 'n1', term: 2, fromNs: 100, toNs: Infinity }];
  const palette = { term: () => ({ solid: {} }), sans: String, mono: String } as never;
  const covered = findCoveredPeriod(band, cursorNs, 1);
  drawTimeBar(context, 800, { endNs: 800, band, covered, incidents: [], throughput: [], ticks: [], palette });
  expect(drawn.find(({ call }) => call === 'fillText')?.args[1]).toBe(x);
});
