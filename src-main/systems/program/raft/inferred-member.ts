import { findFirstTermMismatch, LogTermRanges } from '../../../checks/model/log-runs.ts';
import { BoundedRecentEntriesMap } from '../../../checks/model/recent-map.ts';
import { createVoterConfiguration } from '../../../consensus/configuration.ts';
import type { LogIndex, NodeId, Role, Term } from '../../../consensus/replica.ts';
import { ServerNode, type ServerEvent } from '../../../server-logs/facts/server-node.ts';
import type { EventId } from '../../../trace/model/events.ts';
import { getQuorumSize, MAJORITY } from '../../../trace/model/quorums.ts';
import type { RecordEvent } from '../../observer/observed-member.ts';
import type { EntryContents } from '../../observer/observed-message.ts';
import type { InitialState } from '../../wire/external-system.ts';
import type { KnownLogEnd } from './index-numbering.ts';

/** A member's candidacy in one term, and its leadership if it sends entries in that term. */
export interface Tenure {
  readonly owner: InferredMember;
  /** The log with which it asked for votes, and the entries that it has sent since. */
  readonly log: LogTermRanges;
  hasLed: boolean;
  /** The span of the entries that it has sent. */
  readonly sent: { first: LogIndex; last: LogIndex };
  /** For each follower, the last entry that was delivered to it. */
  readonly delivered: Map<NodeId, LogIndex>;
  /** For each follower, the last entry whose confirmation was delivered to the leader. */
  readonly confirmed: Map<NodeId, LogIndex>;
}

const TENURES_KEPT = 32;

/** The inferred Raft state of one process of a user's program. Each change is recorded as an event. */
export class InferredMember {
  readonly raft: ServerNode;
  readonly log: LogTermRanges;
  readonly tenures: BoundedRecentEntriesMap<Term, Tenure>;
  readonly record: RecordEvent;
  readonly #members: readonly NodeId[];
  #vote: { readonly term: Term; readonly candidate: NodeId } | undefined;
  #commit: LogIndex = 0;
  /** The highest index of an entry that was delivered to the member, which it may have stored. */
  #highestDelivered: LogIndex;
  #hasSpoken = false;
  /** The term of the message that last proved `log`. */
  #logTerm: Term = 0;

  /** @param before The member's previous process, which is assumed to have saved its state. */
  constructor(id: NodeId, members: readonly NodeId[], record: RecordEvent, before?: InferredMember) {
    this.raft = new ServerNode(id);
    this.raft.term = before?.raft.term ?? 0;
    this.log = before?.log ?? new LogTermRanges();
    this.tenures = before?.tenures ?? new BoundedRecentEntriesMap(undefined, TENURES_KEPT);
    this.record = record;
    this.#highestDelivered = before === undefined ? 0 : before.#highestDelivered;
    this.#members = members;
    this.#vote = before && before.#vote;
  }

