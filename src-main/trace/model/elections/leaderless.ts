/**
 * Measures leaderless time, which runs from the last time a leader was able to commit until the next commit
 * by any leader. The availability tracker uses this module to find out when the previous leader was lost. The
 * module also records the periods that end without an election, because the same leader commits again. This
 * module does no I/O.
 */
import type { LogIndex, NodeId, OperationId } from '../../../consensus/replica.ts';
import { COMMIT_ABILITY_EVENT_KINDS, CommitAbilityTracker, type QuorumMembers } from './commit-ability.ts';
import type { EventKind, FaultId, Nanoseconds, TraceEvent } from '../events.ts';
import { PendingEntryTracker } from '../state/pending-entries.ts';
import type { LeaderlessPeriodRow } from '../queries/rows.ts';
import { getFaultEffect } from '../faults/effects.ts';
import { QuorumContactTracker } from './quorum-contacts.ts';
import type { QuorumRule } from '../quorums.ts';

/** The kinds of events that occur in steady state: client operations, messages, appends and commits. */
export const STEADY_STATE_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'append',
  'accept',
  'commit',
  'invoke',
  'complete',
  'apply',
  'request',
  'deliver',
]);

/**
 * The kinds of events that affect leaderless time: the steady-state kinds, and all that change which leader
 * can commit.
 */
export const LEADERLESS_TIME_EVENT_KINDS: readonly EventKind[] = [
  ...COMMIT_ABILITY_EVENT_KINDS,
  ...STEADY_STATE_EVENT_KINDS,
  'release',
  'transfer',
  'forgotten',
  'sleep',
  'wake',
  'run-stopped',
];

/** The kinds of events after which delayed replies can reach the leader. */
const RELEASING: ReadonlySet<EventKind> = new Set<EventKind>([
  'process-resumed',
  'fault-lifted',
  'fault-ended',
  'release',
]);

/** A leaderless period that ended because the same leader could commit again. */
export type LeaderlessPeriodWithoutElection = Omit<LeaderlessPeriodRow, 'election'>;

export class LeaderlessTimeTracker {
  readonly #ability: CommitAbilityTracker;
  /** The last time a leader could commit. Null while one can, and before the first leader. */
  #sinceNs: Nanoseconds | null = null;
  /**
   * The leader that was lost at the start of the current leaderless period (`#sinceNs`), or null if a leader
   * has been elected since.
   */
  #lost: NodeId | null = null;
  /**
   * The time at which the previous leader regained its quorum. Set only if the leader had something to commit
   * at that time.
   */
  #regainedNs: Nanoseconds | null = null;
  /**
   * Whether a node was resumed, a fault ended or a held message was released since the leader lost its
   * quorum.
   */
  #isReleased = false;
  /** True if the nodes record their own entries. A waiting write without an entry has then not reached the leader. */
  #seesEveryEntry = false;
  /** True if the latest leader is one of the lab's own nodes, even if it has created no entry. */
  #isOwnLeader = false;
  readonly #contacts: QuorumContactTracker;
  readonly #entries: PendingEntryTracker;
  /** The writes that clients are waiting for, with their start times, oldest first. */
  readonly #waiting = new Map<OperationId, Nanoseconds>();
  /** The active faults that delay a node's syncs by more than a heartbeat interval. */
  readonly #stalledDisks = new Map<
    FaultId,
    { readonly node: string | undefined; readonly fromNs: Nanoseconds }
  >();
  readonly #heartbeatNs: Nanoseconds;
  readonly #interruptions: LeaderlessPeriodWithoutElection[] = [];

  /**
   * Creates a tracker for a run that has no leader yet.
   *
   * @param quorum The quorum that commits an entry.
   * @param heartbeatNs The heartbeat interval, which tells a stalled leader from one with an entry in flight.
   */
  constructor(quorum: QuorumRule, heartbeatNs: Nanoseconds) {
    this.#heartbeatNs = heartbeatNs;
    this.#entries = new PendingEntryTracker(heartbeatNs);
    this.#ability = new CommitAbilityTracker(quorum);
    this.#contacts = new QuorumContactTracker(this.#ability, heartbeatNs);
  }

