import { UNKNOWN_TERM } from '../../../checks/model/log-runs.ts';
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { RAFT_TYPE_NAMES, type RaftNames } from '../../../node/node-messages.ts';
import type { InitialState, Place, Wire } from '../../wire/external-system.ts';
import { readPlainMessage, type MessageReader, type ReadMessage } from '../message-reader.ts';
import { Inbox, type Pairing } from './inbox.ts';
import { IndexNumbering } from './index-numbering.ts';
import { InferredMember, type Tenure } from './inferred-member.ts';
import { LeaderLogs } from './leader-logs.ts';
import { MessageRecognizer, type RecognizedAs } from './message-recognizer.ts';

interface VoteRequest {
  readonly term: Term;
  readonly isPre: boolean;
}

interface AppendRequest {
  readonly term: Term;
  readonly tenure: Tenure;
  readonly prev: LogIndex;
  /** `prev` as the program wrote it. */
  readonly ownPrev: number;
  readonly last: LogIndex;
  readonly commit: LogIndex;
}

/** A running process, with the requests that it has not answered, by sender. */
interface Process {
  readonly member: InferredMember;
  readonly votes: Map<NodeId, Inbox<VoteRequest>>;
  readonly appends: Map<NodeId, Inbox<AppendRequest>>;
}

type Reply = RecognizedAs<'AppendEntriesReply' | 'RequestVoteReply'>;

/** After this many messages without a Raft message, a notice says so without waiting for the end of the run. */
const UNRECOGNIZED_MESSAGES_MAX = 200;

/** Reads Raft out of the messages of a program that knows nothing about the lab. */
export class RaftReader implements MessageReader {
  readonly #wire: Pick<Wire, 'record' | 'now'>;
  readonly #ids: readonly NodeId[];
  readonly #recognizer: MessageRecognizer;
  readonly #numbering = new IndexNumbering();
  readonly #logs: LeaderLogs;
  /** The latest process of each member, even if it has exited. */
  readonly #members = new Map<NodeId, InferredMember>();
  readonly #running = new Map<NodeId, Process>();
  /** The types that were recognised, and `other` for any other message with a term. */
  readonly #seenTypes = new Set<string>();
  #unrecognized = 0;
  #hasGivenNotice = false;

  constructor(wire: Pick<Wire, 'record' | 'now'>, members: readonly NodeId[], names?: RaftNames) {
    this.#wire = wire;
    this.#ids = members;
    this.#recognizer = new MessageRecognizer(names);
    this.#logs = new LeaderLogs((entry) => this.#recognizer.readEntryTerm(entry));
  }

  start({ id, isWiped }: Pick<Place, 'id' | 'isWiped'>): InitialState {
    const member = new InferredMember(
      id,
      this.#ids,
      (event, cause) => this.#wire.record(id, event, cause),
      isWiped ? undefined : this.#members.get(id),
    );
    this.#members.set(id, member);
    this.#running.set(id, { member, votes: new Map(), appends: new Map() });
    return member.initialState;
  }

