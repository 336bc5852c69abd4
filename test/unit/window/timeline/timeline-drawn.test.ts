/**
 * Tests the shapes and colours that the Timeline draws on its canvas, which cannot be checked through its
 * data structures.
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import type {
  FaultRow,
  LaneSegment,
  LeaderlessPeriodRow,
  MessageRow,
  OperationBucket,
} from '../../../../src-main/api/index.ts';
import { createTimeAxis } from '../../../../src-main/explain/drawing/axis.ts';
import { createPalette } from '../../../../src-main/explain/drawing/palette.ts';
import type { ColourName } from '../../../../src-main/explain/drawing/tokens.ts';
import { layOutMessageArrows } from '../../../../src-main/explain/timeline/arrows.ts';
import { chooseFullBarRate } from '../../../../src-main/explain/timeline/clients.ts';
import { drawClientOperationsRow } from '../../../../src-main/explain/timeline/draw-clients.ts';
import {
  drawElections,
  drawQuorumLossPeriods,
} from '../../../../src-main/explain/timeline/draw-elections.ts';
import { drawGutter } from '../../../../src-main/explain/timeline/draw-gutter.ts';
import { drawLaneBars, drawLaneLabels } from '../../../../src-main/explain/timeline/draw-lanes.ts';
import { drawArrows } from '../../../../src-main/explain/timeline/draw-messages.ts';
import { drawCursor } from '../../../../src-main/explain/timeline/draw-overlay.ts';
import { drawRuler } from '../../../../src-main/explain/timeline/draw-ruler.ts';
import { backdateStalls } from '../../../../src-main/trace/reader/queries/faults.ts';
import { drawFaultShading, drawFaults } from '../../../../src-main/explain/timeline/draw-spans.ts';
import type { PositionedLabel } from '../../../../src-main/explain/timeline/draw-spans.ts';
import { drawLogActivity } from '../../../../src-main/explain/timeline/draw-log-activity.ts';
import { arrangeFaultBars } from '../../../../src-main/explain/timeline/faults/fault-rows.ts';
import { hitTest } from '../../../../src-main/explain/timeline/hit-test.ts';
import { SPAN_BAR_HEIGHT_PX, layoutTimeline } from '../../../../src-main/explain/timeline/layout.ts';
import type { TimelineDrawing } from '../../../../src-main/explain/timeline/paint.ts';
import { layoutLaneSegments } from '../../../../src-main/explain/timeline/segments.ts';
import { createPlotGestures } from '../../../../src-renderer/features/timeline/pointer-actions.ts';
import type { TimelineDependencies } from '../../../../src-renderer/features/timeline/scope.ts';
import { colour } from '../plain-colours.ts';
import { recordedCanvas } from './recorded-canvas.ts';
import type { DrawnCall } from './recorded-canvas.ts';
import { election, fault, message, segment } from './timeline-rows.ts';

const palette = createPalette({ colour, term: () => '#305070', curve: () => '#305070', rem: 16 });
const layout = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes: ['n1', 'n2', 'n3'], faultRows: 1 });
/** One pixel is one millisecond. */
const axis = createTimeAxis({ fromNs: 0, toNs: 1e9 }, layout.plotPx);
const [lane] = layout.lanes;
if (!lane) throw new Error('the layout has no lane');

afterEach(() => vi.unstubAllGlobals());

function drawnLane(given: Partial<LaneSegment>): DrawnCall[] {
  const { context, drawn } = recordedCanvas();
  const rects = layoutLaneSegments([segment({ fromNs: 2e8, toNs: 6e8, ...given })], layout, axis, 1e9);
  drawLaneBars(context, rects, palette);
  drawLaneLabels(context, rects, palette);
  return drawn;
}

it('draws equal rates equally high on a shared scale, whatever the bursts and the bucket widths', () => {
  const toBuckets = (widthNs: number, counts: number[]) =>
    counts.map(
      (acknowledged, at) =>
        ({ fromNs: at * widthNs, toNs: (at + 1) * widthNs, acknowledged }) as OperationBucket,
    );
  const runs = [toBuckets(1e8, [2, 2, 0, 0, 60, 2]), toBuckets(2e8, [4, 4, 4])];
  const fullBarRate = Math.max(...runs.map(chooseFullBarRate));
  const [withBurst, steady] = runs.map((buckets) => {
    const { context, drawn } = recordedCanvas();
    drawClientOperationsRow(
      context,
      { buckets, silences: [], operations: null, fullBarRate },
      layout,
      axis,
      palette,
    );
    return drawn.filter(({ call }) => call === 'fillRect').map(({ args }) => args[3]);
  });
  expect(steady).toEqual([20, 20, 20]);
  // The burst is cut at the full height, and has a detached tip.
  expect(withBurst).toEqual([20, 20, 30, 2, 20]);
});

