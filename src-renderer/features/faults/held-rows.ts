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
  /**
   * The time, on the UI's clock, at which the message stopped being held. Its row then remains briefly as a
   * placeholder.
   */
  readonly goneMs?: number;
}

export interface LinkWithHeldMessages {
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

/**
 * How long the row of a released message stays in the list as a placeholder, so that a double-click does not
 * hit the next row's button.
 */
export const PLACEHOLDER_ROW_DURATION_MS = 1_000;

/**
 * Updates the list of held messages without moving any existing row. Rows of released messages remain as
 * placeholders for `PLACEHOLDER_ROW_DURATION_MS`, and new rows are appended.
 *
 * @param isHovered True while the pointer is over the list, in which case no placeholder is removed.
 */
export function mergeHeldRowsKeepingPositions(
  before: readonly LinkWithHeldMessages[],
  now: readonly LinkWithHeldMessages[],
  atMs: number,
  isHovered = false,
): LinkWithHeldMessages[] {
  const waiting = new Map(now.map((link) => [link.link, link]));
  const kept = before.map((link) => {
    const rows = new Map(waiting.get(link.link)?.rows.map((row) => [idOf(row), row]));
    waiting.delete(link.link);
    const old = link.rows.map((row): HeldMessageRow => {
      const still = rows.get(idOf(row));
      rows.delete(idOf(row));
      return still ?? { ...row, goneMs: row.goneMs ?? atMs };
    });
    const shown = old.filter(({ goneMs = atMs }) => isHovered || atMs - goneMs < PLACEHOLDER_ROW_DURATION_MS);
    return { ...link, rows: [...shown, ...rows.values()] };
  });
  return [...kept, ...waiting.values()].filter(({ rows }) => rows.length > 0);
}

function idOf({ messages }: HeldMessageRow): MessageId | undefined {
  return messages[0]?.id;
}
