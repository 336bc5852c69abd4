import { createVoterConfiguration } from '../../consensus/configuration.ts';
import type { LogIndex, Message, NodeId, Term } from '../../consensus/replica.ts';
import type { LogFact } from '../../server-logs/facts/facts.ts';
import type { LogLine } from '../../server-logs/lines/log-line.ts';
import type { MessageId, Nanoseconds } from '../../trace/model/events.ts';
import type { ArrivalHandler, InitialState, Place, Wire } from '../wire/external-system.ts';
import { Leaderships } from './leaderships.ts';
import { LogFollower } from './log-follower.ts';
import { countCommonEntries, prefixOf, type Branch } from './log-tree.ts';
import { createEmptyDisk, ObservedMember } from './observed-member.ts';
import { isOfType, type EntryContents, type MessageOf } from './observed-message.ts';

/** What the observer must know about a system. */
interface ObservedSystem {
  readonly members: readonly NodeId[];
  /** Returns the facts in a log line. The observer uses `role`, `because` and the loss of a `leader`. */
  readFacts(line: LogLine): readonly LogFact[];
  /** Returns the member that the log refers to by this id or address. */
  findMember(reference: string): NodeId | undefined;
  /** The entries of term 1, which no message carries because each member creates them for itself. */
  readonly foundingEntries: readonly EntryContents[];
  /** True if a leader sends only entries that are on its disk. Otherwise no fsync is recorded. */
  readonly storesBeforeSending: boolean;
  /**
   * True if a follower confirms the entries that it has committed without comparing them. After a wiped disk has
   * broken Raft's guarantees, such a follower keeps a log that differs from the leader's.
   */
  readonly keepsCommitted?: boolean;
  /**
   * True if the line says that the member is about to replace its state with a snapshot. A leader does so only at a
   * client's request, and serves the new state before any message shows it.
   */
  readonly announcesRestore?: (line: LogLine) => boolean;
}

/** How often log files are read while no message suggests a change of role. */
const LOG_POLL_MS = 10;

/** Records the roles, votes, logs and commits of members that the lab can see only from outside. */
export class RaftObserver {
  readonly #wire: Wire;
  readonly #system: ObservedSystem;
  readonly #leaderships = new Leaderships();
  /** The latest incarnation of each member. */
  readonly #members = new Map<NodeId, ObservedMember>();
  /** The log files of the members that are up. */
  readonly #logs = new Map<NodeId, LogFollower>();
  /** The time of the log line that is being handled. */
  #loggedNs: Nanoseconds | undefined;

  constructor(wire: Wire, system: ObservedSystem) {
    this.#wire = wire;
    this.#system = system;
    setInterval(() => this.#logs.forEach((log) => log.read()), LOG_POLL_MS).unref();
  }

  /** Begins a new incarnation of a member. Call it before the member's process starts. */
  prepare({ id, isWiped }: Place, logFile: string): void {
    const { members, storesBeforeSending } = this.#system;
    const disk =
      (isWiped ? undefined : this.#members.get(id)?.disk) ?? createEmptyDisk(this.#leaderships.emptyLog);
    const member = new ObservedMember(
      id,
      disk,
      createVoterConfiguration(members),
      storesBeforeSending,
      (event, cause) => this.#wire.record(id, event, cause, this.#loggedNs),
    );
    this.#members.set(id, member);
    this.#logs.set(id, new LogFollower(logFile, (line, ageNs) => this.#readLine(member, line, ageNs)));
  }

  initialState({ id }: Place): InitialState {
    return this.#get(id).initialState;
  }

  /** Reads the last lines of a member's log file, after the member has exited. */
  finish(id: NodeId): void {
    this.#logs.get(id)?.read();
    this.#logs.get(id)?.close();
    this.#logs.delete(id);
  }

  /** Like {@link Wire.pass}, but also records what the message proves about its sender and its receiver. */
  pass(message: Message, bytes: number, handle: ArrivalHandler): void {
    const { from, to } = message;
    if (this.#logs.has(from)) this.#observeSend(this.#catchUp(from, message), message);
    this.#wire.pass(message, bytes, (arrival) =>
      handle(
        arrival && {
          drop: arrival.drop,
          deliver: (write) => {
            const receiver = this.#catchUp(to, message);
            const id = arrival.deliver(write);
            this.#observeDelivery(receiver, message, id);
            return id;
          },
        },
      ),
    );
  }

  #get(id: NodeId): ObservedMember {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`${id} has not been started`);
    return member;
  }

  /** Returns a member after reading its log file, if the file may have news that precedes the message. */
  #catchUp(id: NodeId, { term }: Message): ObservedMember {
    const member = this.#get(id);
    const { raft } = member;
    const mayRestore = raft.role === 'leader' && this.#system.announcesRestore !== undefined;
    if (mayRestore || raft.leader === null || (term !== 0 && term !== raft.term)) this.#logs.get(id)?.read();
    return member;
  }

