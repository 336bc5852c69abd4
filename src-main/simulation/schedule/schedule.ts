/**
 * A schedule describes everything that a simulated run depends on: options, nodes, environment, client calls,
 * timed actions and how the run ends. The same schedule always produces exactly the same trace.
 */
import type { z } from 'zod';
import type { AnyProtocolOptionChanges, ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { DeepReadonly } from '../../text/records.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import type { scheduleFields } from './schedule-schema.ts';

export const SCHEDULE_FORMAT = 'quorum-lab-schedule';
/**
 * The version of the simulation. It labels schedules, simulated traces and the results of experiments, and selects no
 * behaviour. Raise it if a release changes the events of a run.
 */
export const SCHEDULE_VERSION = 6;

/**
 * A node name, or a reference that is resolved when the action runs. `@0` is the leader, or the first node if
 * there is none. `@1` is the next node in the initial configuration, and so on, wrapping around.
 */
export type NodeRef = string;

/** Resolves a {@link NodeRef} to a node id. References count from `origin`, which defaults to the leader. */
export type NodeResolver = (ref: NodeRef, origin?: NodeId) => NodeId;

type Fields = DeepReadonly<z.infer<z.ZodObject<typeof scheduleFields>>>;
type ActionOf<Kind> = Extract<Fields['actions'][number], { kind: Kind }>;

export type SimulatedEnvironment = Fields['environment'];
export type LinkQuality = SimulatedEnvironment['links'];
export type ClientPlan = Fields['clients'][number];
export type PlannedCall = ClientPlan['calls'][number];
export type Trigger = NonNullable<PlannedCall['when']>;
export type TriggerEvent = Trigger['event'];
export type PlannedCommand = ActionOf<'operator'>['command'];
export type PlannedMembershipChange = Extract<
  PlannedCommand,
  { kind: 'change-membership' }
>['changes'][number];
export type ForkOrigin = ActionOf<'fork'>['from'];
export type LivenessCheckPhase = NonNullable<Fields['stable']>;
export type MinorityNodeFailureMode = LivenessCheckPhase['rest'][number];

/** A timed action. The schema accepts faults and options as loose objects, so their types are given here. */
export type ScheduleAction =
  | Exclude<Fields['actions'][number], { kind: 'fault' | 'options' }>
  | (Omit<ActionOf<'fault'>, 'fault'> & { readonly fault: Fault })
  | (Omit<ActionOf<'options'>, 'options'> & { readonly options: AnyProtocolOptionChanges });

export interface Schedule extends Omit<Fields, 'actions'> {
  readonly format: typeof SCHEDULE_FORMAT;
  readonly version: typeof SCHEDULE_VERSION;
  readonly seed: number;
  readonly protocol: ProtocolId;
  readonly bug: string | null;
  readonly options: ProtocolOptions;
  readonly actions: readonly ScheduleAction[];
}

/** Counts a schedule's actions and client calls. */
export function countActionsAndClientCalls({ actions, clients }: Schedule): number {
  return actions.length + clients.reduce((calls, client) => calls + client.calls.length, 0);
}