describe('the lane of a process', () => {
  it('keeps both ends of a name that is too long for the gutter', () => {
    const nodes = ['consul-consul-server-0', 'consul-consul-server-1', 'n3'];
    const { context, drawn } = recordedCanvas();
    const lanes = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes, faultRows: 1 });
    drawGutter(context, lanes, { nodes: [], clients: '' }, palette);
    const texts = drawn.filter(({ call }) => call === 'fillText').map(({ args }) => args[0]);
    expect(texts).toEqual(expect.arrayContaining(['consul-c…server-0', 'consul-c…server-1', 'n3']));
  });

  it('has a cross, a label and a dotted line instead of a bar if the process is down', () => {
    const drawn = drawnLane({ status: 'killed' });
    expect(drawn.some(({ call }) => call === 'fillRect' || call === 'fill')).toBe(false);
    const [line, cross] = drawn.filter(({ call }) => call === 'stroke');
    expect(line).toMatchObject({ strokeStyle: colour.down, dash: [2, 4] });
    expect(cross).toMatchObject({ strokeStyle: colour.fault, dash: [] });
    expect(drawn.find(({ call }) => call === 'fillText')?.args[0]).toBe('down');
  });

  it('is striped from end to end and outlined if the process is paused', () => {
    const drawn = drawnLane({ status: 'paused' });
    const bars = drawn.filter(({ call, fillStyle }) => call === 'fillRect' && fillStyle === colour.down);
    expect(bars.length).toBeGreaterThan(30);
    expect(bars.every(({ args }) => Number(args[0]) >= 200 && Number(args[0]) < 600)).toBe(true);
    expect(drawn.find(({ call }) => call === 'strokeRect')?.strokeStyle).toBe(colour.down);
  });
});

describe('arrows', () => {
  const strokes = (given: Partial<MessageRow>): DrawnCall[] => {
    const { context, drawn } = recordedCanvas();
    drawArrows(context, layOutMessageArrows([message(given)], layout, axis), palette);
    return drawn.filter(({ call }) => call === 'stroke');
  };

  it.each<[Partial<MessageRow>, ColourName]>([
    [{ type: 'RequestVote' }, 'candidate'],
    [{ type: 'RequestVoteReply' }, 'ok'],
    [{ type: 'TimeoutNow' }, 'leader'],
    [{ type: 'AppendEntries', entries: 2 }, 'follower'],
    [{ type: 'AppendEntries' }, 't3'],
    [{ type: 'InstallSnapshot' }, 'learner'],
    [{ type: 'ReadIndex' }, 'accent'],
  ])('of %o have the colour of their type: %s', (given, name) => {
    expect(strokes(given)[0]?.strokeStyle).toBe(colour[name]);
  });

  it('of rejections are dashed, in the colour of their type', () => {
    expect(strokes({ type: 'RequestVoteReply', granted: false })[0]).toMatchObject({
      strokeStyle: colour.ok,
      dash: [3, 3],
    });
  });
});

describe('the strip under a lane', () => {
  it('is solid where the node’s commit index advanced, pale where only its log grew, and empty elsewhere', () => {
    let pixels: { width: number; data: Uint8ClampedArray } | undefined;
    class Image {
      readonly width: number;
      readonly data: Uint8ClampedArray;
      constructor(data: Uint8ClampedArray, width: number) {
        this.width = width;
        this.data = data;
      }
    }
    class Offscreen {
      getContext = (): object => ({ putImageData: (image: Image) => (pixels = image) });
    }
    vi.stubGlobal('ImageData', Image);
    vi.stubGlobal('OffscreenCanvas', Offscreen);
    const { context, drawn } = recordedCanvas();
    const logs = {
      appended: new Map([['n2', [{ fromNs: 0.8e8, toNs: 2.5e8 }]]]),
      committed: new Map([['n2', [{ fromNs: 1e8, toNs: 3e8 }]]]),
    };
    drawLogActivity(context, logs, layout, axis, palette);
    const drawnIn = (row: number, isMeant: (alpha: number) => boolean): number[] =>
      Array.from({ length: layout.plotPx }, (_, x) => x).filter((x) =>
        isMeant(pixels?.data[4 * (row * pixels.width + x) + 3] ?? 0),
      );
    const isFilled = (alpha: number): boolean => alpha === 255;
    const isPale = (alpha: number): boolean => alpha > 0 && alpha < 200;
    expect([0, 2].map((row) => drawnIn(row, (alpha) => alpha > 0).length)).toEqual([0, 0]);
    const ends = (found: number[]): unknown[] => [found[0], found.at(-1), found.length];
    expect(ends(drawnIn(1, isFilled))).toEqual([100, 299, 200]);
    expect(ends(drawnIn(1, isPale))).toEqual([80, 99, 20]);
    const tops = drawn.filter(({ call }) => call === 'drawImage').map(({ args }) => args[6]);
    expect(tops).toEqual(layout.lanes.map(({ stripPx }) => stripPx - 1));
  });
});