  /** The leader that no fault blocks, or null if there is none. It may still be too slow to commit. */
  get leader(): NodeId | null {
    return this.#ability.leader;
  }

  /** True if `leader` has created an entry that it has not committed. */
  get hasPendingEntry(): boolean {
    return this.leader !== null && this.#entries.hasPending(this.leader);
  }

  get hasAnyQuorum(): boolean {
    return this.#ability.hasAnyQuorum;
  }

  get cutsOfQuorum(): CommitAbilityTracker['cutsOfQuorum'] {
    return this.#ability.cutsOfQuorum;
  }

  getMembers(leader: NodeId | undefined): QuorumMembers {
    return this.#ability.getMembers(leader);
  }

  /** When the latest leader last heard from a quorum, if it has. */
  get contactNs(): Nanoseconds | undefined {
    return this.#contacts.lastNs;
  }

  /**
   * The start of the current leaderless period. Null while a leader can commit, and before the first leader.
   */
  get sinceNs(): Nanoseconds | null {
    return this.#sinceNs;
  }

  /**
   * During a leaderless period, the last leader that could commit. Null if a leader has been elected since.
   */
  get lost(): NodeId | null {
    return this.#lost;
  }

  /** True if a client is waiting for a write. */
  get isAwaited(): boolean {
    return this.#waiting.size > 0;
  }

  /** The leaderless periods that ended without an election, in order. */
  get interruptions(): readonly LeaderlessPeriodWithoutElection[] {
    return this.#interruptions;
  }

