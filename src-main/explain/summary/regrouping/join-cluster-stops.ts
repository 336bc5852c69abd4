/** Joins the transfers, shutdowns and lost leaders of a stop of the whole cluster into one incident. */
import type { ClaimOf } from '../../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import { getQuorumSize, MAJORITY } from '../../../trace/model/quorums.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import { isActiveAt, type IncidentRows, type RunRows } from '../find-incidents.ts';

/** Takes and returns the incidents in time order. */
export function joinClusterStops(incidents: readonly IncidentRows[], run: RunRows): IncidentRows[] {
  let all = [...incidents];
  for (const stops of findClusterStops(run)) {
    const parts = all.filter((incident) => isPartOf(incident, stops));
    // A leader that was lost before the first shutdown, or a crash, is no part of a planned stop.
    if (!stops.every((stop) => parts.some(({ faults }) => faults.includes(stop)))) continue;
    const others = all.filter((incident) => !parts.includes(incident));
    const periods = parts.flatMap((part) => part.periods);
    const downtime = periods.length > 0 ? [] : claimDowntime(stops, others, run);
    const kindWithoutLoss = downtime.length > 0 ? 'no-leader' : 'fault';
    all = [
      ...others,
      {
        kind: periods.length > 0 ? 'leader-lost' : kindWithoutLoss,
        atNs: Math.min(...parts.map(({ atNs }) => atNs)),
        periods,
        stalls: parts.flatMap((part) => part.stalls),
        triggers: periods.length + downtime.length > 0 ? stops : [],
        faults: stops,
        troubles: [...downtime, ...new Set(parts.flatMap((part) => part.troubles))],
      },
    ];
  }
  return all.sort((a, b) => a.atNs - b.atNs);
}

/** Returns the shutdowns that together left no member with a log running, and no quorum. */
function findClusterStops({ info, logs, faults }: RunRows): FaultRow[][] {
  const writers = logs?.length ?? 0;
  const mayBeMinority =
    writers < getQuorumSize(info.nodes.length, MAJORITY) ||
    (writers === 1 && info.coverage.clusterSize !== undefined);
  if (!hasServerClocks(info.coverage) || mayBeMinority) return [];
  const stops = faults.filter(({ type }) => type === 'stop');
  return stops
    .map(({ fromNs }, index) =>
      stops
        .slice(Math.max(index + 1 - writers, 0), index + 1)
        .filter((stop) => isActiveAt(stop, fromNs) && fromNs - stop.fromNs <= WINDOW_NS.clusterStop),
    )
    .filter(({ length }) => length === writers);
}

function isPartOf({ kind, atNs, faults }: IncidentRows, stops: readonly FaultRow[]): boolean {
  const isLossOrStop = kind === 'leader-lost' || (kind === 'fault' && faults.length > 0);
  const isDuring =
    (stops[0]?.fromNs ?? 0) - WINDOW_NS.shutdown <= atNs &&
    atNs <= (stops.at(-1)?.fromNs ?? 0) + WINDOW_NS.sameLine;
  return isLossOrStop && isDuring && faults.every((fault) => stops.includes(fault));
}

/** A cluster has no leader while all its members are down, even if the logs do not show who led it before. */
function claimDowntime(
  stops: readonly FaultRow[],
  others: readonly IncidentRows[],
  { info, elections }: RunRows,
): ClaimOf<'leaderless'>[] {
  const fromNs = stops.at(-1)?.fromNs ?? 0;
  const startedNs = Math.min(...stops.map(({ toNs }) => toNs ?? Infinity));
  if (startedNs === Infinity || info.coverage.clusterSize !== undefined) return [];
  const electedNs = elections.find((election) => election.electedNs > startedNs)?.electedNs ?? Infinity;
  const isPrompt =
    electedNs - startedNs <= WINDOW_NS.startup &&
    !others.some(({ atNs }) => fromNs < atNs && atNs < electedNs);
  return [
    {
      type: 'leaderless',
      fromNs,
      toNs: isPrompt ? electedNs : startedNs,
      certainty: 'likely',
      evidence: stops.map(({ event }) => event),
    },
  ];
}
