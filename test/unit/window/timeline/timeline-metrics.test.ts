import { describe, expect, it } from 'vitest';
import { addBomIfNeeded, drawFigure, formatCsvRow } from '../../../../src-main/api/index.ts';
import type { LeaderlessPeriodRow } from '../../../../src-main/api/index.ts';
import {
  isIsolatedDataPoint,
  buildOperationSeries,
} from '../../../../src-main/explain/charts/operation-series.ts';
import { listLeaderlessDurationsMs } from '../../../../src-main/explain/charts/distribution-metrics.ts';
import { findElection, findFault } from '../../../../src-main/explain/drawing/spans.ts';
import { median } from '../../../../src-main/runtime/quantile.ts';
import { findPeriodWithClosestDuration } from '../../../../src-renderer/features/latency/latency-samples.ts';
import { computePowerOfTenRange } from '../../../../src-main/explain/charts/curves.ts';
import { describeLatencyChart } from '../../../../src-main/explain/charts/describe-charts.ts';
import { LIGHT_TOKENS } from '../../../../src-main/report/light-tokens.ts';
import { buckets, election, fault } from './timeline-rows.ts';

describe('the election metrics of a run', () => {
  it('count a leaderless period that never ended until the end of the run', () => {
    const period = (ms: number | null): LeaderlessPeriodRow => ({
      leader: 'n1',
      fromNs: 1e9,
      toNs: ms === null ? null : 1e9 + ms * 1e6,
      endedBy: ms === null ? null : 'commit',
      election: null,
    });
    expect(listLeaderlessDurationsMs([115, 215, 910, null].map(period), 21e9)).toEqual([
      115, 215, 910, 20_000,
    ]);
  });

  it('are null, not zero, if there was no election', () => {
    expect(median([])).toBeNull();
  });
});

describe('operations over time', () => {
  it('are counted per second, with each value at the midpoint of its bucket', () => {
    const series = buildOperationSeries(buckets([5, 0, 10]), 150e6);
    expect(series.perSecond.map(({ y }) => y)).toEqual([100, 0, 200]);
    expect(series.p50.map(({ y }) => y)).toEqual([2, 2]);
    expect(series.p50[0]?.x).toBeCloseTo(0.025);
  });

  /**
   * Builds a throughput series from 50 ms buckets, for a client that gets a reply every `everyMs` except
   * during the outage.
   */
  function steady(everyMs: number, seconds: number, outageMs = { from: 0, to: 0 }) {
    const counts = Array<number>(seconds * 20).fill(0);
    for (let ms = 0; ms < seconds * 1_000; ms += everyMs) {
      const at = Math.floor(ms / 50);
      if (ms < outageMs.from || ms >= outageMs.to) counts[at] = (counts[at] ?? 0) + 1;
    }
    return buildOperationSeries(buckets(counts), seconds * 1e9);
  }

  it.each([2_000, 200, 100, 93, 33, 7, 1])(
    'show a steady load of one operation per %d ms as a flat line',
    (everyMs) => {
      const { perSecond, intervals, p50 } = steady(everyMs, 90);
      expect(intervals.length).toBeGreaterThanOrEqual(8);
      for (const { y } of perSecond) expect(Math.abs(((y ?? 0) * everyMs) / 1_000 - 1)).toBeLessThan(0.1);
      expect(p50.some(({ y }) => y === null)).toBe(everyMs > 1_000);
    },
  );

  it('still show an outage, as zero throughput and a single gap in the latency line', () => {
    const { perSecond, p99 } = steady(100, 12, { from: 5_400, to: 7_200 });
    expect(perSecond.filter(({ y }) => y === 0).map(({ x }) => Math.floor(x))).toEqual(Array(20).fill(6));
    expect(p99.filter(({ y }) => y === null)).toHaveLength(1);
    expect(p99.filter(({ y }) => y !== null)).toHaveLength(102);
  });

  it('draw slow operations across the time in which they were in flight, and not across idle time', () => {
    const counts = Array.from({ length: 120 }, (_, at) => Number(at < 20 || [44, 68, 110].includes(at)));
    const slowed = buckets(counts).map((bucket, at) =>
      at >= 20 && bucket.acknowledged > 0 ? { ...bucket, p50Ms: 1_200, p99Ms: 1_200 } : bucket,
    );
    const marks = { elections: [], faults: [], endNs: 6e9 };
    const chart = describeLatencyChart(
      { title: '', kind: 'write' },
      buildOperationSeries(slowed, 6e9),
      marks,
      LIGHT_TOKENS,
    );
    for (const { points, measuredPoints = [] } of chart.series) {
      expect(points.slice(19).map(({ x, y }) => `${x.toFixed(3)} ${y}`)).toEqual([
        expect.stringMatching(/^0\.975 \d$/),
        '1.025 1200',
        '2.225 1200',
        '2.250 1200',
        '3.425 1200',
        expect.stringMatching(/ NaN$/),
        '4.325 1200',
        '5.525 1200',
      ]);
      expect(measuredPoints.filter(({ y }) => y === 1_200)).toHaveLength(3);
    }
  });

  it('draw an isolated bucket as a dot, in the report too', () => {
    const sparse = buckets([1, 1, 1, 0, 0, 0, 0, 0, 1]);
    const series = buildOperationSeries(sparse, 410e6);
    const chart = describeLatencyChart(
      { title: '', kind: 'write' },
      series,
      { elections: [], faults: [], endNs: 410e6 },
      LIGHT_TOKENS,
    );
    const { points } = chart.series[0];
    expect(points.map((_, at) => isIsolatedDataPoint(points, at))).toEqual([
      false,
      false,
      false,
      false,
      true,
    ]);
    const { paths } = drawFigure(
      { ...chart, series: [{ name: '', points }] },
      { width: 240, style: 'colour' },
    );
    expect(paths.filter(({ closed }) => closed)).toHaveLength(1);
  });

  it('scale the last bucket to its recorded part, and omit it if that part is very short', () => {
    expect(buildOperationSeries(buckets([5, 4]), 90e6).perSecond[1]?.y).toBeCloseTo(100);
    expect(buildOperationSeries(buckets([5, 4]), 60e6).perSecond).toHaveLength(1);
  });

  it('use a logarithmic axis of whole decades', () => {
    expect(computePowerOfTenRange([1.5, NaN, 14])).toEqual({ min: 1, max: 100 });
    expect(computePowerOfTenRange([3, 4])).toEqual({ min: 1, max: 10 });
    expect(computePowerOfTenRange([NaN])).toEqual({ min: 0.1, max: 100 });
  });
});

