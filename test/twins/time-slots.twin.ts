/** The queries that read time slots, against the same queries on rows, and against plain SQL. */
import type { QueryParams, QueryResult } from '../../src-main/trace/model/queries/queries.ts';
import { TraceConnection } from '../../src-main/trace/reader/connection.ts';
import { queryBallots } from '../../src-main/trace/reader/queries/paxos/ballots.ts';
import { queryCommits } from '../../src-main/trace/reader/queries/timeline/commits.ts';
import { queryEventDensity } from '../../src-main/trace/reader/queries/timeline/density.ts';
import { queryTimelineMarkers } from '../../src-main/trace/reader/queries/timeline/marks.ts';
import { queryMessages } from '../../src-main/trace/reader/queries/timeline/messages.ts';
import { queryOperationBuckets } from '../../src-main/trace/reader/queries/clients/operations.ts';
import { queryTraffic } from '../../src-main/trace/reader/queries/timeline/traffic.ts';
import { computeAlignedTimeBuckets } from '../../src-main/explain/drawing/ticks.ts';
import { Random } from './random.ts';
import type { Comparisons, Twin } from './twin.ts';

type Range = QueryParams<'density'>;

/** The thresholds that force each path. */
const [ROWS, SLOTS] = [Infinity, 0];

interface SlotQuery<Answer> {
  ask(trace: TraceConnection, range: Range, rowsMax: number): Answer;
  /** The part of an answer that must be equal on both paths if no time slot crosses a bucket boundary. */
  exact(answer: Answer): unknown;
  /** The answer's totals over all buckets, as the rows of `sql`. */
  totals(answer: Answer, range: Range): unknown[][];
  /** Selects the totals from `@fromNs` to `@toNs`. */
  readonly sql: string;
}

const within = (column: string): string => `${column} >= @fromNs AND ${column} < @toNs`;
const sum = <T>(items: readonly T[], count: (item: T) => number): number =>
  items.reduce((total, item) => total + count(item), 0);

/** Sums counts by key, as `GROUP BY` does. */
function group(counts: readonly (readonly [key: string, count: number])[]): unknown[][] {
  return [...Map.groupBy(counts, ([key]) => key)].map(([key, all]) => [key, sum(all, ([, count]) => count)]);
}

const density: SlotQuery<QueryResult<'density'>> = {
  ask: queryEventDensity,
  exact: (answer) => answer,
  totals: ({ buckets }) => [
    (['events', 'messages', 'operations'] as const).map((field) => sum(buckets, (bucket) => bucket[field])),
  ],
  sql: `SELECT count(*), count(*) FILTER (WHERE kind = 'send'), count(*) FILTER (WHERE kind = 'complete')
    FROM event WHERE ${within('at_ns')}`,
};

const operationBuckets: SlotQuery<QueryResult<'operationBuckets'>> = {
  ask: queryOperationBuckets,
  exact: ({ buckets }) => buckets.map((bucket) => ({ ...bucket, p50Ms: null, p99Ms: null })),
  totals: ({ buckets }) => [
    [
      ...(['invoked', 'acknowledged', 'failed', 'unknown'] as const).map((field) =>
        sum(buckets, (bucket) => bucket[field]),
      ),
      Math.max(...buckets.map(({ maxMs }) => maxMs ?? 0)),
    ],
  ],
  sql: `SELECT (SELECT count(*) FROM operation WHERE ${within('invoked_ns')}), count(*) FILTER (WHERE outcome = 'ok'),
      count(*) FILTER (WHERE outcome = 'fail'), count(*) FILTER (WHERE outcome = 'unknown'),
      coalesce(max(completed_ns - due_ns) FILTER (WHERE outcome = 'ok'), 0) / 1e6
    FROM operation WHERE ${within('completed_ns')}`,
};

const commits: SlotQuery<QueryResult<'commits'>> = {
  ask: queryCommits,
  exact: (answer) => answer,
  totals: ({ nodes, appended }) => [
    ...nodes.map(({ node, indexes }) => [node, Math.max(...indexes.map((index) => index ?? 0))]),
    ...appended.map(({ node }) => [node, 'grew']),
  ],
  sql: `SELECT source, max(body ->> 'to') FROM event WHERE kind = 'commit' AND ${within('at_ns')} GROUP BY source
    UNION SELECT source, 'grew' FROM event WHERE kind IN ('append', 'accept') AND ${within('at_ns')}`,
};

const marks: SlotQuery<QueryResult<'marks'>> = {
  ask: queryTimelineMarkers,
  // Of several events at one time, each path may describe another.
  exact: (answer) =>
    answer.marks.map(({ node, kind, atNs, count }) => `${atNs} ${node} ${kind} ${count}`).sort(),
  totals: (answer) =>
    group(
      answer.marks
        .filter(({ kind }) => kind.startsWith('snapshot-'))
        .map(({ node, kind, count }) => [`${node} ${kind}`, count]),
    ),
  sql: `SELECT source || ' snapshot-' || (body ->> 'stage'), count(*) FROM event
    WHERE kind = 'snapshot' AND body ->> 'stage' IN ('saved', 'installed', 'abandoned') AND ${within('at_ns')} GROUP BY 1`,
};

