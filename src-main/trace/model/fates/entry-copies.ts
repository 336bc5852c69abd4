/**
 * Decides which entry a node has stored if several have the same index and term. Events name an entry only by these
 * two numbers, so the entry is followed from the sender of the message that carried it.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { EventHeader, EventOf } from '../events.ts';
import type { FollowedEntry } from './index-history.ts';

/** An entry as one node appended it, in the event `node/incarnation/seq`. */
export interface Copy {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  readonly entry: FollowedEntry;
  /** The ballot in which a Paxos value is stored. In Raft it equals the term. */
  readonly ballot: Term;
  readonly isAcceptance: boolean;
  isDurable: boolean;
}

/** The event in which a node passed on what its log had. */
export type Carrier = Pick<EventHeader, 'source' | 'incarnation' | 'seq'>;

/** Returns the events that can have supplied the stored entries. Of equal values, the node takes the first. */
export type FindCarriers = (event: EventOf<'append' | 'accept' | 'choose'>) => readonly Carrier[];

export function findCopiedEntry(
  copies: ReadonlyMap<NodeId, readonly Copy[]>,
  event: EventOf<'append' | 'accept' | 'choose'>,
  findCarriers: FindCarriers,
): FollowedEntry | undefined {
  const findCopy = ({ source, incarnation, seq }: Carrier): Copy | undefined =>
    copies
      .get(source)
      ?.findLast(
        (copy) =>
          copy.entry.value.term === event.term &&
          (copy.incarnation < incarnation || (copy.incarnation === incarnation && copy.seq <= seq)),
      );
  if (event.kind === 'choose') {
    // A node that learns of a choice keeps its own value, unless the peer has one from a later ballot.
    const own = findCopy(event);
    if (own?.entry.holders.has(event.source) === true && own.ballot >= event.ballot) return own.entry;
  }
  const offered = findCarriers(event).flatMap((carrier) => findCopy(carrier) ?? []);
  const highest = Math.max(...offered.map(({ ballot }) => ballot));
  return offered.find(({ ballot }) => ballot === highest)?.entry;
}

/** Returns the entry that a restarted node finds on its disk. */
export function findRestoredEntry(
  copies: readonly Copy[] = [],
  term: Term,
  ballot: Term,
): FollowedEntry | undefined {
  const possible = copies.filter((copy) => copy.entry.value.term === term && copy.ballot === ballot);
  return (possible.findLast(({ isDurable }) => isDurable) ?? possible.at(-1))?.entry;
}