describe('a value in a distribution', () => {
  it('links to the leaderless period of that length, with or without an election', () => {
    const elections = [election({ number: 2, startedNs: 5e9 })];
    const ended = { leader: 'n1', fromNs: 5e9, toNs: 5.4e9, endedBy: 'commit', election: 2 } as const;
    const quiet = { leader: 'n2', fromNs: 9e9, toNs: 9.06e9, endedBy: 'quorum', election: null } as const;
    const run = { elections, leaderless: [ended, quiet], measuredEndNs: 10e9 };
    expect(findPeriodWithClosestDuration(run, 'leaderless', 390)).toEqual({
      atNs: 5e9,
      select: 'election:2',
    });
    expect(findPeriodWithClosestDuration(run, 'leaderless', 61)).toEqual({ atNs: 9e9 });
  });
});

describe('CSV output', () => {
  it('quotes fields that contain commas or quotation marks', () => {
    expect(formatCsvRow(['x,y', null])).toBe('"x,y",\r\n');
    expect(formatCsvRow(['say "hi"'])).toBe('"say ""hi"""\r\n');
  });

  it('escapes text that a spreadsheet would treat as a formula', () => {
    expect(formatCsvRow(['=1+2', -3])).toBe("'=1+2,-3\r\n");
    expect(formatCsvRow(['@x', '+1', '-', '=\n1', '\tx'])).toBe("'@x,'+1,-,\"'=\n1\",'\tx\r\n");
  });

  it('starts with a byte order mark if it contains non-ASCII text', () => {
    expect(addBomIfNeeded('a,b\r\n')).toBe('a,b\r\n');
    expect(addBomIfNeeded('é,b\r\n')).toBe('\ufeffé,b\r\n');
  });
});

describe('a selected election or fault', () => {
  it('is found by its own id or by the id of its event', () => {
    const elections = [election({ number: 1, event: 'n1/1/4' }), election({ number: 2, event: 'n3/1/99' })];
    expect(findElection(elections, '2')).toBe(elections[1]);
    expect(findElection(elections, 'n1/1/4')).toBe(elections[0]);
    expect(findElection(elections, '7')).toBeUndefined();
    const faults = [fault({ id: 'f1', event: 'lab/1/9' })];
    expect(findFault(faults, 'f1')).toBe(faults[0]);
    expect(findFault(faults, 'lab/1/9')).toBe(faults[0]);
  });
});
