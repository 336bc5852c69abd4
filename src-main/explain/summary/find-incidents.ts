/** Groups the outages and faults of a run into incidents. */
import type { IncidentClaim, IncidentKind } from '../../formats/model/diagnosis.ts';
import { hasServerClocks, type Coverage } from '../../trace/model/coverage/coverage.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { blocksLink, haltsNode } from '../../trace/model/faults/effects.ts';
import { getLoggedOutage } from '../../trace/model/faults/inferred.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import type { OutageRow, FaultRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import type { DiagnosedRun } from '../causes/log-evidence.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { ROUND_TRIPS } from '../../trace/model/protocols/round-trips.ts';
import { haltsLeader, hasTakenLeaderDown } from './leader-down.ts';

/** The rows of a run in which its incidents are found. */
export interface RunRows extends DiagnosedRun {
  readonly periods: readonly LeaderlessPeriodRow[];
  /** The outages in which no leader was lost. */
  readonly stalls: readonly OutageRow[];
}

/** The rows that belong to one incident. It has at least one period, stall, fault or trouble. */
export interface IncidentRows {
  readonly kind: IncidentKind;
  readonly atNs: Nanoseconds;
  /** Consecutive leaderless periods. There are several if a new leader was lost again at once. */
  readonly periods: readonly LeaderlessPeriodRow[];
  readonly stalls: readonly OutageRow[];
  /** The faults that cost the leader its leadership or its quorum. */
  readonly triggers: readonly FaultRow[];
  /** All faults that began in this incident, including the triggers, in time order. */
  readonly faults: readonly FaultRow[];
  /** The claims about warnings and failed elections (see `addTroubles`). */
  readonly troubles: readonly IncidentClaim[];
}

/** A crash loop has at least this many crashes. */
const LOOP_CRASHES_MIN = 3;

/** True if the fault can keep a leader from reaching its quorum. */
function canBlockLeader(fault: FaultRow): boolean {
  return haltsNode(fault) || blocksLink(fault, ROUND_TRIPS.contact.flat());
}

export function isActiveAt({ fromNs, toNs }: FaultRow, atNs: Nanoseconds): boolean {
  return fromNs <= atNs && atNs < (toNs ?? Infinity);
}

/** The rows of one outage while they are being collected. */
interface OutageDraft {
  readonly periods: LeaderlessPeriodRow[];
  readonly stalls: OutageRow[];
  readonly triggers: FaultRow[];
  readonly faults: FaultRow[];
}

/** Takes the faults that match and that no incident has yet. */
type TakeFaults = (belongs: (fault: FaultRow) => boolean) => FaultRow[];

/**
 * Returns the incidents in time order. Every period, stall and fault belongs to exactly one of them.
 *
 * @param transfersNs The starts of the periods that were planned transfers, which continue no earlier incident.
 */
export function findIncidents(
  { periods, stalls, faults }: Pick<RunRows, 'periods' | 'stalls' | 'faults'>,
  coverage: Coverage,
  transfersNs: readonly Nanoseconds[] = [],
): IncidentRows[] {
  // The faults of a history that is not aligned with the server logs cannot explain what the servers did.
  const related = coverage.alignment === undefined ? faults : [];
  const untaken = new Set(faults);
  const take: TakeFaults = (belongs) => related.filter((fault) => belongs(fault) && untaken.delete(fault));
  const outages = groupOutages([...periods, ...stalls].sort(byStart), related, take, coverage, transfersNs);
  const loops: FaultRow[][] = [];
  for (const loop of findCrashLoops(related)) {
    // A loop that began with the crash of the leader belongs to the loss of that leader.
    const outage = outages.findLast((draft) => draft.faults.some((fault) => loop.includes(fault)));
    const rest = loop.filter((fault) => untaken.delete(fault));
    if (outage) outage.faults.push(...rest);
    else loops.push(rest);
  }
  const none = { periods: [], stalls: [], triggers: [] };
  return [
    ...outages.map((draft) => toRows(draft.periods.length > 0 ? 'leader-lost' : 'writes-stalled', draft)),
    ...loops.map((loop) => toRows('crash-loop', { ...none, faults: loop })),
    ...groupSimultaneous(untaken, coverage).map((group) => toRows('fault', { ...none, faults: group })),
  ].sort((a, b) => a.atNs - b.atNs);
}

