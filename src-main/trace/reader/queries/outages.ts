/** Implements the `leaderless` and `outages` queries. They leave out the stored rows that are no outage of the run. */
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
  return { leaderless: cutAtLastStep(trace, periods, { endedBy: null, election: null }) };
}

export function queryOutages(trace: QueryableTrace): { outages: OutageRow[] } {
  return { outages: cutAtLastStep(trace, readOutages(trace.database, ROWS_MAX), {}) };
}

/**
 * What happens during the shutdown is no recovery. The exception is the first commit of a leader that was elected in
 * time, because a scenario can end with that election.
 *
 * @param open The other fields of a row that has not ended.
 */
function cutAtLastStep<Row extends Pick<OutageRow, 'fromNs' | 'toNs'>>(
  trace: QueryableTrace,
  rows: Row[],
  open: Partial<Row>,
): Row[] {
  const lastStepNs = rows.length === 0 ? undefined : readRunBounds(trace.database).lastStepNs;
  if (lastStepNs === undefined) return rows;
  const endingElection = trace.statement(
    'SELECT 1 FROM leaderless JOIN election ON number = leaderless.election WHERE to_ns = ? AND elected_ns <= ?',
  );
  const isOpen = ({ toNs }: Row): boolean =>
    toNs !== null && toNs > lastStepNs && endingElection.get(toNs, lastStepNs) === undefined;
  return rows
    .filter(({ fromNs }) => fromNs <= lastStepNs)
    .map((row) => (isOpen(row) ? { ...row, ...open, toNs: null } : row));
}
