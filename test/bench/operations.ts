/** Counts the acknowledged operations in a time range of a run, using its trace. */
import { sortAscending, quantile } from '../../src-main/runtime/quantile.ts';
import type { QueryResult, QueryName, QueryParams } from '../../src-main/trace/model/queries/queries.ts';

export type QueryTrace = <Q extends QueryName>(query: Q, params: QueryParams<Q>) => Promise<QueryResult<Q>>;

/**
 * The command that marks the start and the end of a measurement. It has no effect on a healthy cluster, but
 * the trace records it with a timestamp.
 */
export const MARK = { kind: 'heal' } as const;

/** Returns the throughput of each measurement, delimited by two `MARK` commands, in operations per second. */
export async function ratesBetweenMarks(ask: QueryTrace): Promise<number[]> {
  const { events } = await ask('events', {
    fromNs: 0,
    toNs: Number.MAX_SAFE_INTEGER,
    limit: 1_000,
    filter: { kinds: ['operator'] },
  });
  const marks = events
    .map(({ event }) => event)
    .filter((event) => event.kind === 'operator' && isMark(event.command))
    .map((event) => event.atNs);
  const rates: number[] = [];
  for (let pair = 0; pair + 1 < marks.length; pair += 2) {
    const [fromNs, toNs] = [marks[pair]!, marks[pair + 1]!];
    const { buckets } = await ask('operationBuckets', { fromNs, toNs, buckets: 1 });
    rates.push((buckets[0]?.acknowledged ?? 0) / ((toNs - fromNs) / 1e9));
  }
  return rates;
}

function isMark(command: object): boolean {
  return 'kind' in command && command.kind === MARK.kind;
}

export function median(values: readonly number[]): number {
  return quantile(sortAscending(values), 0.5);
}
