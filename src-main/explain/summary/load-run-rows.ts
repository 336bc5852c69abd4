/** Loads the rows from which Summary, Latency, Compare and reports describe the outages of a run. */
import { toShownInfo } from '../../trace/model/coverage/shown-info.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { omitHistoryFaults } from '../../trace/model/given-logs-start.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { reviseLastPeriod } from './claims.ts';
import type { RunRows } from './find-incidents.ts';
import { loadMemberLogs } from './log-coverage.ts';
import { loadVoterHistory } from '../causes/voter-history.ts';

export async function loadRunRows(ask: TraceQueryFunction): Promise<RunRows> {
  const info = toShownInfo(await ask('info', {}));
  const rows = {
    info,
    logs: await loadMemberLogs(ask, info),
    // A live run grows between queries. The periods are read first, because they refer to elections and faults.
    periods: (await ask('leaderless', {})).leaderless,
    stalls: (await ask('outages', {})).outages.filter(({ kind }) => kind === 'stall'),
    elections: (await ask('elections', {})).elections,
    faults: omitHistoryFaults((await ask('faults', {})).faults, info.givenLogs),
    voters: await loadVoterHistory(ask, info),
  };
  return reviseLastPeriod(ask, { ...rows, unsentMessages: await loadUnsentMessages(ask, rows) });
}

async function loadUnsentMessages(
  ask: TraceQueryFunction,
  { info, faults }: Pick<RunRows, 'info' | 'faults'>,
): Promise<string[]> {
  const types = new Set(faults.flatMap((fault) => getFaultEffect(fault).messages ?? []));
  if (types.size === 0 || info.coverage.messages !== 'full' || info.forgotten.length > 0) return [];
  for (const { type } of (await ask('figures', {})).messages) types.delete(type);
  return [...types];
}
