/** Loads the incidents of a run. The time bar shows them, and the summary is built from them. */
import { getFaultEffect, hasServerClocks, toShownInfo } from '../../api/index.ts';
import type {
  DescribedSlowdown,
  FaultRow,
  Incident,
  IncidentKind,
  LeaderlessPeriodRow,
  TraceInfo,
  TraceQueryFunction,
} from '../../api/index.ts';
import { nameLostLeaders } from '../../trace/model/elections/leaderless-periods.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { addWriteEffects, loadSlowdowns } from '../slowdowns/add-write-effects.ts';
import { addTroubles } from './add-troubles.ts';
import { reviseLastPeriod } from './claims.ts';
import { isOutage } from './describe-claims.ts';
import { findIncidents, type RunRows, type IncidentRows } from './find-incidents.ts';
import { describeIncident } from './incident.ts';
import { loadTroubles } from './load-troubles.ts';
import { loadMemberLogs } from './log-coverage.ts';
import { joinClusterStops } from './join-cluster-stops.ts';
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

const LISTED_MAX = 200;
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

export async function loadRunRows(ask: TraceQueryFunction): Promise<RunRows> {
  const info = toShownInfo(await ask('info', {}));
  const rows = {
    info,
    logs: await loadMemberLogs(ask, info),
    // A live run grows between queries. The periods are read first, because they refer to elections and faults.
    periods: (await ask('leaderless', {})).leaderless.filter((period) => !isEmpty(period, info)),
    stalls: (await ask('outages', {})).outages.filter(({ kind }) => kind === 'stall'),
    elections: (await ask('elections', {})).elections,
    faults: await loadFaults(ask, info),
  };
  // Earlier versions stored the leader before a period's last election.
  const periods = nameLostLeaders(rows.periods, rows.elections);
  return reviseLastPeriod(ask, { ...rows, periods, unsentMessages: await loadUnsentMessages(ask, rows) });
}

export async function loadIncidents(ask: TraceQueryFunction): Promise<RunIncidents> {
  const run = await loadRunRows(ask);
  const { info } = run;
  const troubles = await loadTroubles(ask, run);
  const all = joinClusterStops(addTroubles(findIncidents(run, info.coverage), troubles, run), run);
  // The last outage decides whether the cluster recovered, so it is always listed.
  const last = all.findLast(isOutage);
  const writes = await loadSlowdowns(ask, run);
  const slowing = new Set(writes.slowdowns.flatMap(({ faults, suspects }) => [...faults, ...suspects]));
  const ranked = all
    .map((rows, index) => ({
      rows,
      number: index + 1,
      ns: sumDurationsNs([...rows.periods, ...rows.stalls], info.durationNs),
      slowingCount: rows.faults.filter(({ id }) => slowing.has(id)).length,
    }))
    .sort(
      (a, b) =>
        KIND_RANKS[b.rows.kind] - KIND_RANKS[a.rows.kind] || b.ns - a.ns || b.slowingCount - a.slowingCount,
    );
  const lastIndex = ranked.findIndex(({ rows }) => rows === last);
  if (lastIndex >= LISTED_MAX) ranked.splice(LISTED_MAX - 1, 0, ...ranked.splice(lastIndex, 1));
  const gravest = ranked.slice(0, LISTED_MAX);
  const incidents: Incident[] = [];
  for (const { rows, number } of gravest.toSorted((a, b) => a.number - b.number))
    incidents.push(await describeIncident(ask, rows, number, run, writes.slowdowns));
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

/** A nemesis may leave the restart of a server to its supervisor, so that only the server's log ends the fault. */
async function loadFaults(ask: TraceQueryFunction, { coverage }: TraceInfo): Promise<FaultRow[]> {
  const { faults } = await ask('faults', {});
  if (!hasServerClocks(coverage) || coverage.alignment !== undefined) return faults;
  const open = faults.filter(
    ({ type, targets, toNs }) => type === 'kill' && targets.length === 1 && toNs === null,
  );
  const restarts = new Map<FaultRow, number | undefined>();
  for (const fault of open.slice(0, LISTED_MAX)) {
    const range = { fromNs: fault.fromNs + 1, toNs: Number.MAX_SAFE_INTEGER, limit: 1 };
    const { events } = await ask('events', {
      ...range,
      filter: { kinds: ['node-started'], sources: fault.targets },
    });
    restarts.set(fault, events[0]?.event.atNs);
  }
  return faults.map((fault) => ({ ...fault, toNs: restarts.get(fault) ?? fault.toNs }));
}

/** A quorum that is lost and regained in the same instant is no outage. Logs and imports may only lack the times. */
function isEmpty({ fromNs, toNs, election }: LeaderlessPeriodRow, { coverage }: TraceInfo): boolean {
  return toNs === fromNs && election === null && coverage.times === 'exact';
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
