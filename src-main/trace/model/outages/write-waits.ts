/** Finds the intervals in which writes waited and nothing was committed. This module does no I/O. */
import type { LogIndex, NodeId, OperationId } from '../../../consensus/replica.ts';
import { STEADY_STATE_EVENT_KINDS, type LeaderlessTimeTracker } from '../elections/leaderless.ts';
import { CONTACT_WITHIN_HEARTBEATS } from '../elections/quorum-contacts.ts';
import { areBasicPaxosOptions, arePaxosOptions } from '../protocols/option-shapes.ts';
import type { EventOf, FaultId, Nanoseconds, TraceEvent } from '../events.ts';
import { affectsMessages, getFaultEffect } from '../faults/effects.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import { isAnswer } from '../state/answers.ts';
import { readHeartbeatNs } from '../state/pending-entries.ts';
import { DelayAllowance, type ActiveEffect } from './delay-allowance.ts';
import { NormalLatency, STALL_NS_MIN } from './normal-latency.ts';
import { WaitingProposers } from './waiting-proposers.ts';

export interface WriteWait {
  readonly fromNs: Nanoseconds;
  /** Null if nothing has been committed since. */
  readonly toNs: Nanoseconds | null;
  /** The part of the interval in which a write was in flight. Clients give up, and try again later. */
  readonly waitedNs: Nanoseconds;
  /** The part of the wait that injected delays explain. It is 0 if the wait outlasted a client's patience. */
  readonly allowanceNs: Nanoseconds;
}

/** The wait that has not ended. */
interface OpenWait {
  /** When the wait was opened. `fromNs` can move later. */
  readonly begunNs: Nanoseconds;
  fromNs: Nanoseconds;
  waitedNs: Nanoseconds;
  allowanceNs: Nanoseconds;
  /** The latest write in flight that has reached the leader. */
  received?: OperationId | undefined;
  /** True if the wait is known to be for the cluster, and not for a member that is cut off from it. */
  isConfirmed?: true;
  /** True while a write or an entry is in flight. */
  isCounting?: boolean;
  /** True if a client has given up on a write. */
  hasTimedOut?: true;
  /** True if that write began in this wait, so that nothing was answered for as long as clients wait. */
  hasStarved?: true;
}

export class WriteWaitTracker {
  readonly normal = new NormalLatency();
  /** The waits that have ended and were longer than `STALL_NS_MIN`, in order. */
  readonly ended: WriteWait[] = [];
  /** The first commit after the last discarded time range. Infinity if there is none yet. */
  resumedNs: Nanoseconds = Infinity;
  readonly #leadership: LeaderlessTimeTracker;
  readonly #contactWithinNs: Nanoseconds;
  readonly #allowance: DelayAllowance;
  /** The writes in flight, with their start times. */
  readonly #writes = new Map<OperationId, Nanoseconds>();
  readonly #faults = new Map<FaultId, ActiveEffect>();
  readonly #unrelatedFaults = new Map<FaultId, ActiveEffect>();
  /** Set in a Paxos run until a leader is elected, which in basic Paxos never happens. */
  #proposers: WaitingProposers | undefined;
  #phase: 'starting' | 'running' | 'stopping' = 'starting';
  /** In basic Paxos, the nodes that have not started yet. */
  #unstarted: Set<NodeId> | undefined;
  /** The latest node that was elected, whether or not it can commit. */
  #leader: NodeId | undefined;
  #nowNs: Nanoseconds = 0;
  #wait: OpenWait | undefined;
  /** True while faults leave a protocol without a leader with no quorum. That is an outage even without writes. */
  #lacksQuorum = false;
  /** When it last had a quorum again. A write from before then does not show the normal latency. */
  #quorumNs: Nanoseconds = 0;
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
  constructor(leadership: LeaderlessTimeTracker, options: object) {
    const heartbeatNs = readHeartbeatNs(options);
    this.#leadership = leadership;
    this.#allowance = new DelayAllowance(options);
    if (areBasicPaxosOptions(options)) this.#unstarted = new Set();
    if (arePaxosOptions(options)) this.#proposers = new WaitingProposers(options);
    this.#contactWithinNs = heartbeatNs === Infinity ? 0 : CONTACT_WITHIN_HEARTBEATS * heartbeatNs;
  }

  get nowNs(): Nanoseconds {
    return this.#nowNs;
  }

  /** True once the start-up is over: a leader was elected, something was committed, or the nodes of basic Paxos are up. */
  get hasStarted(): boolean {
    return this.#phase !== 'starting';
  }

