/** Implements the `leaderless` and `outages` queries. They leave out the stored rows that are no outage of the run. */
import type { Nanoseconds } from '../../model/events.ts';
import type { LeaderlessPeriodRow, OutageRow } from '../../model/queries/rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readLeaderlessPeriods, readOutages } from '../rows.ts';
import { readRunBounds } from './run-bounds.ts';

const ROWS_MAX = 100_000;

export function queryLeaderlessPeriods(trace: QueryableTrace): { leaderless: LeaderlessPeriodRow[] } {
  // A quorum that is lost and regained in the same instant is no outage. Logs and imports may only lack the times.
  const isEmpty = ({ fromNs, toNs, election }: LeaderlessPeriodRow): boolean =>
    toNs === fromNs && election === null && trace.coverage.times === 'exact';
  const periods = readLeaderlessPeriods(trace.database, ROWS_MAX).filter((period) => !isEmpty(period));
  return { leaderless: omitShutdown(trace, periods) };
}

export function queryOutages(trace: QueryableTrace): { outages: OutageRow[] } {
  return { outages: omitShutdown(trace, readOutages(trace.database, ROWS_MAX)) };
}

function omitShutdown<T extends { readonly fromNs: Nanoseconds }>(trace: QueryableTrace, rows: T[]): T[] {
  const lastStepNs = rows.length === 0 ? undefined : readRunBounds(trace.database).lastStepNs;
  return lastStepNs === undefined ? rows : rows.filter(({ fromNs }) => fromNs <= lastStepNs);
}
