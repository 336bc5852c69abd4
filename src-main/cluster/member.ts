/**
 * The interface of a cluster member: a process across all its incarnations, with its disk. `NodeSupervisor`
 * implements it for Quorum Lab's own nodes.
 */
import type { OptionChanges, ProtocolOptions } from '../consensus/protocols.ts';
import type { ChainHash, NodeId, OperatorInput, StorageId } from '../consensus/replica.ts';
import type { PeerAddress, ReleaseAction, HeldMessageSelector } from '../node/node-messages.ts';
import type { EventId } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';

/** How long a member or load process has to shut down gracefully. */
export const STOP_GRACE_MS = 5_000;

/** The facts about a member that scenarios can query. */
export interface ControlledNode {
  readonly id: NodeId;
  readonly alive: boolean;
  /** True once the member has finished starting and is listening. */
  readonly ready: boolean;
  readonly paused: boolean;
  /** The storage id of the member's disk. */
  readonly storageId: StorageId;
}

export interface ClusterMember extends ControlledNode {
  readonly pid: number | undefined;
  readonly incarnation: number;
  /** True if the member was removed from the cluster and is not started again. */
  readonly removed: boolean;
  /**
   * The chain hash that the member was asked to report at startup. Undefined if its log does not have that
   * entry.
   */
  readonly hash: ChainHash | undefined;
  /** The error that the last incarnation reported, if it failed. */
  readonly error: string | undefined;
  /** The member's data folder. */
  readonly folder: string;
  /** The file outside the data folder that records the last write. */
  readonly witness: string | undefined;
  /** The folder of the latest copy of the member's disk, if one was made. */
  readonly diskCopy: string;
  readonly hasDiskCopy: boolean;

  /**
   * Starts a new incarnation from the member's disk. Rejects if it cannot start, with `Refused` if the member
   * itself reports why. If a start is already in progress, it waits for that one.
   */
  start(cause?: EventId): Promise<void>;
  /** Sends SIGKILL. Resolves when the process has exited and the exit is recorded. */
  kill(cause?: EventId): Promise<void>;
  /** Shuts down gracefully, resuming a paused process first. Sends SIGKILL after `graceMs`. */
  stop(graceMs: number, cause?: EventId): Promise<void>;
  pause(cause?: EventId): void;
  resume(cause?: EventId): void;
  /** Stops the member if it is up, and prevents any later start. */
  retire(graceMs: number): Promise<void>;
  /** Stops the member if it is up. It is not started again unless it is added back. */
  remove(graceMs: number, cause?: EventId): Promise<void>;
  /** Kills the member immediately, because its run failed to start. */
  abandon(): Promise<void>;

  /** Gives a stopped member an empty disk and no configuration. */
  resetDisk(storageId: StorageId): void;
  /** Makes a consistent copy of the disk. A running process is paused while it is copied. */
  copyDisk(cause?: EventId): Promise<void>;

  /** Updates the node addresses, including for later incarnations. */
  updateAddresses(members: readonly PeerAddress[]): void;
  /**
   * Sets the member's faults, including for later incarnations. Resolves when they are in effect, or right
   * away if the member is paused or down. It stays pending while the member is unresponsive.
   */
  setFaults(faults: readonly InjectedFault[]): Promise<void>;
  /** Releases held messages and returns how many were released, or undefined if the member did not reply. */
  release(which: HeldMessageSelector, how: ReleaseAction, cause: EventId): Promise<number | undefined>;
  /**
   * Returns the arrival time of the oldest held message. It is Infinity if none is held, and undefined if the
   * member did not reply.
   */
  heldSinceNs(): Promise<number | undefined>;
  /**
   * Sets the member's options, including for later incarnations. `changes` is the difference from its current
   * options.
   */
  setOptions(options: ProtocolOptions, changes: OptionChanges, cause: EventId): void;
  operate(command: OperatorInput, cause: EventId): void;
}