  /** The wait that has not ended, if it is longer than `STALL_NS_MIN`. */
  get current(): WriteWait | undefined {
    if (this.#wait === undefined || this.#wait.waitedNs <= STALL_NS_MIN) return undefined;
    const { fromNs, waitedNs, allowanceNs, isConfirmed, hasStarved } = this.#wait;
    const counts = isConfirmed || this.#nowNs - fromNs > this.#contactWithinNs;
    return counts ? { fromNs, toNs: null, waitedNs, allowanceNs: hasStarved ? 0 : allowanceNs } : undefined;
  }

  advanceTo(nowNs: Nanoseconds): void {
    if (this.#phase === 'stopping' || nowNs <= this.#nowNs) return;
    if (this.#wait?.isCounting) this.#wait.waitedNs += nowNs - this.#nowNs;
    this.#nowNs = nowNs;
  }

  feed(event: TraceEvent): void {
    if (this.#phase === 'stopping') return;
    this.advanceTo(event.atNs);
    if (this.hasStarted && this.#isShutdown(event)) this.#phase = 'stopping';
    this.#update(event);
    if (!STEADY_STATE_EVENT_KINDS.has(event.kind)) {
      this.#updateProposers();
      this.#checkQuorum();
      this.#updateAllowance();
    }
    const isStuck = this.#lacksQuorum || this.#hasPendingEntry();
    if (isStuck || (this.#proposers && this.#hasWaitingWrite())) this.#begin();
    const wait = this.#wait;
    if (wait === undefined) return;
    if (!wait.isConfirmed && this.#isWaitForCluster()) this.#confirm(wait);
    wait.isCounting = isStuck || this.#hasWaitingWrite();
  }

  /** Takes the start or end of a fault on messages that no commit needs. It can still leave one proposer behind. */
  feedUnrelatedFault(event: TraceEvent): void {
    if (this.#proposers === undefined || this.#phase === 'stopping') return;
    this.advanceTo(event.atNs);
    if (event.kind === 'fault-started') this.#unrelatedFaults.set(event.fault, toActiveEffect(event));
    if (event.kind === 'fault-ended') this.#unrelatedFaults.delete(event.fault);
    this.#updateProposers();
  }

  #hasWaitingWrite(): boolean {
    return this.#proposers?.hasClusterWait(this.#writes.keys()) ?? this.#writes.size > 0;
  }

  /** A wait ends when another node can commit, and the writes remain only at nodes that are cut off. */
  #updateProposers(): void {
    if (this.#proposers === undefined) return;
    const wasWaiting = this.#hasWaitingWrite();
    const faults = [...this.#faults.values(), ...this.#unrelatedFaults.values()];
    this.#proposers.update(faults, this.#leadership.getMembers(undefined));
    if (wasWaiting && !this.#hasWaitingWrite()) this.#end();
  }

  /** The allowance depends on the faults, on the voters and on which of them are up. */
  #updateAllowance(): void {
    const messages = ROUND_TRIPS[this.#leader === undefined ? 'proposal' : 'entry'].flat();
    const faults = [...this.#faults.values()].filter((fault) => affectsMessages(fault, messages));
    this.normal.setFaulty(faults.length > 0, this.#nowNs);
    this.#allowance.update(faults, this.#leader, this.#leadership.getMembers(this.#leader), this.#nowNs);
    this.#extendAllowance();
  }

  #extendAllowance(): void {
    const wait = this.#wait;
    if (wait) wait.allowanceNs = Math.max(wait.allowanceNs, this.#allowance.getNs(this.#nowNs));
  }

  #endByCommit(atNs: Nanoseconds): void {
    this.resumedNs = Math.min(this.resumedNs, atNs);
    if (this.current !== undefined && !this.#wait?.hasStarved) {
      this.#allowance.noteSlowCommit();
      this.#extendAllowance();
    }
    this.#end();
  }

  /** A user's program may need no quorum, so this applies only to the lab's own nodes. */
  #checkQuorum(): void {
    const lacked = this.#lacksQuorum;
    this.#lacksQuorum = this.#leader === undefined && this.#recordsApply && !this.#leadership.hasAnyQuorum;
    if (lacked) this.#quorumNs = this.#nowNs;
    if (lacked && !this.#lacksQuorum && !this.#hasWaitingWrite()) this.#end();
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
        this.normal.isSimulated = event.simulated !== undefined;
        this.#unstarted &&= new Set(event.nodes);
        break;
      case 'node-started':
        this.#proposers?.learn(event.source, event.applied);
        if (this.#unstarted?.delete(event.source) && this.#unstarted.size === 0) this.#startWithoutLeader();
        break;
      case 'role':
        if (event.to === 'leader') this.#elect(event.source);
        break;
      case 'invoke':
        if (event.call !== 'get') this.#invoke(event);
        break;
      case 'request':
        if (this.#writes.has(event.operation)) this.#receive(event, isLeaders);
        break;
      case 'complete':
        this.#complete(event);
        break;
      case 'append':
      case 'accept':
        if (isLeaders) this.#probe ??= { index: event.last, atNs: event.atNs };
        break;
      case 'commit':
        this.#proposers?.learn(event.source, event.to);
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
        this.#faults.set(event.fault, toActiveEffect(event));
        break;
      case 'fault-ended':
        this.#endFault(event);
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

  /** Only the lab's own nodes run basic Paxos. */
  #startWithoutLeader(): void {
    this.#phase = 'running';
    this.#recordsApply = true;
  }

  #elect(leader: NodeId): void {
    this.#phase = 'running';
    this.#leader = leader;
    this.#proposers = undefined;
    this.#committed = 0;
    this.#probe = undefined;
    if (this.#wait) this.#wait.received = undefined;
  }

  #invoke({ operation, atNs }: EventOf<'invoke'>): void {
    this.#writes.set(operation, atNs);
    if (this.#hasWaitingWrite()) this.#begin();
  }

  #receive({ operation, source }: EventOf<'request'>, isAtLeader: boolean): void {
    this.#proposers?.receive(operation, source);
    if (isAtLeader) this.#begin(operation);
  }

  #complete(event: EventOf<'complete'>): void {
    const { operation, outcome, atNs } = event;
    const invokedNs = this.#writes.get(operation);
    if (invokedNs === undefined) return;
    this.#writes.delete(operation);
    this.#proposers?.complete(operation);
    const wait = this.#wait;
    if (wait?.received === operation) wait.received = undefined;
    if (wait && outcome === 'unknown') {
      wait.hasTimedOut = true;
      if (invokedNs >= wait.begunNs) wait.hasStarved = true;
    }
    if (!isAnswer(event)) return;
    if (this.hasStarted && invokedNs >= this.#quorumNs) this.normal.add(invokedNs, atNs);
    this.#phase = 'running';
    // The other writes that were in flight at this answer may still be waiting for the same hung leader.
    const received = wait?.received;
    this.#endByCommit(atNs);
    if (received !== undefined || (this.#leader === undefined && this.#hasWaitingWrite()))
      this.#begin(received);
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
    if (!this.#hasPendingEntry() || !this.#isFutile(event)) this.#endByCommit(atNs);
    else this.#renewAllowance();
  }

  /** A write can queue behind several batches of retries. The delays explain the pause before each of them. */
  #renewAllowance(): void {
    const wait = this.#wait;
    if (wait === undefined || wait.hasStarved) return;
    this.#allowance.noteSlowCommit();
    const ns = this.#allowance.getNs(this.#nowNs);
    if (ns > 0 && wait.waitedNs <= Math.max(wait.allowanceNs, ns)) wait.allowanceNs = wait.waitedNs + ns;
  }

  /** True for entries that no client waits for: retries, and the late writes of a stall whose clients have given up. */
  #isFutile(event: EventOf<'commit' | 'apply'>): boolean {
    const isRepeated = event.kind === 'apply' && (event.skipped?.length ?? 0) > event.to - event.from;
    const { hasTimedOut = false, waitedNs = 0 } = this.#wait ?? {};
    return isRepeated || (hasTimedOut && waitedNs > this.normal.limitNs);
  }

  #endFault({ fault }: EventOf<'fault-ended'>): void {
    this.#faults.delete(fault);
    const wait = this.#wait;
    if (wait === undefined || wait.isCounting) return;
    // The clients have given up and the faults are over, so nothing shows that the cluster is still unable to commit.
    if ([...this.#faults.values()].every(({ atNs }) => atNs > wait.fromNs + STALL_NS_MIN)) this.#end();
  }

  /** A leader that has nothing to do and hears from a quorum works. The clients are waiting for another member. */
  #excuseIdleLeader(): void {
    if (this.#wait === undefined || this.#isWaitForCluster()) return;
    // This is the oldest reply of the quorum, so it is in the past if the leader needs more than one follower.
    const { contactNs = -1 } = this.#leadership;
    if (contactNs !== this.#nowNs && contactNs <= this.#wait.fromNs) return;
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
    return this.#hasPendingEntry() || this.#wait?.received !== undefined || this.#mayHideWrites(leader);
  }

  #mayHideWrites(node: NodeId): boolean {
    for (const fault of this.#faults.values())
      if (fault.targets[0] === node && hidesWrites(fault)) return true;
    return false;
  }

  /** The time before a write reached the leader counts only if that leader has missed a heartbeat. */
  #confirm(wait: OpenWait): void {
    if (this.#nowNs - wait.fromNs <= this.#contactWithinNs) {
      wait.fromNs = this.#nowNs;
      wait.waitedNs = 0;
    }
    wait.isConfirmed = true;
  }

  #begin(received?: OperationId): void {
    if (!this.hasStarted) return;
    this.#wait ??= {
      begunNs: this.#nowNs,
      fromNs: this.#nowNs,
      waitedNs: 0,
      allowanceNs: this.#allowance.getNs(this.#nowNs),
    };
    if (received !== undefined) this.#wait.received = received;
  }

  #end(): void {
    const { current } = this;
    if (current !== undefined) this.ended.push({ ...current, toNs: this.#nowNs });
    this.#wait = undefined;
  }
}

function toActiveEffect(event: EventOf<'fault-started'>): ActiveEffect {
  return { ...getFaultEffect(event), targets: event.targets, atNs: event.atNs };
}

/** True for a fault with which a leader can hold writes for long without recording that it has received them. */
function hidesWrites({ part, delayNs }: ActiveEffect): boolean {
  return (part === 'disk' || part === 'process') && (delayNs(0) ?? 0) > STALL_NS_MIN;
}