  feed(event: TraceEvent): void {
    this.#excuseIdleLeader(event.atNs);
    this.#contacts.feed(event);
    switch (event.kind) {
      case 'apply':
      case 'request':
      case 'deliver':
        return;
      case 'invoke':
        if (event.call !== 'get') this.#waiting.set(event.operation, event.atNs);
        return;
      case 'complete':
        this.#waiting.delete(event.operation);
        return;
      case 'forgotten':
        // A `forgotten` event marks a time range whose events were discarded. The writes and entries in
        // flight may have completed in that range, so stop tracking them.
        this.#waiting.clear();
        this.#entries.clear();
        return;
      case 'append':
        if (event.entries !== undefined && this.#ability.leads(event.source)) this.#create(event);
        return;
      case 'accept':
        // A Paxos leader also re-proposes values from earlier ballots.
        if (this.#ability.leads(event.source)) this.#create(event);
        return;
      case 'commit':
        if (this.#ability.leads(event.source)) this.#commit(event.source, event.to, event.atNs);
        return;
      case 'transfer':
        // A transfer of leadership is the cause of the loss that follows, even after a stall.
        if (event.stage === 'timeout-now') this.#entries.restartWait(event.source, event.atNs);
        return;
      case 'run-stopped':
        this.#finish();
        return;
      default:
        this.#change(event);
    }
  }

  #change(event: TraceEvent): void {
    const before = this.#ability.leader;
    this.#ability.feed(event);
    const now = this.#ability.leader;
    if (RELEASING.has(event.kind)) this.#isReleased = true;
    if (event.kind === 'fault-started') this.#noteFault(event);
    if (event.kind === 'fault-ended') this.#stalledDisks.delete(event.fault);
    if (event.kind === 'role' && event.to === 'leader') this.#elect(event);
    if (now === before) return;
    if (now === null) {
      this.#lose(before, this.#findLossNs(before, event));
      return;
    }
    this.#entries.restartWait(now, event.atNs);
    this.#contacts.prove(event.atNs);
    if (now === this.#lost) this.#regain(now, event.atNs);
    else this.#sinceNs = null;
  }

  /**
   * Returns the time from which a leader could no longer commit. A slow disk or a slow link does not block it
   * outright, so its loss shows only when it steps down or is deposed. The loss then dates from its last
   * contact with a quorum, or from the start of a stall in which heartbeats continued.
   */
  #findLossNs(leader: NodeId | null, { kind, atNs }: TraceEvent): Nanoseconds {
    if (leader === null || (kind !== 'role' && kind !== 'term')) return atNs;
    const stalledNs =
      this.#entries.findStallStartNs(leader, atNs) ?? this.#findDiskStallStartNs(leader, atNs);
    return Math.min(stalledNs ?? atNs, this.#contacts.findSilenceStartNs(atNs) ?? atNs);
  }

  /** An etcd leader sends nothing while it syncs, so only its waiting clients show that it has entries to commit. */
  #findDiskStallStartNs(leader: NodeId, nowNs: Nanoseconds): Nanoseconds | undefined {
    const stall = [...this.#stalledDisks.values()].find(({ node }) => node === leader);
    const [awaitedNs] = this.#waiting.values();
    if (this.#seesEveryEntry || stall === undefined || awaitedNs === undefined) return undefined;
    return this.#entries.findUnseenStallStartNs(leader, Math.max(awaitedNs, stall.fromNs), nowNs);
  }

  #create({ source, last, atNs, via }: Extract<TraceEvent, { kind: 'append' | 'accept' }>): void {
    this.#seesEveryEntry = via === undefined;
    this.#entries.create(source, last, atNs);
  }

  #noteFault(event: Extract<TraceEvent, { kind: 'fault-started' }>): void {
    const { fault, targets, atNs } = event;
    this.#entries.noteFault(atNs);
    const { part, delayNs } = getFaultEffect(event);
    if (part === 'disk' && (delayNs(0) ?? 0) > this.#heartbeatNs)
      this.#stalledDisks.set(fault, { node: targets[0], fromNs: atNs });
  }

  #lose(leader: NodeId | null, atNs: Nanoseconds): void {
    // The previous leader briefly regained its quorum but committed nothing.
    if (this.#regainedNs !== null) this.#interrupted(this.#regainedNs, 'quorum');
    this.#sinceNs = atNs;
    this.#lost = leader;
    this.#isReleased = false;
  }

  /**
   * Handles the election of a leader. The next commit counts as the end of this election, even if the
   * previous leader makes that commit.
   */
  #elect({ source: leader, via }: TraceEvent): void {
    this.#isOwnLeader = via === undefined;
    if (this.#regainedNs !== null) this.#interrupted(this.#regainedNs, 'quorum');
    this.#lost = null;
    this.#regainedNs = null;
    this.#entries.clear(leader);
  }

  #regain(leader: NodeId, atNs: Nanoseconds): void {
    if (this.#entries.hasPending(leader) || this.isAwaited) this.#regainedNs = atNs;
    else this.#interrupted(atNs, 'quorum');
  }

  /** Ends the period of a leader that has its quorum again, if no write has reached it within a heartbeat interval. */
  #excuseIdleLeader(nowNs: Nanoseconds): void {
    const regainedNs = this.#regainedNs;
    if (regainedNs === null || nowNs - regainedNs <= this.#heartbeatNs) return;
    if (this.#isOwnLeader && !this.hasPendingEntry) this.#interrupted(regainedNs, 'quorum');
  }

  /**
   * Ends the last period if its leader has heard from a quorum again and has nothing to commit. The writes that kept
   * the period open never reached its log, for example because a follower forwarded them to an earlier leader.
   */
  #finish(): void {
    const regainedNs = this.#regainedNs;
    if (regainedNs === null || this.hasPendingEntry) return;
    if ((this.contactNs ?? 0) > regainedNs) this.#interrupted(regainedNs, 'quorum');
  }

  #commit(leader: NodeId, to: LogIndex, atNs: Nanoseconds): void {
    this.#entries.commit(leader, to, atNs);
    if (this.#sinceNs === null) return;
    if (this.#regainedNs !== null) this.#interrupted(atNs, 'commit');
    // After a leader loses its quorum, replies that were already in flight can still let it commit, so move
    // the start of the leaderless period forward to this commit. Do not move it if the replies may have been
    // held back by a fault and released later.
    else if (this.#ability.leader === null && !this.#isReleased) this.#sinceNs = atNs;
  }

  #interrupted(toNs: Nanoseconds, endedBy: 'commit' | 'quorum'): void {
    const fromNs = this.#sinceNs;
    if (fromNs !== null) this.#interruptions.push({ leader: this.#lost, fromNs, toNs, endedBy });
    this.#sinceNs = null;
    this.#regainedNs = null;
    this.#lost = null;
  }
}