  #readLine(member: ObservedMember, line: LogLine, ageNs: number): void {
    const { raft } = member;
    this.#loggedNs = this.#wire.now() - ageNs;
    // A deposed leader installs its successor's snapshot before it logs that it is a follower.
    if (raft.role === 'leader' && member.heard.term < raft.term && this.#system.announcesRestore?.(line))
      member.record({ kind: 'outside-request', name: 'snapshot restore', anyKey: true, via: 'log' });
    for (const fact of this.#system.readFacts(line)) {
      if (fact.kind === 'because') raft.because(this.#nameMembers(fact.reason), fact.isFallback);
      else if (fact.kind === 'leader' && fact.leader === undefined)
        member.recordAll(raft.follow(null, undefined, 'log'));
      else if (fact.kind === 'role' && (fact.term ?? raft.term) >= raft.term) {
        // A victory without a term belongs to the last candidacy, which a newer message may already have ended.
        if (fact.to === 'leader' && fact.term === undefined && raft.role !== 'candidate') continue;
        member.become(fact.to, fact.term, 'log');
        if (fact.to === 'leader') this.#leaderships.open(raft.id, raft.term, member.disk.log);
      }
    }
    this.#loggedNs = undefined;
  }

  #nameMembers(text: string): string {
    return text.replace(
      /\{(.*?)\}/g,
      (_braces, reference: string) => this.#system.findMember(reference) ?? reference,
    );
  }

