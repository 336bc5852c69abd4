/** Reduces the events of a run to those of one time range, and shortens the intervals in which nothing changes. */
import { getModelledLengthNs, sumOverlapsNs } from '../../explain/reproduction/shorten-intervals.ts';
import { changesSetup } from '../../explain/slowdowns/load-periods.ts';
import type { Span } from '../../explain/summary-layout/lane-picture.ts';
import { formatEventId, type TraceEvent, type Nanoseconds } from '../../trace/model/events.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';

interface RecordedRun {
  readonly events: readonly TraceEvent[];
  readonly faults: readonly FaultRow[];
  readonly outages: readonly Span[];
  readonly durationNs: Nanoseconds;
}

export interface RunExcerpt {
  readonly events: readonly TraceEvent[];
  readonly durationNs: Nanoseconds;
  readonly assumptions: readonly string[];
  /** Returns how much of these outages falls into the time that was removed. */
  getSkippedMs(outages: readonly Span[]): number;
}

/** A fault is recorded slightly later than the command that asks for it. */
const COMMAND_LEAD_NS = 1e9;

/** @param timeoutNs The longest election timeout. */
export function excerptRun(
  run: RecordedRun,
  range: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds },
  timeoutNs: Nanoseconds,
): RunExcerpt {
  const events = selectEvents(run, range.fromNs, range.toNs);
  const endNs = Math.min(range.toNs, run.durationNs);
  const commands = events.filter((event) => event.kind === 'operator');
  const getEndNs = ({ atNs, command }: (typeof commands)[number]): Nanoseconds =>
    atNs + ((command as { forMs?: number }).forMs ?? 0) * 1e6;
  const times = [0, endNs, ...commands.flatMap((one) => [one.atNs, Math.min(getEndNs(one), endNs)])].sort(
    (a, b) => a - b,
  );
  const cuts = times.slice(1).flatMap((toNs, at) => {
    const interval = { fromNs: times[at] ?? 0, toNs };
    const fromNs = interval.fromNs + getModelledLengthNs(interval, run.outages, timeoutNs);
    return fromNs < toNs ? { fromNs, toNs } : [];
  });
  const shorten = (ns: Nanoseconds): Nanoseconds => ns - sumOverlapsNs({ fromNs: 0, toNs: ns }, cuts);
  return {
    events: events.map((event) => {
      const atNs = shorten(event.atNs);
      return event.kind === 'operator' && getEndNs(event) > event.atNs
        ? { ...event, atNs, command: { ...event.command, forMs: (shorten(getEndNs(event)) - atNs) / 1e6 } }
        : { ...event, atNs };
    }),
    durationNs: shorten(endNs),
    assumptions: cuts.length > 0 ? ['Long intervals in which no fault begins or ends are shortened.'] : [],
    getSkippedMs: (outages) => cuts.reduce((sum, cut) => sum + sumOverlapsNs(cut, outages), 0) / 1e6,
  };
}

/** From before the range, keeps only the commands that still have an effect, and the leader at its start. */
function selectEvents({ events, faults }: RecordedRun, fromNs: Nanoseconds, toNs: Nanoseconds): TraceEvent[] {
  if (fromNs === 0 && toNs === Infinity) return [...events];
  // The end of a fault can start an incident, as when a member returns with a higher term.
  const isKept = (fault: FaultRow): boolean =>
    fault.fromNs < toNs && (fault.toNs ?? Infinity) >= fromNs - COMMAND_LEAD_NS;
  const kept = new Set(faults.filter(isKept).map(({ id }) => id));
  const caused = Map.groupBy(
    events.filter((one) => one.kind === 'fault-started' || one.kind === 'fault-ended'),
    ({ cause }) => cause,
  );
  const elections = events.filter((one) => one.kind === 'role' && one.to === 'leader' && one.atNs <= fromNs);
  const [first, last] = [elections[0], elections.at(-1)];
  return events.flatMap((event) => {
    if (event.atNs >= toNs) return [];
    if (event === first && last !== undefined) return { ...last, atNs: first.atNs };
    if (event.kind === 'fault-started' || event.kind === 'fault-ended')
      return kept.has(event.fault) ? event : [];
    if (event.kind !== 'operator') {
      const isSetup = event.kind === 'run-started' || (event.kind === 'role' && event.to === 'proposer');
      return isSetup || event.atNs > fromNs ? event : [];
    }
    const isWanted =
      caused.get(formatEventId(event))?.some(({ fault }) => kept.has(fault)) ??
      (event.atNs >= fromNs - COMMAND_LEAD_NS || changesSetup(event.command));
    return isWanted ? event : [];
  });
}
