/** Groups the leaderless periods and faults of a run into incidents. */
import { blocksMessages, hasServerClocks, NODE_DOWN_FAULT_TYPES } from '../../api/index.ts';
import type {
  Coverage,
  ElectionRow,
  FaultRow,
  IncidentClaim,
  IncidentKind,
  LeaderlessPeriodRow,
  Nanoseconds,
  TraceInfo,
} from '../../api/index.ts';
import type { MemberLog } from '../../trace/model/events.ts';

/** The rows of a run in which its incidents are found. */
export interface RunRows {
  readonly info: TraceInfo;
  /** Undefined if the run is not from server logs, or was imported by an earlier version. */
  readonly logs: readonly MemberLog[] | undefined;
  readonly elections: readonly ElectionRow[];
  readonly periods: readonly LeaderlessPeriodRow[];
  readonly faults: readonly FaultRow[];
}

/** The rows that belong to one incident. It has at least one period, fault or trouble. */
export interface IncidentRows {
  readonly kind: IncidentKind;
  readonly atNs: Nanoseconds;
  /** Consecutive leaderless periods. There are several if a new leader was lost again at once. */
  readonly periods: readonly LeaderlessPeriodRow[];
  /** The faults that cost the leader its leadership or its quorum. */
  readonly triggers: readonly FaultRow[];
  /** All faults that began in this incident, including the triggers, in time order. */
  readonly faults: readonly FaultRow[];
  /** The claims about warnings and failed elections (see `addTroubles`). */
  readonly troubles: readonly IncidentClaim[];
}

/**
 * A leader does not end an incident if it lasts for less than this and for less than the incident so far,
 * unless a new fault causes its loss.
 */
const STABLE_NS = 1e9;
/** A real fault takes effect on its nodes within this time. */
const APPLIED_WITHIN_NS = 100e6;
/** Server logs reveal a fault when a peer notices it, so simultaneous faults can be this far apart. */
const NOTICED_WITHIN_NS = 1e9;
/** A server that gives up its leadership while it shuts down or fails ends within this time. */
const ENDS_WITHIN_NS = 10e9;
/** A crash loop has at least this many crashes, and the process runs for at most this long between them. */
const LOOP_CRASHES_MIN = 3;
export const LOOP_UPTIME_NS_MAX = 60e9;

const OUTAGES: ReadonlySet<string> = new Set([...NODE_DOWN_FAULT_TYPES, 'crash', 'pause']);

/** True if the fault takes its nodes down or pauses them. */
function isOutage({ type }: FaultRow): boolean {
  return OUTAGES.has(type);
}

/** True if the fault can keep a leader from reaching its quorum. */
function canBlockLeader(fault: FaultRow): boolean {
  return isOutage(fault) || blocksMessages(fault);
}

export function isActiveAt({ fromNs, toNs }: FaultRow, atNs: Nanoseconds): boolean {
  return fromNs <= atNs && atNs < (toNs ?? Infinity);
}

/**
 * Returns the incidents in time order. Every period and every fault belongs to exactly one of them.
 *
 * @param periods In time order, like `faults`.
 */
