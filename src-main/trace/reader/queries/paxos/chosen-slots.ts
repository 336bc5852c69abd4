/** Determines which Paxos slots are chosen, and which nodes know that. */
import type { LogIndex, NodeId, Term } from '../../../../consensus/replica.ts';
import type { PaxosSlotRange } from '../../../model/protocols/ballot-progress.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import { findLogRangeAtIndex, type NodeState } from '../../../model/state/state.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readAcceptedValues, wasAcceptedValueDurable } from './acceptances.ts';
import type { AcceptedSlotRange } from './acceptances.ts';
import { getBallotQuorums } from './ballot-quorums.ts';

/**
 * The maximum number of `choose` events to read when looking for chosen slots that follow a gap in a node's
 * log.
 */
const LEARNED_MAX = 5_000;

/**
 * Returns, for each log position, whether the node knows that the slot is chosen. It knows this for all slots
 * up to its commit index, and for later slots that it learned about individually.
 */
export function findSlotsKnownAsChosen(
  trace: QueryableTrace,
  node: NodeState,
  atNs: Nanoseconds,
  positions: readonly LogIndex[],
): boolean[] {
  const behind = learnedAfterGap(trace, node, atNs, positions.at(-1) ?? 0);
  return positions.map(
    (slot) => slot <= node.commit || behind.some(({ first, last }) => first <= slot && slot <= last),
  );
}

function learnedAfterGap(
  trace: QueryableTrace,
  { id, incarnation, commit, lastIndex }: NodeState,
  atNs: Nanoseconds,
  upTo: LogIndex,
): PaxosSlotRange[] {
  if (Math.min(upTo, lastIndex) <= commit) return [];
  // A node cannot know that a slot is chosen before it holds a value there.
  const heldNs = trace
    .statement(
      `SELECT min(from_ns) FROM entry INDEXED BY entry_by_end
      WHERE node = ? AND last > ? AND last <= ? AND from_ns <= ? AND (to_ns IS NULL OR to_ns > ?)`,
    )
    .pluck()
    .get(id, commit, lastIndex, atNs, atNs) as Nanoseconds | null;
  if (heldNs === null) return [];
  // Search only the events since the node last started. After a restart, a node no longer knows which slots
  // beyond a gap in its log are chosen.
  return trace
    .statement(
      `SELECT body ->> '$.first' AS first, body ->> '$.last' AS last FROM event INDEXED BY event_by_kind
      WHERE kind = 'choose' AND at_ns >= ? AND at_ns <= ? AND source = ? AND incarnation = ?
        AND body ->> '$.last' > ? ORDER BY at_ns DESC LIMIT ${LEARNED_MAX}`,
    )
    .all(heldNs, atNs, id, incarnation, commit) as PaxosSlotRange[];
}

interface KnownSlots {
  readonly node: NodeState;
  readonly known: readonly boolean[];
}

/**
 * Returns, for each position, the ballot in which the chosen value was first proposed: 0 if unknown, null if
 * no value is chosen.
 *
 * A value is chosen once an accept quorum has had it on disk in one ballot (Paxos Made Simple §2.2), even if
 * no node knows that yet. It stays chosen when a later ballot re-proposes it.
 */
export function findChosenValues(
  trace: QueryableTrace,
  rows: readonly KnownSlots[],
  atNs: Nanoseconds,
  positions: readonly LogIndex[],
): (Term | null)[] {
  const reported = positions.map((slot, at) => {
    const knowing = rows.find(
      ({ node, known }) => known[at] === true && findLogRangeAtIndex(node, slot) !== undefined,
    );
    return knowing && findLogRangeAtIndex(knowing.node, slot)?.term;
  });
  const open = positions.filter((_, at) => reported[at] === undefined);
  if (open.length === 0) return reported.map((term) => term ?? null);
  const { voters, accept } = getBallotQuorums(trace, { nodes: rows.map(({ node }) => node) });
  const held = heldBySlot(trace, voters, open, atNs);
  return positions.map((slot, at) => {
    if (reported[at] !== undefined) return reported[at];
    const values = held.get(slot) ?? [];
    const isKnown = rows.some(({ known }) => known[at] === true);
    return isKnown ? compactedValue(values, accept) : valueOfQuorum(trace, values, accept, slot, atNs);
  });
}

function heldBySlot(
  trace: QueryableTrace,
  voters: readonly NodeId[],
  slots: readonly LogIndex[],
  atNs: Nanoseconds,
): Map<LogIndex, AcceptedSlotRange[]> {
  const bySlot = new Map<LogIndex, AcceptedSlotRange[]>(slots.map((slot) => [slot, []]));
  const span = { first: slots[0] ?? 0, last: slots.at(-1) ?? 0 };
  for (const node of voters) {
    for (const values of readAcceptedValues(trace, node, span, atNs)) {
      const last = Math.min(values.last, span.last);
      for (let slot = Math.max(values.first, span.first); slot <= last; slot++)
        bySlot.get(slot)?.push(values);
    }
  }
  return bySlot;
}

/**
 * Identifies the chosen value of a slot that has been compacted by every node that knew it was chosen. Later
 * ballots must propose the chosen value, so this returns the ballot that first proposed the most recently
 * accepted value. Returns 0 if the remaining events do not show that a quorum held that value.
 */
function compactedValue(values: readonly AcceptedSlotRange[], accept: number): Term {
  const newest = values.reduce((best, one) => (one.ballot > best.ballot ? one : best), NOTHING);
  return holdersOf(values.filter(({ term }) => term === newest.term)).size >= accept ? newest.term : 0;
}

const NOTHING: Pick<AcceptedSlotRange, 'term' | 'ballot'> = { term: 0, ballot: 0 };

function valueOfQuorum(
  trace: QueryableTrace,
  values: readonly AcceptedSlotRange[],
  accept: number,
  slot: LogIndex,
  atNs: Nanoseconds,
): Term | null {
  for (const ballot of new Set(values.map((one) => one.ballot))) {
    const same = values.filter((one) => one.ballot === ballot);
    if (holdersOf(same).size < accept) continue;
    const written = same.filter((one) => wasAcceptedValueDurable(trace, one, slot, atNs));
    if (holdersOf(written).size >= accept) return written[0]?.term ?? null;
  }
  return null;
}

function holdersOf(values: readonly AcceptedSlotRange[]): Set<NodeId> {
  return new Set(values.map(({ node }) => node));
}
