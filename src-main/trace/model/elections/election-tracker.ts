/**
 * Finds the elections of a run and the duration of each phase. The phases are defined in `ElectionRow` and,
 * with equivalent SQL, in the documentation of the trace format. This module does no I/O.
 */
import type { Configuration, NodeId, Term } from '../../../consensus/replica.ts';
import type { Coverage } from '../coverage/coverage.ts';
import { formatEventId } from '../events.ts';
import type { EventHeader, EventId, Nanoseconds, TraceEvent } from '../events.ts';
import type { ElectionRow } from '../queries/rows.ts';
import { STEADY_STATE_EVENT_KINDS } from './leaderless.ts';
import type { LoggedLeaderlessTracker } from './logged-leaderless.ts';
import { formsQuorum, getQuorumSize, type QuorumRule } from '../quorums.ts';

interface Candidacy {
  node: NodeId;
  term: Term;
  atNs: Nanoseconds;
}

/** A period in which a node ran a pre-vote for a term without entering that term (dissertation §9.6). */
interface PreCandidacy {
  node: NodeId;
  /** The term that the pre-vote was for. */
  term: Term;
  atNs: Nanoseconds;
  /** When the node stopped being a pre-candidate. */
  toNs: Nanoseconds | null;
}

/** The period during which a node is leader in one term. */
interface Leadership {
  term: Term;
  /** The sort key: the term or, if it is unknown (0) or may be a repeated one, the highest term so far. */
  rank: Term;
  leader: NodeId;
  electedNs: Nanoseconds;
  event: EventId;
  /** The last time at which an earlier leader was able to commit, before this leader was elected. */
  lostNs: Nanoseconds | null;
  /** True if a client was waiting for a write when the leader was elected, unless the leader then stayed idle. */
  isAwaited: boolean;
  /** The replica step (the handling of one input) in which the leader was elected. */
  step: number;
  /**
   * Whether the leader created its first entry in the same step in which it was elected. Null until it
   * creates one.
   */
  beganWithEntry: boolean | null;
  firstCommitNs: Nanoseconds | null;
  /** True once the leader has stepped down or exited. Later commits do not belong to this leadership. */
  ended: boolean;
}

/** What the availability tracker knows about the cluster when an event happens. */
interface ClusterFacts {
  /** The start of the leaderless period that was open before the event, if one was. */
  readonly lostNs: Nanoseconds | null;
  /** True if a client was waiting for a write before the event. */
  readonly isAwaited: boolean;
  /** True if the source of the event is the leader that can commit after it. */
  readonly canCommit: boolean;
}

/** The latest leader, if it had something to commit and has committed nothing. */
export interface UncommittedLeader {
  /** How long it led before its process ended. Infinity if it did not end as the leader. */
  readonly exitedAfterNs: Nanoseconds;
  readonly hasEnded: boolean;
}

/**
 * Returns the terms with two or more candidates, which are the only ones that can have a split vote. A lone
 * candidate loses only because it has an outdated log or is unreachable.
 */
function termsWithRivals(candidacies: readonly Candidacy[]): Set<Term> {
  const first = new Map<Term, NodeId>();
  const terms = new Set<Term>();
  for (const { node, term } of candidacies) {
    const other = first.get(term);
    if (other === undefined) first.set(term, node);
    else if (other !== node) terms.add(term);
  }
  return terms;
}

/** True if no client was waiting for a write and the leader did not append an entry when it was elected. */
function hadNothingToCommit({ beganWithEntry, isAwaited }: Leadership): boolean {
  return !isAwaited && beganWithEntry === false;
}

function hadToCommit({ beganWithEntry, isAwaited }: Leadership): boolean {
  return isAwaited || beganWithEntry === true;
}

export class ElectionTracker {
  /** Set for a run that says what its server logs cover. */
  logged: LoggedLeaderlessTracker | undefined;
  #candidacies: Candidacy[] = [];
  #preCandidacies: PreCandidacy[] = [];
  readonly #leaderships: Leadership[] = [];
  readonly #quorum: QuorumRule;
  readonly #coverage: Coverage;
  readonly #votes = new Map<string, NodeId[]>();
  /** Finalized elections, which are not recomputed. */
  readonly #finalized: Map<Term, ElectionRow>;
  /**
   * The time at which each node last exited. It is needed because a node's own events can have the same
   * timestamp as its exit and be sorted after it.
   */
  readonly #endedNs = new Map<NodeId, Nanoseconds>();
  /** The nodes that have started, used to find when a quorum was first up. */
  readonly #started = new Set<NodeId>();
  /**
   * The first configuration with voters that any node reported. Until there is one, all nodes of the run
   * count as voters.
   */
  #configuration: Configuration | null = null;
  #nodeCount = 0;
  #quorumUpNs: Nanoseconds | null = null;
  #rows: ElectionRow[] | undefined;
  readonly #heartbeatNs: Nanoseconds;
  /** A new leader that can commit, while it is unknown whether a waiting write will reach it. */
  #awaited: Leadership | undefined;

