/**
 * Measures leaderless time in a run that was imported from server logs. Missing lines prove nothing, so a period
 * starts only when the logs prove that the leader cannot commit, and ends as soon as any leader may have
 * worked. This module does no I/O.
 */
import type { Configuration, NodeId, Term } from '../../../consensus/replica.ts';
import { formatEventId } from '../events.ts';
import type { EventId, EventKind, MemberLog, Nanoseconds, TraceEvent } from '../events.ts';
import { getWarningInterval, type ServerWarning } from '../server-warnings.ts';
import type { TimeInterval } from '../time-intervals.ts';
import { canCommit } from './can-commit.ts';
import type { LeaderlessPeriodWithoutElection } from './leaderless.ts';
import { LinkCuts } from './link-cuts.ts';
import { MemberHistories } from './member-histories.ts';
import { MAJORITY } from '../quorums.ts';

/** The kinds of events that matter for leaderless time only if they come from server logs. */
export const LOGGED_LEADERLESS_EVENT_KINDS: readonly EventKind[] = ['leader', 'vote', 'complaint'];

/** The term of the initial configuration. A server is in no later one after it was emptied, or restored from a snapshot. */
export const BOOTSTRAP_TERM = 1;
/** A leader that may have regained its quorum is taken to have kept it, unless it is replaced within this time. */
const REPLACED_WITHIN_NS = 60e9;
/** A candidacy this soon after an election began before the candidate could hear from the winner. */
const RIVAL_WITHIN_NS = 1e9;
const SETUP_WITHIN_NS = 10e9;
/** Only a member without peers is elected again this soon after it stepped down. */
const WINS_ALONE_WITHIN_NS = 140e6;
/** The number of recent losses that a slow sync can still date. A sync is logged when it ends. */
const RECENT_LOSSES = 16;

type RoleEvent = Extract<TraceEvent, { kind: 'role' }>;

interface Leadership {
  readonly leader: NodeId;
  /** Undefined if the term is unknown or only counted. */
  readonly term: Term | undefined;
  readonly electedNs: Nanoseconds;
  /** The time until which a candidacy may be that of a rival, which gives up as soon as it hears from the winner. */
  readonly contestedUntilNs: Nanoseconds;
  /** True once the leader has stepped down or gone down. */
  hasEnded: boolean;
  /** True if the leader was cut off or stalled, so that it may have received messages long after they were sent. */
  wasCutOff: boolean;
  /** Set if the leader's whole process stalled. */
  hasStalled?: true;
}

interface Loss {
  readonly of: Leadership;
  fromNs: Nanoseconds;
  /** How much later than `fromNs` the loss may have been, because its line has only whole seconds. */
  roundedNs?: Nanoseconds;
  /** The first time at which the same leader may have had a quorum again, if the logs cannot decide that. */
  doubtNs?: Nanoseconds;
  successor?: RoleEvent;
  /** The logged votes for the successor. */
  votes?: ReadonlyMap<NodeId, Nanoseconds> | undefined;
  /** The end of the period, once a successor is known. */
  toNs?: Nanoseconds;
}

export class LoggedLeaderlessTracker {
  /** True once a member has started without its earlier terms, which later leaders may then use again. */
  mayRepeatTerms = false;
  readonly #nodes: readonly NodeId[];
  readonly #isSizeKnown: boolean;
  readonly #members: MemberHistories;
  readonly #cuts = new LinkCuts();
  /** The highest term that each member is known to have entered. */
  readonly #terms = new Map<NodeId, Term>();
  readonly #configurations = new Map<NodeId, Configuration>();
  /** The latest configuration that any member logged. */
  #configuration: Configuration | undefined;
  /** The time of each logged vote since the last election, by term and candidate, and then by voter. */
  readonly #votes = new Map<string, Map<NodeId, Nanoseconds>>();
  /** The ends of the logs that are still to come, latest first. */
  readonly #endsNs: Nanoseconds[];
  readonly #lastLineNs: Nanoseconds;
  #leadership: Leadership | undefined;
  #loss: Loss | undefined;
  /** The losses that ended with an election, by the event of that election. */
  readonly #replaced = new Map<EventId, Loss>();
  #recent: Loss[] = [];
  #setup: EventId | undefined;
  readonly #interruptions: LeaderlessPeriodWithoutElection[] = [];

