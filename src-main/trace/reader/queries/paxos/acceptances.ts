/**
 * Reads the values that Paxos acceptors have held in their slots, by ballot, including values that were later
 * replaced.
 */
import type { LogIndex, NodeId, Term } from '../../../../consensus/replica.ts';
import type { PaxosSlotRange } from '../../../model/protocols/ballot-progress.ts';
import type { EventHeader, Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { findDiskWriteAfterEvent } from '../events/durable.ts';

/**
 * The assumed maximum number of Paxos slots in one row of the `entry` table. It limits how far a lookup has
 * to scan. By default, one message carries at most 256 slots.
 */
export const SLOTS_AT_ONCE_MAX = 10_000;

/** The values that one node accepted for a range of slots in one ballot. */
export interface AcceptedSlotRange extends Readonly<PaxosSlotRange> {
  readonly node: NodeId;
  /** The ballot in which the values were first proposed. */
  readonly term: Term;
  readonly ballot: Term;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds | null;
}

/** Returns all values that a node has held in these slots up to `atNs`. */
export function readAcceptedValues(
  trace: QueryableTrace,
  node: NodeId,
  { first, last }: PaxosSlotRange,
  atNs: Nanoseconds,
): AcceptedSlotRange[] {
  return trace
    .statement(
      `SELECT node, first, last, term, ballot, from_ns AS fromNs, to_ns AS toNs FROM entry INDEXED BY entry_by_end
      WHERE node = ? AND last >= ? AND last < ? AND first <= ? AND ballot IS NOT NULL AND from_ns <= ?`,
    )
    .all(node, first, last + SLOTS_AT_ONCE_MAX, last, atNs) as AcceptedSlotRange[];
}

export type AcceptEventRef = Pick<EventHeader, 'source' | 'incarnation' | 'seq' | 'atNs'>;

/**
 * Finds the event in which a node accepted a value. Returns undefined if it learned the value from a peer or
 * loaded it from disk.
 */
export function findAcceptance(
  trace: QueryableTrace,
  { node, fromNs }: AcceptedSlotRange,
  slot: LogIndex,
): AcceptEventRef | undefined {
  return trace
    .statement(
      `SELECT source, incarnation, seq, at_ns AS atNs FROM event INDEXED BY event_by_kind
      WHERE kind = 'accept' AND at_ns = ? AND source = ? AND body ->> '$.first' <= ? AND body ->> '$.last' >= ? LIMIT 1`,
    )
    .get(fromNs, node, slot, slot) as AcceptEventRef | undefined;
}

/**
 * Returns true if the value was on the node's disk by `atNs`. A value without an `accept` event counts as
 * durable, because one of these applies: it was loaded from disk, it was already chosen when the node learned
 * it, or its event has been discarded.
 */
export function wasAcceptedValueDurable(
  trace: QueryableTrace,
  held: AcceptedSlotRange,
  slot: LogIndex,
  atNs: Nanoseconds,
): boolean {
  const accepted = findAcceptance(trace, held, slot);
  if (accepted === undefined) return true;
  const writtenNs = findDiskWriteAfterEvent(trace, accepted, slot)?.atNs;
  if (writtenNs !== undefined && writtenNs <= atNs) return true;
  // A process can crash after the disk write but before recording it. The restarted node then finds the value
  // on disk.
  const found = trace.statement(
    `SELECT 1 FROM event INDEXED BY event_by_kind
    WHERE kind = 'node-started' AND at_ns >= ? AND at_ns <= ? AND source = ? LIMIT 1`,
  );
  return found.get(held.fromNs, Math.min(atNs, (held.toNs ?? Infinity) - 1), held.node) !== undefined;
}
