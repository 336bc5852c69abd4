import type { QueryName, QueryParams, QueryResult, TraceQueryFunction } from '../../../src-main/api/index.ts';

/** Returns a query function that reuses its earlier answers. Violations can be added to a closed trace, so they are read again. */
export function cacheQueries(ask: TraceQueryFunction): TraceQueryFunction {
  const answers = new Map<string, unknown>();
  return async <Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> => {
    const key = JSON.stringify([query, params]);
    if (query === 'findings' || !answers.has(key)) answers.set(key, await ask(query, params));
    return answers.get(key) as QueryResult<Q>;
  };
}
