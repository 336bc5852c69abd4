/** Finds the Paxos ballot that an event or message belongs to, even if that ballot never won. */
import type { MessageType, Term, TraceEvent } from '../../../src-main/api/index.ts';

/** The message types that make up the two phases of a ballot. */
const TYPES: ReadonlySet<string> = new Set<MessageType>(['Prepare', 'Promise', 'Accept', 'Accepted']);

/** Returns the ballot that an event belongs to, or null if there is none. */
export function getEventBallot(event: TraceEvent): Term | null {
  switch (event.kind) {
    case 'accept':
    case 'ballot':
      return event.ballot;
    case 'vote':
    case 'tally':
    case 'role':
      return event.term;
    default:
      return null;
  }
}

export function getMessageBallot({ type, term }: { type: string; term: Term }): Term | null {
  return TYPES.has(type) ? term : null;
}
