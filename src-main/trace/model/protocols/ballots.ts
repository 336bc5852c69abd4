/**
 * Reconstructs the ballots of basic Paxos from events. Each node runs its own ballots one at a time, and each
 * ballot is for one slot. This module does no I/O.
 */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { EventId, Nanoseconds, TraceEvent } from '../events.ts';
import { formatEventId } from '../events.ts';

/**
 * How a ballot ended. `outbid`: a higher ballot preempted it. `given-up`: another value was chosen in its
 * slot. `died`: the proposer's process exited.
 */
type BallotOutcome = 'chosen' | 'outbid' | 'given-up' | 'died';

export interface BallotRow {
  ballot: Term;
  proposer: NodeId;
  slot: LogIndex;
  begunNs: Nanoseconds;
  /** Null while the ballot is in progress. */
  endedNs: Nanoseconds | null;
  end: BallotOutcome | null;
  /** The higher ballot that preempted this one. */
  by: Term | null;
  /** How long the proposer backed off after this ballot was preempted. */
  pauseMs: number;
  /** The value proposed in this ballot. Null until enough acceptors have promised. */
  value: ProposedValue | null;
  /** The reason why the ballot ended. While the ballot is still in progress, the reason why it started. */
  reason: string;
  /** The event that ended the ballot. While the ballot is still in progress, the event that started it. */
  event: EventId;
}

export interface ProposedValue {
  proposedNs: Nanoseconds;
  /** The reason why the proposer picked this value. */
  reason: string;
  /** True if no acceptor reported a value, so the proposer was free to propose its own. */
  isOwn: boolean;
  /** The node whose client requested the value, or null if the trace does not record it. */
  from: NodeId | null;
  /** The command, such as `put lamp on`, or null if the trace does not record it. */
  command: string | null;
}

/** The number of a node's ballots that ended in a time range, by outcome. */
export interface BallotOutcomeBucket {
  node: NodeId;
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  chosen: number;
  outbid: number;
}

/** The number of a node's ballots over the whole run, by outcome. */
export interface BallotOutcomeCounts {
  node: NodeId;
  chosen: number;
  outbid: number;
}

export type BallotEvent = Extract<TraceEvent, { kind: 'ballot' }>;

/**
 * Builds ballot rows from events. Pass the events in trace order, starting no later than the start of the
 * first ballot of interest.
 */
export class BallotTracker {
  readonly rows: BallotRow[] = [];
  readonly #open = new Map<NodeId, BallotRow>();
  readonly #last = new Map<NodeId, BallotRow>();
  readonly #valueOf: (proposal: BallotEvent) => Pick<ProposedValue, 'from' | 'command'>;

  /**
   * Creates an empty tracker.
   *
   * @param valueOf Looks up the value that a `proposed` event refers to.
   */
  constructor(valueOf: (proposal: BallotEvent) => Pick<ProposedValue, 'from' | 'command'>) {
    this.#valueOf = valueOf;
  }

  /** The proposers that have a ballot in progress. */
  get open(): NodeId[] {
    return [...this.#open.keys()];
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'ballot') this.#take(event);
    else if (event.kind === 'process-exited') this.#die(event.node, event);
    else if (event.kind === 'node-started' || event.kind === 'node-stopped') this.#die(event.source, event);
  }

  #take(event: BallotEvent): void {
    const { source: proposer, stage, slot, ballot, reason, atNs } = event;
    if (stage === 'begun') {
      const begun = { ballot, proposer, slot, begunNs: atNs, endedNs: null, end: null, by: null, pauseMs: 0 };
      const row: BallotRow = { ...begun, value: null, reason, event: formatEventId(event) };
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
    // If the process exits during the backoff after its last ballot, shorten the recorded backoff
    // accordingly.
    if (last !== undefined && last.endedNs !== null)
      last.pauseMs = Math.min(last.pauseMs, (event.atNs - last.endedNs) / 1e6);
    if (row !== undefined) this.#end(row, 'died', event, "the proposer's process exited");
  }

  #end(row: BallotRow, end: BallotOutcome, event: TraceEvent, reason: string): void {
    this.#open.delete(row.proposer);
    Object.assign(row, { end, endedNs: event.atNs, reason, event: formatEventId(event) });
  }
}
