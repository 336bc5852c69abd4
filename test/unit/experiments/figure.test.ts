import { describe, expect, it } from 'vitest';
import { parseFigureFlags } from '../../../src-main/cli/experiments/experiment-figure.ts';
import { COLUMN_WIDTHS, drawFigure } from '../../../src-main/experiments/figure/draw-figure.ts';
import { measureFigureText } from '../../../src-main/experiments/figure/drawing.ts';
import { renderFigureSvg } from '../../../src-main/experiments/figure/figure-svg.ts';
import {
  chooseParameterScale,
  chooseStatisticScale,
  chooseValueAxis,
} from '../../../src-main/experiments/figure/axis.ts';
import { buildFigure } from '../../../src-main/experiments/figure/experiment-figure.ts';
import { chooseFigureKind } from '../../../src-main/experiments/figure/grid-parameters.ts';
import { chooseStatistic } from '../../../src-main/experiments/model/choose-statistic.ts';
import type {
  ExperimentFigureKind,
  FigureChoice,
} from '../../../src-main/experiments/model/figure-choice.ts';
import { renderFigureCsv } from '../../../src-main/experiments/figure/figure.ts';
import type { ParameterValue } from '../../../src-main/experiments/model/results.ts';
import { summarizeGridPoint } from '../../../src-main/experiments/trials/summary.ts';
import type { TrialResult } from '../../../src-main/experiments/trials/trial.ts';

type Row = [labels: Record<string, ParameterValue>, values: (number | null)[]];
const ONE_COLUMN = { width: COLUMN_WIDTHS[1], style: 'dashes' } as const;

const MEASURES = {
  election: { title: 'Election', unit: 'ms' },
  leaderChanges: { title: 'Leader changes', unit: 'count' },
  unavailable: { title: 'Outages', unit: 'ms' },
  writeLatency: { title: 'Latency', unit: 'ms', latency: { of: 'write' } },
} as const;

/**
 * Builds the source of a figure from the values of each grid point. Infinity stands for a trial that timed out at 999,
 * and -5 for one that timed out at 5.
 */
function sourceOf(rows: Row[], choice: FigureChoice = {}, title = 'A study') {
  const { measure = 'election' } = choice;
  const isOpen = (value: number | null): boolean => value === Infinity || value < 0;
  const toBound = (value: number | null) => (value === Infinity ? 999 : value && Math.abs(value));
  const experiment = { measures: [measure], quantiles: [50, 80], trials: 5, closedForm: undefined };
  const points = rows.map(([labels, values], point) => {
    const trials = values.map((value) => ({
      readings: { [measure]: isOpen(value) ? { atLeast: toBound(value) } : value },
      noise: null,
      trace: null,
      unmet: [],
    })) as unknown as TrialResult[];
    const summary = summarizeGridPoint(
      experiment,
      { labels, values: {}, text: '', published: undefined },
      trials,
      null,
    );
    return { ...summary, point, published: null };
  });
  const trials = rows.map(([, values], point) => ({
    point,
    trials: values.map((_, at) => at + 1),
    values: { [measure]: values.map(toBound) },
    open: { [measure]: values.flatMap((value, at) => (isOpen(value) ? [at] : [])) },
    recorded: [],
    total: values.length,
  }));
  const measures = [{ id: measure, ...MEASURES[measure] }];
  const results = {
    title,
    measures,
    quantiles: experiment.quantiles,
    engine: 'simulation',
    names: { pause: 'length of the pause' },
    clientNotes: {},
    limits: {},
  } as const;
  return { results, points, trials, measure, withPublished: true, choice };
}

const figureOf = (kind: ExperimentFigureKind, rows: Row[], title?: string, choice?: FigureChoice) =>
  buildFigure(kind, sourceOf(rows, choice, title));

const ROWS: Row[] = [
  [{ nodes: 5, protocol: 'raft' }, [10, 20, 30, 40, 50]],
  [{ nodes: 3, protocol: 'raft' }, [4, 4, 4, 4, 4]],
  [{ nodes: 3, protocol: 'paxos' }, [7, Infinity, Infinity, Infinity, Infinity]],
];