  finish(id: NodeId): void {
    this.#running.delete(id);
    if (this.#running.size === 0) this.#noteMissingTypes(id);
  }

  read(from: NodeId, to: NodeId, body: unknown): ReadMessage {
    const sender = this.#running.get(from);
    if (sender === undefined) return readPlainMessage(body);
    const message = this.#recognizer.recognize(body);
    if (message !== undefined) this.#seenTypes.add(message.type);
    switch (message?.type) {
      case 'RequestVote':
        return this.#readVoteRequest(sender.member, to, message);
      case 'RequestVoteReply':
        return this.#readVoteReply(sender, to, message);
      case 'AppendEntries':
        return this.#readAppend(sender.member, to, message);
      case 'AppendEntriesReply':
        return this.#readAppendReply(sender, to, message);
      case 'InstallSnapshot':
        return this.#readSnapshot(sender.member, to, message);
      case 'InstallSnapshotReply':
        return { type: message.type, term: message.term, body: {}, isRaft: true };
      default:
        if (++this.#unrecognized === UNRECOGNIZED_MESSAGES_MAX && !this.#hasSeenRaft)
          this.#noteMissingTypes(from);
        return readPlainMessage(body);
    }
  }

  get #hasSeenRaft(): boolean {
    return RAFT_TYPE_NAMES.some((type) => this.#seenTypes.has(type));
  }

  #noteMissingTypes(id: NodeId): void {
    const missing = RAFT_TYPE_NAMES.filter((type) => !this.#seenTypes.has(type));
    const isPartial = this.#hasSeenRaft;
    if (this.#hasGivenNotice || missing.length === 0 || (isPartial && !this.#seenTypes.has('other'))) return;
    this.#hasGivenNotice = true;
    const outcome = isPartial
      ? 'Only some Raft messages were recognised, so some rules are not checked'
      : 'No Raft messages were recognised, so only the clients are judged';
    const text = `${outcome}. The lab looked for ${this.#recognizer.describeFields(missing)}. If your program uses other names, list them in a file and pass it with --fields`;
    this.#wire.record(id, {
      kind: 'notice',
      about: isPartial ? 'partial-raft' : 'no-raft',
      text,
      via: 'derived',
    });
  }

  #readVoteRequest(member: InferredMember, to: NodeId, message: RecognizedAs<'RequestVote'>): ReadMessage {
    const { term, key, isPre } = message;
    const { raft } = member;
    const { index: lastLogIndex, isUncertain } = this.#numbering.readLastIndex(
      { index: message.lastLogIndex, term: message.lastLogTerm },
      member.logEnd,
    );
    const lastLogTerm =
      lastLogIndex === 0 || isUncertain ? UNKNOWN_TERM : (message.lastLogTerm ?? UNKNOWN_TERM);
    // A pre-vote names a term that its sender may never enter.
    if (!isPre && member.tenures.get(term)?.owner !== member) {
      const { log } = this.#logs.openCandidacy(member, term, lastLogIndex, lastLogTerm);
      if (member.actIn(term) && (term > raft.term || raft.leader === null)) {
        member.become('candidate', term, 'it asks for votes');
        member.settleLog(log, term);
      }
    }
    return {
      type: isPre ? 'PreVote' : 'RequestVote',
      term,
      body: { lastLogIndex, lastLogTerm },
      isRaft: true,
      delivered: (id) =>
        getInbox(this.#running.get(to)?.votes, raft.id).add({ term, isPre }, key, id, this.#wire.now()),
    };
  }

  #readVoteReply({ member, votes }: Process, to: NodeId, reply: Reply): ReadMessage {
    const { isYes } = reply;
    const { raft } = member;
    const pairing = getInbox(votes, to).take(
      reply.answers,
      this.#wire.now(),
      ({ term, isPre }) => isPre === reply.isPre && (!isYes || term === reply.term),
    );
    const isPre = reply.isPre || (pairing?.isCertain === true && pairing.request.isPre);
    const term = getReplyTerm(reply, pairing);
    const read = {
      term,
      body: { granted: isYes, ...markGuess(pairing) },
      isRaft: true,
      cause: pairing?.message,
    };
    if (isPre) return { type: 'PreVoteReply', ...read };
    if (this.#enterTerm(member, to, term, isYes) && isYes) member.vote(to);
    return {
      type: 'RequestVoteReply',
      ...read,
      delivered: (id) => {
        const candidate = this.#running.get(to)?.member;
        if (candidate?.raft.role === 'candidate' && candidate.raft.term === term)
          candidate.countVote(raft.id, isYes, id);
      },
    };
  }