  get initialState(): InitialState {
    const { term } = this.raft;
    return {
      term,
      votedFor: this.#vote?.term === term ? this.#vote.candidate : null,
      lastIndex: this.log.lastIndex,
      applied: 0,
      log: this.log.listRanges(1, this.log.lastIndex),
      configuration: createVoterConfiguration(this.#members),
      untold: ['applied'],
      via: 'derived',
    };
  }

  get logEnd(): KnownLogEnd {
    const index = this.log.lastIndex;
    const term = this.log.termAt(index);
    const hasLed = this.tenures.get(term)?.hasLed === true;
    return { index, term, indexMax: hasLed ? Infinity : Math.max(index, this.#highestDelivered) };
  }

  /** Returns the last entry of `term` that a majority has confirmed to the member as its leader, or 0. */
  findConfirmedIndex(term: Term): LogIndex {
    const tenure = this.tenures.get(term);
    if (tenure?.owner !== this) return 0;
    const followers = getQuorumSize(this.#members.length, MAJORITY) - 1;
    const index = [...tenure.confirmed.values()].sort((a, b) => b - a)[followers - 1] ?? 0;
    return tenure.log.termAt(index) === term ? index : 0;
  }

  /** Notes that a leader's entries up to `last` were delivered to the member. */
  noteDelivered({ delivered }: Tenure, last: LogIndex): void {
    delivered.set(this.raft.id, Math.max(delivered.get(this.raft.id) ?? 0, last));
    this.#highestDelivered = Math.max(this.#highestDelivered, last);
  }

  /** Notes that the member's confirmation of the entries up to `last` was delivered to their leader. */
  noteConfirmed({ confirmed }: Tenure, last: LogIndex): void {
    confirmed.set(this.raft.id, Math.max(confirmed.get(this.raft.id) ?? 0, last));
  }

  /** Notes that the member acts in a term. Returns false if it has already sent a message of a higher one. */
  actIn(term: Term): boolean {
    const { raft } = this;
    if (!this.#hasSpoken && term < raft.term) {
      const reason = 'it did not keep its term across the restart';
      this.record({ kind: 'term', from: raft.term, to: term, reason, via: 'derived' });
      raft.term = term;
    }
    this.#hasSpoken = true;
    return term >= raft.term;
  }

  become(role: Role, term: Term, reason: string): void {
    const { raft } = this;
    const isNewTerm = term > raft.term;
    if (role === raft.role && !isNewTerm && role !== 'candidate') return;
    raft.because(reason);
    for (const event of raft.become(role, term, 'derived'))
      this.record(
        // The lab cannot ask a program to start an election, so only its timer can have done that.
        event.kind === 'role' && role === 'candidate' ? { ...event, reasonCode: 'election-timeout' } : event,
      );
    if (role !== 'leader' && (isNewTerm || raft.leader === raft.id))
      this.#recordAll(raft.follow(null, undefined, 'derived'));
    if (role !== 'candidate') return;
    this.#vote = { term, candidate: raft.id };
    this.countVote(raft.id, true);
  }

  follow(leader: NodeId): void {
    const { raft } = this;
    this.become('follower', raft.term, `${leader} is leader of that term`);
    this.#recordAll(raft.follow(leader, raft.term, 'derived'));
  }

  vote(candidate: NodeId): void {
    const { raft } = this;
    this.#vote = { term: raft.term, candidate };
    this.#recordAll(raft.vote(candidate, raft.term, 'its reply grants the vote', 'derived'));
  }

  countVote(voter: NodeId, granted: boolean, cause?: EventId): void {
    const { raft } = this;
    this.record(
      raft.count(voter, raft.term, false, granted, raft.needed(this.#members.length), 'derived'),
      cause,
    );
  }

  /**
   * Records that the log begins with the first `last` entries of `source`, as a message of `term` proves.
   * Returns false if a message of a higher term has already described the log.
   *
   * @param contents The contents that are new to the trace, by index. Those that get recorded are removed.
   */
  extendLog(
    source: LogTermRanges,
    last: LogIndex,
    term: Term,
    contents?: Map<LogIndex, EntryContents>,
  ): boolean {
    if (term < this.#logTerm) return false;
    this.#logTerm = term;
    const conflict = findFirstTermMismatch(this.log, source, 1, last);
    if (conflict !== undefined) this.#truncate(conflict, 'it conflicts with the leader');
    for (const range of source.listRanges(this.log.lastIndex + 1, last)) {
      const entries = contents && takeRange(contents, range.first, range.last);
      this.record({ kind: 'append', ...range, hash: 0, ...(entries && { entries }), via: 'derived' });
      this.log.learn(range);
    }
    return true;
  }

  /** Records that the log is exactly `source`, as a vote request of `term` proves. */
  settleLog(source: LogTermRanges, term: Term): void {
    if (this.extendLog(source, source.lastIndex, term))
      this.#truncate(source.lastIndex + 1, 'its vote request shows a shorter log');
  }

  advanceCommit(to: LogIndex): void {
    if (to <= this.#commit) return;
    this.record({ kind: 'commit', from: this.#commit, to, hash: 0, via: 'derived' });
    this.#commit = to;
  }

  #truncate(first: LogIndex, reason: string): void {
    const { log } = this;
    if (first > log.lastIndex) return;
    this.record({ kind: 'truncate', first, last: log.lastIndex, reason, via: 'derived' });
    log.cutAfter(first - 1);
    this.#commit = Math.min(this.#commit, first - 1);
  }

  #recordAll(events: readonly ServerEvent[]): void {
    for (const event of events) this.record(event);
  }
}

/** Removes and returns the contents of a range, if all of them are present. */
function takeRange(
  contents: Map<LogIndex, EntryContents>,
  first: LogIndex,
  last: LogIndex,
): EntryContents[] | undefined {
  const entries: EntryContents[] = [];
  for (let index = first; index <= last; index++) {
    const entry = contents.get(index);
    if (entry === undefined) return undefined;
    entries.push(entry);
  }
  for (let index = first; index <= last; index++) contents.delete(index);
  return entries;
}
