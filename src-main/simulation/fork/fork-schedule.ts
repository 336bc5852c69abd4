/**
 * Builds a schedule that is identical to the original schedule up to a fork point and differs after it. Later
 * actions cannot affect earlier events, so the two runs are also identical up to that point.
 */
import { mergeOptionChanges } from '../../consensus/protocol-definition.ts';
import {
  getProtocol,
  type AnyProtocolOptionChanges,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import type { ScheduleAction, ForkOrigin, Schedule, LivenessCheckPhase } from '../schedule/schedule.ts';

/**
 * The changes that a forked run makes to the original run from the time of the fork onwards. Omitted fields
 * are unchanged.
 */
export interface ForkChanges {
  readonly options?: AnyProtocolOptionChanges;
  /**
   * The actions that replace the original run's actions after the fork point, including those that still wait for
   * an event. Each one must be scheduled after the fork point.
   */
  readonly actions?: readonly ScheduleAction[];
  /** The new seed for all randomness. */
  readonly seed?: number;
  /** The minimum time that the forked run continues after the fork point. */
  readonly forNs?: Nanoseconds;
}

/** The default time that a fork keeps running after its last action. */
export const FORK_EXTRA_RUN_TIME_NS = 2e9;

/**
 * Returns the schedule of the forked run.
 *
 * @throws RangeError with a user-facing message if the requested changes are invalid.
 */
export function forkSchedule(schedule: Schedule, from: ForkOrigin, continuation: ForkChanges): Schedule {
  const { options, actions: instead, seed, forNs } = continuation;
  // Events at exactly the fork time belong to the original run.
  const forkNs = from.atNs + 1;
  const rules = getProtocol(schedule.protocol).options;
  const flaw =
    options === undefined
      ? undefined
      : rules.validateChanges(getScheduleOptionsAt(schedule, from.atNs), options);
  if (flaw !== undefined) throw new RangeError(`The option ${flaw}.`);
  const early = instead?.find(({ atNs }) => atNs <= forkNs);
  if (early !== undefined)
    throw new RangeError(
      `The action "${early.kind === 'fault' ? early.fault.type : early.kind}" at ${formatTimestamp(early.atNs, 3)} must come after the fork point at ${formatTimestamp(from.atNs, 3)}.`,
    );
  const before = schedule.actions.filter(({ atNs }) => atNs <= from.atNs);
  // A later fork of the original, with its options, is not part of this fork.
  const forksNs = schedule.actions.flatMap(({ kind, atNs }) => (kind === 'fork' ? atNs : []));
  const isOfFork = ({ kind, atNs }: ScheduleAction): boolean =>
    (kind === 'fork' || kind === 'options') && forksNs.includes(atNs);
  const after = instead ?? schedule.actions.filter((action) => action.atNs > from.atNs && !isOfFork(action));
  const isOther = options !== undefined || instead !== undefined || seed !== undefined;
  const { stable } = schedule;
  const isStable = stable !== null && stable.atNs <= from.atNs;
  const fork: ScheduleAction & { kind: 'fork' } = {
    atNs: forkNs,
    kind: 'fork',
    from,
    endsStablePhase: isStable && isOther,
    ...(seed !== undefined && { seed }),
  };
  const lastNs = after.reduce((last, { atNs }) => Math.max(last, atNs), 0);
  return {
    ...schedule,
    actions: [
      ...(instead !== undefined || fork.endsStablePhase
        ? before.map((action) => endWait(action, forkNs))
        : before),
      fork,
      ...(options === undefined ? [] : [{ atNs: forkNs, kind: 'options', options } as const]),
      ...[...after].sort((left, right) => left.atNs - right.atNs),
    ],
    stable: isStable ? stable : stableAfter(schedule, lastNs, options),
    untilNs: Math.max(
      schedule.untilNs,
      forkNs + (forNs ?? 0),
      lastNs === 0 ? 0 : lastNs + FORK_EXTRA_RUN_TIME_NS,
    ),
  };
}

/** Makes an action that still waits for its event at `endNs` give up then. */
function endWait(action: ScheduleAction, endNs: Nanoseconds): ScheduleAction {
  if (!('when' in action) || action.when === undefined) return action;
  const withinNs = Math.min(action.when.withinNs ?? Infinity, endNs - action.atNs);
  return { ...action, when: { ...action.when, withinNs } };
}

/** Returns the options that were in effect at the given time. */
export function getScheduleOptionsAt({ options, actions }: Schedule, atNs: Nanoseconds): ProtocolOptions {
  return actions.reduce(
    (now, action) =>
      action.kind === 'options' && action.atNs <= atNs ? mergeOptionChanges(now, action.options) : now,
    options,
  );
}

/**
 * Returns the final, stable phase of the forked run, in which liveness is checked, or null if one of the
 * fork's actions falls within that phase. The phase's time limits are extended if the fork raises the
 * election timeout.
 */
function stableAfter(
  { stable, options: before }: Schedule,
  lastNs: Nanoseconds,
  changes: AnyProtocolOptionChanges = {},
): LivenessCheckPhase | null {
  if (stable === null || lastNs >= stable.atNs) return null;
  const { electionTimeoutMs } = mergeOptionChanges(before, changes);
  const times = Math.max(1, electionTimeoutMs.max / before.electionTimeoutMs.max);
  return {
    ...stable,
    commitWithinNs: Math.round(stable.commitWithinNs * times),
    settleWithinNs: Math.round(stable.settleWithinNs * times),
    calmNs: Math.round(stable.calmNs * times),
  };
}
