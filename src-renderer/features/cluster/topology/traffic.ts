/** Plans and reads the animation of everything that moves: messages, and the client's operations. */
import type { MessageRow, Nanoseconds, OperationRow } from '../../../../src-main/api/index.ts';
import {
  getAnimatedMessagesAtTime,
  getFlightNsMin,
  getMessagesInFlightAtTime,
  isDuring,
  isReply,
  planMessageAnimations,
  type MessageAnimation,
  type MessageInFlight,
  type RequestAnimation,
} from './message-animation.ts';

export interface TrafficRows {
  readonly messages: readonly MessageRow[];
  readonly operations: readonly OperationRow[];
}

/** A client's operation as it is drawn. */
export interface OperationInFlight {
  readonly row: OperationRow;
  readonly phase: 'request' | 'waiting' | 'answer';
  /** The position on the client's line: 0 at the client, 1 at the node. */
  readonly progress: number;
  /** True if the operation took so long that the client may have tried other nodes than the recorded one. */
  readonly isSlow: boolean;
}

/** What is moving at one time. */
export interface TrafficFrame {
  readonly flights: readonly MessageInFlight[];
  readonly operation: OperationInFlight | null;
}

export const NO_TRAFFIC: TrafficFrame = { flights: [], operation: null };

export interface TrafficPlan {
  readonly messages: readonly MessageAnimation[];
  readonly operations: readonly (RequestAnimation & { answerNs: Nanoseconds })[];
}

/** No client gives up on a node sooner than this. */
const SLOW_NS = 100e6;

/**
 * Plans the animations for the playback speed `rate`. An answer leaves a node after the acknowledgements that
 * the node was waiting for have arrived.
 *
 * @param seenNs When a live view first received each row, by id, and each answer, by `getAnswerKey`.
 */
export function planTraffic(
  rows: TrafficRows,
  rate: number,
  seenNs: ReadonlyMap<string, Nanoseconds> = new Map(),
): TrafficPlan {
  const requests = rows.operations.map((row) => {
    const startNs = Math.max(row.invokedNs, seenNs.get(row.id) ?? 0);
    return { row, startNs, endNs: startNs + getFlightNsMin(rate) };
  });
  const messages = planMessageAnimations(rows.messages, rate, requests, seenNs);
  const operations = requests.map((request) => {
    const { row } = request;
    const replies = messages.filter(
      (one) => one.row.to === row.node && isReply(one.row) && isDuring(one.row, row),
    );
    const answerNs = Math.max(
      row.completedNs ?? Infinity,
      request.endNs,
      seenNs.get(getAnswerKey(row)) ?? 0,
      ...replies.map(({ endNs }) => endNs),
    );
    return { ...request, answerNs };
  });
  return { messages, operations };
}

export function getAnswerKey({ id }: OperationRow): string {
  return `${id} answer`;
}

/** Returns the animated traffic at `atNs`. Of several operations, the user's own or else the newest is shown. */
export function getAnimatedTraffic(plan: TrafficPlan, atNs: Nanoseconds): TrafficFrame {
  const flights = getAnimatedMessagesAtTime(plan.messages, atNs);
  const active = plan.operations.filter(
    ({ startNs, endNs, answerNs }) => startNs <= atNs && atNs <= answerNs + (endNs - startNs),
  );
  const shown = active.findLast(({ row }) => row.client === 'console') ?? active.at(-1);
  if (!shown) return { flights, operation: null };
  const { row, startNs, endNs, answerNs } = shown;
  const phase = atNs < endNs ? 'request' : atNs < answerNs ? 'waiting' : 'answer';
  const progress = Math.min(
    1,
    (phase === 'answer' ? answerNs + endNs - startNs - atNs : atNs - startNs) / (endNs - startNs),
  );
  return { flights, operation: { row, phase, progress, isSlow: isSlow(row) } };
}

/** Returns what is really in flight at `atNs`, for a paused cursor. An idle client shows its last answer. */
export function getStillTraffic({ messages, operations }: TrafficRows, atNs: Nanoseconds): TrafficFrame {
  const flights = getMessagesInFlightAtTime(messages, atNs);
  const begun = operations.filter(({ invokedNs }) => invokedNs <= atNs);
  const isOpen = ({ completedNs }: OperationRow): boolean => atNs < (completedNs ?? Infinity);
  const newest = begun.at(-1);
  // An older operation that still waits must not hide the answer to the user's latest one.
  const row = newest?.client === 'console' ? newest : (begun.findLast(isOpen) ?? newest);
  if (!row) return { flights, operation: null };
  const open = isOpen(row);
  return {
    flights,
    operation: { row, phase: open ? 'waiting' : 'answer', progress: open ? 1 : 0, isSlow: isSlow(row) },
  };
}

function isSlow({ invokedNs, completedNs }: OperationRow): boolean {
  return (completedNs ?? Infinity) - invokedNs > SLOW_NS;
}
