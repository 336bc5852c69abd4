/**
 * The schedule of a run that is another one's up to a moment and goes on differently from there. Whatever a schedule does after a moment
 * has no part in what happens before it, so that the two runs are the same up to there, event for event.
 */
import { changedOptions } from '../../consensus/protocol-record.ts';
import { protocolNamed, type OptionChanges, type ProtocolOptions } from '../../consensus/protocols.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { Action, ForkOrigin, Schedule, StablePhase } from '../schedule/schedule.ts';

/** How a fork goes on. What is left out goes on as it did. */
export interface Continuation {
  readonly options?: OptionChanges;
  /** Instead of what was scheduled after the moment; each must come after it. */
  readonly actions?: readonly Action[];
  /** The seed of everything random. */
  readonly seed?: number;
  /** How long it goes on at least. */
  readonly forNs?: Nanoseconds;
}

/** How long a fork goes on after the last of its actions, unless told. */
export const AFTERWARDS_NS = 2e9;

/** @throws RangeError with a sentence that says why it cannot go on like that */
export function forkSchedule(schedule: Schedule, from: ForkOrigin, continuation: Continuation): Schedule {
  const { options, actions: instead, seed, forNs } = continuation;
  // Everything of the moment itself belongs to what was.
  const forkNs = from.atNs + 1;
  const rules = protocolNamed(schedule.protocol).options;
  const flaw =
    options === undefined ? undefined : rules.flawOfChanges(optionsAt(schedule, from.atNs), options);
  if (flaw !== undefined) throw new RangeError(`The option ${flaw}.`);
  const early = instead?.find(({ atNs }) => atNs <= forkNs);
  if (early !== undefined)
    throw new RangeError(
      `The action "${early.kind === 'fault' ? early.fault.type : early.kind}" at ${seconds(early.atNs)} does not come after the moment of the fork, ${seconds(from.atNs)}.`,
    );
  const before = schedule.actions.filter(({ atNs }) => atNs <= from.atNs);
  const after = instead ?? schedule.actions.filter(({ atNs }) => atNs > from.atNs);
  const isOther = options !== undefined || instead !== undefined || seed !== undefined;
  const { stable } = schedule;
  const isStable = stable !== null && stable.atNs <= from.atNs;
  const fork: Action = {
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
      ...before,
      fork,
      ...(options === undefined ? [] : [{ atNs: forkNs, kind: 'options', options } as const]),
      ...[...after].sort((left, right) => left.atNs - right.atNs),
    ],
    stable: isStable ? stable : stableAfter(schedule, lastNs, options),
    untilNs: Math.max(schedule.untilNs, forkNs + (forNs ?? 0), lastNs === 0 ? 0 : lastNs + AFTERWARDS_NS),
  };
}

/** The options that the nodes went by at that moment. */
function optionsAt({ options, actions }: Schedule, atNs: Nanoseconds): ProtocolOptions {
  return actions.reduce(
    (now, action) =>
      action.kind === 'options' && action.atNs <= atNs ? changedOptions(now, action.options) : now,
    options,
  );
}

/** The stable phase that is still asked for: none where somebody acts in the midst of it; with longer bounds where timers are longer. */
function stableAfter(
  { stable, options: before }: Schedule,
  lastNs: Nanoseconds,
  changes: OptionChanges = {},
): StablePhase | null {
  if (stable === null || lastNs >= stable.atNs) return null;
  const { electionTimeoutMs } = changedOptions(before, changes);
  const times = Math.max(1, electionTimeoutMs.max / before.electionTimeoutMs.max);
  return {
    ...stable,
    commitWithinNs: Math.round(stable.commitWithinNs * times),
    settleWithinNs: Math.round(stable.settleWithinNs * times),
    calmNs: Math.round(stable.calmNs * times),
  };
}

function seconds(ns: Nanoseconds): string {
  return `${(ns / 1e9).toFixed(3)} s`;
}
