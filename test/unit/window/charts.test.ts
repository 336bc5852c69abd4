import { describe, expect, it } from 'vitest';
import {
  cdfFromValues,
  computeConfidenceBandEdge,
  createSample,
  downsampleCurve,
} from '../../../src-main/api/index.ts';
import { computeBoxPlot } from '../../../src-main/explain/charts/box-plot.ts';
import {
  selectionToPixelRect,
  createSelectionFromCorners,
} from '../../../src-renderer/components/charts/brush.ts';
import type { PlotBounds } from '../../../src-renderer/components/charts/brush.ts';
import { placeCurveLabels, type LabelBox as Box } from '../../../src-main/experiments/figure/place-labels.ts';
import { tableToCsv } from '../../../src-renderer/components/charts/chart-table.ts';
import {
  cdfToHistogramBins,
  cdfFromBuckets,
  computeKsDistance,
  computeKsDistanceToSparseCdf,
  computeLogBinEdges,
  computeLogAxisRange,
  findNearestIndex,
  getQuantileFromCdf,
  evaluateCdf,
} from '../../../src-main/explain/charts/curves.ts';
import { SvgContext } from '../../../src-main/explain/drawing/svg-context.ts';
import {
  filterTrialsBySelection,
  toggleGridPointVisibility,
  buildTrialRows,
} from '../../../src-renderer/features/experiments/grid-points.ts';
import fc from '../../support/fast-check.ts';

describe('a cumulative distribution', () => {
  it('gives the fraction of values at or below a given value', () => {
    const curve = cdfFromValues([40, 10, 30, 20]);
    expect(curve).toEqual([
      { value: 10, share: 0.25 },
      { value: 20, share: 0.5 },
      { value: 30, share: 0.75 },
      { value: 40, share: 1 },
    ]);
    expect([9, 10, 25, 99].map((value) => evaluateCdf(curve, value))).toEqual([0, 0.25, 0.5, 1]);
    expect(getQuantileFromCdf(curve, 0.5)).toBe(20);
  });

  it('treats timed-out values as larger than all others', () => {
    const curve = cdfFromValues([10, 20], 2);
    expect(curve.at(-1)).toEqual({ value: 20, share: 0.5 });
    expect(getQuantileFromCdf(curve, 0.9)).toBeNull();
  });

  it('keeps its ends and its median when downsampled', () => {
    const curve = downsampleCurve(cdfFromValues(Array.from({ length: 10_000 }, (_, at) => at + 1)));
    expect(curve.length).toBeLessThanOrEqual(400);
    expect([curve[0]?.value, curve.at(-1)?.value]).toEqual([1, 10_000]);
    expect(getQuantileFromCdf(curve, 0.5)).toBeGreaterThan(4_900);
    expect(getQuantileFromCdf(curve, 0.5)).toBeLessThan(5_100);
  });

  it('can be built from histogram buckets, and compared with points by the largest distance', () => {
    const curve = cdfFromBuckets({
      count: 4,
      classes: [
        { toMs: 1, count: 3 },
        { toMs: 2, count: 1 },
      ],
    });
    expect(curve.map(({ share }) => share)).toEqual([0.75, 1]);
    expect(computeKsDistanceToSparseCdf(curve, [{ value: 1, share: 0.5 }])).toBe(0.25);
    expect(computeKsDistanceToSparseCdf(curve, [])).toBeNull();
  });

  it('has a symmetric KS distance to another distribution, evaluated at the values of both', () => {
    const [one, other] = [cdfFromValues([150]), cdfFromValues([300])];
    expect([computeKsDistance(one, other), computeKsDistance(other, one)]).toEqual([1, 1]);
    expect(computeKsDistance(cdfFromValues([1, 2, 3, 4]), cdfFromValues([2, 2, 3]))).toBeCloseTo(0.25, 12);
    expect(computeKsDistance(cdfFromValues([2, 2]), cdfFromValues([2, 2, 2]))).toBe(0);
    expect(computeKsDistance(one, [])).toBeNull();
  });
});

describe('bins', () => {
  it('count every value once, including the values on the outer edges', () => {
    const curve = cdfFromValues([1, 1.5, 3, 9.9, 10]);
    const bins = cdfToHistogramBins(
      curve,
      computeLogBinEdges(computeLogAxisRange(curve.map(({ value }) => value)), 7),
    );
    expect(bins).toHaveLength(7);
    expect(bins[0]?.from).toBe(1);
    expect(bins.at(-1)?.to).toBeCloseTo(10, 9);
    expect(bins.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1, 9);
  });

  it('count every value of a large sample', () => {
    const curve = cdfFromValues([
      ...Array.from({ length: 9_990 }, () => 2),
      ...Array.from({ length: 10 }, () => 50),
    ]);
    expect(cdfToHistogramBins(curve, [1, 10, 100]).map(({ share }) => share)).toEqual([
      0.999,
      expect.closeTo(0.001, 9),
    ]);
  });

  it('span a range with round bounds', () => {
    const ends = (...values: number[]) => computeLogAxisRange(values);
    expect(ends(83, 1_240)).toEqual({ min: 50, max: 2_000 });
    expect(ends(100, 500)).toEqual({ min: 100, max: 500 });
    expect(ends(20)).toEqual({ min: 10, max: 20 });
    expect(computeLogAxisRange([])).toEqual({ min: 1, max: 1_000 });
  });
});