  #observeSend(member: ObservedMember, message: Message): void {
    const { raft, disk } = member;
    const { type, term, to } = message;
    // A pre-vote names a term that its sender may never enter.
    if (!type.startsWith('PreVote')) disk.term = Math.max(disk.term, term);
    if (type.endsWith('Reply') && type !== 'PreVoteReply' && term > raft.term) {
      raft.because(`${to} is in term ${term}`);
      member.become('follower', term, 'derived');
    }
    if (isOfType(message, 'AppendEntries')) this.#observeAppend(member, message);
    else if (isOfType(message, 'InstallSnapshot')) {
      const branch = this.#leaderships.find(raft.id, term);
      if (branch !== undefined && raft.role === 'leader' && term === raft.term)
        this.#skipUnseen(member, branch, message.body.lastIndex);
    } else if (isOfType(message, 'AppendEntriesReply')) {
      if (message.body.success) this.#observeConfirmation(member, message, message.body.matchIndex);
    } else if (isOfType(message, 'InstallSnapshotReply')) {
      if (message.body.installed) this.#observeConfirmation(member, message, message.body.lastIndex);
    } else if (isOfType(message, 'RequestVote') || isOfType(message, 'PreVote'))
      this.#observeCandidacy(member, message);
    else if (isOfType(message, 'RequestVoteReply') && message.body.granted) {
      if (term === disk.term) disk.vote = { term, candidate: to };
      member.recordAll(raft.vote(to, term, 'its reply grants the vote', 'derived'));
    }
  }

  #observeCandidacy(
    member: ObservedMember,
    { type, term, body }: MessageOf<'RequestVote' | 'PreVote'>,
  ): void {
    const { raft, disk } = member;
    const log = this.#leaderships.resolve(raft.id, disk.log, body.lastLogIndex, body.lastLogTerm);
    if (type === 'RequestVote') {
      if (term > raft.term) member.become('candidate', term, 'derived');
      if (term === disk.term) disk.vote = { term, candidate: raft.id };
      this.#leaderships.noteCandidacy(raft.id, term, log);
    }
    const isCurrent =
      type === 'PreVote' ? raft.role === 'pre-candidate' : raft.role === 'candidate' && term === raft.term;
    if (!isCurrent) return;
    this.#recordFounding(member, log.branch, raft.term);
    member.settleLog(log, raft.term);
  }

  /** Records the contents of the founding entries, through the first member that is seen to have them. */
  #recordFounding(member: ObservedMember, branch: Branch, term: Term): void {
    const { founding } = this.#leaderships;
    if (founding.recorded === 0 && prefixOf(branch, 1).branch === founding)
      this.#recordContents(member, founding, this.#system.foundingEntries, term);
  }

  #observeAppend(leader: ObservedMember, { term, body }: MessageOf<'AppendEntries'>): void {
    const { raft, disk } = leader;
    // A leader that reads its store to build a message may already have been replaced, and then sends its
    // successor's commit index with its own old term.
    if (this.#system.storesBeforeSending && body.leaderCommit > leader.commit)
      this.#logs.get(raft.id)?.read();
    const isCredible = !this.#system.storesBeforeSending || (raft.role === 'leader' && raft.term === term);
    const commit = isCredible ? body.leaderCommit : 0;
    const branch = this.#leaderships.open(raft.id, term, disk.log);
    const last = body.prevLogIndex + body.entries.length;
    // A leader may name entries, or commit them, before any message has carried them.
    branch.last = Math.max(branch.last, last, commit);
    let holder = branch;
    let contents: EntryContents[] = [];
    for (const entry of body.entries) {
      const { branch: next } = prefixOf(branch, entry.index);
      if (next !== holder) {
        this.#recordContents(leader, holder, contents, term);
        [holder, contents] = [next, []];
      }
      if (entry.index === holder.recorded + contents.length + 1 && entry.term === holder.term)
        contents.push(entry.read());
    }
    this.#recordContents(leader, holder, contents, term);
    leader.extendLog(prefixOf(branch, Math.max(last, commit)), term);
    if (term !== disk.logTerm) return;
    this.#skipUnseen(leader, branch, commit);
    leader.advanceCommit(commit);
  }

  /** Gives up on the entries up to `committed` that no message has carried, so that later ones can be recorded. */
  #skipUnseen(leader: ObservedMember, branch: Branch, committed: LogIndex): void {
    if (committed <= branch.recorded) return;
    branch.recorded = committed;
    branch.last = Math.max(branch.last, committed);
    const name = 'entries that the lab did not see';
    leader.record({ kind: 'outside-request', name, anyKey: true, via: 'derived' });
  }

  /** Records the contents of the next entries of a branch, which `member` has sent in `term`. */
  #recordContents(
    member: ObservedMember,
    branch: Branch,
    contents: readonly EntryContents[],
    term: Term,
  ): void {
    if (contents.length === 0) return;
    const first = branch.recorded + 1;
    const last = branch.recorded + contents.length;
    branch.recorded = last;
    branch.last = Math.max(branch.last, last);
    const entries = contents.map(({ configuration, outside, ...entry }, at) => {
      if (outside !== undefined)
        member.record({
          kind: 'outside-request',
          ...outside,
          index: first + at,
          term: branch.term,
          via: 'wire',
        });
      if (configuration !== undefined) branch.configurations.push({ index: first + at, configuration });
      return entry;
    });
    member.extendLog(prefixOf(branch, first - 1), term);
    const end = { branch, index: last };
    if (term === member.disk.logTerm && countCommonEntries(member.disk.log, end) < first)
      member.extendLog(end, term, entries);
    else {
      member.record({ kind: 'revealed', first, last, term: branch.term, entries, via: 'wire' });
      member.updateConfiguration('adopted');
    }
  }

  /** Handles a follower's confirmation that its log matches the leader's up to `index`. */
  #observeConfirmation(follower: ObservedMember, { to: leader, term }: Message, index: LogIndex): void {
    const { raft, disk, heard } = follower;
    const branch = this.#leaderships.find(leader, term);
    // etcd also replies with its own term to a leader of an older one, which confirms nothing.
    if (branch === undefined) return;
    if (term === raft.term) {
      if (raft.role !== 'follower') follower.become('follower', undefined, 'derived');
      follower.recordAll(raft.follow(leader, term, 'derived'));
    }
    if (index > branch.last || heard.term !== term) return;
    if (heard.snapshot > 0 && index >= heard.snapshot) {
      follower.installSnapshot(prefixOf(branch, heard.snapshot), term, leader);
      heard.snapshot = 0;
    }
    const confirmed = prefixOf(branch, index);
    const isDiverged =
      countCommonEntries(disk.log, confirmed) < Math.min(index, disk.committed, disk.log.index);
    if (isDiverged && this.#system.keepsCommitted === true) return;
    follower.extendLog(confirmed, term);
    if (term === disk.logTerm)
      follower.advanceCommit(
        Math.min(heard.commit, countCommonEntries(disk.log, prefixOf(branch, branch.last))),
      );
  }

  #observeDelivery(member: ObservedMember, message: Message, id: MessageId): void {
    const { raft } = member;
    const { from, term } = message;
    if (isOfType(message, 'AppendEntries') || isOfType(message, 'InstallSnapshot')) {
      if (term > member.heard.term) member.heard = { term, commit: 0, snapshot: 0 };
      const { heard } = member;
      if (term < heard.term) return;
      if (message.type === 'InstallSnapshot') heard.snapshot = message.body.lastIndex;
      else heard.commit = Math.max(heard.commit, message.body.leaderCommit);
    } else if (isOfType(message, 'AppendEntriesReply')) {
      if (message.body.success && raft.role === 'leader' && term === raft.term)
        this.#countConfirmation(member, from, message.body.matchIndex, id);
    } else if (isOfType(message, 'RequestVoteReply')) {
      if (raft.role === 'candidate' && term === raft.term) member.countVote(from, message.body.granted, id);
    } else if (isOfType(message, 'PreVoteReply') && raft.role === 'pre-candidate')
      member.countVote(from, message.body.granted, id);
  }

  /**
   * Commits what a majority has confirmed. A leader that may send before it stores is not counted, so its
   * commit is usually learned from its next message instead.
   */
  #countConfirmation(leader: ObservedMember, follower: NodeId, index: LogIndex, cause: MessageId): void {
    const { raft, disk, match } = leader;
    if (index <= (match.get(follower) ?? 0) || index > disk.log.index) return;
    match.set(follower, index);
    if (this.#system.storesBeforeSending) match.set(raft.id, disk.log.index);
    const confirmed =
      leader.voters.map((voter) => match.get(voter) ?? 0).sort((a, b) => b - a)[leader.majority - 1] ?? 0;
    if (prefixOf(disk.log.branch, confirmed).branch.term === raft.term)
      leader.advanceCommit(confirmed, cause);
  }
}
