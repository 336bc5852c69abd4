/** Converts the merged facts of a cluster's servers to the events of a run. */
import type { Configuration, NodeId, Term } from '../../consensus/replica.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import type { ClusterLogSummary } from '../servers/cluster-survey.ts';
import { getLogDetail, mayBeFiltered } from '../servers/servers.ts';
import { WarningRecorder } from './warning-recorder.ts';
import { ENDING_WARNINGS, hasWarning } from '../facts/facts.ts';
import type { LogFact, MemberRef, LoggedMembers, WarningFact } from '../facts/facts.ts';
import { PeerContacts } from './peer-contacts.ts';
import { findRunningMembers } from './running-members.ts';
import type { LeadershipPeriod } from './own-leaderships.ts';
import { logsEveryVote } from '../facts/log-system.ts';
import type { IncarnationEnd, MergedLine } from '../clocks/merged-logs.ts';
import { MemberOutageTracker, type FindInjectedFaultUs } from './outages.ts';
import { ServerNode, type ServerEvent } from '../facts/server-node.ts';
import { StartTracker } from './start-tracker.ts';
import { markUnprovenTerms } from './term-marks.ts';
import type { UnloggedTransfer } from './unlogged-transfers.ts';
import { VoteMessages } from './vote-messages.ts';
import type { EventSink } from './event-sink.ts';

/** The facts that only a running member can log. */
type RunningNodeFact = Extract<
  LogFact,
  {
    kind:
      | 'because'
      | 'status'
      | 'role'
      | 'leader'
      | 'follower'
      | 'ask'
      | 'cast'
      | 'answer'
      | 'members'
      | 'link'
      | 'snapshot'
      | 'transfer';
  }
>;

type RunFacts = Pick<
  ClusterLogSummary,
  | 'members'
  | 'nodes'
  | 'servers'
  | 'counted'
  | 'leaderships'
  | 'areTermsCounted'
  | 'contradictions'
  | 'clocks'
>;

export class ServerLogEventBuilder {
  readonly #facts: RunFacts;
  readonly #to: EventSink;
  readonly #logging: ReadonlySet<NodeId>;
  /** The servers whose logs have more than warnings. */
  readonly #showingRoles: ReadonlySet<NodeId>;
  /** The members that are already running, with their terms, until the first line has been reached. */
  #initial: ReadonlyMap<NodeId, Term> | undefined;
  /** The term of the last entry that each member had when it last asked for votes. */
  readonly #lastLogTerms = new Map<NodeId, { readonly term: Term; readonly lastLogTerm: Term }>();
  readonly #nodes = new Map<NodeId, ServerNode>();
  readonly #warnings: WarningRecorder;
  /** The servers that keep a connection to every peer, as those that log every vote do. */
  readonly #connected: ReadonlySet<NodeId>;
  /** The transfers that a leader has logged and its successor has not yet, such as `a>b`. */
  readonly #transfers = new Set<string>();
  readonly #starts = new StartTracker();
  readonly #messages: VoteMessages;
  readonly #outages: MemberOutageTracker;
  /** The servers whose process has started but has not created its Raft node yet. */
  readonly #beginning = new Set<NodeId>();
  /** The nodes whose current incarnation has a logged start. */
  readonly #started = new Set<NodeId>();

