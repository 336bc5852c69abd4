/** Distinguishes the two meanings of a `refuse` event, whose own fields do not show which node rejected the message. */
import type { EventOf } from './events.ts';

/**
 * True if the node only learned from a reply that `peer` had rejected the node's own message.
 *
 * @param received The type of the message whose delivery caused the event.
 */
export function isRejectionByPeer({ what }: Pick<EventOf<'refuse'>, 'what'>, received: string): boolean {
  return received !== what && (received === 'Reject' || received === `${what}Reply`);
}
