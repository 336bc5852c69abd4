/** Groups held messages into the rows of the Held messages panel: by link, with heartbeats collapsed. */
import { getMessageTypeInfo } from '../../../src-main/api/index.ts';
import type { HeldMessage, MessageDetail, MessageId, NodeId } from '../../../src-main/api/index.ts';

/** A message that a fault is holding back, together with its destination node. */
export interface HeldMessageWithDestination extends HeldMessage {
  to: NodeId;
}

export interface HeldMessageRow {
  /** One message, or several equivalent heartbeats. */
  readonly messages: readonly HeldMessageWithDestination[];
  /** The details of the first message. Undefined until they have loaded from the trace. */
  readonly detail: MessageDetail | undefined;
  readonly isFolded: boolean;
}

interface LinkWithHeldMessages {
  /** The link name, such as `n1>n2`. */
  readonly link: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly rows: readonly HeldMessageRow[];
}

/**
 * Groups held messages by link. `messages` must be sorted oldest first, and the links and their rows keep
 * that order.
 */
export function groupHeldByLink(
  messages: readonly HeldMessageWithDestination[],
  details: ReadonlyMap<MessageId, MessageDetail>,
  unfolded: ReadonlySet<string>,
): LinkWithHeldMessages[] {
  const links = new Map<string, HeldMessageWithDestination[]>();
  for (const message of messages) {
    const link = `${message.from}>${message.to}`;
    const there = links.get(link);
    if (there === undefined) links.set(link, [message]);
    else there.push(message);
  }
  return [...links].map(([link, waiting]) => {
    const [from = '', to = ''] = link.split('>');
    return { link, from, to, rows: rowsOf(waiting, details, unfolded.has(link)) };
  });
}

function rowsOf(
  waiting: readonly HeldMessageWithDestination[],
  details: ReadonlyMap<MessageId, MessageDetail>,
  isUnfolded: boolean,
): HeldMessageRow[] {
  const rows: {
    messages: HeldMessageWithDestination[];
    detail: MessageDetail | undefined;
    isFolded: boolean;
  }[] = [];
  /** Heartbeats of the same type share one row. */
  const heartbeats = new Map<string, HeldMessageWithDestination[]>();
  for (const message of waiting) {
    const detail = details.get(message.id);
    const isHeartbeat =
      detail !== undefined && getMessageTypeInfo(message.type)?.isHeartbeat?.(detail.body) === true;
    const others = isHeartbeat && !isUnfolded ? heartbeats.get(message.type) : undefined;
    if (others !== undefined) {
      others.push(message);
      continue;
    }
    const row = { messages: [message], detail, isFolded: false };
    if (isHeartbeat) heartbeats.set(message.type, row.messages);
    rows.push(row);
  }
  return rows.map((row) => ({ ...row, isFolded: row.messages.length > 1 }));
}
