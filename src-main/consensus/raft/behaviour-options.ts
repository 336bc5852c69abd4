/** The options that make the replica behave like a particular Raft library, and the durations derived from them. */
import { computeLeaseDurationMs, type ReplicationOptions } from '../log-options.ts';
import type { Milliseconds } from '../replica.ts';

export const ELECTION_TIMER_KINDS = ['random', 'ticks', 'polling'] as const;

export interface BehaviourOptions {
  /**
   * How a node measures the election timeout:
   *
   * - `random`: every reset draws a new timeout (§5.2).
   * - `ticks`: the node counts ticks, and draws a number of ticks only when its role or term changes
   *   (etcd-io/raft, tikv/raft-rs). The first tick comes early, so a timeout can be one tick shorter than drawn.
   * - `polling`: a follower wakes after each random timeout, and starts an election only if it has then heard
   *   nothing for the minimum timeout (hashicorp/raft).
   */
  readonly electionTimer: (typeof ELECTION_TIMER_KINDS)[number];
  /** The number of ticks in one heartbeat interval. */
  readonly ticksPerHeartbeat: number;
  /** If true, a node with a pending disk write sends nothing, and counts at most one tick (etcd). */
  readonly blockingDisk: boolean;
  /**
   * If true, leader stickiness lasts until the follower's own election timer fires, and does not apply to a
   * request from the leader itself (hashicorp/raft). It has no effect without `checkQuorum`.
   */
  readonly stickyUntilTimeout: boolean;
  /** How long a leader waits for a quorum under `checkQuorum`, as a fraction of the minimum election timeout. */
  readonly stepDownAfter: number;
  /** If true, neither a heartbeat nor its reply waits for log entries to reach the disk (hashicorp/raft). */
  readonly heartbeatsBypassDisk: boolean;
  /**
   * A leader steps down at its first heartbeat after a disk write has taken this long, and starts no election until
   * that write completes. 0 turns this off.
   */
  readonly diskStallTimeoutMs: Milliseconds;
  /** The consecutive syncs of a write without a vote. A `slow-disk` fault delays each of them. */
  readonly syncsPerAppend: number;
  /** The consecutive syncs that store a term and a vote, on a candidate and on each voter. */
  readonly syncsPerVote: number;
  /** If true, a restarted node skips most of its election timeout once two peers are connected (etcd). */
  readonly advanceOnRestart: boolean;
  /** If true, a leader that is stopped gracefully first transfers its leadership (etcd). The command `stop` applies it. */
  readonly transferOnStop: boolean;
}

/** The behaviour that the Raft paper describes. A run that was recorded without these options had this behaviour. */
export const DEFAULT_BEHAVIOUR_OPTIONS: BehaviourOptions = {
  electionTimer: 'random',
  ticksPerHeartbeat: 1,
  blockingDisk: false,
  stickyUntilTimeout: false,
  stepDownAfter: 1,
  heartbeatsBypassDisk: false,
  diskStallTimeoutMs: 0,
  syncsPerAppend: 1,
  syncsPerVote: 1,
  advanceOnRestart: false,
  transferOnStop: false,
};

export const SYNCS_PER_WRITE_MAX = 20;

type Options = BehaviourOptions & ReplicationOptions;

/** Keeps a quotient that should be whole from being rounded down by a floating-point error. */
const ROUNDING_ERROR = 1e-6;

/** Returns an error message that starts with the option's name, or undefined if the options are valid. */
export function validateBehaviourOptions({
  electionTimer,
  ticksPerHeartbeat,
  stepDownAfter,
  diskStallTimeoutMs,
  syncsPerAppend,
  syncsPerVote,
}: BehaviourOptions): string | undefined {
  if (!ELECTION_TIMER_KINDS.includes(electionTimer))
    return `electionTimer must be random, ticks or polling, but it is ${electionTimer}`;
  if (!(Number.isSafeInteger(ticksPerHeartbeat) && ticksPerHeartbeat >= 1))
    return `ticksPerHeartbeat must be a positive integer, but it is ${ticksPerHeartbeat}`;
  if (!(stepDownAfter > 0 && stepDownAfter <= 1))
    return `stepDownAfter must be more than 0 and at most 1, but it is ${stepDownAfter}`;
  if (!(diskStallTimeoutMs >= 0))
    return `diskStallTimeoutMs must not be negative, but it is ${diskStallTimeoutMs}`;
  for (const [name, syncs] of Object.entries({ syncsPerAppend, syncsPerVote }))
    if (!(Number.isInteger(syncs) && syncs >= 1 && syncs <= SYNCS_PER_WRITE_MAX))
      return `${name} must be an integer from 1 to ${SYNCS_PER_WRITE_MAX}, but it is ${syncs}`;
  return undefined;
}

export function getTickMs({ heartbeatMs, ticksPerHeartbeat }: Options): Milliseconds {
  return heartbeatMs / ticksPerHeartbeat;
}

/** Returns the number of whole ticks in a duration. */
export function countTicks(options: Options, durationMs: Milliseconds): number {
  return Math.floor(durationMs / getTickMs(options) + ROUNDING_ERROR);
}

/** Returns the minimum election timeout in ticks. As in etcd, it is rounded down but exceeds a heartbeat interval. */
export function getMinimumTimeoutTicks(options: Options): number {
  return Math.max(countTicks(options, options.electionTimeoutMs.min), options.ticksPerHeartbeat + 1);
}

/** Returns the shortest time after a leader's message at which a follower may support another candidate. */
export function getGuaranteedSupportMs(options: Options): Milliseconds {
  if (options.electionTimer !== 'ticks') return options.electionTimeoutMs.min;
  return (getMinimumTimeoutTicks(options) - 1) * getTickMs(options);
}

/** Returns the duration of the leader's read lease, which allows for followers that count ticks. */
export function computeRaftLeaseMs(options: Options): Milliseconds {
  if (options.electionTimer !== 'ticks') return computeLeaseDurationMs(options);
  const min = getGuaranteedSupportMs(options);
  return computeLeaseDurationMs({ ...options, electionTimeoutMs: { min, max: min } });
}

/**
 * Returns how long a leader may go without hearing from a quorum. A fraction never shortens it below two
 * heartbeat intervals, because a healthy leader would then step down between heartbeats.
 */
export function getStepDownMs({ electionTimeoutMs, stepDownAfter, heartbeatMs }: Options): Milliseconds {
  const { min } = electionTimeoutMs;
  return Math.min(min, Math.max(stepDownAfter * min, 2 * heartbeatMs));
}
