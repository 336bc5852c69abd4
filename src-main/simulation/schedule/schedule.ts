/**
 * A schedule describes everything that a simulated run depends on: options, nodes, environment, client calls,
 * timed actions and how the run ends. The same schedule always produces exactly the same trace.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { AnyProtocolOptionChanges, ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import type { ClientReadMode } from '../../node/host/ports.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import type { LegacyFault } from '../version-1/actions.ts';

export const SCHEDULE_FORMAT = 'quorum-lab-schedule';
/**
 * The versions of the schedule format. A version also selects how the simulation behaves, so that a stored
 * schedule or simulated trace replays exactly. `simulation/README.md` lists the differences.
 */
export const SCHEDULE_VERSIONS = [1, 2, 3] as const;
export type ScheduleVersion = (typeof SCHEDULE_VERSIONS)[number];
/** The version of new schedules and of newly simulated scenarios. */
export const SCHEDULE_VERSION: ScheduleVersion = 3;

/**
 * A node name, or a reference that is resolved when the action runs. `@0` is the leader, or the first node if
 * there is none. `@1` is the next node in the initial configuration, and so on, wrapping around.
 */
export type NodeRef = string;

/** The latency and reliability of a directed link. */
export interface LinkQuality {
  readonly delayNs: { readonly min: Nanoseconds; readonly max: Nanoseconds };
  /** The fraction of messages that are lost, from 0 to 1. */
  readonly loss: number;
  /** The fraction of messages that arrive twice. */
  readonly duplicate: number;
  /** The fraction of messages that take up to ten times as long and may be overtaken. */
  readonly straggle: number;
}

/** The behaviour of links, disks and clocks while no fault is active. */
export interface SimulatedEnvironment {
  readonly links: LinkQuality;
  /**
   * The latency and reliability of the links between clients and nodes. Duplicate messages are discarded, as
   * on a real connection.
   */
  readonly clientLinks: LinkQuality;
  /** The range of durations of a disk write. If both bounds are 0, a write is durable immediately. */
  readonly writeNs: { readonly min: Nanoseconds; readonly max: Nanoseconds };
  /** The delay between the arrival of an input at a node and the node processing it. */
  readonly turnNs: Nanoseconds;
  /** The maximum fraction by which a clock runs faster or slower than real time. */
  readonly drift: number;
}

export interface PlannedCall {
  /** The operation number. The operation's id is `client/number`. */
  readonly number: number;
  /** The delay after the client's previous call, or after the start of the run. */
  readonly afterNs: Nanoseconds;
  /**
   * The kind of operation. A compare-and-set (`cas`) expects the value that the client last read or wrote for
   * the key.
   */
  readonly call: 'put' | 'get' | 'delete' | 'cas';
  readonly key: string;
  /** The read mode of a get. */
  readonly read: ClientReadMode;
  /** The node to try first. Other nodes are found through redirects. */
  readonly node?: NodeRef;
}

export interface ClientPlan {
  readonly id: string;
  readonly calls: readonly PlannedCall[];
  /**
   * If a reply takes longer than this, the client also sends the operation to another node, keeping the same
   * operation id.
   */
  readonly attemptNs: Nanoseconds;
  /** An unanswered operation times out after this many times `attemptNs`. */
  readonly attemptsMax: number;
}

export type PlannedMembershipChange =
  | { readonly kind: 'add-voter' | 'add-learner'; readonly node: NodeRef }
  | { readonly kind: 'remove'; readonly node: NodeRef };

/** An operator command, sent to the named node or otherwise to the current leader. */
export type PlannedCommand =
  | {
      readonly kind: 'change-membership';
      readonly changes: readonly PlannedMembershipChange[];
      readonly transition: 'auto' | 'simple' | 'joint' | 'joint-explicit';
    }
  | { readonly kind: 'leave-joint' }
  | { readonly kind: 'transfer-leadership'; readonly to: NodeRef }
  | { readonly kind: 'campaign' | 'snapshot' | 'forget-leader'; readonly node: NodeRef };

export type ScheduleAction = { readonly atNs: Nanoseconds } & (
  | {
      readonly kind: 'fault';
      /**
       * The fault to inject. Its nodes may be given as references relative to the leader, including at both
       * ends of a link, as in `@0>@1`.
       */
      readonly fault: Fault;
      /**
       * How long the fault lasts, or how long the node stays down if the fault kills it. If absent, it lasts
       * until the run's final, stable phase.
       */
      readonly forNs?: Nanoseconds;
    }
  | LegacyFault
  /** Starts a node that is not in any configuration. */
  | { readonly kind: 'join'; readonly node: NodeId }
  | { readonly kind: 'operator'; readonly command: PlannedCommand }
  /** Changes the options of all nodes. Nodes that are down use them after they restart. */
  | { readonly kind: 'options'; readonly options: AnyProtocolOptionChanges }
  /** Marks the point at which this run diverges from the run that it was forked from. */
  | {
      readonly kind: 'fork';
      readonly from: ForkOrigin;
      /**
       * True if the run was forked during its final, stable phase, and the fork ends that phase. Faults may
       * then be injected again, and liveness is not checked.
       */
      readonly endsStablePhase: boolean;
      /**
       * The seed for all random choices after the fork. If absent, the original run's random number
       * generators continue.
       */
      readonly seed?: number;
    }
);

/** Identifies the run from which a fork was made, and the time in that run at which it was forked. */
export interface ForkOrigin {
  readonly runId: string;
  readonly title: string;
  readonly atNs: Nanoseconds;
}

/**
 * What happens in the run's final phase to a node outside the healthy majority: it crashes, is isolated
 * (`cut`), or can reach only part of the majority (`bridge`).
 */
export type MinorityNodeFailureMode = 'crash' | 'cut' | 'bridge';

/**
 * The final phase of a run, in which liveness is checked. From `atNs` onwards, a majority of the nodes is
 * healthy and connected.
 */
export interface LivenessCheckPhase {
  readonly atNs: Nanoseconds;
  readonly rest: readonly MinorityNodeFailureMode[];
  /** A write must commit within this time. */
  readonly commitWithinNs: Nanoseconds;
  /**
   * The time limit for elections to end. Within this time, a write must commit, after which the leader must
   * remain unchanged for `calmNs`.
   */
  readonly settleWithinNs: Nanoseconds;
  readonly calmNs: Nanoseconds;
  /** The interval between the writes that the liveness check issues. */
  readonly probeNs: Nanoseconds;
}

export interface Schedule {
  readonly format: typeof SCHEDULE_FORMAT;
  readonly version: ScheduleVersion;
  readonly seed: number;
  readonly protocol: ProtocolId;
  readonly bug: string | null;
  readonly options: ProtocolOptions;
  readonly voters: readonly NodeId[];
  readonly environment: SimulatedEnvironment;
  readonly clients: readonly ClientPlan[];
  /** Sorted by time. */
  readonly actions: readonly ScheduleAction[];
  readonly stable: LivenessCheckPhase | null;
  /** The latest time at which the run ends. */
  readonly untilNs: Nanoseconds;
}

/** Counts a schedule's actions and client calls. */
export function countActionsAndClientCalls({ actions, clients }: Schedule): number {
  return actions.length + clients.reduce((calls, client) => calls + client.calls.length, 0);
}
