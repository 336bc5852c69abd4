/** Finds the intervals in which writes waited and nothing was committed. This module does no I/O. */
import type { LogIndex, NodeId, OperationId } from '../../../consensus/replica.ts';
import { STEADY_STATE_EVENT_KINDS, type LeaderlessTimeTracker } from '../elections/leaderless.ts';
import { CONTACT_WITHIN_HEARTBEATS } from '../elections/quorum-contacts.ts';
import { CAS_MISMATCH_ERROR, type FaultId, type Nanoseconds, type TraceEvent } from '../events.ts';
import { readFaultDelayNs, readFaultNumber } from '../faults/fault-size.ts';
import { NormalLatency, STALL_NS_MIN, type FaultStart } from './normal-latency.ts';

export interface WriteWait {
  readonly fromNs: Nanoseconds;
  /** Null if nothing has been committed since. */
  readonly toNs: Nanoseconds | null;
  /** The part of the interval in which a write was in flight. Clients give up, and try again later. */
  readonly waitedNs: Nanoseconds;
  /** The longest wait that evenly slow disks or links explain at that time. */
  readonly allowanceNs: Nanoseconds;
}

type EventOf<Kind> = Extract<TraceEvent, { kind: Kind }>;

export class WriteWaitTracker {
  readonly normal = new NormalLatency();
  /** The waits that have ended and were longer than `STALL_NS_MIN`, in order. */
  readonly ended: WriteWait[] = [];
  /** The first commit after the last discarded time range. Infinity if there is none yet. */
  resumedNs: Nanoseconds = Infinity;
  readonly #leadership: LeaderlessTimeTracker;
  readonly #contactWithinNs: Nanoseconds;
  /** The writes in flight, with their start times. */
  readonly #writes = new Map<OperationId, Nanoseconds>();
  readonly #faults = new Map<FaultId, FaultStart>();
  #nodeCount = 0;
  #phase: 'starting' | 'running' | 'stopping' = 'starting';
  /** The latest node that was elected, whether or not it can commit. */
  #leader: NodeId | undefined;
  #nowNs: Nanoseconds = 0;
  /** The start of the current wait. */
  #sinceNs: Nanoseconds | undefined;
  #waitedNs: Nanoseconds = 0;
  #allowanceNs: Nanoseconds = 0;
  /** True while faults leave a protocol without a leader with no quorum. That is an outage even without writes. */
  #lacksQuorum = false;
  /** The latest write in flight that reached the leader during the current wait. */
  #received: OperationId | undefined;
  /** True if the current wait is known to be for the cluster, and not for a member that is cut off from it. */
  #isConfirmed = false;
  #isWaiting = false;
  /** True if a client has given up on a write during the current wait. */
  #hasTimedOut = false;
  /**
   * True if the trace shows when entries are applied. A commit then counts only from that time, because a leader with
   * a hung disk can commit through its followers, and still answer no write.
   */
  #recordsApply = false;
  /** The commit index of the current leader. */
  #committed: LogIndex = 0;
  /** The applied index of the current leader or, in a protocol without a leader, the highest of any node. */
  #applied: LogIndex = 0;
  /** The entry whose latency is being measured. Clients may give up before any write is answered. */
  #probe: { readonly index: LogIndex; readonly atNs: Nanoseconds } | undefined;

  /** @param leadership Must receive each event before this tracker does. */
  constructor(leadership: LeaderlessTimeTracker, heartbeatNs: Nanoseconds) {
    this.#leadership = leadership;
    this.#contactWithinNs = heartbeatNs === Infinity ? 0 : CONTACT_WITHIN_HEARTBEATS * heartbeatNs;
  }

  get nowNs(): Nanoseconds {
    return this.#nowNs;
  }

  /** True once the start-up is over: a leader was elected, or something was committed. */
  get hasStarted(): boolean {
    return this.#phase !== 'starting';
  }

