/** The parts of a cluster member: its process, its links and, if its system offers them, disk and admin. */
import type { AnyProtocolOptionChanges, ProtocolOptions } from '../consensus/protocols.ts';
import type { ChainHash, NodeId, OperatorInput, StorageId } from '../consensus/replica.ts';
import type { PeerAddress, HeldMessageAction, HeldMessageSelector } from '../node/node-messages.ts';
import type { EventId } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';

/** How long a node or the load generator has to shut down gracefully. */
export const STOP_GRACE_MS = 5_000;

/**
 * A node that has not replied for this long is unresponsive. It may have been stopped externally or be stuck
 * in a task.
 */
export const ACKNOWLEDGEMENT_TIMEOUT_MS = 5_000;

/** The state of a cluster member that scenarios can query. */
export interface QueryableNodeState {
  readonly id: NodeId;
  readonly alive: boolean;
  /** True once the member has finished starting and is listening. */
  readonly ready: boolean;
  readonly paused: boolean;
  /** The storage id of the member's disk. */
  readonly storageId: StorageId;
}

/** A member's process, which can be stopped and started again. */
interface MemberProcess extends QueryableNodeState {
  readonly pid: number | undefined;
  readonly incarnation: number;
  /** True if the member was removed from the cluster and is not started again. */
  readonly removed: boolean;
  /** True if the member is down because its process exited without being asked to. */
  readonly hasCrashed: boolean;
  /** The error that the member's most recent process reported, if it failed. */
  readonly error: string | undefined;

  /**
   * Starts the member's process from its disk. Rejects if it cannot start, with `RequestRejectedError` if the
   * process itself reports the reason. If a start is already in progress, it waits for that one.
   */
  start(cause?: EventId): Promise<void>;
  /** Sends SIGKILL. Resolves when the process has exited and the exit is recorded. */
  kill(cause?: EventId): Promise<void>;
  /** Shuts down gracefully, resuming a paused process first. Sends SIGKILL after `graceMs`. */
  stop(graceMs: number, cause?: EventId): Promise<void>;
  /** Resolves when the pause is recorded. An unresponsive member may pause only later. */
  pause(cause?: EventId): Promise<void>;
  resume(cause?: EventId): void;
  /** Stops the member if it is up, and prevents any later start. */
  retire(graceMs: number): Promise<void>;
  /** Stops the member if it is up. It is not started again unless it is added back. */
  remove(graceMs: number, cause?: EventId): Promise<void>;
  /** Kills the member immediately, because its run failed to start. */
  abandon(): Promise<void>;
}

/** A member's inbound links. Their fault filters run in the member's process or in the wire process. */
export interface MemberLinks {
  /**
   * Sets the member's faults, which persist across restarts. Resolves when they are in effect, or right away
   * if the member is paused or down. The promise stays pending while the member is unresponsive.
   */
  setFaults(faults: readonly InjectedFault[]): Promise<void>;
  /**
   * Delivers or drops messages that a fault is holding back. Returns their number, or undefined if the member
   * did not reply.
   */
  release(which: HeldMessageSelector, how: HeldMessageAction, cause: EventId): Promise<number | undefined>;
  /**
   * Returns the arrival time of the oldest message that a fault is holding back. It is Infinity if there is
   * none, and undefined if the member did not reply.
   */
  heldSinceNs(): Promise<number | undefined>;
}

export interface MemberDisk {
  /** The member's data folder. */
  readonly folder: string;
  /**
   * The path of a file that records the member's last disk write. It is outside the data folder, so it can
   * reveal that the disk was rolled back.
   */
  readonly witness: string | undefined;
  /** The folder of the latest copy of the member's disk, if one was made. */
  readonly copyFolder: string;
  readonly hasCopy: boolean;
  /**
   * The log hash that the member reported at startup, at the index that the supervisor asked for in the start
   * message. Undefined if the member's log has no entry at that index.
   */
  hash: ChainHash | undefined;
  /** Gives a stopped member an empty disk and no configuration. */
  reset(storageId: StorageId): void;
  /** Makes a consistent copy of the disk. A running process is paused while it is copied. */
  copy(cause?: EventId): Promise<void>;
}

/** Commands that the member's own software carries out. */
export interface MemberAdmin {
  /** Updates the node addresses. They stay in effect across restarts. */
  updateAddresses(members: readonly PeerAddress[]): void;
  /**
   * Sets the member's options, which persist across restarts. `changes` is the difference from its current
   * options.
   */
  setOptions(options: ProtocolOptions, changes: AnyProtocolOptionChanges, cause: EventId): void;
  operate(command: OperatorInput, cause: EventId): void;
}

export interface ClusterMember extends MemberProcess {
  readonly links: MemberLinks;
  readonly disk?: MemberDisk;
  readonly admin?: MemberAdmin;
}

/** Returns a member's disk. Throws {@link RequestRejectedError} if its system gives no access to it. */
export function diskOf({ id, disk }: ClusterMember): MemberDisk {
  if (disk === undefined)
    throw new RequestRejectedError('not-supported', `The lab has no access to the disk of ${id}.`);
  return disk;
}

/** Returns a member's admin part. Throws {@link RequestRejectedError} if its system has none. */
export function adminOf({ id, admin }: ClusterMember): MemberAdmin {
  if (admin === undefined)
    throw new RequestRejectedError('not-supported', `${id} does not accept operator commands.`);
  return admin;
}
