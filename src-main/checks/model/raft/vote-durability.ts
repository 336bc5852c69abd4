import type { NodeId, StorageId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import { startsOnAnotherDisk } from '../replaced-disk.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

interface Vote {
  readonly candidate: NodeId;
  readonly by: EventRef;
}

/** The voting record of a node on one particular disk. */
interface Voter {
  incarnation: number;
  storageId: StorageId | undefined;
  votes: Map<Term, Vote>;
  /** The most recent vote. It is cached because almost every disk write repeats it. */
  lastTerm: Term;
  lastCandidate: NodeId | null;
}

/**
 * Checks that a node votes for at most one candidate per term on a given disk, even across restarts (Raft
 * §5.2). Only persisted and sent votes count, because an in-memory change may never reach the disk.
 */
export class VoteDurabilityRule implements InvariantRule {
  readonly id = 'vote-durability';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #voters = new Map<NodeId, Voter>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    'node-started': (event, at) => this.#start(event, at),
    'persist-completed': (event, at) => {
      const voter = this.#voter(at);
      const { term, votedFor } = event;
      if (votedFor === null || (term === voter.lastTerm && votedFor === voter.lastCandidate)) return;
      this.#vote(voter, at, term, votedFor, 'persisted a vote for');
    },
    send: (event, at) => {
      if (event.type !== 'RequestVoteReply') return;
      if ((event.body as { readonly granted?: unknown }).granted !== true) return;
      if (event.termAssumed === true)
        this.#watch.markUnknown(
          this.id,
          `the trace does not prove in which term ${at.source} voted for ${event.to}`,
        );
      else this.#vote(this.#voter(at), at, event.term, event.to, 'granted its vote to');
    },
  };

  #start(event: PayloadOf<'node-started'>, at: EventHeader): void {
    const { storageId, term, votedFor } = event;
    const { source, incarnation } = at;
    let voter = this.#voters.get(source);
    if (voter === undefined || startsOnAnotherDisk(event, voter.storageId)) {
      voter = freshVoter(incarnation);
      this.#voters.set(source, voter);
    }
    voter.incarnation = incarnation;
    voter.storageId = storageId ?? voter.storageId;
    if (votedFor !== null) this.#vote(voter, at, term, votedFor, 'started with a stored vote for');
  }

  #voter({ source, incarnation }: EventHeader): Voter {
    let voter = this.#voters.get(source);
    if (voter?.incarnation === incarnation) return voter;
    // The node's start is missing from the trace, so its disk is unknown.
    voter = freshVoter(incarnation);
    this.#voters.set(source, voter);
    return voter;
  }

  #vote(voter: Voter, at: EventHeader, term: Term, candidate: NodeId, did: string): void {
    this.checked++;
    const known = voter.votes.get(term);
    if (known === undefined) voter.votes.set(term, { candidate, by: toEventRef(at) });
    else if (known.candidate !== candidate) {
      const sentence = `${at.source} ${did} ${candidate} in term ${term}, but had already voted for ${known.candidate} in that term`;
      this.#watch.findings.report(this.id, sentence, at, [known.by]);
    }
    voter.lastTerm = term;
    voter.lastCandidate = candidate;
  }
}

function freshVoter(incarnation: number): Voter {
  return { incarnation, storageId: undefined, votes: new Map(), lastTerm: 0, lastCandidate: null };
}
