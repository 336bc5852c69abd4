import { randomUUID } from 'node:crypto';
import type { Configuration, LogIndex, NodeId, Role, Term } from '../../consensus/replica.ts';
import type { ConfigurationEntry } from '../../consensus/status.ts';
import { ServerNode } from '../../server-logs/facts/server-node.ts';
import type { EventId, EventPayload, EventProvenance, EventSourceKind } from '../../trace/model/events.ts';
import type { InitialState } from '../wire/external-system.ts';
import { countCommonEntries, findConfiguration, listTermRanges, prefixOf, type LogEnd } from './log-tree.ts';
import type { EntryContents } from './observed-message.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

export type RecordEvent = (event: EventPayload & EventProvenance, cause?: EventId) => void;

/** What a member's messages have proved to be on its disk. It survives a restart, but not a wipe. */
interface ProvenDisk {
  readonly storageId: string;
  term: Term;
  vote: { readonly term: Term; readonly candidate: NodeId } | undefined;
  log: LogEnd;
  /** The term of the message that last proved `log`. Older messages that arrive late prove nothing. */
  logTerm: Term;
  /** The highest commit index of all incarnations. */
  committed: LogIndex;
}

export function createEmptyDisk(log: LogEnd): ProvenDisk {
  return { storageId: randomUUID(), term: 0, vote: undefined, log, logTerm: 0, committed: 0 };
}

/** The inferred Raft state of one incarnation of a member. Each change is recorded as an event. */
export class ObservedMember {
  readonly raft: ServerNode;
  readonly disk: ProvenDisk;
  readonly record: RecordEvent;
  commit: LogIndex = 0;
  /** The highest commit index and snapshot that were delivered to it from the leader of `term`. */
  heard = { term: 0, commit: 0, snapshot: 0 };
  /** While it leads: the highest index that each follower has confirmed. */
  readonly match = new Map<NodeId, LogIndex>();
  readonly #founding: ConfigurationEntry;
  readonly #recordsSyncs: boolean;
  #configuration: ConfigurationEntry;
  #committedConfiguration: ConfigurationEntry | undefined;

  /** @param recordsSyncs True if every entry that the member sends or confirms is already on its disk. */
  constructor(
    id: NodeId,
    disk: ProvenDisk,
    founding: Configuration,
    recordsSyncs: boolean,
    record: RecordEvent,
  ) {
    this.raft = new ServerNode(id);
    this.raft.term = disk.term;
    this.disk = disk;
    this.record = record;
    this.#recordsSyncs = recordsSyncs;
    this.#founding = { index: 0, configuration: founding };
    this.#configuration = findConfiguration(disk.log) ?? this.#founding;
  }

  get initialState(): InitialState {
    const { term, log, storageId } = this.disk;
    return {
      term,
      votedFor: this.#votedFor,
      lastIndex: log.index,
      applied: 0,
      log: listTermRanges(log),
      configuration: this.#configuration.configuration,
      storageId,
      untold: ['applied'],
      via: 'derived',
    };
  }

  get voters(): readonly NodeId[] {
    return this.#configuration.configuration.voters;
  }

  get majority(): number {
    return getQuorumSize(this.voters.length, MAJORITY);
  }

  get #votedFor(): NodeId | null {
    const { term, vote } = this.disk;
    return vote?.term === term ? vote.candidate : null;
  }

  recordAll(events: readonly (EventPayload & EventProvenance)[]): void {
    for (const event of events) this.record(event);
  }

  become(role: Role, term: Term | undefined, via: EventSourceKind): void {
    const { raft } = this;
    const hadLeader = raft.leader !== null;
    const termBefore = raft.term;
    this.recordAll(raft.become(role, term, via));
    if (role === 'leader') this.match.clear();
    else if (hadLeader && (role !== 'follower' || raft.leader === raft.id || raft.term > termBefore))
      this.recordAll(raft.follow(null, undefined, via));
    if (role === 'candidate' || role === 'pre-candidate') this.countVote(raft.id, true);
  }

  countVote(voter: NodeId, granted: boolean, cause?: EventId): void {
    const { raft } = this;
    const isPre = raft.role === 'pre-candidate';
    this.record(
      raft.count(voter, raft.term + Number(isPre), isPre, granted, this.majority, 'derived'),
      cause,
    );
  }

  /**
   * Records that the log contains `target`, as a message of `term` proves.
   *
   * @param contents The contents of the last entries of `target`, if they are new to the trace.
   */
  extendLog(target: LogEnd, term: Term, contents?: readonly EntryContents[]): void {
    const { disk } = this;
    if (term < disk.logTerm) return;
    disk.logTerm = term;
    const common = countCommonEntries(disk.log, target);
    if (common === target.index) return;
    this.#truncate(common, 'it conflicts with the leader');
    for (const range of listTermRanges(target, common))
      this.record({
        kind: 'append',
        ...range,
        hash: 0,
        ...(contents && { entries: contents }),
        via: 'derived',
      });
    this.#setLog(target);
  }

  /** Records that the log ends exactly at `end`, as a vote request proves. */
  settleLog(end: LogEnd, term: Term): void {
    if (term < this.disk.logTerm) return;
    this.extendLog(end, term);
    this.#truncate(end.index, 'the entries had not reached its disk');
  }

  installSnapshot(end: LogEnd, term: Term, peer: NodeId): void {
    const { index, branch } = end;
    if (term < this.disk.logTerm || countCommonEntries(this.disk.log, end) === index) return;
    this.record({
      kind: 'snapshot',
      stage: 'installed',
      index,
      term: branch.term,
      hash: 0,
      peer,
      via: 'derived',
    });
    this.disk.logTerm = term;
    this.commit = Math.max(this.commit, index);
    this.#setLog(end, 'restored');
  }

  advanceCommit(to: LogIndex, cause?: EventId): void {
    if (to <= this.commit) return;
    this.record({ kind: 'commit', from: this.commit, to, hash: 0, via: 'derived' }, cause);
    this.commit = to;
    this.disk.committed = Math.max(this.disk.committed, to);
    const committed = findConfiguration(prefixOf(this.disk.log.branch, to));
    if (committed === undefined || committed === this.#committedConfiguration) return;
    this.#committedConfiguration = committed;
    this.record({ kind: 'configuration', stage: 'committed', ...committed, via: 'derived' }, cause);
  }

  /** Records a change of the configuration, which is the newest configuration entry in the log. */
  updateConfiguration(stage: 'adopted' | 'rolled-back' | 'restored'): void {
    const newest = findConfiguration(this.disk.log) ?? this.#founding;
    if (newest === this.#configuration) return;
    this.#configuration = newest;
    this.record({ kind: 'configuration', stage, ...newest, via: 'derived' });
  }

  #truncate(kept: LogIndex, reason: string): void {
    const { branch, index: last } = this.disk.log;
    if (kept >= last) return;
    this.record({ kind: 'truncate', first: kept + 1, last, reason, via: 'derived' });
    this.disk.log = prefixOf(branch, kept);
    this.commit = Math.min(this.commit, kept);
    this.updateConfiguration('rolled-back');
  }

  #setLog(log: LogEnd, stage: 'adopted' | 'restored' = 'adopted'): void {
    this.disk.log = log;
    this.updateConfiguration(stage);
    if (!this.#recordsSyncs) return;
    const stored = { lastIndex: log.index, term: this.disk.term, votedFor: this.#votedFor };
    this.record({
      kind: 'persist-completed',
      ids: [],
      tookNs: 0,
      untold: ['tookNs'],
      ...stored,
      via: 'derived',
    });
  }
}
