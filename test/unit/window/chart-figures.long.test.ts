import { describe, expect, it } from 'vitest';
import {
  cdfFromValues,
  cropFigure,
  drawFigure,
  renderFigureCsv,
  renderFigureSvg,
} from '../../../src-main/api/index.ts';
import type { Figure } from '../../../src-main/api/index.ts';
import { renderPdf } from '../../../src-main/cli/experiments/render-pdf.ts';
import {
  describeCdfChart,
  describeHistogram,
  describeLatencyChart,
  describePhasesChart,
} from '../../../src-main/explain/charts/describe-charts.ts';
import { createWallClockScale } from '../../../src-main/explain/drawing/ruler.ts';
import { LIGHT_TOKENS } from '../../../src-main/report/light-tokens.ts';
import { buildChartData, describeResultChart } from '../../../src-renderer/features/query/chart-data.ts';

const CAPTION = { title: 'A run' };
const NO_MARKS = { faults: [], elections: [], endNs: 4e9 };
const draw = (figure: Figure) => drawFigure(figure, { width: 240, style: 'dashes' });
const rowsOf = (figure: Figure) => renderFigureCsv(figure).trim().split('\r\n');

function latencyFigure(values: (number | null)[], marks = NO_MARKS) {
  const p50 = values.map((y, x) => ({ x, y }));
  return describeLatencyChart({ ...CAPTION, kind: 'write' }, { p50, p99: [] }, marks, LIGHT_TOKENS);
}

function queryFigure(kind: 'bar' | 'line', rows: (string | number | null)[][], isTruncated = false) {
  const result = { columns: ['node', 'type', 'count'], rows, isTruncated };
  const choice = { kind, x: 0, y: 2, series: 1 };
  return describeResultChart(result, choice, buildChartData(result, choice), LIGHT_TOKENS);
}

