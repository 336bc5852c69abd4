/** Combines queries that wait at the same time, because a round trip to a reader can take longer than a query. */
import type { QueryName, QueryParams, QueryResult } from './queries.ts';
import type { TraceQueryFunction } from './query-function.ts';

type BatchedQuery = QueryParams<'batch'>['queries'][number];

interface WaitingQuery {
  readonly call: BatchedQuery;
  resolve(answer: unknown): void;
  reject(error: unknown): void;
}

/** The queries that a summary makes for each incident. */
const BATCHABLE: ReadonlySet<QueryName> = new Set<BatchedQuery['query']>([
  'stateAt',
  'events',
  'event',
  'electionRounds',
  'clientImpact',
  'operations',
]);
const BATCH_QUERIES_MAX = 200;
/** Each task holds its own events until it ends, so this limits the memory. */
const TASKS_MAX = 100;

/**
 * Returns a query function that sends a query at once if none is in flight. The queries that are made meanwhile
 * follow in one `batch` query. If that fails, all of its queries reject.
 */
export function batchQueries(ask: TraceQueryFunction): TraceQueryFunction {
  const waiting: WaitingQuery[] = [];

  async function send([first, ...others]: readonly BatchedQuery[]): Promise<unknown[]> {
    if (first === undefined) return [];
    if (others.length === 0) return [await ask(first.query, first.params)];
    return (await ask('batch', { queries: [first, ...others] })).answers;
  }

  async function sendWaiting(): Promise<void> {
    while (waiting.length > 0) {
      const calls = waiting.slice(0, BATCH_QUERIES_MAX).map(({ call }) => call);
      try {
        for (const answer of await send(calls)) waiting.shift()?.resolve(answer);
      } catch (error) {
        for (const { reject } of waiting.splice(0, calls.length)) reject(error);
      }
    }
  }

  return <Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> => {
    if (!BATCHABLE.has(query)) return ask(query, params);
    return new Promise((resolve, reject) => {
      waiting.push({ call: { query, params } as BatchedQuery, resolve, reject });
      if (waiting.length === 1) void sendWaiting();
    });
  };
}

/** Loads many items at the same time, so that their queries can share batches. The results keep their order. */
export async function loadEach<Item, Result>(
  items: readonly Item[],
  load: (item: Item, index: number) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < items.length; start += TASKS_MAX) {
    const tasks = items.slice(start, start + TASKS_MAX).map((item, at) => load(item, start + at));
    // After a failure, the caller closes the trace, so no task may still be running.
    await Promise.allSettled(tasks);
    results.push(...(await Promise.all(tasks)));
  }
  return results;
}
