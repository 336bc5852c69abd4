/** Determines how a leader was lost, from the events of that leader. This module does no I/O. */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { ExitReason, Nanoseconds, TraceEvent } from '../events.ts';
import type { ElectionRow } from '../queries/rows.ts';

/** How a process ceased to work. `stalled` is a pause that was inferred from logs. */
export type DownReason = ExitReason | 'paused' | 'stalled';

export interface LeaderLoss {
  readonly node: NodeId;
  /**
   * `deposed`: it received a higher term. `replaced`: only the election of its successor is known. `unknown`: the
   * trace shows only that it no longer led.
   */
  readonly how:
    | 'went-down'
    | 'transferred'
    | 'lost-quorum'
    | 'stepped-down'
    | 'deposed'
    | 'replaced'
    | 'unknown';
  /** Set if the loss was noticed only later, so that its times are upper bounds. */
  readonly happenedEarlier?: true;
  /** Set if only an earlier line dates the loss, so that its times are lower bounds. */
  readonly happenedLater?: true;
  /** The time of the leader's own event that shows the loss. It can be later than the loss itself. */
  readonly reportedNs?: Nanoseconds;
  /** For `went-down`, if it is known. */
  readonly outage?: DownReason;
  /** For `transferred`. */
  readonly successor?: NodeId;
  /** The reason or error that the event gives. It is only quoted, because redaction may remove it. */
  readonly reason?: string;
}

/** The end of a process that is dated this long after the next election still counts as the reason for it. */
const NOTICED_WITHIN_NS = 1e9;

/**
 * Returns how a leadership ended, with the event that shows it, if any.
 *
 * @param term The term of the lost leader.
 * @param events The result of `createLeaderLossQuery` for the lost leader's own election.
 * @param next The election that followed, if any.
 */
export function findLeaderLoss(
  node: NodeId,
  term: Term | undefined,
  events: readonly TraceEvent[],
  next: Pick<ElectionRow, 'leader' | 'electedNs'> | undefined,
): { loss: LeaderLoss; event?: TraceEvent } {
  // The import demotes a leader that its followers have lost. The server itself did no such thing.
  const own = events.filter(({ kind, via }) => kind !== 'role' || via !== 'derived');
  const at = own.findIndex(({ kind }) => kind !== 'transfer');
  const transfers = own.slice(0, at === -1 ? own.length : at);
  const event = transfers.findLast((one) => one.kind === 'transfer' && one.to === next?.leader) ?? own[at];
  const electedNs = next?.electedNs ?? Infinity;
  const isUnrelated =
    event?.kind === 'role' ? event.from !== 'leader' : (event?.atNs ?? 0) > electedNs + NOTICED_WITHIN_NS;
  if (event === undefined || isUnrelated) {
    const how = next === undefined || next.leader === node ? 'unknown' : 'replaced';
    return { loss: { node, how, happenedEarlier: true } };
  }
  return { loss: { node, reportedNs: event.atNs, ...classify(event, term, electedNs) }, event };
}

function classify(
  event: TraceEvent,
  term: Term | undefined,
  electedNs: Nanoseconds,
): Omit<LeaderLoss, 'node'> {
  if (event.kind === 'transfer') return { how: 'transferred', successor: event.to };
  if (event.kind === 'process-exited')
    return {
      how: 'went-down',
      ...(event.untold?.includes('reason') !== true && { outage: event.reason }),
      ...(event.untold?.includes('time') === true && { happenedEarlier: true }),
      ...(event.untold?.includes('delay') === true && { happenedLater: true }),
      ...(event.error ? { reason: event.error } : {}),
    };
  if (event.kind === 'process-paused')
    return event.via === 'derived'
      ? { how: 'went-down', outage: 'stalled', happenedEarlier: true }
      : { how: 'went-down', outage: 'paused' };
  if (event.kind !== 'role') return { how: 'replaced' };
  const { reason, reasonCode } = event;
  // A leader never starts or wins an election, so the line of its step-down is missing.
  if (event.via === 'log' && ['pre-candidate', 'candidate', 'leader'].includes(event.to) && !reasonCode)
    return { how: 'unknown', happenedEarlier: true };
  if (reasonCode === 'no-quorum') return { how: 'lost-quorum', reason };
  if (event.atNs > electedNs) return { how: 'replaced' };
  const hasHigherTerm = term !== undefined && term > 0 && event.term > term;
  return { how: hasHigherTerm || reasonCode === 'higher-term' ? 'deposed' : 'stepped-down', reason };
}
