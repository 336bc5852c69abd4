/** Ballots where nobody leads: each node proposes in ballots of its own, one after another, each for one slot. Pure. */
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import type { EventId, Nanoseconds, TraceEvent } from './events.ts';
import { eventId } from './events.ts';

/** How a ballot ended. given-up: somebody else's value was chosen in its slot; died: its proposer's process ended. */
export type BallotEnd = 'chosen' | 'outbid' | 'given-up' | 'died';

export interface BallotRow {
  ballot: Term;
  proposer: NodeId;
  slot: LogIndex;
  begunNs: Nanoseconds;
  /** Null while it goes on. */
  endedNs: Nanoseconds | null;
  end: BallotEnd | null;
  /** The ballot that outbid it. */
  by: Term | null;
  /** How long its proposer waits after the defeat. */
  pauseMs: number;
  /** Null until enough acceptors have promised. */
  value: ProposedValue | null;
  /** Why it ended so; while it goes on, why it began. */
  reason: string;
  /** By which it ended, or began. */
  event: EventId;
}

export interface ProposedValue {
  proposedNs: Nanoseconds;
  /** Why this one. */
  reason: string;
  /** True if no acceptor reported a value, so the proposer was free to propose its own. */
  isOwn: boolean;
  /** Whose client asked for it; null where the trace does not tell. */
  from: NodeId | null;
  /** `put lamp on`; null likewise. */
  command: string | null;
}

/** So many ballots of a node ended in a stretch. */
export interface BallotCrowd {
  node: NodeId;
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  chosen: number;
  outbid: number;
}

/** What a node's ballots came to over the whole run. */
export interface BallotCount {
  node: NodeId;
  chosen: number;
  outbid: number;
}

export type Proposal = Extract<TraceEvent, { kind: 'ballot' }>;

/** Puts ballots together. Feed it the events of a run, or from before a node's ballot began, in their order. */
export class BallotFold {
  readonly rows: BallotRow[] = [];
  readonly #open = new Map<NodeId, BallotRow>();
  readonly #last = new Map<NodeId, BallotRow>();
  readonly #valueOf: (proposal: Proposal) => Pick<ProposedValue, 'from' | 'command'>;

  /** @param valueOf looks up what a `proposed` event proposes */
  constructor(valueOf: (proposal: Proposal) => Pick<ProposedValue, 'from' | 'command'>) {
    this.#valueOf = valueOf;
  }

  /** Proposers whose ballot goes on. */
  get open(): NodeId[] {
    return [...this.#open.keys()];
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'ballot') this.#take(event);
    else if (event.kind === 'process-exited') this.#die(event.node, event);
    else if (event.kind === 'node-started' || event.kind === 'node-stopped') this.#die(event.source, event);
  }

  #take(event: Proposal): void {
    const { source: proposer, stage, slot, ballot, reason, atNs } = event;
    if (stage === 'begun') {
      const begun = { ballot, proposer, slot, begunNs: atNs, endedNs: null, end: null, by: null, pauseMs: 0 };
      const row: BallotRow = { ...begun, value: null, reason, event: eventId(event) };
      this.#open.set(proposer, row);
      this.#last.set(proposer, row);
      this.rows.push(row);
      return;
    }
    const row = this.#open.get(proposer);
    if (row?.ballot !== ballot) return;
    if (stage === 'proposed') {
      row.value = {
        proposedNs: atNs,
        reason,
        isOwn: event.reasonCode === 'own-value',
        ...this.#valueOf(event),
      };
      return;
    }
    this.#end(row, stage === 'ended' ? 'given-up' : stage, event, reason);
    row.by = event.by ?? null;
    row.pauseMs = event.pauseMs ?? 0;
  }

  #die(node: NodeId, event: TraceEvent): void {
    const row = this.#open.get(node);
    const last = this.#last.get(node);
    // It waits no longer.
    if (last !== undefined && last.endedNs !== null)
      last.pauseMs = Math.min(last.pauseMs, (event.atNs - last.endedNs) / 1e6);
    if (row !== undefined) this.#end(row, 'died', event, 'the process of its proposer ended');
  }

  #end(row: BallotRow, end: BallotEnd, event: TraceEvent, reason: string): void {
    this.#open.delete(row.proposer);
    Object.assign(row, { end, endedNs: event.atNs, reason, event: eventId(event) });
  }
}