describe('a fault', () => {
  const cut: FaultRow = fault({ type: 'pause', targets: ['n1'], fromNs: 2e8, toNs: 7e8 });

  it('is a labelled band above the lanes that spans its duration', () => {
    const { context, drawn } = recordedCanvas();
    drawFaults(context, arrangeFaultBars([cut], []), layout, axis, Infinity, palette);
    const [band] = drawn.filter(({ call }) => call === 'fillRect');
    expect(band).toMatchObject({
      fillStyle: colour.fault,
      args: [200, layout.faultsPx, 500, SPAN_BAR_HEIGHT_PX],
    });
    expect(band?.globalAlpha).toBeLessThan(0.5);
    expect(String(drawn.find(({ call }) => call === 'fillText')?.args[0])).toMatch(/n1/);
  });

  it('ends with the run if it was never healed', () => {
    const { context, drawn } = recordedCanvas();
    drawFaults(context, arrangeFaultBars([{ ...cut, toNs: null }], []), layout, axis, 6e8, palette);
    expect(drawn.find(({ call }) => call === 'fillRect')?.args[2]).toBe(400);
  });

  it('starts earlier only if it is the inferred stall that began a leaderless period', () => {
    const stall = { ...cut, parameters: { inferred: true } };
    const period = { leader: 'n1', fromNs: 1e8, toNs: 3e8, endedBy: null, election: 2 };
    const start = (faults: FaultRow[], changes = {}) =>
      backdateStalls(faults, [{ ...period, ...changes }])[0]?.fromNs;
    expect(start([stall])).toBe(1e8);
    expect(start([cut])).toBe(2e8);
    expect(start([stall], { leader: 'n2' })).toBe(2e8);
    expect(start([stall], { toNs: 1.5e8 })).toBe(2e8);
    expect(start([stall, fault({ type: 'crash', targets: ['n2'], fromNs: 1e8 })])).toBe(2e8);
  });

  function drawTitles(faults: FaultRow[]): unknown[] {
    const { context, drawn } = recordedCanvas();
    drawFaults(context, arrangeFaultBars(faults, []), layout, axis, Infinity, palette);
    return drawn.filter(({ call }) => call === 'fillText').map(({ args }) => args[0]);
  }
  const onEach = (given: Partial<FaultRow>, stepNs = 0): FaultRow[] =>
    ['n1', 'n2', 'n3'].map((node, at) =>
      fault({ ...given, id: `f${node}`, targets: [node], toNs: (given.toNs ?? 0) + at * stepNs }),
    );

  it('is one bar that names all its nodes, if it hit them together', () => {
    const faults = onEach({ type: 'power-loss', fromNs: 5e8, toNs: 5e8 + 1e5 });
    expect(drawTitles(faults)).toEqual(['power loss n1, n2, n3']);
    expect(arrangeFaultBars(faults, []).map(({ parts }) => parts)).toEqual([faults]);
  });

  it('keeps a bar for each node if they end at different times, and names all that share the last row', () => {
    const kills = onEach({ fromNs: 5e8, toNs: 6e8 }, 1e8);
    expect(drawTitles(kills)).toEqual(['kill n1', 'kill n2', 'kill n3']);
    const long = onEach({ type: 'pause', toNs: 8e8 }, 1e8);
    expect(drawTitles([...long, ...kills]).at(-1)).toBe('kill n1, n2, n3');
  });

  it('has its title beside it if it is too narrow, even at the end of the run', () => {
    expect(drawTitles([{ ...cut, toNs: 2.6e8, type: 'lying-disk' }])).toEqual(['lying disk n1']);
    expect(drawTitles([{ ...cut, fromNs: 9.9e8, toNs: null }])).toEqual(['pause n1']);
  });

  it('tints the whole lane of an isolated node, and no other', () => {
    const isolated = { ...cut, type: 'partition', targets: ['n1>n2', 'n2>n1', 'n1>n3', 'n3>n1'] };
    const { context, drawn } = recordedCanvas();
    drawFaultShading(context, arrangeFaultBars([isolated], []), layout, axis, 1e9, palette);
    expect(drawn.map(({ args }) => args)).toEqual([[200, lane.topPx + 1, 500, lane.pitchPx - 2]]);
  });

  it('tints only the lane of its node', () => {
    const { context, drawn } = recordedCanvas();
    expect(drawFaultShading(context, arrangeFaultBars([cut], []), layout, axis, 1e9, palette)).toBe(1);
    expect(drawn.find(({ call }) => call === 'fillRect')).toMatchObject({
      fillStyle: colour.fault,
      args: [200, lane.topPx + 1, 500, lane.pitchPx - 2],
    });
  });
});

