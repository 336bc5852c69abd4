/** The failover that Home's picture plays in a loop. It is an illustration, and does not come from a run. */
import { createInitialClusterState } from '../../../../src-main/api/index.ts';
import type { ClusterState, MessageRow, NodeState } from '../../../../src-main/api/index.ts';
import {
  getAnimatedMessagesAtTime,
  type MessageAnimation,
  type MessageInFlight,
} from './message-animation.ts';

export const PREVIEW_NODES = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
/** The time from one failover to the next. */
const ROUND_MS = 12_000;
const FLIGHT_MS = 700;
/** The times of the events of a round. */
const KILLED_MS = 3_400;
const TIMED_OUT_MS = 5_600;
const ELECTED_MS = TIMED_OUT_MS + 2 * FLIGHT_MS;
const RESTARTED_MS = 10_200;
const OLD_HEARTBEATS_MS = [100, 1_900];
const NEW_HEARTBEATS_MS = [ELECTED_MS + 100, 8_800, 10_500];
/** The election timeouts of the nodes, clockwise from the old leader. The shortest one is that of the new leader. */
const TIMEOUTS_MS = [4_400, 4_600, TIMED_OUT_MS - 1_900 - FLIGHT_MS, 5_400, 4_200];
const WINNER = 2;

/** The time that a still picture shows: the old leader is down, and the new one is sending heartbeats. */
export const PREVIEW_STILL_MS = 9_150;

/** The requests of a round, by the seat of their sender. Seats count clockwise from the old leader. */
const REQUESTS = [
  ...OLD_HEARTBEATS_MS.map((sentMs) => ({ sentMs, from: 0, type: 'AppendEntries' })),
  { sentMs: TIMED_OUT_MS, from: WINNER, type: 'RequestVote' },
  ...NEW_HEARTBEATS_MS.map((sentMs) => ({ sentMs, from: WINNER, type: 'AppendEntries' })),
];

/** Returns the node in a seat. Each round starts with the winner of the round before in seat 0. */
function getSeatedNode(seat: number, elapsedMs: number): string {
  return PREVIEW_NODES[(seat + Math.floor(elapsedMs / ROUND_MS) * WINNER) % PREVIEW_NODES.length] ?? '';
}

function isDown(seat: number, atMs: number): boolean {
  return seat === 0 && atMs >= KILLED_MS && atMs < RESTARTED_MS;
}

export function getPreviewFlights(elapsedMs: number): MessageInFlight[] {
  const atMs = elapsedMs % ROUND_MS;
  const request = REQUESTS.find(({ sentMs }) => atMs >= sentMs && atMs < sentMs + 2 * FLIGHT_MS);
  if (!request) return [];
  const { sentMs, from, type } = request;
  const plan = PREVIEW_NODES.flatMap((_, to) => {
    if (to === from || isDown(to, sentMs)) return [];
    const [sender, receiver] = [getSeatedNode(from, elapsedMs), getSeatedNode(to, elapsedMs)];
    return atMs < sentMs + FLIGHT_MS
      ? animate(sender, receiver, type, sentMs)
      : animate(receiver, sender, `${type}Reply`, sentMs + FLIGHT_MS);
  });
  return getAnimatedMessagesAtTime(plan, atMs * 1e6);
}

export function getPreviewState(elapsedMs: number): ClusterState {
  const atMs = elapsedMs % ROUND_MS;
  const state = createInitialClusterState(PREVIEW_NODES);
  const nodes = state.nodes.map((node): NodeState => {
    const seat = PREVIEW_NODES.findIndex((_, one) => getSeatedNode(one, elapsedMs) === node.id);
    if (isDown(seat, atMs)) return { ...node, status: 'killed' };
    const leads = seat === 0 ? atMs < KILLED_MS : seat === WINNER && atMs >= ELECTED_MS;
    if (leads) return { ...node, status: 'running', role: 'leader' };
    const isCandidate = seat === WINNER && atMs >= TIMED_OUT_MS;
    const resets = [
      (NEW_HEARTBEATS_MS.at(-1) ?? 0) + FLIGHT_MS - ROUND_MS,
      ...REQUESTS.map(({ sentMs, from }) => (from === seat ? sentMs : sentMs + FLIGHT_MS)),
      ...(seat === 0 ? [RESTARTED_MS] : []),
    ];
    const timeoutNs = (TIMEOUTS_MS[seat] ?? 0) * 1e6;
    const sinceNs = Math.max(...resets.filter((ms) => ms <= atMs)) * 1e6;
    const electionTimer = { timeoutNs, leftNs: timeoutNs, sinceNs };
    return { ...node, status: 'running', role: isCandidate ? 'candidate' : 'follower', electionTimer };
  });
  return { ...state, atNs: atMs * 1e6, nodes };
}

function animate(from: string, to: string, type: string, sentMs: number): MessageAnimation {
  const [startNs, endNs] = [sentMs * 1e6, (sentMs + FLIGHT_MS) * 1e6];
  const row: MessageRow = {
    id: '',
    from,
    to,
    type,
    term: 0,
    sentNs: startNs,
    arrivedNs: endNs,
    deliveredNs: endNs,
    fate: 'delivered',
    reason: null,
    bytes: 0,
    entries: 0,
    granted: null,
  };
  return { row, startNs, endNs };
}