  /** @param isSizeKnown False if the cluster may have more members, so that no quorum can be counted. */
  constructor(nodes: readonly NodeId[], logs: readonly MemberLog[], isSizeKnown: boolean) {
    this.#nodes = nodes;
    this.#isSizeKnown = isSizeKnown;
    this.#members = new MemberHistories(nodes, logs);
    this.#endsNs = logs.map(({ toNs }) => toNs).sort((a, b) => b - a);
    this.#lastLineNs = this.#endsNs[0] ?? 0;
  }

  /** Returns the leaderless time that led to an election. Its length is 0 if the logs prove none. */
  findPeriodBefore(election: EventId): TimeInterval | undefined {
    const loss = this.#replaced.get(election);
    return loss && toPeriod(loss, (loss.toNs ??= this.#findEndNs(loss)));
  }

  /** True if an election only restarted the first member of a new cluster, as Vault does when it is initialised. */
  isPartOfSetup(election: EventId): boolean {
    return election === this.#setup;
  }

  /** Returns the leaderless periods that no election ended, in order. */
  listPeriodsWithoutElection(): LeaderlessPeriodWithoutElection[] {
    const loss = this.#loss;
    if (loss === undefined) return this.#interruptions;
    const { fromNs, toNs } = toPeriod(loss, this.#findEndNs(loss));
    const isOpen = toNs >= this.#lastLineNs && toNs > fromNs;
    const end = isOpen ? { toNs: null, endedBy: null } : ({ toNs, endedBy: 'unknown' } as const);
    return [...this.#interruptions, { leader: loss.of.leader, fromNs, ...end }];
  }

  feed(event: TraceEvent): void {
    const { source, atNs } = event;
    while ((this.#endsNs.at(-1) ?? Infinity) < atNs) this.#check(this.#endsNs.pop() ?? atNs);
    const isLogged = event.via === 'log';
    switch (event.kind) {
      case 'role':
        this.#changeRole(event);
        break;
      case 'term':
        if (event.termAssumed !== true) this.#terms.set(source, event.to);
        if (isLogged) this.#end(source);
        break;
      case 'leader': {
        const { leader } = event;
        this.#members.add(source, leader === null ? { state: 'lost' } : { state: 'follows', leader }, atNs);
        if (isLogged && leader !== source) this.#end(source);
        break;
      }
      case 'vote':
        if (isLogged && event.candidate !== source) {
          const key = `${event.term} ${event.candidate}`;
          this.#votes.set(key, (this.#votes.get(key) ?? new Map<NodeId, Nanoseconds>()).set(source, atNs));
        }
        return;
      case 'node-started':
        this.mayRepeatTerms ||=
          isLogged && event.term <= BOOTSTRAP_TERM && (this.#terms.get(source) ?? 0) > BOOTSTRAP_TERM;
        this.#terms.delete(source);
        this.#members.add(source, { state: 'idle' }, atNs);
        if (isLogged) this.#end(source);
        break;
      case 'process-resumed':
        this.#members.add(event.node, { state: 'idle' }, atNs);
        break;
      case 'process-exited':
      case 'process-paused':
        this.#takeDown(event.node, atNs);
        if (event.kind === 'process-paused' && this.#leadership?.leader === event.node)
          this.#leadership.hasStalled = true;
        break;
      case 'configuration':
        this.#configuration = event.configuration;
        // A log that shows only roles misses the changes of configuration that other leaders made.
        if (this.#members.getLog(source)?.shows === 'leaders')
          this.#configurations.set(source, event.configuration);
        break;
      case 'fault-started':
        if (event.type === 'kill') for (const node of event.targets) this.#takeDown(node, atNs);
        this.#cuts.feed(event);
        break;
      case 'fault-ended':
        this.#cuts.feed(event);
        break;
      case 'complaint':
        this.#warn(event);
        return;
      default:
        return;
    }
    this.#check(atNs, event);
  }

  #changeRole(event: RoleEvent): void {
    const { source, to, atNs } = event;
    if (to === 'leader') {
      this.#elect(event);
      return;
    }
    // An inferred step-down shows only that some followers lost the leader. They may be the isolated ones.
    if (event.via !== 'log') return;
    const isElecting = to === 'candidate' || to === 'pre-candidate';
    this.#members.add(source, { state: isElecting ? 'electing' : 'idle' }, atNs);
    if (this.#leadership?.leader === source && event.reasonCode === 'no-quorum')
      this.#leadership.wasCutOff = true;
    this.#end(source);
  }

  #elect(event: RoleEvent): void {
    const { source: leader, atNs } = event;
    const term = getKnownTerm(event);
    const before = this.#leadership;
    if ((term ?? Infinity) < (before?.term ?? 0) && !this.mayRepeatTerms) return;
    if (before !== undefined) {
      const isRecent = atNs - (this.#loss?.doubtNs ?? atNs) <= REPLACED_WITHIN_NS;
      const loss = (isRecent ? this.#loss : undefined) ?? { of: before, fromNs: atNs };
      const wonAtOnce = !before.wasCutOff && loss === this.#loss && atNs - loss.fromNs < WINS_ALONE_WITHIN_NS;
      const isAlone =
        before.leader === leader &&
        (this.#configuration ? this.#configuration.voters.length === 1 : wonAtOnce);
      if (isAlone && this.#replaced.size === 0 && atNs - before.electedNs < SETUP_WITHIN_NS)
        this.#setup = formatEventId(event);
      loss.successor = event;
      loss.votes = this.#votes.get(`${term} ${leader}`);
      loss.toNs = this.#findEndNs(loss);
      this.#replaced.set(formatEventId(event), loss);
      this.#recent = [...this.#recent.slice(1 - RECENT_LOSSES), loss];
    }
    this.#votes.clear();
    this.#loss = undefined;
    const contestedUntilNs = event.via === 'log' ? atNs + RIVAL_WITHIN_NS : atNs;
    this.#leadership = { leader, term, electedNs: atNs, contestedUntilNs, hasEnded: false, wasCutOff: false };
  }

  #takeDown(node: NodeId, atNs: Nanoseconds): void {
    this.#members.add(node, { state: 'down' }, atNs);
    this.#end(node);
  }

  #end(node: NodeId): void {
    if (this.#leadership?.leader === node) this.#leadership.hasEnded = true;
  }

  #warn(warning: ServerWarning): void {
    const { source, about, peer, times, forNs, worstNs = 0 } = warning;
    const { fromNs, toNs } = getWarningInterval(warning);
    if (about === 'peer-refused' && peer !== undefined) this.#members.noteRefusal(peer, toNs);
    const losses = [...this.#recent, ...(this.#loss ? [this.#loss] : [])].filter(
      ({ of }) => of.leader === source,
    );
    // The leader may have committed between the syncs of a burst.
    if (about === 'slow-disk' && times === 1) this.#dateBack(losses, { fromNs, toNs });
    // The longest delay of a burst covers this interval, whichever of its lines gave that delay.
    if (about === 'slow-heartbeat')
      this.#dateBack(
        losses.filter(({ of }) => of.hasStalled),
        { fromNs: toNs - worstNs, toNs: toNs - forNs },
      );
  }

  /** A leader commits nothing while it syncs or stalls. If it is lost meanwhile, the loss dates from the start. */
  #dateBack(losses: readonly Loss[], { fromNs, toNs }: TimeInterval): void {
    for (const loss of losses) {
      if (loss.fromNs <= fromNs || toNs < loss.fromNs) continue;
      loss.fromNs = Math.max(fromNs, loss.of.electedNs);
      loss.of.wasCutOff = true;
      delete loss.roundedNs;
      delete loss.toNs;
    }
  }

  /** @param event Undefined at the end of a log, when a member's state is no longer known. */
  #check(atNs: Nanoseconds, event?: TraceEvent): void {
    const of = this.#leadership;
    const loss = this.#loss;
    if (of === undefined) return;
    if (of.hasEnded || !this.#mayHaveQuorum(of, atNs)) {
      if (loss === undefined || loss.doubtNs !== undefined)
        this.#loss = {
          of,
          fromNs: atNs,
          roundedNs: event && this.#members.getLog(event.source)?.hasWholeSeconds ? 1e9 : 0,
        };
      return;
    }
    if (loss === undefined || loss.doubtNs !== undefined) return;
    // Only the leader's own log shows that it did not step down.
    if (event === undefined || this.#members.findWatchedUntilNs(of.leader, loss.fromNs) <= atNs)
      loss.doubtNs = atNs;
    else {
      this.#interruptions.push({ leader: of.leader, ...toPeriod(loss, atNs), endedBy: 'quorum' });
      this.#loss = undefined;
    }
  }

  #mayHaveQuorum(of: Leadership, atNs: Nanoseconds): boolean {
    return (
      !this.#isSizeKnown ||
      canCommit(of.leader, {
        termIfRunning: (node) => (node !== of.leader && this.#isAway(node, of, atNs) ? undefined : 0),
        faults: this.#cuts.active,
        configuration: this.#configurations.get(of.leader),
        nodes: this.#nodes,
        quorum: MAJORITY,
      })
    );
  }

  /** True if the logs prove that a member does not follow the leader. */
  #isAway(node: NodeId, { term = Infinity, contestedUntilNs }: Leadership, atNs: Nanoseconds): boolean {
    if (this.#configuration?.learners.includes(node) === true) return false;
    // A log that shows only roles gives the next term even for a pre-vote, which does not enter it.
    if ((this.#terms.get(node) ?? 0) > term && this.#members.getLog(node)?.shows !== 'roles') return true;
    const last = this.#members.getLast(node);
    if (last === undefined || this.#members.findWatchedUntilNs(node, atNs) === atNs) return false;
    if (last.state === 'down') return true;
    return last.state === 'electing' && last.atNs > contestedUntilNs;
  }

  /** Returns the first time after a loss at which a leader may have worked. */
  #findEndNs({ of, fromNs, doubtNs = Infinity, successor, votes }: Loss): Nanoseconds {
    const latestNs = Math.min(doubtNs, successor?.atNs ?? Infinity);
    const isNext = successor !== undefined && followsDirectly(of, successor);
    if (isNext && successor.via === 'log') return latestNs;
    const unlogged = successor?.via === 'log' ? undefined : successor?.source;
    const unseenNs = this.#isSizeKnown
      ? this.#members.findUnseenLeaderNs(of.leader, fromNs, unlogged)
      : fromNs;
    // A candidate sends all its vote requests at once, so a vote dates the election of a winner without a log.
    const votedNs = [...((isNext && votes) || [])]
      .filter(([voter]) => voter !== of.leader || !of.wasCutOff)
      .map(([, atNs]) => atNs);
    return Math.min(latestNs, Math.max(unseenNs, votedNs[0] ?? fromNs));
  }
}

function toPeriod({ fromNs, roundedNs = 0 }: Loss, toNs: Nanoseconds): TimeInterval {
  return { fromNs: Math.min(fromNs + roundedNs, toNs), toNs };
}

function getKnownTerm({ term, termCounted }: RoleEvent): Term | undefined {
  return term === 0 || termCounted === true ? undefined : term;
}

/**
 * True if no leader can have committed between two others: their terms are consecutive, or the winner had no
 * entry of a later term, although it must have every committed entry (Raft §5.4).
 */
function followsDirectly({ term }: Leadership, successor: RoleEvent): boolean {
  if (term === undefined) return false;
  return getKnownTerm(successor) === term + 1 || (successor.lastLogTerm ?? Infinity) <= term;
}