describe('the figure of an experiment', () => {
  it.each([
    ['parameter', [3, 5]],
    ['parameter', ['5ms', '10ms']],
    ['parameter', ['5ms', '1s']],
    ['parameter', [0, '10%']],
    ['cdf', ['5ms', '10%']],
    ['cdf', [3]],
    ['cdf', ['150-300', '12-24']],
    ['boxes', [...'abcdefg']],
  ])('is of the kind %s for the values %j', (kind, values) => {
    expect(chooseFigureKind(sourceOf(values.map((value): Row => [{ value }, [1]])))).toBe(kind);
  });

  it('does not let trials without a value narrow the confidence band', () => {
    const values = [10, 20, 30, 40, 50];
    const pointsOf = (all: Row[1]) => figureOf('cdf', [[{}, all]]).series[0].points;
    expect(pointsOf([...values, null, null, null])).toEqual(pointsOf(values));
    expect(pointsOf(values).at(-1).low).toBeCloseTo(1 - 1.358 / Math.sqrt(5));
  });

  it('has medians and intervals in the order of the parameter, and leaves unknown values empty', () => {
    const figure = figureOf('parameter', [...ROWS, [{ nodes: 7, protocol: 'raft' }, [1, 2, 3, 4, 5, 6]]]);
    expect(figure.series[0]?.points[0]).toMatchObject({ low: -Infinity, high: Infinity });
    expect(renderFigureCsv(figure).split('\r\n')).toEqual([
      'Series,Nodes,Election (ms),95% lower bound,95% upper bound,At least',
      'raft,3,4,,,',
      'raft,5,30,,,',
      'raft,7,3,1,6,',
      'paxos,3,,,,999',
      '',
    ]);
    expect(figure.note).toContain('Timed out: 4 trials with Paxos (3 nodes).');
  });

  it('knows where the trials of a box were cut off', () => {
    expect(figureOf('boxes', ROWS).series.map(({ cutOff }) => cutOff)).toEqual([undefined, undefined, 999]);
  });

  it('extends the whisker of a box to the longest trial, even if another timed out earlier', () => {
    const values = [10, 20, 30, 40, 50, 60, 70, 80, 5_000];
    const rows: Row[] = [
      [{ name: 'a' }, [...values, Infinity]],
      [{ name: 'b' }, values],
    ];
    const { paths } = drawFigure(figureOf('boxes', rows), ONE_COLUMN);
    const arrow = paths.find(({ points }) => points.length === 3);
    expect(arrow.points[0][0]).toBe(paths.at(-1).points[0][0]);
  });

  it('does not rank a trial that timed out early as the slowest', () => {
    const values = [10, 20, 30, 40];
    for (const kind of ['cdf', 'boxes'] as const)
      expect(figureOf(kind, [[{}, [...values, -1, -2, -3]]]).series[0].points.slice(0, 4)).toEqual(
        figureOf(kind, [[{}, values]]).series[0].points.slice(0, 4),
      );
  });

  it('ends the CDF of a latency at its smallest lower bound', () => {
    const { points } = figureOf('cdf', [[{}, [10, 20, -25, 30]]], '', { measure: 'writeLatency' }).series[0];
    expect(points).toMatchObject([{ y: 0.25 }, { x: 20, y: 0.5 }]);
  });

  it('keeps the CDF of an outage that never ends at 0, up to its lower bound', () => {
    const figure = figureOf('cdf', [[{}, [-3_000, -3_000]]], '', { measure: 'unavailable' });
    expect(figure.series).toMatchObject([{ points: [], cutOff: 3_000 }]);
    expect(figure.note).toContain('Lower bounds: 2 trials.');
    expect(renderFigureCsv(figure)).toMatch(/,At least\r\n.*,,1,3000\r\n$/);
    const [curve] = drawFigure(figure, ONE_COLUMN).paths.slice(-2);
    expect(curve.points[1][1]).toBe(curve.points[0][1]);
    expect(curve.points[1][0]).toBeGreaterThan(curve.points[0][0]);
  });

  it('has a target on the marker of each grid point, also for a lower bound', () => {
    const { targets } = drawFigure(figureOf('parameter', ROWS), ONE_COLUMN);
    expect(targets.map(({ gridPoint }) => gridPoint)).toEqual([1, 0, 2]);
    expect(targets.flatMap(({ at }) => at).every(Number.isFinite)).toBe(true);
  });

  it('counts trials that timed out in the total of a CDF', () => {
    expect(figureOf('cdf', ROWS).series[2]?.points).toMatchObject([{ x: 7, y: expect.closeTo(0.2) }]);
  });

  it.each(['parameter', 'cdf', 'boxes'] as const)(
    'keeps long text on the page at 7 points or more: %s',
    (kind) => {
      const rows: Row[] = [
        ...ROWS,
        [{ nodes: 9, protocol: 'W'.repeat(90) }, [0, 0]],
        [{ nodes: 7, protocol: 'x' }, []],
      ];
      const drawing = drawFigure(figureOf(kind, rows, 'A long title. '.repeat(9)), ONE_COLUMN);
      for (const { text, at, size, anchor, upright } of drawing.texts) {
        const width = upright ? 0 : measureFigureText(text, size);
        const left = at[0] - width * { start: 0, middle: 0.5, end: 1 }[anchor];
        expect(size).toBeGreaterThanOrEqual(7);
        expect(left, text).toBeGreaterThanOrEqual(0);
        expect(left + width, text).toBeLessThanOrEqual(drawing.width);
        expect(at[1], text).toBeLessThan(drawing.height);
      }
      expect(renderFigureSvg(drawing)).not.toMatch(/NaN|Infinity/);
    },
  );

  it('gives ten series ten markers that differ without colour', () => {
    const rows = [...'abcdefghij'].map((name): Row => [{ name }, []]);
    const { paths } = drawFigure(figureOf('cdf', rows), { ...ONE_COLUMN, style: 'colour' });
    const markers = paths
      .filter(({ closed }) => closed)
      .map(({ points, fill }) =>
        [fill === '#ffffff', points.map(([, y]) => Math.round(y - (points[0]?.[1] ?? 0)))].join(),
      );
    expect(new Set(markers).size).toBe(10);
  });

  it('is written at its print size, with the title as text', () => {
    const drawing = drawFigure(figureOf('parameter', ROWS, '<b> (–)'), ONE_COLUMN);
    expect(renderFigureSvg(drawing)).toMatch(/^<svg [^>]*width="240pt".*>&lt;b&gt; \(–\)<\/text>/s);
  });

  it.each([
    [{ figure: 'a.png' }, /must end in \.svg or \.pdf/],
    [{ figure: 'a.svg', figureColumns: '3' }, /one of 1, 2/],
    [{ figure: 'a.svg', figureMeasure: 'outage' }, /one of election/],
    [{ figureStyle: 'colour' }, /Add --figure/],
    [{ figureYScale: 'log' }, /Add --figure/],
    [{ figure: 'a.svg', figureX: 'node' }, /one of nodes, protocol/],
    [{ figure: 'a.svg', figureStatistic: 'p99' }, /one of median, p80, mean, max/],
    [{ figure: 'a.svg', figureStatistic: 'share' }, /one of median, p80, mean, max/],
    [{ figure: 'a.svg', figureStatistic: 'share', figureYScale: 'log' }, /from 0 to 100%/],
    [{ figure: 'a.svg', figureXScale: 'ln' }, /one of linear, log, auto/],
    [{ figure: 'a.svg', figureChart: 'cdf', figureStatistic: 'max' }, /whole distributions/],
  ])('is refused for the flags %j', (flags, message) => {
    const points = ROWS.map(([labels]) => ({ labels, values: labels, text: '', published: undefined }));
    const experiment = { measures: ['election'], quantiles: [50, 80], points, chosen: [0, 1, 2] };
    expect(() => parseFigureFlags(flags, experiment)).toThrow(message);
  });
});