describe('a label above the lanes', () => {
  it('selects its item when clicked, and moves the cursor to the start of that item', () => {
    const vote = election({ number: 3, startedNs: 1e8, electedNs: 1.01e8, firstCommitNs: 1.02e8 });
    const period: LeaderlessPeriodRow = {
      leader: 'n4',
      fromNs: 6e8,
      toNs: 6.01e8,
      endedBy: 'commit',
      election: null,
    };
    const step = fault({ id: 'f7', type: 'clock-step', fromNs: 5e8, toNs: 5e8 });
    const data = { elections: [vote], interruptions: [period] };
    const names: PositionedLabel[] = [];
    const { context } = recordedCanvas();
    drawElections(context, data, layout, axis, palette, names);
    drawQuorumLossPeriods(context, data, layout, axis, palette, names);
    drawFaults(context, arrangeFaultBars([step], []), layout, axis, Infinity, palette, names);

    const picture = { layout, axis, faults: [], data: null, names } as unknown as TimelineDrawing;
    const pauseAt = vi.fn();
    const select = vi.fn();
    const clear = vi.fn();
    const scope = { cursor: { pauseAt }, selection: { select, clear } };
    const { click } = createPlotGestures(scope as unknown as TimelineDependencies, () => picture);
    click(180, layout.electionsPx + 5);
    click(550, layout.faultsPx + 5);
    expect(select.mock.calls).toEqual([
      ['election', '3'],
      ['fault', 'f7'],
    ]);
    expect(pauseAt.mock.calls).toEqual([[1e8], [5e8]]);
    expect(hitTest(picture, 650, layout.electionsPx + 5)).toEqual({ kind: 'interruption', period });
    expect(hitTest(picture, 590, layout.electionsPx + 5)).toBeUndefined();
    expect(clear).not.toHaveBeenCalled();
  });

  it('is inside a long outage without an election, if there is no room after it', () => {
    const period = { leader: 'n4', fromNs: 1e8, toNs: 9.99e8, endedBy: 'commit', election: null } as const;
    const { context, drawn } = recordedCanvas();
    drawQuorumLossPeriods(context, { elections: [], interruptions: [period] }, layout, axis, palette);
    expect(drawn.find(({ call }) => call === 'fillText')?.args[0]).toContain('no election');
  });
});

describe('the timestamp of the cursor', () => {
  it('is drawn above the bookmark flags, as are the ruler labels', () => {
    const { context, drawn } = recordedCanvas();
    drawCursor(context, layout, axis, { atNs: 5e8, text: '0.500 s', ticks: [] }, palette);
    const flag = drawn.find(({ call }) => call === 'roundRect')?.args.map(Number) ?? [];
    expect((flag[1] ?? NaN) + (flag[3] ?? NaN)).toBeLessThanOrEqual(layout.bookmarksPx);
    drawRuler(context, layout, [{ x: 200, label: '0.2 s' }], palette);
    const [moment, label] = drawn.filter(({ call }) => call === 'fillText');
    expect(label?.args[0]).toBe('0.2 s');
    // Text is centred vertically on its y coordinate.
    for (const text of [moment, label]) expect(Number(text?.args[2]) + 6).toBeLessThan(layout.bookmarksPx);
  });
});