describe('a box plot', () => {
  it('has whiskers to the minimum and the maximum, and lists outliers largest first', () => {
    const box = computeBoxPlot(createSample([100, 12, 10, 11, 13, 14, 40]));
    expect(box).toEqual({ low: 10, quarter: 11, median: 13, threeQuarters: 40, high: 100, outliers: [100] });
    expect(computeBoxPlot(createSample([1, 2, 3, 4, 90, 5, 6, 7, 80]))?.outliers).toEqual([90, 80]);
    expect(computeBoxPlot(createSample([]))).toBeNull();
  });
});

describe('a box plot with timed-out trials', () => {
  it('is unbounded if they leave a quartile unknown', () => {
    expect(computeBoxPlot(createSample([10, 12], [50, 50]))).toMatchObject({
      quarter: 10,
      median: 12,
      threeQuarters: Infinity,
    });
    expect(computeBoxPlot(createSample([10], [50, 50, 50, 50]))).toMatchObject({
      low: 10,
      quarter: Infinity,
      median: Infinity,
      high: Infinity,
      outliers: [],
    });
    expect(computeBoxPlot(createSample([10, 11, 12, 13], [1, 50]))).toMatchObject({
      median: 12,
      high: Infinity,
      outliers: [50],
    });
  });
});

describe('the brush that selects trials', () => {
  const plot: PlotBounds = {
    left: 50,
    top: 10,
    width: 100,
    height: 200,
    trials: [0, 10],
    values: [10, 1_000],
  };

  it('selects the rectangle between two corners, in either order', () => {
    const brush = createSelectionFromCorners([100, 110], [200, 0], plot);
    expect(brush.trials).toEqual([5, 10]);
    expect(brush.values[0]).toBeCloseTo(100, 6);
    expect(brush.values[1]).toBeCloseTo(1_000, 6);
    expect(createSelectionFromCorners([200, 0], [100, 110], plot)).toEqual(brush);
    const box = selectionToPixelRect(brush, plot);
    expect(box.left).toBeCloseTo(100, 6);
    expect(box.height).toBeCloseTo(100, 6);
  });

  it('can select the value 0, for which the axis is linear', () => {
    const linear: PlotBounds = { ...plot, values: [-1, 3] };
    expect(createSelectionFromCorners([50, 135], [150, 185], linear).values).toEqual([-0.5, 0.5]);
    expect(selectionToPixelRect({ trials: [1, 1], values: [0, 0] }, linear).top).toBe(160);
  });

  it('returns the trials inside it, slowest first', () => {
    const rows = buildTrialRows(
      {
        point: 0,
        trials: [1, 2, 3, 4],
        values: { election: [100, 400, null, 700], splitVotes: [0, 1, null, 2] },
        open: { election: [3] },
        recorded: [1],
        total: 4,
      },
      'election',
    );
    expect(filterTrialsBySelection(rows, null).map(({ trial }) => trial)).toEqual([4, 2, 1]);
    const selected = filterTrialsBySelection(rows, { trials: [2, 9], values: [300, 500] });
    expect(selected).toEqual([
      {
        trial: 2,
        value: 400,
        open: false,
        openParts: [],
        recorded: true,
        parts: { election: 400, splitVotes: 1 },
      },
    ]);
  });
});

describe('the selected configurations', () => {
  it('keep their colours as others are toggled, and are limited to six', () => {
    const three = [0, 1, 2].reduce<(number | null)[]>(toggleGridPointVisibility, []);
    expect(toggleGridPointVisibility(three, 1)).toEqual([0, null, 2]);
    expect(toggleGridPointVisibility([0, null, 2], 7)).toEqual([0, 7, 2]);
    expect(toggleGridPointVisibility([0, 1, 2, 3, 4, 5], 6)).toEqual([1, 2, 3, 4, 5, 6]);
  });
});

describe('a click on a chart', () => {
  it('selects the nearest value on a logarithmic scale', () => {
    expect(findNearestIndex([10, null, 1_000], 90)).toBe(0);
    expect(findNearestIndex([10, null, 1_000], 110)).toBe(2);
    expect(findNearestIndex([], 5)).toBe(-1);
  });
});

