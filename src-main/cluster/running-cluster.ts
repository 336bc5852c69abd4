/**
 * The interfaces for controlling a cluster. Simulated clusters implement `ControllableCluster`, and real clusters
 * implement all operations.
 */
import type { AnyProtocolOptionChanges, ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import type { NodeId, OperatorInput } from '../consensus/replica.ts';
import type { WorkloadSettings } from '../node/client/workload.ts';
import type {
  CallResult,
  ClientCall,
  WorkloadMetrics,
  HeldMessageAction,
  HeldMessageSelector,
} from '../node/node-messages.ts';
import type { RecordedCommand } from '../trace/model/commands/commands.ts';
import type { EventId, FaultId, Nanoseconds } from '../trace/model/events.ts';
import type { InjectedFault, Fault } from '../trace/model/faults/fault.ts';
import type { BookmarkChange } from '../trace/model/queries/rows.ts';
import type { HealResult } from '../trace/model/faults/active-faults.ts';
import type { ClusterMember, QueryableNodeState } from '../systems/member.ts';
import type { System } from '../systems/system.ts';
import type { ProcessNamesAndPids } from './memory-log.ts';
import type { ClusterRunResult } from './run.ts';
import type { Abilities } from '../trace/model/coverage/abilities.ts';
import type { PeerAddress } from '../node/node-messages.ts';

/**
 * The operations that both real and simulated clusters support. Each throws or rejects with `RequestRejectedError`
 * if it is not possible now. `cause` is the id of the trace event that requested the operation. A fault is in
 * effect once its promise resolves.
 */
export interface ControllableCluster {
  readonly protocol: ProtocolId;
  /** The options for a node that starts now. */
  readonly options: ProtocolOptions;
  /** Absent in the simulation, which runs the lab's own nodes. */
  readonly system?: Pick<System, 'id' | 'coverage'>;
  /** What the cluster's system cannot do. Use `getAbilities(cluster)` to include its protocol. */
  readonly systemAbilities?: Abilities;
  /** Absent on real processes. */
  readonly isSimulated?: true;
  /** The members of each Raft group, if the cluster has many. */
  readonly groupMembers?: readonly (readonly NodeId[])[];
  /** All nodes that have not been removed. */
  readonly nodes: readonly QueryableNodeState[];
  node(id: NodeId): QueryableNodeState;
  /** True if a node with this name existed and was removed. */
  wasRemoved(id: NodeId): boolean;
  /** The time since the start of the run. */
  readonly nowNs: Nanoseconds;
  /** Records a command. `failure` is the error that prevented the command, if any. */
  recordOperator(command: RecordedCommand, origin: string, failure?: Error): EventId;
  /**
   * If true, the cluster is frozen at the next rule violation. Absent if the cluster does not support this.
   */
  stopsAtFinding?: boolean;
  /** @param beforeStop For a `stop` fault, what happens between the start of the fault and the node's shutdown. */
  inject(fault: Fault, cause?: EventId, forMs?: number, beforeStop?: () => Promise<void>): Promise<FaultId>;
  endFault(id: FaultId, cause?: EventId): Promise<void>;
  readonly faults: readonly InjectedFault[];
  release(node: NodeId, which: HeldMessageSelector, how: HeldMessageAction, cause: EventId): Promise<number>;
  /** Turns step mode on or off. In step mode, all clocks are frozen and all messages are held. */
  setStepping(on: boolean, cause?: EventId): Promise<void>;
  /** Delivers the oldest held message and returns its receiver. */
  step(cause: EventId): Promise<NodeId | undefined>;
  /** Makes the disk copy that the `stale-disk` fault restores. */
  copyDisk(id: NodeId, cause?: EventId): Promise<void>;
  resume(id: NodeId, cause?: EventId): Promise<void>;
  restart(id: NodeId, cause?: EventId): Promise<void>;
  operate(id: NodeId, command: OperatorInput, cause: EventId): void;
  /**
   * Starts a new or previously removed node with an empty disk. The node becomes a member once the cluster
   * configuration lists it.
   *
   * @param staysDown If true, the node gets its address, but its process is not started.
   */
  addNode(id: NodeId, cause?: EventId, staysDown?: boolean): Promise<unknown>;
  retireNode(id: NodeId, cause?: EventId): Promise<void>;
  replaceDisk(id: NodeId, cause?: EventId): Promise<void>;
  /** Ends all faults. A node that fails to start is reported and does not affect the others. */
  heal(cause?: EventId): Promise<HealResult>;
  /** Changes the options of all nodes, including those that start later. The caller validates the changes. */
  setOptions(changes: AnyProtocolOptionChanges, cause: EventId): void;
  setWorkload(workload: WorkloadSettings): void;
  call(call: ClientCall, cause: EventId, node?: NodeId): Promise<CallResult>;
}

/** A cluster of real processes. Each action is recorded in the trace, with `lab` as the event's source. */
export interface RunningCluster extends ControllableCluster {
  readonly nodes: readonly ClusterMember[];
  node(id: NodeId): ClusterMember;
  /** The loopback port on which each node serves clients. */
  readonly addresses: readonly PeerAddress[];
  readonly runId: string;
  readonly workload: WorkloadSettings;
  /** The cluster's processes by name, including the supervisor. */
  readonly processes: ProcessNamesAndPids;
  /** Undefined if the run is not recorded. */
  readonly recorderPid: number | undefined;
  /** The members of a forked run that started with exactly the entries committed in the original run. */
  readonly sameCommitted: readonly NodeId[];
  /** True if the cluster is in step mode, where it advances one message at a time. */
  readonly stepping: boolean;
  stopsAtFinding: boolean;
  /** Requests live snapshots from the recorder at most `hz` times per second. 0 stops them. */
  watch(hz: number): void;
  /**
   * Changes a bookmark in the trace that is being recorded. Rejects with a user-facing message if that fails.
   */
  bookmark(change: BookmarkChange): Promise<void>;
  /** Measures the workload for `ms` milliseconds. Rejects if the load generator exits first. */
  measure(ms: number): Promise<WorkloadMetrics>;
  /**
   * If `stopsAtFinding` is on, waits until all events so far have been checked for violations. Otherwise, a
   * caller could end the run before a violation caused by its last action has frozen the cluster.
   */
  checked(): Promise<void>;
  /** Stops all processes and closes the trace, if there is one. Calling it again returns the same promise. */
  stop(reason: string): Promise<ClusterRunResult>;
}
