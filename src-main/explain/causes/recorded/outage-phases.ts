/** Loads the phases of an outage, and the faults that were in effect around them. */
import type { NodeId } from '../../../consensus/replica.ts';
import { selectClaims, type ClaimedIncident } from '../../../formats/model/diagnosis.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../../trace/model/events.ts';
import { getFaultEffect, haltsNode } from '../../../trace/model/faults/effects.ts';
import { getMeasuredEndNs } from '../../../trace/model/outages/outage-tracker.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import { getVoters, type Voters } from '../../../trace/model/quorums.ts';
import { getClusterConfiguration } from '../../../trace/model/state/members.ts';
import type { ClusterState } from '../../../trace/model/state/state.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';
import type { RunTimers } from '../../../trace/model/faults/delay-estimates.ts';
import { toImpairment, type Impairment } from './impairments.ts';
import type { DiagnosedRun } from '../log-evidence.ts';
import { WINDOW_NS } from '../time-windows.ts';

/** One stall, or the part of a leaderless period from the loss of one leader to that of the next. */
export interface OutagePhase extends TimeInterval {
  readonly isStall: boolean;
  /** True if it lasts until the end of the trace. */
  readonly isOpen: boolean;
  /** The leader at its start, or null if there had been none. */
  readonly leader: NodeId | null;
  readonly leaderSinceNs: Nanoseconds;
  /** The last leader that was elected during the phase, if any. */
  readonly successor: { readonly leader: NodeId; readonly electedNs: Nanoseconds } | undefined;
}

/** The limits on the phases and faults that are examined for one incident. */
const PHASES_MAX = 12;
const FAULTS_MAX = 64;

/** Returns the first phase and the longest of the others, in time order. */
export function listPhases({ claims }: ClaimedIncident, { info, elections }: DiagnosedRun): OutagePhase[] {
  // The loss of a leader that never committed has causes of its own. Only its successor's row dates that loss.
  const lossesNs = selectClaims(claims, 'leader-elected')
    .filter(({ uncommitted }) => uncommitted)
    .map(({ atNs }) => Math.max(elections.find(({ electedNs }) => electedNs > atNs)?.lostNs ?? 0, atNs + 1));
  const [first, ...others] = selectClaims(claims, 'leaderless', 'writes-stalled').flatMap((claim) => {
    const toNs = claim.toNs ?? Math.max(getMeasuredEndNs(info), claim.fromNs + 1);
    const starts = [claim.fromNs, ...lossesNs.filter((ns) => claim.fromNs < ns && ns < toNs)];
    return starts.map((fromNs, at) => ({
      fromNs,
      toNs: starts[at + 1] ?? toNs,
      isOpen: claim.toNs === null && at === starts.length - 1,
      isStall: claim.type === 'writes-stalled',
    }));
  });
  // Logs may show the loss of a leader without proving any time without one.
  const lostNs = selectClaims(claims, 'leader-lost')[0]?.atNs;
  const start =
    first ?? (lostNs !== undefined && { fromNs: lostNs, toNs: lostNs + 1, isOpen: false, isStall: false });
  if (!start) return [];
  const longest = others.sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs)).slice(0, PHASES_MAX - 1);
  return [start, ...longest.sort((a, b) => a.fromNs - b.fromNs)].map((phase) => {
    const won = elections.findLast(({ electedNs }) => electedNs < phase.fromNs + Number(phase.isStall));
    const last = elections.findLast(({ electedNs }) => electedNs <= phase.toNs);
    return {
      ...phase,
      leader: won?.leader ?? null,
      leaderSinceNs: won?.electedNs ?? 0,
      successor: last === won ? undefined : last,
    };
  });
}

/** Returns the voters of the leader, or of the cluster if there is no leader. */
export function getLeaderVoters(
  { nodes }: ClusterState,
  leader: NodeId | null,
  { info }: DiagnosedRun,
): Voters {
  const known = nodes.find(({ id }) => id === leader)?.configuration ?? getClusterConfiguration(nodes);
  return getVoters(known?.configuration, info.nodes);
}

/** Returns the effects of the faults that overlap an interval. */
export function listImpairments(
  faults: readonly FaultRow[],
  range: TimeInterval,
  timers: RunTimers,
): Impairment[] {
  return faults
    .filter(({ fromNs }) => fromNs <= range.toNs)
    .flatMap((fault) => toImpairment(fault, timers) ?? [])
    .filter(({ toNs }) => toNs >= range.fromNs)
    .slice(0, FAULTS_MAX);
}

/** Narrows a fault that waits for an event, such as a write or a snapshot, to the time in which it had an effect. */
export async function narrowToEffect(ask: TraceQueryFunction, impairment: Impairment): Promise<Impairment> {
  const { fault } = impairment;
  if (impairment.part === 'restore') return narrowToRestore(ask, impairment);
  if (!haltsNode(fault) || fault.targets.length === 0) return impairment;
  const findNext = async (kind: EventKind, fromNs: Nanoseconds): Promise<TraceEvent | undefined> => {
    const filter = { kinds: [kind], nodes: fault.targets };
    return (await ask('events', { fromNs, toNs: Number.MAX_SAFE_INTEGER, limit: 1, filter })).events[0]
      ?.event;
  };
  if (getFaultEffect(fault).exits === 'at-write') {
    const exitNs = (await findNext('process-exited', fault.fromNs))?.atNs ?? Infinity;
    if (exitNs > impairment.toNs) return { ...impairment, fromNs: Infinity };
    const toNs = (await findNext('node-started', exitNs))?.atNs ?? Infinity;
    return { ...impairment, fromNs: Math.max(exitNs - WINDOW_NS.faultApplied, fault.fromNs), toNs };
  }
  if (fault.toNs !== null) return impairment;
  // A nemesis may record no end of a fault, although the member has run again since.
  return { ...impairment, toNs: (await findNext('node-started', fault.fromNs + 1))?.atNs ?? Infinity };
}

async function narrowToRestore(ask: TraceQueryFunction, impairment: Impairment): Promise<Impairment> {
  const { fromNs, targets } = impairment.fault;
  const filter = { kinds: ['deliver' as const], types: ['InstallSnapshot'], sources: targets };
  const { events } = await ask('events', { fromNs, toNs: Number.MAX_SAFE_INTEGER, limit: 1, filter });
  return { ...impairment, fromNs: events[0]?.event.atNs ?? Infinity };
}