describe('an exported view', () => {
  const context = () => new SvgContext((text) => text.length * 6);

  it('reproduces paths, clips, dashes and text in SVG', () => {
    const pen = context();
    pen.save();
    pen.beginPath();
    pen.rect(0, 0, 10, 10);
    pen.clip();
    pen.translate(5, 5);
    pen.strokeStyle = '#f00';
    pen.setLineDash([3, 2]);
    pen.beginPath();
    pen.moveTo(0, 0);
    pen.lineTo(10, 0);
    pen.stroke();
    pen.restore();
    pen.font = "12px 'A Font'";
    pen.fillText('a < b', 1, 2);
    const [clip, line, text] = pen.markup.split('\n');
    expect(clip).toBe('<clipPath id="clip-1"><path d="M0 0L10 0L10 10L0 10Z"/></clipPath>');
    expect(line).toContain('d="M5 5L15 5"');
    expect(line).toContain('stroke="#f00"');
    expect(line).toContain('stroke-dasharray="3 2"');
    expect(line).toContain('clip-path="url(#clip-1)"');
    expect(text).toContain('x="1" y="2"');
    expect(text).toContain('a &lt; b');
    expect(text).not.toContain('clip-path');
  });

  it('replaces characters that XML forbids in every text', () => {
    const hostile = 'bell\u0007 esc\u001b[31m \uffff \ud800 😀';
    const pen = context();
    pen.fillText(hostile, 1, 2);
    const svg = pen.markup;
    expect(svg).toContain('bell\ufffd esc\ufffd[31m \ufffd \ufffd 😀');
    expect(svg).not.toMatch(/(?!\n)\p{Cc}/u);
  });

  it('exports its data as CSV without rounding', () => {
    const table = {
      columns: [{ name: 'range' }, { name: 'p50 ms' }],
      rows: [{ cells: ['150, 300', 171.123456] }, { cells: ['12-24', null] }],
    };
    expect(tableToCsv(table)).toBe('range,p50 ms\r\n"150, 300",171.123456\r\n12-24,\r\n');
  });
});

describe('a curve label', () => {
  const plot = { left: 0, top: 0, width: 800, height: 200 };
  const label = { width: 70, height: 16 };
  /** A cumulative distribution in pixels that rises around `middle`, and ends `tail` pixels after it. */
  const curve = ({ middle, spread, tail }: { middle: number; spread: number; tail: number }, at: number) => ({
    points: Array.from({ length: tail + 100 }, (_, step) => ({
      x: middle - 100 + step,
      y: plot.height / (1 + Math.exp((step - 100) / spread)),
    })),
    colour: `colour ${at}`,
    label,
  });
  const distance = ({ left, top, width, height }: Box, points: readonly { x: number; y: number }[]) =>
    Math.min(
      ...points.map(({ x, y }) =>
        Math.hypot(Math.max(left - x, 0, x - left - width), Math.max(top - y, 0, y - top - height)),
      ),
    );

  it('is much closer to its own curve than to any other, even where their tails meet', async () => {
    const shape = fc.record({
      middle: fc.integer({ min: 100, max: 450 }),
      spread: fc.integer({ min: 10, max: 40 }),
      tail: fc.integer({ min: 50, max: 350 }),
    });
    await fc.assert(
      fc.property(fc.array(shape, { minLength: 2, maxLength: 4 }), (shapes) => {
        const curves = shapes.map(curve);
        for (const [at, box] of placeCurveLabels(curves, plot).entries()) {
          if (box === null) continue;
          const distances = curves.map(({ points }) => distance(box, points));
          const [own = NaN] = distances.splice(at, 1);
          expect(own).toBeGreaterThan(0);
          expect(Math.min(...distances)).toBeGreaterThan(1.5 * own);
        }
      }),
    );
  });

  it('is drawn for curves that are apart, but not for curves that coincide or if it does not fit', () => {
    const placed = (...middles: number[]) =>
      placeCurveLabels(
        middles.map((middle, at) => curve({ middle, spread: 20, tail: 300 }, at)),
        plot,
      ).map((box) => box !== null);
    expect(placed(200, 400)).toEqual([true, true]);
    expect(placed(200, 202)).toEqual([false, false]);
    expect(
      placeCurveLabels([curve({ middle: 200, spread: 20, tail: 300 }, 0)], { ...plot, height: 10 }),
    ).toEqual([null]);
  });
});

describe('the confidence band of a distribution', () => {
  it('has a width that depends on the sample size, and stays between 0 and 1', () => {
    const curve = cdfFromValues(Array.from({ length: 100 }, (_, at) => at + 1));
    const [low, high] = [computeConfidenceBandEdge(curve, 100, -1), computeConfidenceBandEdge(curve, 100, 1)];
    expect((high[49]?.share ?? 0) - (low[49]?.share ?? 0)).toBeCloseTo(0.2716, 3);
    expect(low[0]?.share).toBe(0);
    expect(high.at(-1)?.share).toBe(1);
  });
});