  constructor(facts: RunFacts, to: EventSink, findInjectedUs?: FindInjectedFaultUs) {
    this.#facts = facts;
    this.#warnings = new WarningRecorder(facts, to);
    this.#logging = new Set(facts.servers.map(({ node }) => node));
    const detailed = facts.servers.filter((server) => getLogDetail(server) !== 'warnings');
    this.#showingRoles = new Set(detailed.map(({ node }) => node));
    const contacts = new PeerContacts(facts);
    this.#initial = findRunningMembers(facts, contacts);
    for (const { node, logs } of facts.servers) if (logs[0]?.beginsWithStart) this.#beginning.add(node);
    const disputed = new Set(facts.contradictions.map(({ term }) => term));
    this.#to = markUnprovenTerms(to, facts.areTermsCounted, disputed);
    const voters = facts.servers.filter(({ logs }) => logs.every(({ system }) => logsEveryVote(system)));
    this.#connected = new Set(voters.map(({ node }) => node));
    this.#messages = new VoteMessages(this.#to, facts.counted, this.#connected);
    const filtered = new Set(facts.servers.filter(mayBeFiltered).map(({ node }) => node));
    this.#outages = new MemberOutageTracker(
      contacts,
      filtered,
      (event) => this.#recordOutage(event),
      findInjectedUs,
    );
  }

  /** Starts the run at its first line, which may have no facts. */
  begin(atUs: number): void {
    this.#advanceTo(atUs);
  }

  /** Processes one line. Lines must be passed in time order. */
  take(merged: MergedLine): void {
    const line = { ...merged, facts: this.#starts.take(merged) };
    const { node: id, atUs, facts } = line;
    this.#advanceTo(atUs, line);
    if (facts.every(({ kind }) => kind !== 'ended')) this.#outages.logged(this.#node(id));
    for (const fact of facts) this.#applyFact(this.#node(id), fact, line);
  }

  /** Starts or ends a leadership whose election is not in the leader's log. */
  lead({ leader, term, isTermAssumed, isLogged }: LeadershipPeriod, atUs: number, begins: boolean): void {
    this.#advanceTo(atUs);
    if (begins) {
      // A follower's log may begin after the leader's crash, and still name that leader.
      if (!isLogged && this.#outages.awaitsLoggedRestart(this.#node(leader))) return;
      const node = this.#running(leader, term);
      if (node.term === UNKNOWN_TERM) node.term = term;
      const logged = this.#showingRoles.has(leader)
        ? 'it was already leader when its log began'
        : 'it logged a warning that only a leader logs';
      node.because(isLogged ? logged : 'other servers followed it');
      this.#recordAll(node, node.become('leader', term, 'derived', isTermAssumed));
    } else if (this.#node(leader).isUp)
      this.#depose(this.#node(leader), term, 'no server followed it any more');
  }

  /** Ends the leadership of a node that was replaced while it was logging nothing. */
  silence({ leader, term }: LeadershipPeriod, atUs: number, reason: string): void {
    this.#advanceTo(atUs);
    const node = this.#node(leader);
    this.#outages.lost(node);
    if (node.isUp) this.#depose(node, term, reason);
  }

  /** Starts or ends the interval in which a stalled leader logged nothing. */
  stall(id: NodeId, atUs: number, begins: boolean): void {
    this.#advanceTo(atUs);
    if (begins) this.#outages.fallsSilent(this.#node(id));
    else this.#outages.wakes(this.#node(id));
  }

  /** Records a leadership transfer that no log states. */
  transfer({ from, to, atUs }: UnloggedTransfer): void {
    this.#advanceTo(atUs);
    const leader = this.#node(from);
    if (!leader.isUp || leader.role !== 'leader') return;
    const successor = this.#facts.members.displayNameOf(to);
    const reason = `${successor} started an election without a heartbeat timeout`;
    this.#to.record(from, { kind: 'transfer', stage: 'started', to, reason, via: 'derived' });
    leader.because(`it transferred leadership to ${successor}`);
  }

  /** Records a transfer that the successor logged, unless the leader's own log has shown it. */
  #inferTransfer(from: NodeId, to: NodeId): void {
    if (this.#transfers.delete(`${from}>${to}`)) return;
    const reason = `${this.#facts.members.displayNameOf(to)} logged the request to take over`;
    if (this.#node(from).isUp)
      this.#to.record(from, { kind: 'transfer', stage: 'started', to, reason, via: 'derived' });
  }

  #depose(node: ServerNode, term: number, reason: string): void {
    if (node.role !== 'leader' || (node.term !== term && term !== UNKNOWN_TERM)) return;
    node.because(reason);
    this.#recordAll(node, node.become('follower', undefined, 'derived'));
    this.#recordAll(node, node.follow(null, undefined, 'derived'));
  }

  /** Records a gap at the point where the node's log resumes. */
  miss(id: NodeId, atUs: number): void {
    this.#advanceTo(atUs);
    this.#running(id, undefined);
    this.#to.miss(id);
  }

  finish(): void {
    this.#outages.finish();
    this.#warnings.finish();
  }

  #applyFact(node: ServerNode, fact: LogFact | IncarnationEnd, { atUs, source, facts }: MergedLine): void {
    switch (fact.kind) {
      case 'start':
        this.#beginning.delete(node.id);
        this.#outages.restarting(node);
        // If this process already logged a start, it has only recreated its Raft node and becomes a follower.
        // Otherwise a new incarnation begins here.
        if (node.isUp && this.#started.has(node.id))
          this.#recordAll(node, node.become('follower', fact.term, 'log'));
        else this.#begin(node, node.start(fact, 'log'));
        this.#started.add(node.id);
        return;
      case 'ended':
        this.#outages.linesEnded(node, fact.restartsUs);
        return;
      case 'stop':
        this.#outages.stopping(node, fact.signal);
        return;
      case 'complaint':
        this.#warn(node, addStatedEffect(fact, facts), source, facts);
        return;
      case 'self':
      case 'replica':
      case 'other':
      case 'joined':
      case 'alias':
      case 'version':
      case 'settings':
      case 'identity':
      case 'preVotes':
        return;
      case 'begin':
        this.#outages.restarting(node);
        this.#beginning.add(node.id);
        return;
      default:
        // Ignore Raft log lines from a process whose Raft node has not started yet, because they describe an
        // empty state.
        if (!this.#beginning.has(node.id) && !this.#outages.isDying(node))
          this.#change(this.#running(node.id, fact.kind === 'status' ? fact.term : undefined), fact, atUs);
    }
  }

  #warn(node: ServerNode, warning: WarningFact, line: SourceLine, facts: MergedLine['facts']): void {
    // A restart replays earlier removals, and a server may leave the cluster as part of its shutdown.
    if (warning.about === 'peer-removed' && this.#starts.isStarting(node.id, this.#outages.nowUs)) return;
    if (warning.about === 'removed-member' && !warning.ends && this.#outages.isStopping(node)) return;
    const isFailedStart = hasWarning(facts, 'failed-start');
    const isEnding = ENDING_WARNINGS.has(warning.about);
    // A process can fail before it creates its Raft node. At level WARN, a warning is the only sign of a restart.
    const isNewProcess = this.#beginning.has(node.id)
      ? warning.ends === 'process'
      : (isFailedStart || !this.#showingRoles.has(node.id)) && !this.#outages.isDying(node);
    if (isNewProcess) this.#running(node.id, undefined);
    this.#warnings.add(node, warning, line);
    if (warning.about === 'peer-refused' && warning.peer !== undefined && warning.mayBeOutsider !== true)
      this.#outages.connectionFailed(
        this.#node(this.#facts.members.nodeOf(warning.peer)),
        'connection refused',
        false,
      );
    if (warning.about === 'unlisted-address' || warning.about === 'address-changed')
      this.#outages.moved(node);
    if (warning.about === 'sealed') this.#outages.seal(node);
    if (!isEnding) return;
    this.#beginning.delete(node.id);
    this.#outages.fail(
      node,
      warning,
      isFailedStart ? 'failed-start' : hasWarning(facts, 'removed-member') ? 'removal' : undefined,
    );
  }

  #recordOutage(event: ServerEvent): void {
    if (event.kind === 'process-exited') this.#warnings.noteExit(event.node);
    this.#to.record('lab', event);
  }

  #change(node: ServerNode, fact: RunningNodeFact, atUs: number): void {
    const { members } = this.#facts;
    switch (fact.kind) {
      case 'because':
        if (fact.transferredBy !== undefined)
          this.#inferTransfer(members.nodeOf(fact.transferredBy), node.id);
        node.because(
          fact.isAlone ? this.#explainLostQuorum(node, fact.reason) : members.reason(fact.reason),
          fact.isFallback,
          fact.isAlone ? 'no-quorum' : fact.isOutranked && 'higher-term',
        );
        break;
      case 'role':
        this.#changeRole(node, fact, atUs);
        break;
      case 'status':
        if (node.term === UNKNOWN_TERM) node.term = fact.term ?? UNKNOWN_TERM;
        break;
      case 'leader':
        this.#follow(node, fact, atUs);
        break;
      case 'follower':
        this.#isFollowed(node, members.nodeOf(fact.follower));
        break;
      case 'ask':
        node.last = fact.last ?? node.last;
        this.#noteLastEntry(node.id, fact);
        this.#messages.ask(node, members.nodeOf(fact.to), fact);
        break;
      case 'cast':
        if (fact.granted) this.#noteLastEntry(members.nodeOf(fact.candidate), fact);
        this.#meetCandidate(members.nodeOf(fact.candidate), fact);
        this.#messages.cast(
          node,
          members.nodeOf(fact.candidate),
          {
            ...fact,
            term: fact.term ?? this.#getCandidacyTerm(members.nodeOf(fact.candidate), fact.pre),
            reason: members.reason(fact.reason),
          },
          'log',
        );
        break;
      case 'answer':
        this.#count(node, fact);
        break;
      case 'members':
        this.#recordAll(node, node.configure(this.#configurationOf(fact.members), 'log'));
        break;
      case 'link': {
        const peer = members.nodeOf(fact.peer);
        if (!fact.isUp)
          this.#outages.connectionFailed(
            this.#node(peer),
            fact.reason,
            node.role === 'leader' || this.#connected.has(node.id),
          );
        else if (this.#outages.isDownBeyondLog(this.#node(peer))) this.#running(peer, undefined);
        this.#recordAll(node, node.link(peer, fact.isUp, fact.reason.replaceAll(fact.peer, peer)));
        break;
      }
      case 'snapshot': {
        const { stage, index, term = 0 } = fact;
        const peer = fact.peer === undefined ? {} : { peer: members.nodeOf(fact.peer) };
        this.#to.record(node.id, { kind: 'snapshot', stage, index, term, hash: 0, ...peer, via: 'log' });
        break;
      }
      case 'transfer': {
        const { stage, reason } = fact;
        if (stage === 'started') this.#transfers.add(`${node.id}>${members.nodeOf(fact.to)}`);
        this.#to.record(node.id, {
          kind: 'transfer',
          stage,
          to: members.nodeOf(fact.to),
          reason,
          via: 'log',
        });
        break;
      }
    }
  }

  /** Applies a role change. If the line gives no term, the term comes from the leaderships of all logs. */
  #changeRole(node: ServerNode, { to, term }: Extract<LogFact, { kind: 'role' }>, atUs: number): void {
    const { leaderships, areTermsCounted } = this.#facts;
    if (term === undefined && to === 'leader') {
      const own = leaderships.findLast((one) => one.leader === node.id && one.isLogged && one.fromUs <= atUs);
      this.#recordAll(node, node.become(to, own?.term ?? UNKNOWN_TERM, 'log', own?.isTermAssumed ?? true));
    } else if (term === undefined && to === 'candidate') {
      const next = leaderships.find(({ fromUs }) => fromUs >= atUs)?.term ?? leaderships.length + 1;
      this.#recordAll(node, node.become(to, areTermsCounted ? next : UNKNOWN_TERM, 'log', true));
    } else this.#recordAll(node, node.become(to, term, 'log'));
  }

  #noteLastEntry(id: NodeId, { pre, term, last }: Extract<LogFact, { kind: 'ask' | 'cast' }>): void {
    if (!pre && term !== undefined && last) this.#lastLogTerms.set(id, { term, lastLogTerm: last.term });
  }

  /** Returns the term of a member's current election, for a vote whose line gives no term. */
  #getCandidacyTerm(id: NodeId, isPre: boolean): number | undefined {
    const { role, term } = this.#node(id);
    return role === 'candidate' && !isPre ? term : undefined;
  }

  /** Infers the candidacy of a member without a log from the vote requests that others received. */
  #meetCandidate(id: NodeId, { pre, term }: Extract<LogFact, { kind: 'cast' }>): void {
    if (pre || term === undefined || this.#logging.has(id)) return;
    const candidate = this.#running(id, term - 1);
    if (candidate.term < term) this.#recordAll(candidate, candidate.become('candidate', term, 'derived'));
  }

  #follow(
    node: ServerNode,
    { leader, term, isHearsay, former }: Extract<LogFact, { kind: 'leader' }>,
    atUs: number,
  ): void {
    if (leader === undefined) {
      const lost = former && this.#facts.members.nodeOf(former.member);
      // An excerpt may name a leader only in the line that reports its loss.
      if (lost !== undefined && lost !== node.id && node.leader === null) this.#followWithoutTerm(node, lost);
      if (node.leader !== null) this.#outages.lost(this.#node(node.leader));
      this.#recordAll(node, node.follow(null, term, 'log'));
      return;
    }
    const id = this.#facts.members.nodeOf(leader);
    // A leader names itself when it rejects a vote, possibly by an id that no line links to it.
    if (node.role === 'leader' && term === undefined) return;
    const known =
      term ?? this.#facts.leaderships.findLast((one) => one.leader === id && one.fromUs <= atUs)?.term;
    if (isHearsay) {
      // Gossip does not pass through Raft, so the server may not have entered the leader's term.
      if (known === undefined || known < node.term || node.role !== 'follower' || node.leader === id) return;
      this.#followWithoutTerm(node, id);
      return;
    }
    this.#recordAll(node, node.follow(id, known, 'log', term === undefined));
  }

  #followWithoutTerm(node: ServerNode, leader: NodeId): void {
    node.leader = leader;
    this.#to.record(node.id, { kind: 'leader', term: UNKNOWN_TERM, leader, via: 'log', termAssumed: true });
  }

  /** Infers from a leader's log that a member follows it. The follower may not have logged this. */
  #isFollowed(leader: ServerNode, id: NodeId): void {
    // A peer that is not listed may be a listed server under another name.
    if (!this.#facts.nodes.includes(id) || this.#outages.awaitsLoggedRestart(this.#node(id))) return;
    const follower = this.#running(id, leader.term);
    if (leader.role !== 'leader' || follower.term > leader.term) return;
    this.#recordAll(follower, follower.follow(leader.id, leader.term, 'derived', leader.isTermAssumed));
    if (follower.role !== 'follower' && follower.role !== 'learner')
      this.#recordAll(follower, follower.become('follower', undefined, 'derived'));
  }

  #count(node: ServerNode, { voter: ref, term, pre, granted }: Extract<LogFact, { kind: 'answer' }>): void {
    const voter = this.#facts.members.nodeOf(ref);
    const cause =
      voter === node.id
        ? undefined
        : this.#messages.answer(node, this.#running(voter, term), { term, pre, granted });
    const needed = node.needed(this.#facts.nodes.length);
    const asked = pre ? term + 1 : term;
    this.#to.record(node.id, node.count(voter, asked, pre, granted, needed, 'log'), cause);
  }

  #begin(node: ServerNode, started: ServerEvent): void {
    this.#started.delete(node.id);
    this.#outages.started(node);
    this.#to.begin(node.id);
    this.#to.record(node.id, started);
  }

  /**
   * Returns a node, starting it if necessary. A log may begin while the server is already running, and some
   * members have no log.
   */
  #running(id: NodeId, term: number | undefined): ServerNode {
    const node = this.#node(id);
    if (!node.isUp)
      this.#begin(node, node.start(term === undefined ? {} : { term: Math.max(node.term, term) }, 'derived'));
    return node;
  }

  #explainLostQuorum(leader: ServerNode, logged: string): string {
    const peers = (leader.voters ?? this.#facts.nodes).filter((id) => id !== leader.id);
    return this.#outages.explainLostQuorum(
      leader,
      peers.map((id) => this.#node(id)),
      logged,
    );
  }

  #advanceTo(nowUs: number, line?: MergedLine): void {
    this.#warnings.advanceTo(nowUs);
    this.#to.moment(nowUs, line);
    this.#outages.nowUs = nowUs;
    for (const [id, term] of this.#initial ?? []) this.#running(id, term);
    this.#initial = undefined;
  }

  #recordAll(node: ServerNode, events: readonly ServerEvent[]): void {
    const asked = this.#lastLogTerms.get(node.id);
    for (const event of events) {
      const hasWon = event.kind === 'role' && event.to === 'leader' && event.term === asked?.term;
      this.#to.record(node.id, hasWon ? { ...event, lastLogTerm: asked.lastLogTerm } : event);
    }
  }

  #node(id: NodeId): ServerNode {
    let node = this.#nodes.get(id);
    if (node === undefined) {
      node = new ServerNode(id, this.#facts.members.displayNameOf);
      this.#nodes.set(id, node);
    }
    return node;
  }

  #configurationOf({ voters, outgoing, learners, learnersNext, autoLeave }: LoggedMembers): Configuration {
    const named = (refs: readonly MemberRef[]): NodeId[] =>
      refs.map((ref) => this.#facts.members.nodeOf(ref)).sort(compareNodeIds);
    return {
      voters: named(voters),
      outgoing: named(outgoing),
      learners: named(learners),
      learnersNext: named(learnersNext),
      autoLeave,
      storage: {},
    };
  }
}

/** Marks a warning whose own line is fatal, or makes the leader step down. */
function addStatedEffect(warning: WarningFact, line: MergedLine['facts']): WarningFact {
  for (const fact of line) {
    if (fact.kind === 'complaint' && ENDING_WARNINGS.has(fact.about)) return { ...warning, ends: 'process' };
    if (fact.kind === 'because' && fact.stepsDown) return { ...warning, ends: 'leadership' };
  }
  return warning;
}
