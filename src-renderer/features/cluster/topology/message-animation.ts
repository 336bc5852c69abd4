import {
  getMessageTypeInfo,
  type MessageRow,
  type Nanoseconds,
  type NodeId,
  pluralizePlain,
} from '../../../../src-main/api/index.ts';

/** A message in flight, as drawn in the topology. */
export interface MessageInFlight {
  id: string;
  from: NodeId;
  to: NodeId;
  /** The position along the link: 0 at the sender, 1 at the receiver. */
  progress: number;
  /** True if the message is dropped or lost before it is delivered. */
  lost: boolean;
  /**
   * The number of messages that this marker represents. It is more than 1 if several messages are waiting on
   * the same link.
   */
  count: number;
  row: MessageRow;
}

/**
 * The minimum animation times. A message on the loopback interface takes about 0.1 ms, which is far too short
 * to see.
 */
export const VOTE_ANIMATION_MS_MIN = 400;
export const MESSAGE_ANIMATION_MS_MIN = 200;

export function isElectionMessage(row: MessageRow): boolean {
  return getMessageTypeInfo(row.type)?.isElection === true;
}

/** Returns true for a heartbeat: an append message without entries. */
export function isHeartbeat(row: MessageRow): boolean {
  return getMessageTypeInfo(row.type)?.mark === 'entries' && row.entries === 0;
}

/** Returns the time at which a message was delivered or lost, or Infinity if it is still in flight. */
function endOf(row: MessageRow): Nanoseconds {
  if (row.deliveredNs !== null) return row.deliveredNs;
  if (row.fate === 'under-way') return Infinity;
  return row.arrivedNs ?? row.sentNs;
}

/**
 * Returns the messages in flight at `atNs`, for paused playback. The send and delivery times are both
 * inclusive, so stepping to either event shows the message. Messages that were never processed (for example,
 * because the receiver is paused) are merged into one marker per link, with a count.
 */
export function getMessagesInFlightAtTime(rows: readonly MessageRow[], atNs: Nanoseconds): MessageInFlight[] {
  const flights: MessageInFlight[] = [];
  const waiting = new Map<string, MessageInFlight>();
  for (const row of rows) {
    const endNs = endOf(row);
    if (row.sentNs > atNs || endNs < atNs) continue;
    if (endNs === Infinity) {
      const link = `${row.from}>${row.to}`;
      waiting.set(link, { ...flight(row, 0.5), count: (waiting.get(link)?.count ?? 0) + 1 });
    } else {
      flights.push(flight(row, endNs === row.sentNs ? 1 : (atNs - row.sentNs) / (endNs - row.sentNs)));
    }
  }
  return [...flights, ...waiting.values()];
}

/**
 * The time range over which a message is animated. It is longer than the real transit time so that the
 * message is visible, and a reply starts only after its request has arrived.
 */
export interface MessageAnimation {
  row: MessageRow;
  startNs: Nanoseconds;
  endNs: Nanoseconds;
}

/**
 * Schedules message animations for the playback speed `rate`. Election messages take at least 400 ms on
 * screen, and others at least 200 ms. A reply starts when the animation of its request ends.
 */
export function planMessageAnimations(rows: readonly MessageRow[], rate: number): MessageAnimation[] {
  const inOrder = [...rows].sort((a, b) => a.sentNs - b.sentNs);
  const plan: MessageAnimation[] = [];
  for (const row of inOrder) {
    const least = (isElectionMessage(row) ? VOTE_ANIMATION_MS_MIN : MESSAGE_ANIMATION_MS_MIN) * 1e6 * rate;
    const trueEnd = endOf(row);
    let startNs = row.sentNs;
    // Only a reply waits. If the next request waited too, the animation would fall further and further behind.
    const isReply = getMessageTypeInfo(row.type)?.answers !== undefined;
    for (const earlier of isReply ? plan : []) {
      if (earlier.row.to !== row.from || earlier.row.from !== row.to) continue;
      if (endOf(earlier.row) > row.sentNs || row.sentNs - earlier.row.sentNs > least) continue;
      startNs = Math.max(startNs, earlier.endNs);
    }
    const length = trueEnd === Infinity ? least : Math.max(least, trueEnd - row.sentNs);
    plan.push({ row, startNs, endNs: startNs + length });
  }
  return plan;
}

export function getAnimatedMessagesAtTime(
  plan: readonly MessageAnimation[],
  atNs: Nanoseconds,
): MessageInFlight[] {
  const flights: MessageInFlight[] = [];
  for (const { row, startNs, endNs } of plan) {
    if (startNs > atNs || endNs < atNs) continue;
    flights.push(flight(row, (atNs - startNs) / Math.max(1, endNs - startNs)));
  }
  return flights;
}

function flight(row: MessageRow, progress: number): MessageInFlight {
  const lost = row.fate === 'dropped' || row.fate === 'lost';
  return {
    id: row.id,
    from: row.from,
    to: row.to,
    progress: lost ? progress * 0.6 : progress,
    lost,
    count: 1,
    row,
  };
}

/**
 * Returns the label of a message in flight, such as `RequestVote`, `vote`, `no vote`, `heartbeat` or `ok`.
 */
export function formatMessageLabel({ type, granted, entries }: MessageRow): string {
  const { mark, answers } = getMessageTypeInfo(type) ?? {};
  switch (mark) {
    case 'entries':
      if (entries === 0) return 'heartbeat';
      return `${type}, ${pluralizePlain(entries, 'entry', 'entries')}`;
    case 'snapshot':
      return 'snapshot';
    case 'snapshot-reply':
      if (granted === null) return 'chunk';
  }
  if (answers === undefined) return type;
  const isVoteUnknown = granted === null && (mark === 'vote-reply' || mark === 'pre-vote-reply');
  return granted === false || isVoteUnknown ? answers[1] : answers[0];
}
