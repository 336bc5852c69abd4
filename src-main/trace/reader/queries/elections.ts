/** Reads the elections for every view and result. */
import { isFirstElection } from '../../model/elections/find-failover.ts';
import { getLeaderlessTimeMs } from '../../model/elections/leaderless-periods.ts';
import type { ElectionRow } from '../../model/queries/rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readElections } from '../rows.ts';
import { readClients } from './clients/read-clients.ts';
import { readRunBounds } from './run-bounds.ts';
import { getMeasureCertainty } from '../../model/coverage/certainty.ts';

export const ELECTIONS_MAX = 100_000;

/** Leaves out the failovers that ended after the last step. */
export function queryElections(trace: QueryableTrace): { elections: ElectionRow[] } {
  const rows = readElections(trace.database, ELECTIONS_MAX);
  if (rows.every(isFirstElection)) return { elections: rows };
  const { lastStepNs = Infinity } = readRunBounds(trace.database);
  const meter =
    getMeasureCertainty('downtime', trace.coverage) === 'unknown' ? undefined : readClients(trace).meter;
  const elections = rows.flatMap((row) => {
    if (isFirstElection(row)) return row;
    if (row.electedNs > lastStepNs) return [];
    const fromNs = row.startedNs;
    const wait = meter?.findLongestWait({ fromNs, toNs: fromNs + getLeaderlessTimeMs(row) * 1e6 });
    if (!wait) return row;
    return { ...row, downtimeMs: wait.waitedNs / 1e6, ...(wait.isOpen && { isDowntimeOpen: true as const }) };
  });
  return { elections };
}