it('has a legend if its trials are divided into series, whatever these are named', () => {
  const hasLegend = (kind: ExperimentFigureKind, ...labels: Row[0][]): boolean =>
    renderFigureSvg(
      drawFigure(
        figureOf(
          kind,
          labels.map((one) => [one, [1, 2, 3, 4, 5]]),
        ),
        ONE_COLUMN,
      ),
    ).includes('>all trials<');
  expect(hasLegend('cdf', {})).toBe(false);
  expect(hasLegend('parameter', { nodes: 3 }, { nodes: 5 })).toBe(false);
  expect(hasLegend('cdf', { faults: 'all trials' })).toBe(true);
});

describe('the choice of a figure', () => {
  const plot = (choice: FigureChoice, rows = ROWS) => figureOf('parameter', rows, '', choice);

  it.each([
    ['median', 30, 999],
    ['p80', 40, 999],
    ['mean', 30, 800.6],
    ['max', 50, 999],
  ])('plots the %s, or only its lower bound if trials timed out', (statistic, y, atLeast) => {
    const figure = plot({ statistic });
    expect(figure.series[0].points[1]).toMatchObject({ x: 5, y });
    expect(figure.series[0].points[1]).not.toHaveProperty('atLeast');
    expect(figure.series[1].points).toMatchObject([{ y: Infinity, atLeast }]);
    expect(figure.note).toContain('An arrow marks a lower bound.');
    expect(renderFigureCsv(figure)).toMatch(new RegExp(`^paxos,3,,.*${atLeast}\r$`, 'm'));
  });

  it('does not stretch the axis to the interval of a value that is only a lower bound', () => {
    const points = [
      { x: 3, y: 40 },
      { x: 5, y: Infinity, atLeast: 60, low: 900, high: Infinity },
    ];
    const figure = { ...plot({ measureScale: 'linear' }), series: [{ name: '', points }] };
    expect(drawFigure(figure, ONE_COLUMN).texts.map(({ text }) => text)).toContain('60');
  });

  it('is ignored where it does not fit the results', () => {
    expect(plot({ statistic: 'p99', x: 'loss' })).toEqual(plot({}));
    expect(chooseFigureKind(sourceOf([[{}, [1]]], { chart: 'parameter' }))).toBe('cdf');
    expect(figureOf('cdf', [[{}, [0, 1, 900]]], '', { measureScale: 'log' }).scales.x).toBe('linear');
  });

  it('can put names on the x axis, and names the other parameter in the legend', () => {
    const figure = plot({ x: 'protocol' });
    expect(renderFigureCsv(figure)).toContain('5,raft,30');
    expect(renderFigureSvg(drawFigure(figure, ONE_COLUMN))).toMatch(/>Nodes<.*>Raft<.*>Paxos<.*>Protocol</s);
  });

  it('keeps zero on both logarithmic axes, before a break', () => {
    const rows = [0, '10ms', '1s'].map((delay, at): Row => [{ delay }, [at * 50]]);
    const figure = plot({ parameterScale: 'log', measureScale: 'log' }, rows);
    expect(figure.series[0].points.map(({ x }) => x)).toEqual([0, 10, 1_000]);
    expect(figure.note).toContain('A break separates 0');
    expect(renderFigureSvg(drawFigure(figure, ONE_COLUMN))).not.toMatch(/NaN|Infinity/);
    const axis = chooseValueAxis([0, 1, 100], 'log');
    expect(axis.fractionOf(0)).toBeLessThan(axis.breakAt);
    expect(axis.fractionOf(1)).toBeGreaterThan(axis.breakAt);
    expect(2 * axis.fractionOf(10)).toBeCloseTo(axis.fractionOf(1) + axis.fractionOf(100));
    for (const values of [[], [0], [Infinity]])
      expect(chooseValueAxis(values, 'log').fractionOf(0)).not.toBeNaN();
  });

  it('defaults to the scales that separate the points', () => {
    expect(
      [
        [1, 10, 20, 40],
        [3, 5, 7],
        [0, 1, 10, 100],
      ].map(chooseParameterScale),
    ).toEqual(['linear', 'linear', 'log']);
    expect(
      [
        [4, 8, 12],
        [0, 1, 90],
        [1, 1, 2, 15],
      ].map(chooseStatisticScale),
    ).toEqual(['linear', 'linear', 'log']);
  });
});