/** Returns the triggers that `findIncidents` gives to one period, without grouping the whole run. */
export function findTriggers(period: LeaderlessPeriodRow, run: RunRows): readonly FaultRow[] {
  const { coverage } = run.info;
  // Only an outage that was in progress when a fault began, or that followed it, can take that fault first.
  const sinceNs = period.fromNs - getTogetherNs(coverage);
  const isNear = ({ fromNs, toNs }: LeaderlessPeriodRow | OutageRow): boolean =>
    fromNs <= period.fromNs && (toNs ?? Infinity) >= sinceNs;
  const near = {
    periods: run.periods.filter(isNear),
    stalls: run.stalls.filter(isNear),
    faults: run.faults.filter(
      (fault) =>
        (sinceNs <= fault.fromNs && fault.fromNs <= period.fromNs) || isHandingOver(fault, period, coverage),
    ),
  };
  return findIncidents(near, coverage).find(({ periods }) => periods[0] === period)?.triggers ?? [];
}

function byStart(a: { fromNs: Nanoseconds }, b: { fromNs: Nanoseconds }): number {
  return a.fromNs - b.fromNs;
}

function toRows(kind: IncidentKind, draft: OutageDraft): IncidentRows {
  const faults = draft.faults.toSorted(byStart);
  const [first = faults[0]] = [...draft.triggers, ...draft.periods, ...draft.stalls].sort(byStart);
  return { ...draft, kind, atNs: first?.fromNs ?? 0, faults, troubles: [] };
}

/** Returns how far apart faults can be and still count as simultaneous. */
function getTogetherNs(coverage: Coverage): Nanoseconds {
  return hasServerClocks(coverage) ? WINDOW_NS.faultNoticed : WINDOW_NS.faultApplied;
}

function groupSimultaneous(faults: Iterable<FaultRow>, coverage: Coverage): FaultRow[][] {
  const groups: FaultRow[][] = [];
  for (const fault of faults) {
    const last = groups.at(-1);
    const attempted =
      getLoggedOutage(fault) === 'failed-start' &&
      groups.findLast((group) => group.some((earlier) => isRetriedBy(earlier, fault)));
    if (attempted) attempted.push(fault);
    else if (last && fault.fromNs - (last[0]?.fromNs ?? 0) <= getTogetherNs(coverage)) last.push(fault);
    else groups.push([fault]);
  }
  return groups;
}

/** True if the failed start was the attempt to end the earlier outage. A crash has a cause of its own. */
function isRetriedBy(earlier: FaultRow, { targets, fromNs }: FaultRow): boolean {
  const isCrash = earlier.type !== 'stop' && getLoggedOutage(earlier) === undefined;
  return (
    !isCrash && earlier.targets[0] === targets[0] && fromNs - (earlier.toNs ?? fromNs) <= WINDOW_NS.startup
  );
}

function groupOutages(
  phases: readonly (LeaderlessPeriodRow | OutageRow)[],
  faults: readonly FaultRow[],
  take: TakeFaults,
  coverage: Coverage,
  transfersNs: readonly Nanoseconds[],
): OutageDraft[] {
  const drafts: OutageDraft[] = [];
  for (const [index, phase] of phases.entries()) {
    const { fromNs, toNs } = phase;
    const isPeriod = 'leader' in phase;
    const isTriggered = faults.some((fault) => mayTrigger(fault, fromNs, WINDOW_NS.faultApplied));
    const triggers = take(
      (fault) =>
        (isTriggered && mayTrigger(fault, fromNs, getTogetherNs(coverage))) ||
        (isPeriod && isHandingOver(fault, phase, coverage)),
    );
    // A fault that blocks may be harmless beside one that slows, but it explains a lost leader better than an earlier one.
    const slowedWithinNs = isTriggered && isPeriod ? WINDOW_NS.faultApplied : WINDOW_NS.faultShows;
    const others = take(
      (fault) =>
        (fromNs < fault.fromNs && fault.fromNs < (toNs ?? Infinity) - WINDOW_NS.faultApplied) ||
        hasJustSlowed(fault, fromNs, slowedWithinNs),
    );
    if (isPeriod && hasServerClocks(coverage) && !triggers.some((fault) => hasTakenLeaderDown(fault, phase)))
      others.push(...take((fault) => isLateEnd(fault, phase, phases[index + 1]?.fromNs)));
    let draft = drafts.at(-1);
    const workedNs = fromNs - (phases[index - 1]?.toNs ?? fromNs);
    // A stall under a new fault is not part of a change of leader that no fault had caused.
    const isOwnStall = !isPeriod && workedNs > 0 && draft?.faults.length === 0 && others.length > 0;
    const isTransfer = workedNs > 0 && transfersNs.includes(fromNs);
    if (
      draft === undefined ||
      isOwnStall ||
      isTransfer ||
      !continuesOutage(draft, workedNs, triggers, coverage)
    ) {
      draft = { periods: [], stalls: [], triggers: [], faults: [] };
      drafts.push(draft);
    }
    if (isPeriod) draft.periods.push(phase);
    else draft.stalls.push(phase);
    draft.triggers.push(...triggers);
    draft.faults.push(...triggers, ...others);
  }
  return drafts;
}

