/** Example parameters for every kind of query, taken from the trace that they will run on. */
import type { QueryName, QueryParams } from '../../../src-main/trace/model/queries/queries.ts';
import type { TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { getPositionAt, TABLE_NAMES } from '../../../src-main/trace/model/queries/table-page.ts';

type QueryExamples = { [Q in QueryName]: QueryParams<Q>[] };

/** Returns about five items, spread evenly. */
const spread = <T>(items: readonly T[]): T[] =>
  items.filter((_, at) => at % Math.ceil(items.length / 5) === 0);

export function listQueryExamples(trace: TraceHandle): QueryExamples {
  const { durationNs, nodes } = trace.query('info', {});
  const whole = { fromNs: 0, toNs: durationNs + 1 };
  const middle = Math.floor(durationNs / 2);
  // A wide range is answered from the precomputed time slots, and a narrow one from the rows.
  const ranges = [whole, { fromNs: middle, toNs: middle + 3e8 }];
  const limited = ranges.flatMap((range) => [10, 2_000].map((limit) => ({ ...range, limit })));
  const bucketed = ranges.flatMap((range) => [7, 300].map((buckets) => ({ ...range, buckets })));
  const times = [0, middle, durationNs];
  const ids = (rows: readonly { id: string }[]) =>
    [...spread(rows), { id: 'n9/9/9' }].map(({ id }) => ({ id }));
  const events = ids(trace.query('events', { ...whole, limit: 2_000 }).events);
  const { ballots } = trace.query('ballots', { ...whole, limit: 100 });
  const filters = [{}, { nodes: nodes.slice(0, 1) }, { terms: [1, 2] }, { text: 'leader' }];
  return {
    batch: events.map((params) => ({ queries: [{ query: 'event', params }] })),
    info: [{}],
    totals: [{}],
    figures: [{}],
    costs: [{}],
    elections: [{}],
    latencyParts: [
      { fromNs: 0, toNs: 1e12 },
      { fromNs: 0, toNs: 1e12, sample: 20 },
    ],
    electionRounds: [{ election: 1 }, { election: 2 }, { election: 'open' }],
    electionMessages: [{ election: 1 }, { election: 2 }],
    catchUps: [{}],
    keyMoments: [{}],
    backlog: [{}],
    casMismatches: [{}],
    clientMeasures: [{}, { ranges: [{ fromNs: 0, toNs: 1e9 }] }],
    groups: [{}],
    leaderless: [{}],
    outages: [{}],
    faults: [{}],
    findings: [{}],
    latencies: [{}],
    bookmarks: [{}],
    noteHistory: [{}],
    stateAt: times.map((atNs) => ({ atNs })),
    logs: times.map((atNs) => ({ atNs, count: 20 })),
    lanes: ranges,
    clientImpact: ranges,
    writeTimings: [10, 1_000].map((limit) => ({ ranges, limit })),
    slowSyncs: [{ fromNs: 0, toNs: 1e10 }],
    operationTaking: [{ fromNs: 0, toNs: 1e10, isRead: false }],
    tablePage: TABLE_NAMES.flatMap((table) =>
      times.map((atNs, at) => ({ table, start: getPositionAt(atNs), isBackward: at % 2 === 1, limit: 20 })),
    ),
    operations: limited,
    ballots: limited.map((range) => ({ ...range, buckets: 10 })),
    manualOperations: [{ limit: 10 }, { atNs: 1e9, limit: 10 }],
    operationKinds: [{}],
    operationAtQuantile: [{ fromNs: 0, toNs: 1e10, quantile: 0.5, writesOnly: true }],
    operationBuckets: bucketed,
    commits: bucketed,
    marks: bucketed,
    density: bucketed,
    traffic: limited.map((range) => ({ ...range, buckets: 50, heartbeats: true })),
    messages: [
      ...limited.map((range) => ({ ...range, heartbeats: true })),
      ...filters.map((filter) => ({ ...whole, limit: 20, heartbeats: false, filter })),
    ],
    events: [
      ...limited,
      ...filters.map((filter) => ({ ...ranges[1]!, limit: 20, newestFirst: true, filter })),
    ],
    changes: [{ toNs: middle, limit: 100 }],
    message: ids(trace.query('messages', { ...whole, limit: 500, heartbeats: true }).rows),
    event: events,
    chain: events.map(({ id }) => ({ id, limit: 30 })),
    step: (['event', 'message', 'election', 'fault', 'finding', 'term'] as const).flatMap((kind) =>
      (['next', 'previous'] as const).map((direction) => ({ atNs: middle, kind, direction })),
    ),
    entryStory: [1, 2, 10, 1e6].map((index) => ({ index })),
    operationStory: ids(trace.query('operations', { ...whole, limit: 100 }).operations),
    fates: [
      {},
      { atNs: middle },
      { operations: trace.query('operations', { ...whole, limit: 100 }).operations.map(({ id }) => id) },
    ],
    fateCounts: [{}, { atNs: middle }],
    ballot: [1, ...spread(ballots).map(({ ballot }) => ballot)].map((ballot) => ({
      ballot,
      atNs: durationNs,
    })),
    outline: (['elections', 'everything'] as const).map((scope) => ({
      source: nodes[0]!,
      scope,
      fromNs: 0,
      limit: 200,
      steps: true,
    })),
  };
}
