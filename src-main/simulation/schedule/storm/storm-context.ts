import type { ProtocolId, ProtocolOptions } from '../../../consensus/protocols.ts';
import type { Abilities } from '../../../trace/model/coverage/abilities.ts';
import type { Nanoseconds } from '../../../trace/model/events.ts';
import type { FaultGenerationContext } from '../generate-faults.ts';
import type { ScheduleAction, TriggerEvent } from '../schedule.ts';

export interface StormContext extends FaultGenerationContext {
  /** The longest time that a message normally takes. */
  readonly hopNs: Nanoseconds;
  readonly durationNs: Nanoseconds;
  readonly hasLeader: boolean;
  /** The events that occur with this protocol and these options, and their weights. */
  readonly events: Readonly<Partial<Record<TriggerEvent, number>>>;
  /** The operator commands that the protocol lacks. */
  readonly refused: Abilities;
}

export function listStormEvents(protocol: ProtocolId, options: ProtocolOptions): StormContext['events'] {
  const snapshot = options.snapshotEveryEntries < 100 ? 2 : 0;
  const common = { candidacy: 2, vote: 3, elected: 4, proposal: 2, store: 1, commit: 2, snapshot };
  if (protocol === 'basic-paxos') return common;
  const withLeader = { ...common, deposed: 1, term: 1, reads: 1.5 };
  return protocol === 'paxos' ? withLeader : { ...withLeader, truncate: 0.5, configuration: 1 };
}

export function pickEvent({ dice, events }: StormContext): TriggerEvent {
  return dice.weighted(events as Record<TriggerEvent, number>);
}

/** Returns a random time of up to `hops` message delays. */
export function randomHops({ dice, hopNs }: StormContext, hops: number): Nanoseconds {
  return Math.round(hopNs * dice.between(0, hops));
}

/**
 * Makes the actions wait from `atNs` for an event that comes within `withinNs`. Their distances from `atNs` become
 * their delays after that event.
 */
export function awaitEvent(
  actions: readonly ScheduleAction[],
  event: TriggerEvent,
  atNs: Nanoseconds,
  withinNs: Nanoseconds,
): ScheduleAction[] {
  return actions.map((action) =>
    action.kind === 'fault' || action.kind === 'operator'
      ? { ...action, atNs, when: { event, withinNs, afterNs: action.atNs - atNs } }
      : action,
  );
}
