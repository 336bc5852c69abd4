import { findLeaderLoss } from '../../src-main/trace/model/elections/leader-loss.ts';
import type { Nanoseconds, TraceEvent } from '../../src-main/trace/model/events.ts';
import type { ElectionRow } from '../../src-main/trace/model/queries/rows.ts';
import { formatLeaderLoss } from '../../src-main/trace/wording/describe-leader-loss.ts';

/**
 * Describes what happened to the leader before an election.
 *
 * @param previousTerm The term of the lost leader.
 * @param events The result of `createLeaderLossQuery` for the lost leader's own election.
 */
export function describeLeaderLoss(
  election: ElectionRow,
  previousTerm: number | undefined,
  events: readonly TraceEvent[],
  formatTime: (atNs: Nanoseconds) => string,
): string {
  const { loss, event } = findLeaderLoss(
    election.previousLeader ?? 'The leader',
    previousTerm,
    events,
    election,
  );
  return formatLeaderLoss({ ...loss, atNs: election.startedNs }, event?.via === 'derived', formatTime);
}
