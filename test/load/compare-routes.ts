/** Compares what each route says about the clients of one trace: a trial, the SQL, `run`, Summary and Compare. */
import { readMeasuresFromTrace } from '../../src-main/experiments/measures/from-trace.ts';
import { readBacklog } from '../../src-main/experiments/measures/load-values.ts';
import { toMeasuredValue, type MeasuredValue } from '../../src-main/experiments/measures/measured-value.ts';
import { MeasureCollector } from '../../src-main/experiments/measures/measures.ts';
import { loadComparedRun } from '../../src-main/explain/comparison/load-compared-run.ts';
import { buildMetricsTable } from '../../src-main/explain/comparison/metrics-table.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { describeMeasures } from '../../src-main/explain/wording/describe-measures.ts';
import type { ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';
import { readEventsOfKinds } from '../../src-main/trace/reader/rows.ts';
import { readRunOptions } from '../../src-main/trace/run-row.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { Comparisons } from '../twins/twin.ts';

export type Values = Record<string, MeasuredValue>;

export const CLIENT_MEASURES = [
  'writeLatency',
  'writeLatencyP99',
  'readLatency',
  'readLatencyP99',
  'downtime',
  'throughput',
];

/** The routes may round a time differently, by a few nanoseconds. */
export function selectRounded(values: Values, names = CLIENT_MEASURES): Values {
  const round = (value: number): number => Math.round(value * 1e3 + 0.123) / 1e3;
  return Object.fromEntries(
    names.map((name) => {
      const value = values[name] ?? null;
      if (value === null) return [name, null];
      return [name, typeof value === 'number' ? round(value) : { atLeast: round(value.atLeast) }];
    }),
  );
}

const toValue = (value: number | null | undefined, isLowerBound: boolean | undefined): MeasuredValue =>
  value === null || value === undefined ? null : isLowerBound ? { atLeast: value } : value;

/** Returns the values that a trial computes from the events of the trace. */
export async function compareRoutes(
  traceFile: string,
  comparisons: Comparisons,
  result?: ScenarioResult,
): Promise<Values> {
  const database = openDatabase(traceFile, { readonly: true });
  let [trial, sql]: Values[] = [];
  try {
    const collector = new MeasureCollector(CLIENT_MEASURES, readRunOptions(database));
    for (const event of readEventsOfKinds(database, collector.kinds)) collector.feed(event);
    [trial, sql] = [collector.read(), readMeasuresFromTrace(database, CLIENT_MEASURES)];
  } finally {
    database.close();
  }
  const compare = (route: string, values: Values): void =>
    comparisons.equal(`trial, ${route}`, selectRounded(trial), selectRounded(values));
  compare('SQL', sql);

  if (result !== undefined) {
    const { writeLatencyMs: writes, readLatencyMs: reads, longestDowntime: wait, throughput } = result;
    compare('run', {
      writeLatency: toValue(writes?.p50, writes?.isMedianLowerBound),
      writeLatencyP99: toValue(writes?.p99, writes?.isP99LowerBound),
      readLatency: toValue(reads?.p50, reads?.isMedianLowerBound),
      readLatencyP99: toValue(reads?.p99, reads?.isP99LowerBound),
      downtime: toValue(wait?.ms, wait?.isLowerBound),
      throughput,
    });
  }

  await withTraceQueries(traceFile, { foreign: false }, async (ask) => {
    const measures = await ask('clientMeasures', {});
    const { writes, reads, longestWait, throughput } = measures;
    const [writeLatency, writeLatencyP99, readLatency, readLatencyP99] = [writes, reads]
      .flatMap(({ p50, p99 }) => [p50, p99])
      .map((one) => one && toMeasuredValue(one.ns, one.isLowerBound));
    const downtime = longestWait && toMeasuredValue(longestWait.waitedNs, longestWait.isOpen);
    compare('query', { writeLatency, writeLatencyP99, readLatency, readLatencyP99, downtime, throughput });
    const lowest = [writes.p50?.ns ?? 0, writes.p99?.ns ?? 0, longestWait?.waitedNs ?? 0];
    comparisons.equal(
      'median <= p99 <= longest wait',
      lowest,
      lowest.toSorted((a, b) => a - b),
    );
    const backlog = readBacklog(trial);
    if (backlog) comparisons.equal('backlog: trial, query', backlog, (await ask('backlog', {})).backlog);

    const run = { ...(await loadComparedRun(ask)), costs: null };
    const rows = buildMetricsTable(run, run).flatMap((group) => group.rows);
    const [names, titles] = [
      CLIENT_MEASURES,
      [
        ...['write', 'read'].flatMap((kind) => [`${kind} latency, median`, `${kind} latency, p99`]),
        'longest wait of a client',
        'writes per second',
      ],
    ];
    const cells = titles.map((title) => rows.find(({ name }) => name === title));
    compare(
      'Compare',
      Object.fromEntries(
        cells.map((row, at) => [names[at], toValue(row?.a, row?.certainty?.a === 'at-least')]),
      ),
    );

    if (run.info.operations === 0) return;
    const { summary } = await loadSummary(ask, null);
    for (const sentence of describeMeasures(measures))
      comparisons.assert(`Summary says "${sentence}"`, summary.includes(sentence), summary);
  });
  return trial;
}