const ballots: SlotQuery<QueryResult<'ballots'>> = {
  // With a limit of -1, no ballot is listed and all are counted.
  ask: (trace, range, rowsMax) => queryBallots(trace, { ...range, limit: -1 }, rowsMax),
  exact: (answer) => answer,
  totals: ({ crowds, total }) => [
    [sum(crowds, ({ chosen }) => chosen), sum(crowds, ({ outbid }) => outbid), total],
  ],
  sql: `SELECT count(*) FILTER (WHERE body ->> 'stage' = 'chosen'), count(*) FILTER (WHERE body ->> 'stage' = 'outbid'), count(*)
    FROM event WHERE kind = 'ballot' AND body ->> 'stage' IN ('chosen', 'outbid') AND ${within('at_ns')}`,
};

const traffic: SlotQuery<QueryResult<'traffic'>> = {
  ask: (trace, range, rowsMax) => queryTraffic(trace, { ...range, limit: 0, heartbeats: true }, rowsMax),
  // A time slot does not record the class of a lost message.
  exact: ({ haze }) => [
    ...haze.map(({ from, to, class: of, counts }) => `${from}>${to} ${of} ${counts.join()}`).sort(),
    new Set(haze.flatMap(({ from, to, lost }) => lost.map((bucket) => `${from}>${to} ${bucket}`))),
  ],
  totals: ({ haze }) =>
    group(haze.map(({ from, to, counts }) => [`${from}>${to}`, sum(counts, (count) => Math.max(count, 0))])),
  sql: `SELECT sender || '>' || receiver, count(*) FROM message WHERE ${within('sent_ns')} GROUP BY 1`,
};

const messages: SlotQuery<QueryResult<'messages'>> = {
  ask: (trace, range, rowsMax) => queryMessages(trace, { ...range, limit: 1, heartbeats: true }, rowsMax),
  exact: (answer) => answer,
  totals: ({ total }) => [[total]],
  sql: 'SELECT count(*) FROM message WHERE sent_ns < @toNs AND coalesce(ended_ns, @fromNs) >= @fromNs',
};

const QUERIES: Record<string, SlotQuery<never>> = {
  density,
  operationBuckets,
  commits,
  marks,
  ballots,
  traffic,
  messages,
};

function compareRange(
  trace: TraceConnection,
  range: Range,
  isAligned: boolean,
  comparisons: Comparisons,
): void {
  const { fromNs, toNs, buckets } = range;
  const where = `from ${fromNs} to ${toNs} in ${buckets} buckets`;
  const sorted = (rows: unknown[][]): string[] => rows.map((row) => row.join(' ')).sort();
  for (const [name, { ask, exact, totals, sql }] of Object.entries(QUERIES)) {
    if (name === 'ballots' && trace.protocol !== 'basic-paxos') continue;
    const [rows, slots] = [ask(trace, range, ROWS), ask(trace, range, SLOTS)];
    const counted = sorted(trace.statement(sql).raw().all({ fromNs, toNs }) as unknown[][]);
    comparisons.equal(`${name} ${where}: rows, SQL`, sorted(totals(rows, range)), counted);
    comparisons.equal(`${name} ${where}: slots, SQL`, sorted(totals(slots, range)), counted);
    if (isAligned) comparisons.equal(`${name} ${where}: rows, slots`, exact(rows), exact(slots));
  }
  if (!isAligned) return;
  const [rows, slots] = [ROWS, SLOTS].map((rowsMax) =>
    queryOperationBuckets(trace, range, rowsMax).buckets.flatMap(({ p50Ms, p99Ms }) => [
      p50Ms ?? 0,
      p99Ms ?? 0,
    ]),
  ) as [number[], number[]];
  const far = rows.findIndex((ms, at) => Math.abs(ms - slots[at]!) > 0.022 * ms);
  comparisons.assert(`percentiles ${where} differ by over 2.2%`, far < 0, [rows[far], slots[far]]);
}

/** Checks the commits in buckets of half a time slot, which may appear one bucket away from their true time. */
function compareNarrowCommits(trace: TraceConnection, fromNs: number, comparisons: Comparisons): void {
  const range = { fromNs, toNs: fromNs + 5e8, buckets: 1_000 };
  const slots = queryCommits(trace, range, SLOTS).nodes;
  for (const { node, indexes } of queryCommits(trace, range, ROWS).nodes) {
    const shown = slots.find((one) => one.node === node)?.indexes ?? [];
    const missing = indexes.findIndex(
      (index, at) =>
        index !== null && !shown.slice(Math.max(at - 1, 0), at + 2).some((one) => (one ?? 0) >= index),
    );
    comparisons.assert(`commits from ${fromNs}: the slots lack a commit of ${node}`, missing < 0, missing);
  }
}

export const timeSlots: Twin = {
  name: 'time-slots',
  compare({ traceFile, info, seed }, comparisons) {
    const random = new Random(seed);
    const trace = new TraceConnection(traceFile);
    try {
      for (const range of random.ranges(info.durationNs, 6)) {
        const buckets = random.pick([2, 7, 33, 240, 1_999]);
        compareRange(trace, { ...range, buckets: 1 }, true, comparisons);
        compareRange(trace, { ...range, buckets }, false, comparisons);
        const aligned = computeAlignedTimeBuckets(
          range,
          (range.toNs - range.fromNs) / random.integer(2, 100),
        );
        // Only the commits have time slots that are wider than a bucket.
        compareRange(trace, aligned, aligned.toNs - aligned.fromNs >= aligned.buckets * 1e6, comparisons);
      }
      compareNarrowCommits(trace, random.integer(0, info.durationNs / 5e5) * 5e5, comparisons);
    } finally {
      trace.close();
    }
  },
};
