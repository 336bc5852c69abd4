import type { QueryName, QueryParams, QueryResult, TraceQueryFunction } from '../../../src-main/api/index.ts';

/**
 * Returns a query function that reuses its earlier answers. That includes failures, because a trace whose reader exceeds
 * a limit twice is refused. Violations can be added to a closed trace, so they are read again.
 */
export function cacheQueries(ask: TraceQueryFunction): TraceQueryFunction {
  const answers = new Map<string, Promise<unknown>>();
  return <Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> => {
    const key = JSON.stringify([query, params]);
    if (query === 'findings' || !answers.has(key)) answers.set(key, ask(query, params));
    return answers.get(key) as Promise<QueryResult<Q>>;
  };
}