function mayTrigger(fault: FaultRow, atNs: Nanoseconds, withinNs: Nanoseconds): boolean {
  return isActiveAt(fault, atNs) && atNs - fault.fromNs <= withinNs && canBlockLeader(fault);
}

/** True for the stop of the lost leader, which can transfer its leadership for several round trips before it exits. */
function isHandingOver(fault: FaultRow, period: LeaderlessPeriodRow, coverage: Coverage): boolean {
  return (
    fault.type === 'stop' &&
    !hasServerClocks(coverage) &&
    haltsLeader(fault, period.leader) &&
    isActiveAt(fault, period.fromNs)
  );
}

function hasJustSlowed(fault: FaultRow, atNs: Nanoseconds, withinNs: Nanoseconds): boolean {
  return isActiveAt(fault, atNs) && atNs - fault.fromNs <= withinNs && !canBlockLeader(fault);
}

/** A new fault begins a new incident, unless the cluster was still unable to commit. */
function continuesOutage(
  draft: OutageDraft,
  workedNs: Nanoseconds,
  triggers: readonly FaultRow[],
  coverage: Coverage,
): boolean {
  if (triggers.length > 0)
    return workedNs === 0 && (draft.periods.length === 0 || !hasServerClocks(coverage));
  return !hasRecovered(draft, workedNs, coverage);
}

/** A cluster has recovered once it has worked for a second, or for as long as the outage had lasted. */
function hasRecovered({ periods, stalls }: OutageDraft, workedNs: Nanoseconds, coverage: Coverage): boolean {
  // Logs may show only a small part of the time without a leader, and a stall shows only with the next write.
  const lastedNs = hasServerClocks(coverage) || stalls.length > 0 ? Infinity : sumDurationsNs(periods, 0);
  return workedNs >= Math.min(WINDOW_NS.stable, lastedNs);
}

/** True if the lost leader's process ended soon after the loss, as it does after a transfer at shutdown. */
function isLateEnd(fault: FaultRow, { leader, fromNs }: LeaderlessPeriodRow, nextNs = Infinity): boolean {
  const untilNs = Math.min(fromNs + WINDOW_NS.exitAfterLoss, nextNs - WINDOW_NS.faultNoticed);
  return haltsLeader(fault, leader) && fromNs <= fault.fromNs && fault.fromNs < untilNs;
}

/** Returns each series of crashes in which one server crashed again soon after it had started. */
export function findCrashLoops(faults: readonly FaultRow[]): FaultRow[][] {
  const series: FaultRow[][] = [];
  const latest = new Map<string, FaultRow[]>();
  for (const fault of faults.filter(({ type }) => type === 'crash')) {
    const node = fault.targets.join();
    const crashes = latest.get(node) ?? [];
    if (fault.fromNs - (crashes.at(-1)?.toNs ?? -Infinity) <= WINDOW_NS.loopUptime) crashes.push(fault);
    else {
      const first = [fault];
      series.push(first);
      latest.set(node, first);
    }
  }
  return series.filter(({ length }) => length >= LOOP_CRASHES_MIN);
}

/** True if the last leader was lost, and the trace shows no later one. */
export function isLastLeaderLost({ periods }: RunRows): boolean {
  return periods.at(-1)?.toNs === null || periods.at(-1)?.endedBy === 'unknown';
}
