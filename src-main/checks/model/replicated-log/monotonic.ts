import type { LogIndex, NodeId, StorageId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import { startsOnAnotherDisk } from '../replaced-disk.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

interface Reached {
  incarnation: number;
  storageId: StorageId | undefined;
  term: Term;
  termAt: EventRef | undefined;
  /** The last term in which the node itself recorded a vote. */
  votedIn?: Term;
  commit: LogIndex;
  commitAt: EventRef | undefined;
  applied: LogIndex;
  appliedAt: EventRef | undefined;
}

/**
 * Checks that the persisted term never decreases, even across restarts, unless the disk was replaced. Also
 * checks that the commit and applied indexes never decrease between restarts (Raft Figure 2; logcabin,
 * `RaftConsensusInvariants.cc`).
 */
export class MonotonicityRule implements InvariantRule {
  readonly id = 'monotonic';
  checked = 0;
  readonly on: RuleHandlers;
  readonly #watch: RuleContext;
  readonly #nodes = new Map<NodeId, Reached>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
    this.on =
      watch.coverage.syncs === 'none'
        ? {
            ...this.#always,
            vote: (event, at) => this.#voted(event, at),
            send: (event, at) => this.#sent(event, at),
          }
        : this.#always;
  }

  readonly #always: RuleHandlers = {
    'node-started': (event, at) => this.#start(event, at),
    'persist-completed': (event, at) => this.#persisted(at, this.#node(at), event.term),
    commit: (event, at) => {
      const node = this.#node(at);
      this.checked++;
      if (event.to < node.commit)
        this.#report(at, node.commitAt, this.#watch.words.commitIndex, node.commit, event.to, true);
      node.commit = event.to;
      node.commitAt = toEventRef(at);
    },
    apply: (event, at) => this.#apply(at, event.from - 1, event.to),
    restore: (event, at) => this.#apply(at, event.index, event.index),
    snapshot: (event, at) => {
      if (event.stage === 'installed') this.#install(event, at);
    },
  };

  #start(event: PayloadOf<'node-started'>, at: EventHeader): void {
    const { storageId, applied, term } = event;
    const { source, incarnation } = at;
    const before = this.#nodes.get(source);
    const node = freshNode(incarnation);
    node.storageId = storageId ?? before?.storageId;
    if (before !== undefined && !startsOnAnotherDisk(event, before.storageId)) {
      node.term = before.term;
      node.termAt = before.termAt;
    }
    node.applied = applied;
    this.#nodes.set(source, node);
    // If the trace does not record what was on the disk at startup, the starting term is only a guess, so do
    // not check it.
    if (event.untold?.includes('disk') !== true) this.#persisted(at, node, term);
  }

  /** Only a vote in the node's own log is known to precede its next start. Other logs have other clocks. */
  #voted({ term, via }: PayloadOf<'vote'>, at: EventHeader): void {
    if (via !== 'derived') this.#node(at).votedIn = term;
  }

  /** A node persists its vote before it grants it (Raft Figure 2), so the reply is evidence of a sync that the trace does not record. */
  #sent({ type, term, body }: PayloadOf<'send'>, at: EventHeader): void {
    if (type !== 'RequestVoteReply' || (body as { readonly granted?: unknown }).granted !== true) return;
    const node = this.#node(at);
    if (term > node.term && term === node.votedIn) this.#persisted(at, node, term);
  }

  #persisted(at: EventHeader, node: Reached, term: Term): void {
    this.checked++;
    if (term === node.term) return;
    if (term < node.term) {
      const { term: name, number } = this.#watch.words;
      this.#report(at, node.termAt, `persisted ${name}`, number(node.term), number(term), false);
    }
    node.term = term;
    node.termAt = toEventRef(at);
  }

  /** Checks that a node applies entries in sequence, starting right after its previous applied index. */
  #apply(at: EventHeader, from: LogIndex, to: LogIndex): void {
    const node = this.#node(at);
    this.checked++;
    if (from < node.applied)
      this.#report(at, node.appliedAt, this.#watch.words.appliedIndex, node.applied, from, true);
    node.applied = to;
    node.appliedAt = toEventRef(at);
  }

  #install(event: PayloadOf<'snapshot'>, at: EventHeader): void {
    const node = this.#node(at);
    this.checked++;
    if (event.index < node.commit)
      this.#report(at, node.commitAt, this.#watch.words.commitIndex, node.commit, event.index, true);
    node.commit = event.index;
    node.commitAt = toEventRef(at);
  }

  #node({ source, incarnation }: EventHeader): Reached {
    let node = this.#nodes.get(source);
    if (node?.incarnation === incarnation) return node;
    // The node's start is missing from the trace, so its initial state is unknown.
    const before = node;
    node = freshNode(incarnation);
    if (before !== undefined && before.incarnation > incarnation) return node;
    this.#nodes.set(source, node);
    return node;
  }

  #report(
    at: EventHeader,
    before: EventRef | undefined,
    what: string,
    from: number | string,
    to: number | string,
    within: boolean,
  ): void {
    const where = within ? ' without a restart' : '';
    const sentence = `The ${what} of ${at.source} decreased from ${from} to ${to}${where}`;
    this.#watch.findings.report(this.id, sentence, at, [before]);
  }
}

function freshNode(incarnation: number): Reached {
  return {
    incarnation,
    storageId: undefined,
    term: 0,
    termAt: undefined,
    commit: 0,
    commitAt: undefined,
    applied: 0,
    appliedAt: undefined,
  };
}
