/**
 * Tracks Paxos acceptances, promises and chosen values from the nodes' disk writes and messages, without
 * trusting their own reports. An acceptance counts once its write completes, and a promise once the proposer
 * receives it.
 */
import { getBallotProposer } from '../../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { EventHeader, MessageId } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { nameEntry } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers, PayloadOf, RuleContext } from '../rule.ts';
import type { Version } from '../value-versions.ts';
import { getQuorumSize, MAJORITY_QUORUMS } from '../../../trace/model/quorums.ts';

/** The slots `first..last`, accepted in `ballot`. Their values were first proposed in ballot `term`. */
interface Run {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  readonly ballot: Term;
}

/** Identifies a value. `term` is the ballot in which it was first proposed. */
export interface SlotValue {
  readonly slot: LogIndex;
  readonly term: Term;
  readonly version: Version;
}

export interface DurableAcceptance extends SlotValue {
  readonly ballot: Term;
  readonly node: NodeId;
  readonly at: EventRef;
}

/** A value that a quorum has accepted for a slot in one ballot. */
export interface ChosenValue extends SlotValue {
  readonly ballot: Term;
  readonly at: EventRef;
}

interface Acceptor {
  incarnation: number;
  /** Acceptances whose disk write has not started yet. */
  asked: Run[];
  writing: Run[];
}

interface SlotVotes {
  readonly votes: DurableAcceptance[];
  /** In the order in which they were chosen, including repeats in later ballots. */
  readonly choices: ChosenValue[];
  /** The nodes that last stored a value for the slot by learning it from a peer, which is no acceptance. */
  learners?: Set<NodeId>;
}

const NONE: readonly never[] = [];

/** True if two values of one slot are known to be the same. */
export function isSameValue(one: SlotValue, other: SlotValue): boolean {
  return one.term === other.term && one.version === other.version && one.version !== undefined;
}

/** True unless two values of one slot are known to differ. */
export function mayBeSameValue(one: SlotValue, other: SlotValue): boolean {
  if (one.term !== other.term) return false;
  return one.version === other.version || one.version === undefined || other.version === undefined;
}

