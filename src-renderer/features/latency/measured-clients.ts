import type { QueryResult, TraceQueryFunction } from '../../../src-main/api/index.ts';

/** What the clients experienced in the measured time of a run. */
export interface MeasuredClients {
  readonly measures: QueryResult<'clientMeasures'>;
  readonly latencies: QueryResult<'latencies'>;
}

export async function loadMeasuredClients(ask: TraceQueryFunction): Promise<MeasuredClients> {
  const [measures, latencies] = await Promise.all([ask('clientMeasures', {}), ask('latencies', {})]);
  return { measures, latencies };
}