export function findIncidents(
  periods: readonly LeaderlessPeriodRow[],
  faults: readonly FaultRow[],
  coverage: Coverage,
): IncidentRows[] {
  // The faults of a history that is not aligned with the server logs cannot explain what the servers did.
  const related = coverage.alignment === undefined ? faults : [];
  const togetherNs = hasServerClocks(coverage) ? NOTICED_WITHIN_NS : APPLIED_WITHIN_NS;
  const unclaimed = new Set(faults);
  const claim = (belongs: (fault: FaultRow) => boolean): FaultRow[] =>
    related.filter((fault) => belongs(fault) && unclaimed.delete(fault));
  const losses: { periods: LeaderlessPeriodRow[]; triggers: FaultRow[]; faults: FaultRow[] }[] = [];
  for (const [at, period] of periods.entries()) {
    const { fromNs, toNs } = period;
    const mayTrigger = (fault: FaultRow, withinNs: number): boolean =>
      canBlockLeader(fault) && isActiveAt(fault, fromNs) && fromNs - fault.fromNs <= withinNs;
    const isTriggered = related.some((fault) => mayTrigger(fault, APPLIED_WITHIN_NS));
    const triggers = isTriggered ? claim((fault) => mayTrigger(fault, togetherNs)) : [];
    const meanwhile = claim(
      (fault) => fromNs < fault.fromNs && fault.fromNs < (toNs ?? Infinity) - APPLIED_WITHIN_NS,
    );
    if (hasServerClocks(coverage) && !triggers.some((fault) => hasTakenDown(fault, period)))
      meanwhile.push(...claim((fault) => isLateEnd(fault, period, periods[at + 1])));
    const last = losses.at(-1);
    const ledNs = fromNs - (last?.periods.at(-1)?.toNs ?? fromNs);
    // Logs may show only a small part of the time without a leader.
    const soFarNs = hasServerClocks(coverage) ? Infinity : sumLeaderlessNs(last?.periods ?? [], fromNs);
    if (last && triggers.length === 0 && ledNs < Math.min(STABLE_NS, soFarNs)) {
      last.periods.push(period);
      last.faults.push(...meanwhile);
    } else losses.push({ periods: [period], triggers, faults: [...triggers, ...meanwhile] });
  }
  const loops: FaultRow[][] = [];
  for (const loop of findCrashLoops(related)) {
    // A loop that began with the crash of the leader belongs to the loss of that leader.
    const loss = losses.findLast((one) => one.faults.some((fault) => loop.includes(fault)));
    const rest = loop.filter((fault) => unclaimed.delete(fault));
    if (loss) loss.faults = [...loss.faults, ...rest].sort((a, b) => a.fromNs - b.fromNs);
    else loops.push(rest);
  }
  const groups: FaultRow[][] = [];
  for (const fault of unclaimed) {
    const last = groups.at(-1);
    if (last && fault.fromNs - (last[0]?.fromNs ?? 0) <= togetherNs) last.push(fault);
    else groups.push([fault]);
  }
  const none = { periods: [], triggers: [] };
  return [
    ...losses.map((loss) => ({ kind: 'leader-lost' as const, ...loss })),
    ...loops.map((loop) => ({ kind: 'crash-loop' as const, ...none, faults: loop })),
    ...groups.map((group) => ({ kind: 'fault' as const, ...none, faults: group })),
  ]
    .map((rows: Omit<IncidentRows, 'atNs' | 'troubles'>) => ({
      ...rows,
      atNs: (rows.triggers[0] ?? rows.periods[0] ?? rows.faults[0])?.fromNs ?? 0,
      troubles: [],
    }))
    .sort((a, b) => a.atNs - b.atNs);
}

/** True if the fault is an outage of the leader that the period lost. */
export function hasTakenDown(fault: FaultRow, { leader }: LeaderlessPeriodRow): boolean {
  return leader !== null && isOutage(fault) && fault.targets.includes(leader);
}

/** True if the lost leader's process ended soon after the loss, as it does after a transfer at shutdown. */
function isLateEnd(fault: FaultRow, period: LeaderlessPeriodRow, next?: LeaderlessPeriodRow): boolean {
  const untilNs = Math.min(period.fromNs + ENDS_WITHIN_NS, (next?.fromNs ?? Infinity) - NOTICED_WITHIN_NS);
  return hasTakenDown(fault, period) && period.fromNs <= fault.fromNs && fault.fromNs < untilNs;
}

/** Returns each series of crashes in which one server crashed again soon after it had started. */
export function findCrashLoops(faults: readonly FaultRow[]): FaultRow[][] {
  const series: FaultRow[][] = [];
  const latest = new Map<string, FaultRow[]>();
  for (const fault of faults.filter(({ type }) => type === 'crash')) {
    const node = fault.targets.join();
    const crashes = latest.get(node) ?? [];
    if (fault.fromNs - (crashes.at(-1)?.toNs ?? -Infinity) <= LOOP_UPTIME_NS_MAX) crashes.push(fault);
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

/** Returns the total leaderless time of some periods. A period that is still open ends at `endNs`. */
export function sumLeaderlessNs(periods: readonly LeaderlessPeriodRow[], endNs: Nanoseconds): number {
  return periods.reduce((sum, { fromNs, toNs }) => sum + (toNs ?? endNs) - fromNs, 0);
}