export class AcceptorTracker {
  /**
   * The acceptances that the current event made durable. `choices` lists the values that became chosen,
   * including repeats.
   */
  fresh: readonly DurableAcceptance[] = [];
  readonly choices: ChosenValue[] = [];
  /**
   * For each ballot, the nodes from which the proposer had received a complete promise when it started
   * proposing.
   */
  readonly quorums = new BoundedRecentEntriesMap<Term, ReadonlySet<NodeId>>();
  /** The data for slots up to this index has been discarded to save memory. */
  forgottenTo: LogIndex = 0;
  readonly #watch: RuleContext;
  readonly #acceptors = new Map<NodeId, Acceptor>();
  readonly #slots: BoundedRecentEntriesMap<LogIndex, SlotVotes>;
  /**
   * For each in-flight message that is the last part of a promise, the ballot promised, keyed by message id.
   * A large promise is split into several messages.
   */
  readonly #promises = new BoundedRecentEntriesMap<MessageId, Term>();
  /** For each ballot, the nodes whose promises have arrived. */
  readonly #promised = new BoundedRecentEntriesMap<Term, Set<NodeId>>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
    this.#slots = new BoundedRecentEntriesMap(({ votes, choices }) => {
      this.forgottenTo = Math.max(this.forgottenTo, votes[0]?.slot ?? choices[0]?.slot ?? 0);
    });
  }

  readonly on: RuleHandlers = {
    inherited: (event, at) => this.#inherit(event, at),
    'node-started': (event, at) => this.#start(event, at),
    accept: (event, at) => {
      this.#acceptor(at).asked.push(event);
      for (let slot = event.first; slot <= event.last; slot++)
        this.#slots.get(slot)?.learners?.delete(at.source);
    },
    choose: ({ first, last, peer }, { source }) => {
      if (peer === undefined) return;
      for (let slot = Math.max(first, this.forgottenTo + 1); slot <= last; slot++)
        (this.#slot(slot).learners ??= new Set()).add(source);
    },
    'persist-begun': (_event, at) => {
      const acceptor = this.#acceptor(at);
      acceptor.writing = acceptor.asked;
      acceptor.asked = [];
    },
    'persist-completed': (_event, at) => {
      const acceptor = this.#acceptor(at);
      this.#count(acceptor.writing, at);
      acceptor.writing = [];
    },
    send: (event, at) => {
      const isWhole = (event.body as { readonly next?: unknown }).next === undefined;
      if (event.type === 'Promise' && isWhole)
        this.#promises.set(`${at.source}/${at.incarnation}/${at.seq}`, event.term);
    },
    deliver: ({ type, message, from }) => {
      const ballot = type === 'Promise' ? this.#promises.get(message) : undefined;
      if (ballot !== undefined) this.#promisedIn(ballot).add(from);
    },
    role: ({ to, term }, { source }) => {
      if (to === 'leader') this.#closeQuorum(term, source);
    },
    ballot: ({ stage, ballot }, { source }) => {
      if (stage === 'proposed') this.#closeQuorum(ballot, source);
    },
  };

  /** The quorum sizes of the two phases, or undefined until the membership is known. */
  get needed(): { readonly prepare: number; readonly accept: number } | undefined {
    const { elect, commit } = this.#watch.facts.quorums ?? MAJORITY_QUORUMS;
    for (const { configuration } of this.#watch.cluster.nodes) {
      const voters = configuration?.voters.length ?? 0;
      if (voters > 0) return { prepare: getQuorumSize(voters, elect), accept: getQuorumSize(voters, commit) };
    }
    return undefined;
  }

  votesFor(slot: LogIndex): readonly DurableAcceptance[] {
    return this.#slots.get(slot)?.votes ?? NONE;
  }

  /** Returns the values that were chosen for the slot, in order. */
  choicesFor(slot: LogIndex): readonly ChosenValue[] {
    return this.#slots.get(slot)?.choices ?? NONE;
  }

  /** True if no value is chosen for the slot, or if an acceptor is still writing this one. */
  mayBecomeChosen({ slot, term }: SlotValue): boolean {
    if (this.choicesFor(slot).length === 0) return true;
    return [...this.#acceptors.values()]
      .flatMap(({ asked, writing }) => [...asked, ...writing])
      .some((run) => run.term === term && run.first <= slot && slot <= run.last);
  }

  /** Identifies the value that the node last stored for the slot with this first ballot. */
  identifyValue(node: NodeId, slot: LogIndex, term: Term): SlotValue {
    return { slot, term, version: this.#watch.versions.versionOf(node, slot, term) };
  }

  /**
   * Records values that were chosen in the run that this one was forked from. They cannot always be derived
   * from the disks, because a later ballot may have overwritten some of the acceptances.
   */
  #inherit({ first, last, term, hash }: PayloadOf<'inherited'>, head: EventHeader): void {
    if (hash === undefined) return;
    const at = toEventRef(head);
    for (let slot = first; slot <= last; slot++)
      this.#slots.set(slot, { votes: [], choices: [{ slot, term, version: 0, ballot: term, at }] });
  }

  /**
   * Counts the values on a starting node's disk as accepted, unless it only learned them. The node may have crashed
   * earlier, after writing them but before recording the write in the trace.
   */
  #start({ log }: PayloadOf<'node-started'>, at: EventHeader): void {
    this.#acceptors.set(at.source, { incarnation: at.incarnation, asked: [], writing: [] });
    // A proposer that reuses a ballot does not have the promises that it received before the restart.
    this.#promised.deleteWhere((_nodes, ballot) => getBallotProposer(ballot) === at.source);
    for (const { first, last, term, ballot } of log) {
      if (ballot === undefined) continue;
      for (let slot = first; slot <= last; slot++)
        if (this.#slots.get(slot)?.learners?.has(at.source) !== true)
          this.#count([{ first: slot, last: slot, term, ballot }], at);
    }
    // Do not report these values as new acceptances, because the disk does not record when they were
    // accepted.
    this.fresh = NONE;
  }

  #acceptor({ source, incarnation }: EventHeader): Acceptor {
    let acceptor = this.#acceptors.get(source);
    if (acceptor?.incarnation !== incarnation) {
      acceptor = { incarnation, asked: [], writing: [] };
      this.#acceptors.set(source, acceptor);
    }
    return acceptor;
  }

  /**
   * Records which promises the proposer had when it started proposing. Later promises are not part of the
   * ballot's quorum.
   */
  #closeQuorum(ballot: Term, proposer: NodeId): void {
    this.quorums.set(ballot, new Set([...this.#promisedIn(ballot), proposer]));
  }

  #promisedIn(ballot: Term): Set<NodeId> {
    let promised = this.#promised.get(ballot);
    if (promised === undefined) {
      promised = new Set();
      this.#promised.set(ballot, promised);
    }
    return promised;
  }

  #count(runs: readonly Run[], head: EventHeader): void {
    const at = toEventRef(head);
    const fresh: DurableAcceptance[] = [];
    for (const { first, last, term, ballot } of runs) {
      for (let slot = first; slot <= last; slot++) {
        const version = this.#watch.versions.versionOf(head.source, slot, term);
        const vote = { slot, term, version, ballot, node: head.source, at };
        if (this.#vote(vote)) fresh.push(vote);
      }
    }
    this.fresh = fresh;
  }

  /** Counts an acceptance. Returns false if it was already counted. */
  #vote(vote: DurableAcceptance): boolean {
    const { slot, term, version, ballot, node, at } = vote;
    if (slot <= this.forgottenTo) return false;
    const known = this.#slot(slot);
    const inBallot = known.votes.filter((each) => each.ballot === ballot);
    if (inBallot.some((each) => each.node === node && mayBeSameValue(each, vote))) return false;
    known.votes.push(vote);
    if (version === undefined)
      this.#watch.markUnknown('chosen-once', describeUnknownVersion(vote, this.#watch.words));
    const others = inBallot.filter((each) => isSameValue(each, vote));
    if (others.length + 1 !== (this.needed?.accept ?? Infinity)) return true;
    const choice = { slot, term, version, ballot, at };
    known.choices.push(choice);
    this.choices.push(choice);
    return true;
  }

  #slot(slot: LogIndex): SlotVotes {
    let known = this.#slots.get(slot);
    if (known === undefined) {
      known = { votes: [], choices: [] };
      this.#slots.set(slot, known);
    }
    return known;
  }
}

/** Says why a rule cannot be checked on a value whose version is unknown. */
export function describeUnknownVersion({ slot, term }: SlotValue, { named }: RuleContext['words']): string {
  return `${named(term)} has two values for slot ${slot}`;
}

/** Names a value by its command, or else by the ballot that first proposed it. */
export function nameValue(value: SlotValue, watch: RuleContext): string {
  return nameCommand(value, watch) ?? `the value from ${watch.words.named(value.term)}`;
}

/** Names a value, so that it can be distinguished from a different value that the sentence has already named. */
export function nameOtherValue(value: SlotValue, named: SlotValue, watch: RuleContext): string {
  const command = nameCommand(value, watch);
  if (command !== undefined)
    return command === nameCommand(named, watch) ? `another value (also ${command})` : command;
  return `${value.term === named.term ? 'another' : 'the'} value from ${watch.words.named(value.term)}`;
}

function nameCommand({ slot, term, version }: SlotValue, { created }: RuleContext): string | undefined {
  return version === undefined ? undefined : nameEntry(created.listEntries(slot, term)[version]);
}
