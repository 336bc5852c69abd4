/** Loads the incidents of a run. The time bar shows them, and the summary is built from them. */
import type { IncidentKind } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../formats/model/slowdowns.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { findLongestOutage } from '../../trace/model/outages/join-outages.ts';
import { loadEach } from '../../trace/model/queries/batch-queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { listFailovers } from '../elections/failovers.ts';
import { markTransfers } from '../elections/mark-transfers.ts';
import { addWriteEffects, loadSlowdowns } from '../slowdowns/add-write-effects.ts';
import { addRejections } from './regrouping/add-rejections.ts';
import { addTroubles } from './add-troubles.ts';
import { isOutage } from './describe-claims.ts';
import { findIncidents, type RunRows, type IncidentRows } from './find-incidents.ts';
import { describeIncident } from './incident.ts';
import { listRowOutages } from './leaderless-time.ts';
import { loadTroubles } from './load-troubles.ts';
import { loadRunRows } from './load-run-rows.ts';
import { joinBlamedFaults } from './regrouping/join-blamed-faults.ts';
import { joinClusterStops } from './regrouping/join-cluster-stops.ts';
import { withholdRemedies } from './withhold-remedies.ts';

export interface RunIncidents {
  readonly run: RunRows;
  /** In time order, and without evidence. If there are very many, only the gravest are listed. */
  readonly incidents: readonly Incident[];
  /** In time order, and without their parts. */
  readonly slowdowns: readonly DescribedSlowdown[];
  /** The numbers of the listed incidents, gravest first. */
  readonly gravest: readonly number[];
  /** The incidents that are not listed. Totals include them. */
  readonly unlisted: readonly IncidentRows[];
  /** The number of all incidents. */
  readonly count: number;
  /** The time until which the members may still have been starting. */
  readonly startupEndNs: number;
  /** The time after which there were too many events to search, if any. */
  readonly cutNs: number | undefined;
}

export interface IncidentProgress {
  /** The number of all incidents. */
  readonly count: number;
  /** An estimate of how much is loaded, from 0 to 1. */
  readonly share: number;
}

const LISTED_MAX = 200;
/** The queries that explain a typical failover. Only the estimate of the progress uses it. */
const QUERIES_PER_INCIDENT = 5;
/** The kinds that are few and grave come first, so that they are always listed. */
const KIND_RANKS: Readonly<Record<IncidentKind, number>> = {
  'no-leader': 4,
  'space-alarm': 4,
  'crash-loop': 3,
  'leader-lost': 2,
  'writes-stalled': 2,
  'cannot-catch-up': 1,
  'slow-syncs': 1,
  fault: 0,
};

export async function loadIncidents(
  ask: TraceQueryFunction,
  onProgress?: (progress: IncidentProgress) => void,
): Promise<RunIncidents> {
  const run = await loadRunRows(ask);
  const { info } = run;
  const troubles = await loadTroubles(ask, run);
  const failovers = hasServerClocks(info.coverage) ? [] : await markTransfers(ask, listFailovers(run), run);
  const transfersNs = failovers.filter(({ isTransfer }) => isTransfer).map(({ startedNs }) => startedNs);
  const known = await joinBlamedFaults(ask, findIncidents(run, info.coverage, transfersNs), run);
  const all = addRejections(
    joinClusterStops(addTroubles(known, troubles, run), run),
    troubles.rejections,
    run,
  );
  // The last outage decides whether the cluster recovered, so it is always listed.
  const last = all.findLast(isOutage);
  const writes = await loadSlowdowns(ask, run);
  const slowing = new Set(writes.slowdowns.flatMap(({ faults, suspects }) => [...faults, ...suspects]));
  const ranked = all
    .map((rows, index) => ({
      rows,
      number: index + 1,
      ns: findLongestOutage(listRowOutages(rows, info))?.durationNs ?? 0,
      slowingCount: rows.faults.filter(({ id }) => slowing.has(id)).length,
    }))
    .sort(
      (a, b) =>
        KIND_RANKS[b.rows.kind] - KIND_RANKS[a.rows.kind] || b.ns - a.ns || b.slowingCount - a.slowingCount,
    );
  const lastIndex = ranked.findIndex(({ rows }) => rows === last);
  if (lastIndex >= LISTED_MAX) ranked.splice(LISTED_MAX - 1, 0, ...ranked.splice(lastIndex, 1));
  const gravest = ranked.slice(0, LISTED_MAX);
  let answered = 0;
  const report = (): void =>
    onProgress?.({
      count: all.length,
      share: Math.min(answered / (gravest.length * QUERIES_PER_INCIDENT), 1),
    });
  const askAndReport: TraceQueryFunction = async (query, params) => {
    const answer = await ask(query, params);
    answered++;
    report();
    return answer;
  };
  if (gravest.length > 0) report();
  const incidents = await loadEach(
    gravest.toSorted((a, b) => a.number - b.number),
    ({ rows, number }) => describeIncident(askAndReport, rows, number, run, writes.slowdowns),
  );
  return {
    run,
    ...addWriteEffects(await withholdRemedies(ask, incidents, run), writes, run),
    gravest: gravest.map(({ number }) => number),
    unlisted: ranked.slice(LISTED_MAX).map(({ rows }) => rows),
    count: all.length,
    startupEndNs: troubles.startupEndNs,
    cutNs: troubles.cutNs,
  };
}