  #readAppend(member: InferredMember, to: NodeId, message: RecognizedAs<'AppendEntries'>): ReadMessage {
    const { term, key } = message;
    const start = this.#numbering.readPreviousIndex(
      { index: message.prevLogIndex, term: message.prevLogTerm },
      message.entries.slice(0, 2).map((entry) => this.#recognizer.readEntryTerm(entry)),
    );
    const prev = Math.max(0, start);
    const entries = start < 0 ? message.entries.slice(-start) : message.entries;
    const last = prev + entries.length;
    const context = { last, confirmed: member.findConfirmedIndex(term), nowNs: this.#wire.now() };
    const commit = this.#numbering.readCommitIndex(message.leaderCommit, context);
    if (member.actIn(term)) member.become('leader', term, 'it sends AppendEntries');
    const named = { term, prevLogIndex: prev, prevLogTerm: message.prevLogTerm, leaderCommit: commit };
    const { tenure, terms } = this.#logs.readAppend(member, {
      ...named,
      entries,
      isSettled: this.#numbering.isSettled,
    });
    const isEmpty = entries.length === 0;
    const { firstIndex } = this.#numbering;
    const body = {
      prevLogIndex: prev,
      prevLogTerm: prev === 0 ? 0 : (message.prevLogTerm ?? Math.max(UNKNOWN_TERM, tenure.log.termAt(prev))),
      leaderCommit: commit,
      ...(firstIndex !== 1 && { ownFirstIndex: firstIndex }),
      entries: {
        count: entries.length,
        first: isEmpty ? null : prev + 1,
        last: isEmpty ? null : last,
        terms,
      },
    };
    const request = { term, tenure, prev, ownPrev: message.prevLogIndex, last, commit };
    const delivered = this.#createAppendHandler(member.raft.id, to, request, key);
    return { type: 'AppendEntries', term, body, isRaft: true, delivered };
  }

  /** This is a separate method so that the handler does not retain the message's entries. */
  #createAppendHandler(
    from: NodeId,
    to: NodeId,
    request: AppendRequest,
    key: RecognizedAs<'AppendEntries'>['key'],
  ): (id: string) => void {
    return (id) => {
      const receiver = this.#running.get(to);
      if (request.last > request.prev) receiver?.member.noteDelivered(request.tenure, request.last);
      getInbox(receiver?.appends, from).add(request, key, id, this.#wire.now());
    };
  }

  #readAppendReply({ member, appends }: Process, to: NodeId, reply: Reply): ReadMessage {
    const { isYes } = reply;
    const pairing = getInbox(appends, to).take(
      reply.answers,
      this.#wire.now(),
      ({ term }) => !isYes || term === reply.term,
    );
    const term = getReplyTerm(reply, pairing);
    const request = pairing?.request;
    const isCurrent = this.#enterTerm(member, to, term, isYes);
    if (request?.term === term && to !== member.raft.id) {
      if (isCurrent && (isYes || member.raft.role !== 'leader')) member.follow(to);
      if (isYes) this.#numbering.noteAccepted(request.ownPrev, request.last > request.prev);
      if (isYes) confirm(member, request);
    }
    const body = {
      success: isYes,
      prevLogIndex: request?.prev ?? 0,
      matchIndex: isYes ? (request?.last ?? 0) : 0,
      ...markGuess(pairing),
    };
    const delivered = (): void => {
      if (isYes && request?.term === term && request.last > request.prev)
        member.noteConfirmed(request.tenure, request.last);
    };
    return { type: 'AppendEntriesReply', term, body, isRaft: true, cause: pairing?.message, delivered };
  }

  #readSnapshot(member: InferredMember, to: NodeId, message: RecognizedAs<'InstallSnapshot'>): ReadMessage {
    const { type, term } = message;
    const tenure = member.tenures.get(term);
    const lastIndex = this.#numbering.readSnapshotIndex(message.lastIndex ?? 0);
    const delivered = (): void =>
      tenure && this.#members.get(to)?.noteDelivered(tenure, tenure.log.lastIndex);
    return { type, term, body: { lastIndex }, isRaft: true, delivered };
  }

  /** Applies the term of a reply. Returns true if that is the member's current term. */
  #enterTerm(member: InferredMember, peer: NodeId, term: Term, isYes: boolean): boolean {
    // Some programs put the request's term into a refusal, so it does not prove that a term was forgotten.
    if ((!isYes && term < member.raft.term) || !member.actIn(term)) return false;
    if (term > member.raft.term) member.become('follower', term, `its reply to ${peer} has a higher term`);
    return true;
  }
}

/** Records what a follower's acceptance of a request proves about its log. */
function confirm(follower: InferredMember, { term, tenure, prev, last, commit }: AppendRequest): void {
  const { log, delivered } = tenure;
  // Some programs accept every heartbeat, so one counts only if the follower can have the entries before it.
  const canHaveEntries =
    last > prev ||
    follower.log.holds(prev, log.termAt(prev)) ||
    (delivered.get(follower.raft.id) ?? 0) >= prev;
  if (last <= log.lastIndex && canHaveEntries && follower.extendLog(log, last, term))
    follower.advanceCommit(Math.min(commit, last));
}

/** Some programs build a reply before they adopt the term of the request that they accept. */
function getReplyTerm({ term, isYes }: Reply, pairing: Pairing<{ readonly term: Term }> | undefined): Term {
  return isYes && pairing?.isCertain === true ? Math.max(term, pairing.request.term) : term;
}

function markGuess(pairing: Pairing<unknown> | undefined): { isGuessed?: true } {
  return pairing?.isCertain === true ? {} : { isGuessed: true };
}

function getInbox<Request>(inboxes: Map<NodeId, Inbox<Request>> | undefined, sender: NodeId): Inbox<Request> {
  const inbox = inboxes?.get(sender) ?? new Inbox();
  inboxes?.set(sender, inbox);
  return inbox;
}
