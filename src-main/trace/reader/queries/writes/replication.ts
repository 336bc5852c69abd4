/** Finds the messages with which a leader replicated one entry. */
import type { LogIndex, NodeId, OperationId, Term } from '../../../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../../../model/events.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { LegPart, PathBuilder } from '../../../model/writes/path-builder.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

/** The log entry of a write, from its creation until the client had its answer. */
export interface WriteEntry extends TimeInterval {
  readonly leader: NodeId;
  readonly index: LogIndex;
  readonly term: Term;
  readonly created: TraceEvent;
}

export interface Hop {
  /** The id of the message and of its `send` event. */
  readonly id: string;
  readonly sender: NodeId;
  readonly type: string;
  readonly sentNs: Nanoseconds;
  /** Infinity if the message was never delivered. */
  readonly deliveredNs: Nanoseconds;
}

/** A follower's first acknowledgement of an entry that reached the leader. */
export type Acknowledgement = Hop;

const HOPS_MAX = 2_000;
const SENDS = `FROM event INDEXED BY event_by_kind
  CROSS JOIN message ON message.id = source || '/' || incarnation || '/' || seq
  WHERE kind = 'send' AND at_ns >= ? AND at_ns <= ?`;
const ACKNOWLEDGES = `body ->> '$.body.matchIndex' >= ? AND body ->> '$.body.success' = 1 AND message.term = ?`;

/** Returns the first entry of the last term among an operation's events. Retries can add several entries. */
export function findWriteEntry(
  events: readonly TraceEvent[],
  id: OperationId,
  toNs: Nanoseconds,
): WriteEntry | undefined {
  const appends = events.filter((event) => event.kind === 'append' || event.kind === 'revealed');
  const lastTerm = Math.max(...appends.map(({ term }) => term));
  const created = appends.find(({ term }) => term === lastTerm);
  if (created?.entries === undefined) return undefined;
  const index = created.first + created.entries.findIndex((entry) => entry.id === id);
  return { leader: created.source, index, term: created.term, created, fromNs: created.atNs, toNs };
}

/** Returns the messages that were sent on a link and match an SQL condition on their `send` event, in order. */
export function findHops(
  trace: QueryableTrace,
  [sender, receiver]: readonly [NodeId, NodeId],
  { fromNs, toNs }: TimeInterval,
  where: string,
  ...values: number[]
): Hop[] {
  const rows = trace
    .statement(
      `SELECT id, sender, type, at_ns AS sentNs, delivered_ns AS deliveredNs ${SENDS}
      AND source = ? AND receiver = ? AND ${where} ORDER BY at_ns LIMIT ${HOPS_MAX}`,
    )
    .all(fromNs, toNs, sender, receiver, ...values) as (Omit<Hop, 'deliveredNs'> & {
    deliveredNs: Nanoseconds | null;
  })[];
  return rows.map((row) => ({ ...row, deliveredNs: row.deliveredNs ?? Infinity }));
}

/** Returns the messages that were delivered by `untilNs`, in the order of their delivery. */
export function selectDelivered(hops: readonly Hop[], untilNs: Nanoseconds): Hop[] {
  return hops
    .filter(({ deliveredNs }) => deliveredNs <= untilNs)
    .sort((a, b) => a.deliveredNs - b.deliveredNs);
}

/** Returns the acknowledgements of an entry, in the order of their delivery. */
export function findAcknowledgements(
  trace: QueryableTrace,
  { leader, index, term, fromNs, toNs }: WriteEntry,
): Acknowledgement[] {
  return trace
    .statement(
      `SELECT id, sender, type, at_ns AS sentNs, min(delivered_ns) AS deliveredNs ${SENDS}
      AND source <> ? AND ${ACKNOWLEDGES} AND delivered_ns IS NOT NULL GROUP BY sender ORDER BY deliveredNs`,
    )
    .all(fromNs, toNs, leader, index, term) as Acknowledgement[];
}

/** What differs between the lab's own nodes and other systems in the round trip to a follower. */
export interface RoundTripEvidence {
  /** Chooses the message from which the follower took the entry, among those delivered before its reply. */
  chooseCarrier(carriers: readonly Hop[], reply: Hop): Hop | undefined;
  /** Returns the disk syncs for which the leader's first message waited. */
  splitQueue?(carrier: Hop): LegPart[];
  /** Returns the disk syncs for which the follower's reply waited. */
  splitStore?(carrier: Hop, reply: Hop): LegPart[];
}

/** Adds the legs from the creation of an entry to the delivery of a follower's acknowledgement. */
export function addRoundTrip(
  trace: QueryableTrace,
  path: PathBuilder,
  { leader, index, term, fromNs }: WriteEntry,
  acknowledgement: Acknowledgement,
  evidence: RoundTripEvidence,
): void {
  const follower = acknowledgement.sender;
  const span = { fromNs, toNs: acknowledgement.sentNs };
  const [reply = acknowledgement] = findHops(trace, [follower, leader], span, ACKNOWLEDGES, index, term);
  const carries = `? BETWEEN body ->> '$.body.entries.first' AND body ->> '$.body.entries.last'`;
  const carriers = findHops(trace, [leader, follower], span, carries, index);
  const [first] = carriers;
  const carrier = evidence.chooseCarrier(selectDelivered(carriers, reply.sentNs), reply);
  if (first && carrier) {
    path.add(first.sentNs, 'replicate', 'send-queue', follower, {
      peer: leader,
      parts: evidence.splitQueue?.(first) ?? [],
    });
    path.add(carrier.sentNs, 'resend', 'send-queue', follower, { peer: leader });
    path.add(carrier.deliveredNs, 'replicate', 'in-transit', follower);
    path.add(reply.sentNs, 'store', 'follower', follower, {
      parts: evidence.splitStore?.(carrier, reply) ?? [],
    });
  } else path.addUnknown(reply.sentNs);
  path.add(acknowledgement.sentNs, 'resend', 'send-queue', leader, { peer: follower });
  path.add(acknowledgement.deliveredNs, 'acknowledge', 'in-transit', leader);
}