  /**
   * @param stored The elections that were already computed.
   * @param quorum The quorum that elects a leader.
   * @param heartbeatNs A waiting write counts as a new leader's work only if it reaches the leader within this time.
   */
  constructor(
    stored: readonly ElectionRow[],
    quorum: QuorumRule,
    coverage: Coverage,
    heartbeatNs: Nanoseconds,
  ) {
    this.#heartbeatNs = heartbeatNs;
    this.#finalized = new Map(stored.map((row) => [row.term, row]));
    this.#quorum = quorum;
    this.#coverage = coverage;
  }

  feed(event: TraceEvent, facts: ClusterFacts): void {
    this.#excuseIdleLeader(event.atNs);
    if (this.logged !== undefined && !STEADY_STATE_EVENT_KINDS.has(event.kind)) this.#rows = undefined;
    switch (event.kind) {
      case 'append':
        if (event.entries !== undefined) this.#propose(event);
        return;
      case 'accept':
        // In Paxos, a leader that accepts a value in its own ballot has proposed that value, even if the
        // value comes from an earlier ballot.
        if (event.ballot === this.#leadershipOf(event.source)?.term) this.#propose(event);
        return;
      case 'commit':
        this.#commit(event.source, event.atNs);
        return;
      case 'role':
        this.#role(event, facts);
        break;
      case 'tally':
        if (!event.granted || event.pre === true) return;
        this.#votesFor(event.source, event.term).push(event.voter);
        break;
      case 'run-started':
        this.#nodeCount = event.nodes.length;
        break;
      case 'node-started':
        this.#started.add(event.source);
        if (event.configuration !== undefined && event.configuration.voters.length > 0)
          this.#configuration ??= event.configuration;
        if (this.#quorumUpNs === null && this.#isQuorumUp()) this.#quorumUpNs = event.atNs;
        this.#leavePreCandidacy(event.source, event.atNs);
        break;
      case 'process-exited':
        this.#end(event.node, event.atNs);
        break;
      case 'node-stopped':
        this.#end(event.source, event.atNs);
        break;
      default:
        return;
    }
    this.#rows = undefined;
  }

  /** Measures the first election from this time, instead of from the start of the nodes. */
  startAt(atNs: Nanoseconds): void {
    this.#quorumUpNs = atNs;
  }

  /** Returns the elections in term order. The same array is returned until something changes. */
  rows(): ElectionRow[] {
    this.#rows ??= this.#compute();
    return this.#rows;
  }

  findUncommittedLeader(): UncommittedLeader | undefined {
    const row = this.rows().at(-1);
    const newest = this.#leaderships.findLast(({ term }) => term === row?.term);
    if (row?.firstCommitNs !== null || newest === undefined || !hadToCommit(newest)) return undefined;
    if (newest.ended && !this.#showsCommits()) return undefined;
    const exitedAfterNs = (this.#endedNs.get(newest.leader) ?? Infinity) - newest.electedNs;
    return { exitedAfterNs: exitedAfterNs < 0 ? Infinity : exitedAfterNs, hasEnded: newest.ended };
  }

  #showsCommits(): boolean {
    return this.logged === undefined && this.#coverage.commits !== 'none';
  }

  /** Finalizes the elections that ended before `beforeNs` and frees the data that only they need. */
  forget(beforeNs: Nanoseconds): void {
    let newest: ElectionRow | undefined;
    const rows = this.rows();
    for (const row of rows) {
      // The latest leader may still commit.
      const overNs = row.firstCommitNs ?? (row === rows.at(-1) ? Infinity : row.electedNs);
      if (overNs >= beforeNs) break;
      this.#finalized.set(row.term, row);
      newest = row;
    }
    if (newest === undefined) return;
    const { term, electedNs } = newest;
    // A lagging node can be the first to notice the loss of this leader, and campaign in an old term.
    this.#candidacies = this.#candidacies.filter((one) => one.term > term || one.atNs > electedNs);
    this.#preCandidacies = this.#preCandidacies.filter((one) => one.term > term);
  }

  #isQuorumUp(): boolean {
    const configuration = this.#configuration;
    if (configuration === null) return this.#started.size >= getQuorumSize(this.#nodeCount, this.#quorum);
    // If the configuration lists no voters, assume that a quorum is up.
    return (
      configuration.voters.length === 0 ||
      formsQuorum(configuration, this.#quorum, (node) => this.#started.has(node))
    );
  }

  #role(event: Extract<TraceEvent, { kind: 'role' }>, { lostNs, isAwaited, canCommit }: ClusterFacts): void {
    const { source: node, term, atNs } = event;
    if (event.to === 'pre-candidate') {
      // A repeated pre-vote for the same term extends the current period.
      if (event.from !== 'pre-candidate')
        this.#preCandidacies.push({
          node,
          term: term + 1,
          atNs,
          toNs: this.#endedNs.get(node) === atNs ? atNs : null,
        });
    } else this.#leavePreCandidacy(node, atNs);
    if (event.to === 'candidate') this.#candidacies.push({ node, term, atNs });
    if (event.to === 'leader') {
      // End all leaderships of earlier terms, because a quorum has moved on. Those leaders may not know that
      // yet, and commits that they learn of later must not be credited to them.
      const isOrdered = term > 0 && this.logged?.mayRepeatTerms !== true;
      const rank = isOrdered
        ? term
        : this.#leaderships.reduce((highest, one) => Math.max(highest, one.rank), term);
      for (const leadership of this.#leaderships) leadership.ended ||= leadership.term < term;
      this.#leaderships.push({
        term,
        rank,
        leader: node,
        electedNs: atNs,
        event: formatEventId(event),
        lostNs,
        isAwaited,
        step: event.step,
        beganWithEntry: null,
        firstCommitNs: null,
        ended: this.#leaderships.some((leadership) => leadership.term > term),
      });
      // Other systems may hold a write for long before they show its entry.
      if (isAwaited && canCommit && event.via === undefined) this.#awaited = this.#leaderships.at(-1);
    } else this.#endLeadership(node);
  }

  /** A leader that no write reaches has nothing to commit, because the clients are waiting at other nodes. */
  #excuseIdleLeader(nowNs: Nanoseconds): void {
    const leadership = this.#awaited;
    if (leadership === undefined || nowNs - leadership.electedNs <= this.#heartbeatNs) return;
    this.#awaited = undefined;
    if (leadership.ended || leadership.beganWithEntry !== null || leadership.firstCommitNs !== null) return;
    leadership.isAwaited = false;
    leadership.beganWithEntry = false;
    this.#rows = undefined;
  }

  #leavePreCandidacy(node: NodeId, atNs: Nanoseconds): void {
    for (const one of this.#preCandidacies) if (one.node === node) one.toNs ??= atNs;
  }

  #end(node: NodeId, atNs: Nanoseconds): void {
    this.#endedNs.set(node, atNs);
    this.#leavePreCandidacy(node, atNs);
    this.#endLeadership(node);
  }

  #endLeadership(node: NodeId): void {
    for (const leadership of this.#leaderships) if (leadership.leader === node) leadership.ended = true;
  }

  /** Records that a leader created entries or, in Paxos, re-proposed values that others had accepted. */
  #propose({ source, step }: EventHeader): void {
    const leadership = this.#leadershipOf(source);
    if (leadership === undefined || leadership.beganWithEntry !== null) return;
    leadership.beganWithEntry = step === leadership.step;
    this.#rows = undefined;
  }

  #commit(source: NodeId, atNs: Nanoseconds): void {
    const leadership = this.#leadershipOf(source);
    if (leadership === undefined || leadership.firstCommitNs !== null) return;
    leadership.firstCommitNs = atNs;
    this.#rows = undefined;
  }

  /** Returns the node's current leadership, if it has one. */
  #leadershipOf(node: NodeId): Leadership | undefined {
    const leadership = this.#leaderships.findLast(({ leader }) => leader === node);
    return leadership === undefined || leadership.ended ? undefined : leadership;
  }

  #votesFor(candidate: NodeId, term: Term): NodeId[] {
    const key = `${term} ${candidate}`;
    const votes = this.#votes.get(key) ?? [];
    this.#votes.set(key, votes);
    return votes;
  }

  #compute(): ElectionRow[] {
    const leaderships = [...this.#leaderships].sort((a, b) => a.rank - b.rank);
    const rows: ElectionRow[] = [];
    for (const [at, leadership] of leaderships.entries()) {
      const known = this.#finalized.get(leadership.term);
      const [previous, previousRow] = [leaderships[at - 1], rows.at(-1)];
      // The first leader of a run is not part of a failover.
      const isSameFailover =
        at > 1 &&
        this.#showsCommits() &&
        previous !== undefined &&
        previousRow?.firstCommitNs === null &&
        // In Paxos, late promises can elect a leader after one with a higher ballot, and it can commit nothing.
        (hadToCommit(previous) || previous.electedNs > leadership.electedNs) &&
        Math.max(previousRow.startedNs, previousRow.firstCandidacyNs) <= leadership.electedNs;
      rows.push(
        known === undefined
          ? this.#row(at + 1, leadership, previous, isSameFailover ? previousRow : undefined)
          : { ...known, number: at + 1 },
      );
    }
    return rows;
  }

  /** @param failed The election before this one, if its winner was lost before it could end the failover. */
  #row(
    number: number,
    leadership: Leadership,
    previous: Leadership | undefined,
    failed: ElectionRow | undefined,
  ): ElectionRow {
    const { term, leader, electedNs, firstCommitNs, event } = leadership;
    // In server logs, a candidacy alone does not show that the leader was lost.
    const proven =
      previous &&
      this.logged &&
      (this.logged.findPeriodBefore(event) ?? { fromNs: electedNs, toNs: electedNs });
    const provenLossNs = proven && proven.fromNs < electedNs ? proven.fromNs : null;
    const lostNs = previous === undefined ? null : (provenLossNs ?? leadership.lostNs);
    const candidacies = this.#candidacies.filter(
      (one) =>
        one.term <= term &&
        (previous && this.logged?.mayRepeatTerms
          ? one.atNs > previous.electedNs
          : one.term > (previous?.term ?? 0)),
    );
    const firstCandidacyNs =
      failed?.firstCandidacyNs ??
      this.#firstCandidacyNs(leadership, lostNs, previous?.term ?? 0, candidacies);
    const startedNs = previous
      ? (failed?.startedNs ?? proven?.fromNs ?? lostNs ?? firstCandidacyNs)
      : Math.min(this.#quorumUpNs ?? firstCandidacyNs, firstCandidacyNs);
    const endedNs = proven?.toNs ?? electedNs;
    const noticedNs = Math.max(startedNs, Math.min(firstCandidacyNs, endedNs));
    // An isolated node can reach one of these terms long after the election.
    const inTime = candidacies.filter((one) => one.atNs <= electedNs);
    const splitTerms = termsWithRivals(inTime);
    splitTerms.delete(term);
    const voters = new Set([leader, ...this.#votesFor(leader, term)]);
    return {
      number,
      term,
      leader,
      previousLeader: previous?.leader ?? null,
      lostNs,
      startedNs,
      firstCandidacyNs,
      electedNs,
      firstCommitNs,
      detectionMs: (noticedNs - startedNs) / 1e6,
      campaignMs: (endedNs - noticedNs) / 1e6,
      firstCommitMs:
        firstCommitNs === null || hadNothingToCommit(leadership) ? null : (firstCommitNs - electedNs) / 1e6,
      downtimeMs: null,
      splitVotes: splitTerms.size,
      candidates: [...new Set(inTime.map((one) => one.node))],
      voters: [...voters].sort(),
      event,
    };
  }

  /**
   * Returns the time of the first candidacy after the previous leader was lost. If there is no such
   * candidacy, or no leader was lost, returns the time of the first candidacy in a term later than the
   * previous leader's.
   */
  #firstCandidacyNs(
    { term, electedNs }: Leadership,
    lostNs: Nanoseconds | null,
    previousTerm: Term,
    candidacies: readonly Candidacy[],
  ): Nanoseconds {
    let candidacyNs = Infinity;
    if (lostNs !== null)
      for (const one of this.#candidacies)
        if (one.atNs >= lostNs && one.term <= term) candidacyNs = Math.min(candidacyNs, one.atNs);
    const isAfterLoss = candidacyNs <= electedNs;
    if (!isAfterLoss) candidacyNs = candidacies.reduce((first, one) => Math.min(first, one.atNs), electedNs);
    const nodes = new Set(candidacies.map(({ node }) => node));
    return this.#firstPreVoteNs(previousTerm, term, candidacyNs, isAfterLoss ? lostNs : null, nodes);
  }

  /**
   * Returns the start time of the earliest pre-vote that was still in progress at the first candidacy
   * (`candidacyNs`). Pre-votes that started before the previous leader was lost do not belong to this
   * election. If no leader was lost, only the pre-votes of nodes that later became candidates count, because
   * an isolated node repeats its pre-vote forever.
   */
  #firstPreVoteNs(
    previousTerm: Term,
    term: Term,
    candidacyNs: Nanoseconds,
    lostNs: Nanoseconds | null,
    candidates: ReadonlySet<NodeId>,
  ): Nanoseconds {
    let firstNs = candidacyNs;
    for (const one of this.#preCandidacies) {
      if (one.term <= previousTerm || one.term > term || (one.toNs !== null && one.toNs < candidacyNs))
        continue;
      if (lostNs === null ? candidates.has(one.node) : one.atNs >= lostNs)
        firstNs = Math.min(firstNs, one.atNs);
    }
    return firstNs;
  }
}