describe('the share of trials with an event', () => {
  const withEvents = (count: number): number[] => Array.from({ length: 30 }, (_, at) => Number(at < count));
  const sweep = (counts: number[], labels = {}): Row[] =>
    counts.map((count, at) => [{ pause: `${50 * 2 ** at}ms`, ...labels }, withEvents(count)]);
  const CHANGES = { measure: 'leaderChanges' };
  const SCREEN = { width: 500, height: 200, style: 'colour', isOnScreen: true } as const;
  const writeOnScreen = (rows: Row[]): string[] =>
    drawFigure(buildFigure('parameter', { ...sourceOf(rows, CHANGES), isOnScreen: true }), SCREEN).texts.map(
      ({ text }) => text,
    );

  it.each([
    ['share', [0, 30], CHANGES],
    ['share', [0], CHANGES],
    ['median', [0, 0], CHANGES],
    ['share', [20, 30], CHANGES],
    ['median', [0, 30], { ...CHANGES, measureScale: 'log' }],
    ['mean', [0, 30], { ...CHANGES, statistic: 'mean' }],
    ['share', [4, 30], { measure: 'unavailable' }],
    ['median', [0, 30], { measure: 'unavailable' }],
    ['median', [4, 30], { statistic: 'share' }],
  ] as const)(
    'leads to the statistic %s for %j of 30 trials and the choice %j',
    (statistic, counts, choice) => {
      expect(chooseStatistic(sourceOf(sweep([...counts]), choice))).toBe(statistic);
    },
  );

  it('counts the trials at each point, and has exact intervals in its CSV', () => {
    const rows = sweep([0, 4, 29, 30]);
    const counts = ['0 of 30', '4 of 30', '29 of 30', '30 of 30'];
    expect(writeOnScreen(rows)).toEqual(
      expect.arrayContaining([
        'Trials with a leader change',
        '100%',
        '50 ms',
        'Length of the pause',
        ...counts,
      ]),
    );
    const figure = figureOf('parameter', rows, '', CHANGES);
    expect(drawFigure(figure, ONE_COLUMN).texts.map(({ text }) => text)).toEqual(
      expect.arrayContaining(counts),
    );
    const [header, , second] = renderFigureCsv(figure).split('\r\n');
    expect(header).toContain('Length of the pause (ms),Trials with a leader change,95% lower bound');
    expect(second).toMatch(/,100,0\.1333\d*,0\.0375\d*,0\.3072\d*$/);
  });

  it('leaves out the counts of points that are close to those of another series', () => {
    const rows = [...sweep([0, 10], { protocol: 'raft' }), ...sweep([0, 30], { protocol: 'paxos' })];
    expect(writeOnScreen(rows).filter((text) => text.endsWith('of 30'))).toEqual(['10 of 30', '30 of 30']);
  });

  it.each([{}, { pause: '100ms' }])('is the chart of the single row %j', (labels) => {
    const rows: Row[] = [[labels, withEvents(4)]];
    expect(chooseFigureKind(sourceOf(rows, CHANGES))).toBe('parameter');
    expect(writeOnScreen(rows)).toEqual(
      expect.arrayContaining(['4 of 30', labels.pause ? '100 ms' : 'all trials']),
    );
  });

  it.each([3, 7])('has room for the long names of %i categories', (count) => {
    const rows = [...'abcdefg']
      .slice(0, count)
      .map((name, at): Row => [{ event: `${name} is cut off temporarily` }, withEvents(at)]);
    expect(chooseFigureKind(sourceOf(rows, CHANGES))).toBe('parameter');
    const { texts } = drawFigure(figureOf('parameter', rows, '', CHANGES), ONE_COLUMN);
    expect(texts.filter(({ text }) => text.includes('temporarily'))).toHaveLength(count);
  });
});
