/** Explains how a leader was lost in a run that was imported from server logs. This module does no I/O. */
import type { EventKind, Nanoseconds, TraceEvent } from './events.ts';
import type { QueryParams } from './queries.ts';
import type { ElectionRow } from './rows.ts';

/** One event is not enough, because a leader may attempt several leadership transfers. */
const EVENTS_MAX = 20;
const KINDS: EventKind[] = ['role', 'process-exited', 'process-paused', 'transfer'];

/** Returns the query for the events that show how the leadership won in `election` ended. */
export function createLeaderLossQuery(election: ElectionRow, durationNs: Nanoseconds): QueryParams<'events'> {
  return {
    fromNs: election.electedNs + 1,
    toNs: durationNs + 1,
    limit: EVENTS_MAX,
    filter: { nodes: [election.leader], kinds: KINDS },
  };
}

/**
 * Describes what happened to the leader before an election.
 *
 * @param previousTerm The term of the lost leader.
 * @param events The result of `createLeaderLossQuery` for the lost leader's own election.
 */
export function describeLeaderLoss(
  { previousLeader, leader, candidates }: ElectionRow,
  previousTerm: number | undefined,
  events: readonly TraceEvent[],
  formatTime: (atNs: Nanoseconds) => string,
): string {
  const at = events.findIndex(({ kind }) => kind !== 'transfer');
  const transfer = events
    .slice(0, at === -1 ? events.length : at)
    .findLast((event) => event.kind === 'transfer' && event.to === leader);
  const subject = ({ via }: TraceEvent): string => `${previousLeader}${via === 'derived' ? ' probably' : ''}`;
  if (transfer)
    return `${subject(transfer)} transferred leadership to ${leader} at ${formatTime(transfer.atNs)}.`;
  const end = events[at];
  if (end?.kind === 'process-exited')
    return `${subject(end)} ${end.reason} at ${formatTime(end.atNs)}${end.error ? `: ${end.error}` : ''}.`;
  if (end?.kind === 'process-paused')
    return `${subject(end)} stalled at ${formatTime(end.atNs)}: it logged nothing while it was replaced, and later continued without a restart.`;
  if (end?.kind === 'role' && end.term === previousTerm)
    return `${previousLeader} ${end.via === 'derived' ? 'was replaced' : 'stepped down'} at ${formatTime(end.atNs)}: ${end.reason}.`;
  const first = candidates.find((id) => id !== previousLeader) ?? 'Another node';
  const heard = end
    ? `${previousLeader} learned of this at ${formatTime(end.atNs)}`
    : `The logs do not show what happened to ${previousLeader}`;
  return `${first} did not hear from ${previousLeader} within its election timeout, and started an election. ${heard}.`;
}