  /** The wait that has not ended, if it is longer than `STALL_NS_MIN`. */
  get current(): WriteWait | undefined {
    const fromNs = this.#sinceNs;
    if (fromNs === undefined || this.#waitedNs <= STALL_NS_MIN) return undefined;
    const counts = this.#isConfirmed || this.#nowNs - fromNs > this.#contactWithinNs;
    return counts
      ? { fromNs, toNs: null, waitedNs: this.#waitedNs, allowanceNs: this.#allowanceNs }
      : undefined;
  }

  advanceTo(nowNs: Nanoseconds): void {
    if (this.#phase === 'stopping' || nowNs <= this.#nowNs) return;
    if (this.#isWaiting) this.#waitedNs += nowNs - this.#nowNs;
    this.#nowNs = nowNs;
  }

  feed(event: TraceEvent): void {
    if (this.#phase === 'stopping') return;
    this.advanceTo(event.atNs);
    if (this.hasStarted && this.#isShutdown(event)) this.#phase = 'stopping';
    this.#update(event);
    if (!STEADY_STATE_EVENT_KINDS.has(event.kind)) this.#checkQuorum();
    const isStuck = this.#lacksQuorum || this.#hasPendingEntry();
    if (isStuck) this.#begin();
    if (this.#sinceNs !== undefined && !this.#isConfirmed && this.#isWaitForCluster()) this.#confirm();
    this.#isWaiting = this.#sinceNs !== undefined && (isStuck || this.#writes.size > 0);
  }

  /** A user's program may need no quorum, so this applies only to the lab's own nodes. */
  #checkQuorum(): void {
    const lacked = this.#lacksQuorum;
    this.#lacksQuorum = this.#leader === undefined && this.#recordsApply && !this.#leadership.hasAnyQuorum;
    if (lacked && !this.#lacksQuorum && this.#writes.size === 0) this.#end();
  }

  /** The lab stops the clients first, and then lifts the faults. What is committed after that is no recovery. */
  #isShutdown(event: TraceEvent): boolean {
    if (event.kind === 'process-exited') return event.node === 'load' && event.reason === 'stopped';
    return (
      event.kind === 'run-stopped' ||
      (event.kind === 'node-stopped' && event.source === this.#leadership.leader)
    );
  }

  #update(event: TraceEvent): void {
    this.#leader = this.#leadership.leader ?? this.#leader;
    const isLeaders = event.source === this.#leadership.leader;
    switch (event.kind) {
      case 'run-started':
        this.#nodeCount = event.nodes.length;
        this.normal.isSimulated = event.simulated !== undefined;
        break;
      case 'role':
        if (event.to === 'leader') this.#elect(event.source);
        break;
      case 'invoke':
        if (event.call !== 'get') this.#invoke(event);
        break;
      case 'request':
        if (isLeaders) this.#receive(event);
        break;
      case 'complete':
        this.#complete(event);
        break;
      case 'append':
      case 'accept':
        if (isLeaders) this.#probe ??= { index: event.last, atNs: event.atNs };
        break;
      case 'commit':
        if (isLeaders) this.#committed = event.to;
        if (!this.#recordsApply) this.#advance(event);
        break;
      case 'apply':
        this.#recordsApply = true;
        this.#advance(event);
        break;
      case 'deliver':
        if (isLeaders) this.#excuseIdleLeader();
        break;
      case 'fault-started':
      case 'fault-ended':
        this.#changeFaults(event);
        break;
      case 'forgotten':
        this.#end();
        this.#writes.clear();
        this.#committed = 0;
        this.resumedNs = Infinity;
        this.#probe = undefined;
        break;
      default:
    }
  }

  #elect(leader: NodeId): void {
    this.#phase = 'running';
    this.#leader = leader;
    this.#committed = 0;
    this.#probe = undefined;
    this.#received = undefined;
  }

  #invoke({ operation, atNs }: EventOf<'invoke'>): void {
    this.#writes.set(operation, atNs);
    this.#begin();
  }

  #receive({ operation }: EventOf<'request'>): void {
    if (!this.#writes.has(operation)) return;
    this.#begin();
    this.#received = operation;
  }

  #complete({ operation, outcome, index, error, atNs }: EventOf<'complete'>): void {
    const invokedNs = this.#writes.get(operation);
    if (invokedNs === undefined) return;
    this.#writes.delete(operation);
    if (operation === this.#received) this.#received = undefined;
    // A compare-and-set that found another value has failed, but the cluster did commit it.
    const isMismatch = outcome === 'fail' && (index !== undefined || error === CAS_MISMATCH_ERROR);
    this.#hasTimedOut ||= outcome === 'unknown';
    if (outcome !== 'ok' && !isMismatch) return;
    this.resumedNs = Math.min(this.resumedNs, atNs);
    if (this.hasStarted) this.normal.add(invokedNs, atNs);
    this.#phase = 'running';
    // The other writes that were in flight at this answer may still be waiting for the same hung leader.
    const received = this.#received;
    this.#end();
    if (received !== undefined || (this.#leader === undefined && this.#writes.size > 0)) this.#begin();
    this.#received = received;
  }

  #advance(event: EventOf<'commit' | 'apply'>): void {
    const { source, to, atNs } = event;
    if (this.#leader === undefined ? to <= this.#applied : source !== this.#leader) return;
    this.#applied = to;
    this.#phase = 'running';
    if (this.#probe !== undefined && to >= this.#probe.index) {
      this.normal.add(this.#probe.atNs, atNs);
      this.#probe = undefined;
    }
    if (this.#hasPendingEntry() && this.#isFutile(event)) return;
    this.resumedNs = Math.min(this.resumedNs, atNs);
    this.#end();
  }

  /** True for entries that no client waits for: retries, and the late writes of a stall whose clients have given up. */
  #isFutile(event: EventOf<'commit' | 'apply'>): boolean {
    const isRepeated = event.kind === 'apply' && (event.skipped?.length ?? 0) > event.to - event.from;
    return (
      isRepeated || (this.#hasTimedOut && this.#waitedNs > Math.max(this.normal.limitNs, this.#allowanceNs))
    );
  }

  #changeFaults(event: EventOf<'fault-started' | 'fault-ended'>): void {
    if (event.kind === 'fault-started') this.#faults.set(event.fault, event);
    else this.#faults.delete(event.fault);
    this.normal.setFaults([...this.#faults.values()], this.#nodeCount, event.atNs);
    this.#allowanceNs = Math.max(this.#allowanceNs, this.normal.allowanceNs);
    // The clients have given up and the faults are over, so nothing shows that the cluster is still unable to commit.
    const isHealed = [...this.#faults.values()].every(
      ({ atNs }) => atNs > (this.#sinceNs ?? 0) + STALL_NS_MIN,
    );
    if (event.kind === 'fault-ended' && isHealed && !this.#isWaiting) this.#end();
  }

  /** A leader that has nothing to do and hears from a quorum works. The clients are waiting for another member. */
  #excuseIdleLeader(): void {
    if (this.#sinceNs === undefined || this.#isWaitForCluster()) return;
    // This is the oldest reply of the quorum, so it is in the past if the leader needs more than one follower.
    const { contactNs = -1 } = this.#leadership;
    if (contactNs !== this.#nowNs && contactNs <= this.#sinceNs) return;
    this.#end();
    if (this.#writes.size > 0) this.#begin();
  }

  #hasPendingEntry(): boolean {
    const { leader, hasPendingEntry } = this.#leadership;
    return hasPendingEntry || (leader !== null && this.#committed > this.#applied);
  }

  #isWaitForCluster(): boolean {
    const { leader } = this.#leadership;
    if (leader === null) return this.#leader === undefined;
    return this.#hasPendingEntry() || this.#received !== undefined || this.#mayHideWrites(leader);
  }

  #mayHideWrites(node: NodeId): boolean {
    for (const fault of this.#faults.values())
      if (fault.targets[0] === node && hidesWrites(fault)) return true;
    return false;
  }

  /** The time before a write reached the leader counts only if that leader has missed a heartbeat. */
  #confirm(): void {
    if (this.#nowNs - (this.#sinceNs ?? 0) <= this.#contactWithinNs) {
      this.#sinceNs = this.#nowNs;
      this.#waitedNs = 0;
    }
    this.#isConfirmed = true;
  }

  #begin(): void {
    if (this.hasStarted) this.#sinceNs ??= this.#nowNs;
  }

  #end(): void {
    const { current } = this;
    if (current !== undefined) this.ended.push({ ...current, toNs: this.#nowNs });
    this.#sinceNs = undefined;
    this.#allowanceNs = this.normal.allowanceNs;
    this.#waitedNs = 0;
    this.#received = undefined;
    this.#isConfirmed = false;
    this.#hasTimedOut = false;
  }
}

/** True for a fault with which a leader can hold writes for long without recording that it has received them. */
function hidesWrites({ type, parameters }: FaultStart): boolean {
  if (type === 'slow-disk') return (readFaultDelayNs(parameters, 'write', 0) ?? 0) > STALL_NS_MIN;
  return type === 'cpu-stall' && (readFaultNumber(parameters, 'busyMs') ?? 0) * 1e6 > STALL_NS_MIN;
}
