/** Tests the marks and the throughput line of the time bar. */
import { describe, expect, it } from 'vitest';
import {
  chooseMark,
  findGroupAt,
  groupMarks,
  selectDrawnMarks,
  type TimeMark,
} from '../../../../src-renderer/features/time-bar/marks.ts';
import { toThroughputLine } from '../../../../src-renderer/features/time-bar/throughput.ts';
import { drawTimeBar, findCoveredPeriod } from '../../../../src-renderer/features/time-bar/draw-time-bar.ts';
import { recordedCanvas } from '../timeline/recorded-canvas.ts';

const mark = (kind: TimeMark['kind'], atNs: number): TimeMark => ({
  kind,
  atNs,
  text: '',
  go: () => undefined,
});

describe('marks', () => {
  const marks = [mark('effect', 10), mark('note', 100), mark('effect', 105), mark('effect', 110)];

  it('are drawn for every effect, and neither an effect nor a violation hides a note', () => {
    const all = [...marks, mark('violation', 111), mark('violation', 112), mark('note', 113)];
    expect(selectDrawnMarks(all, 1).map(({ kind, atNs }) => `${kind} ${atNs}`)).toEqual([
      'effect 10',
      'effect 105',
      'effect 110',
      'violation 111',
      'note 100',
    ]);
  });

  it('can all be pointed at, however many there are', () => {
    const many = Array.from({ length: 200 }, (_, at) => mark('effect', at ** 1.3));
    const groups = groupMarks(many, 1);
    for (const one of many) expect(findGroupAt(groups, one.atNs, 1)?.marks).toContain(one);
    expect(findGroupAt(groupMarks(marks, 1), 50, 1)).toBeUndefined();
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
  drawTimeBar(context, 800, { endNs: 4, band, effects: [], throughput: [], ticks: [], palette });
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
  drawTimeBar(context, 800, { endNs: 800, band, covered, effects: [], throughput: [], ticks: [], palette });
  expect(drawn.find(({ call }) => call === 'fillText')?.args[1]).toBe(x);
});