describe('the figure of a chart', () => {
  it('gives the five parts of a failover greys that are easy to tell apart', () => {
    const series = ['a', 'b', 'c', 'd', 'e'].map((name) => ({ name, points: [{ x: 0, y: 1 }] }));
    const { paths } = draw({
      kind: 'stacks',
      title: '',
      xLabel: '',
      yLabel: '',
      note: '',
      categories: ['1 s'],
      series,
    });
    const fills = new Set(paths.filter(({ fill, stroke }) => fill && stroke).map(({ fill }) => fill));
    const greys = [...fills].map((fill) => Number.parseInt(fill.slice(1, 3), 16)).sort((a, b) => a - b);
    expect([...fills]).toEqual(Array(5).fill(expect.stringMatching(/^#(..)\1\1$/)));
    for (const [at, grey] of greys.slice(1).entries()) expect(grey - greys[at]).toBeGreaterThan(40);
  });

  it('shows the times of server logs in UTC, with the date at midnight, and keeps seconds in the CSV', () => {
    const scale = createWallClockScale('2026-05-01T23:59:58.000Z');
    const figure = latencyFigure([1, 2, 3, 4, 5], { ...NO_MARKS, scale });
    const texts = drawFigure(figure, { width: 900, style: 'colour' }).texts.map(({ text }) => text);
    expect(texts).toEqual(expect.arrayContaining(['Time (UTC)', '23:59:59', '2 May', '00:00:01']));
    expect(rowsOf(figure)).toEqual(rowsOf(latencyFigure([1, 2, 3, 4, 5])));
  });

  it('breaks a line at an unknown value, and leaves that value empty in the CSV', () => {
    const figure = latencyFigure([1, 2, null, 3, 4, 5]);
    // The first two lines are the swatches of the legend.
    const lines = draw(figure)
      .paths.filter(({ width }) => width === 1)
      .slice(2);
    expect(lines.map(({ points }) => points.length)).toEqual([2, 3]);
    expect(rowsOf(figure)[3]).toBe('p50,2,');
  });

  it('shades a fault until the end of the run, and names it in characters that a PDF has', async () => {
    const fault = { type: 'loss', targets: ['n1>n2'], parameters: {}, fromNs: 1e9, toNs: null };
    const figure = latencyFigure([], { ...NO_MARKS, faults: [fault] });
    expect(figure.shaded).toEqual([{ from: 1, to: 4 }]);
    expect(figure.note).toMatch(/^Grey: a fault is active \(loss.* n1 to n2 at 1 s\)\.$/);
    expect(Buffer.from(await renderPdf(draw(figure))).toString()).toMatch(/^%PDF/);
  });

  it('stacks the phases of an election in different shades, without the unknown ones', () => {
    const bars = [
      { name: 'n1 t1', durations: [30, 10, 20] },
      { name: 'n2 t2', durations: [30, 10, null] },
    ];
    const figure = describePhasesChart(CAPTION, 'Election', 'c', bars, LIGHT_TOKENS);
    expect(rowsOf(figure).slice(-2)).toEqual(['c,n1 t1,20', 'c,n2 t2,']);
    const [a, , b, , c, ...more] = draw(figure)
      .paths.filter(({ closed }) => closed)
      .slice(3);
    const ends = [a, b, c].map(({ points }) => [points[0][1], points[2][1]]);
    expect(more).toEqual([]);
    expect([ends[1][0], ends[2][0]]).toEqual([ends[0][1], ends[1][1]]);
    expect((ends[0][0] - ends[0][1]) / (ends[1][0] - ends[1][1])).toBeCloseTo(3);
    expect(new Set([a, b, c].map(({ fill }) => fill)).size).toBe(3);
  });

  it('has a histogram that adds up to one, without the published curves of the CDF', () => {
    const curves = [
      { name: 'this run', curve: cdfFromValues([0, 3, 3, 70]), values: 4 },
      { name: 'published', curve: cdfFromValues([5, 9]), values: null },
    ];
    const { series } = describeHistogram(CAPTION, 'ms', curves);
    expect(series.map(({ points }) => points.reduce((sum, { y }) => sum + y, 0))).toEqual([1]);
    const cdf = describeCdfChart({ ...CAPTION, caveat: 'Only bounds.' }, 'ms', curves, true);
    expect(cdf.note).toBe('Bands: 95% confidence. Sample size: 4. Only bounds.');
    expect(cdf.series[1]).toEqual({
      name: 'published',
      label: 'published',
      isInterpolated: true,
      points: [
        { x: 5, y: 0.5 },
        { x: 9, y: 1 },
      ],
    });
  });

  it('gives the count 0 a bin of its own, also if there is no other value', () => {
    const binsOf = (values: number[]) => {
      const curves = [{ name: 'a', colour: '', curve: cdfFromValues(values), values: values.length }];
      return describeHistogram(CAPTION, 'Leader changes', curves).series[0]?.points.map(({ x, y }) => [x, y]);
    };
    expect(binsOf([0, 0, 1, 2])).toEqual([
      [-0.5, 0.5],
      [0.5, 0.25],
      [1.5, 0.25],
      [2.5, 0],
    ]);
    expect(binsOf([0, 0])).toEqual([
      [-0.5, 1],
      [0.5, 0],
      [1.5, 0],
    ]);
  });

  it('widens the bins of a histogram to the published curves on screen, but not in an export', () => {
    const curves = [
      { name: 'this run', curve: cdfFromValues([12, 18]), values: 2 },
      { name: 'published', curve: cdfFromValues([6, 90]), values: null },
    ];
    const [{ points, screenPoints }] = describeHistogram(CAPTION, 'ms', curves).series;
    expect([points[0].x, points.at(-1).x]).toEqual([10, 20]);
    expect([screenPoints[0].x, screenPoints.at(-1).x]).toEqual([5, 100]);
  });

  it('names the bars of a query in the CSV, safely for a spreadsheet', () => {
    const figure = queryFigure('bar', [
      ['n1', 'Vote', 3],
      ['=n2', 'Vote', null],
      ['n1', 'Append', -7],
    ]);
    expect(rowsOf(figure)).toEqual(['Series,count,node', 'Vote,3,n1', "Vote,,'=n2", 'Append,-7,n1']);
  });

  it('replaces characters that XML forbids in its title, labels and legend', () => {
    const text = 'bell\u0007\u001b\uffff\ud800😀';
    const figure = { ...queryFigure('bar', [[text, text, 3]]), title: text, note: text };
    const svg = renderFigureSvg(draw(figure));
    expect(svg.split('bell\ufffd\ufffd\ufffd\ufffd😀')).toHaveLength(6);
    expect(svg).not.toMatch(/(?!\n)\p{Cc}/u);
  });

  it('keeps long labels, and says if the query has more rows', () => {
    const label = `${'a long label '.repeat(9)}one`;
    const figure = queryFigure('bar', [[label, 'Vote', 3]], true);
    expect(rowsOf(figure)[1]).toBe(`Vote,3,${label}`);
    expect(figure.note).toMatch(/row limit/);
  });

  it('can be limited to a range of the x axis', () => {
    const shaded = [
      { from: 0, to: 0.5 },
      { from: 0.5, to: 2 },
    ];
    const figure = cropFigure({ ...latencyFigure([5, 6, 7, 8, 9]), shaded, marked: [2, 4] }, 1, 3);
    expect(rowsOf(figure).slice(1)).toEqual(['p50,1,6', 'p50,2,7', 'p50,3,8']);
    expect(figure).toMatchObject({ shaded: [{ from: 1, to: 2 }], marked: [2] });
  });

  it('extends the x axis to the values that it must include', () => {
    const figure = latencyFigure([5, 6]);
    const textsOf = (drawn: Figure) => draw(drawn).texts.map(({ text }) => text);
    expect(textsOf(figure)).not.toContain('60');
    expect(textsOf({ ...figure, xExtent: [0, 60] })).toContain('60');
  });

  it('separates timestamps that differ in their last digit', () => {
    const rows = [1, 2, 5].map((last) => [1_700_000_000_000 + last, 'a', last]);
    const { points } = draw(queryFigure('line', rows)).paths.at(-1);
    expect(points[2][0] - points[0][0]).toBeGreaterThan(100);
  });

  it.each([
    ['no rows', []],
    ['one row', [[5, 'a', 0]]],
    [
      'negative values',
      [
        [-5, 'a', -3],
        [-2, 'b', -9],
      ],
    ],
    [
      'large values that are close together',
      [
        [1.7e18, 'a', 1e15],
        [1.7e18 + 256, 'a', 1e15 + 1],
      ],
    ],
    ['10,000 rows', Array.from({ length: 10_000 }, (_, at) => [at, 'a', at % 2 === 0 ? at : null])],
  ])('stays on the page with %s', (_, rows) => {
    for (const kind of ['bar', 'line'] as const) {
      const drawing = draw(queryFigure(kind, rows));
      const outside = drawing.paths
        .flatMap(({ points }) => points)
        .filter(([x, y]) => !(x >= 0 && x <= drawing.width && y >= 0 && y <= drawing.height));
      expect(outside).toEqual([]);
      expect(renderFigureSvg(drawing)).not.toMatch(/NaN|Infinity/);
    }
  });
});
