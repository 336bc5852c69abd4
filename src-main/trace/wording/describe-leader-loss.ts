/** Explains how a leader was lost, from the events of that leader. This module does no I/O. */
import type { Rounding } from '../../text/time-format.ts';
import type { LeaderLoss, DownReason } from '../model/elections/leader-loss.ts';
import type { EventKind, Nanoseconds } from '../model/events.ts';
import type { QueryParams } from '../model/queries/queries.ts';
import type { ElectionRow } from '../model/queries/rows.ts';

/** One event is not enough, because a leader may attempt several leadership transfers. */
const EVENTS_MAX = 20;
const KINDS: EventKind[] = ['role', 'process-exited', 'process-paused', 'transfer'];

/** What happened to a process, as a phrase that follows its name. */
export const EXIT_VERBS: Readonly<Record<DownReason, string>> = {
  killed: 'was killed',
  stopped: 'stopped',
  crashed: 'crashed',
  failed: 'failed',
  paused: 'was paused',
  stalled: 'stalled',
};

/** Returns the query for the events that show how the leadership won in `election` ended. */
export function createLeaderLossQuery(election: ElectionRow, durationNs: Nanoseconds): QueryParams<'events'> {
  return {
    fromNs: election.electedNs + 1,
    toNs: durationNs + 1,
    limit: EVENTS_MAX,
    filter: { nodes: [election.leader], kinds: KINDS },
  };
}

/** Puts the loss of a leader at `atNs` into words. */
export function formatLeaderLoss(
  {
    node,
    how,
    atNs,
    reportedNs,
    outage,
    successor,
    reason,
    happenedEarlier,
    happenedLater,
  }: LeaderLoss & { readonly atNs: Nanoseconds },
  isInferred: boolean,
  formatTime: (atNs: Nanoseconds, rounding?: Rounding) => string,
): string {
  const subject = isInferred ? `${node} probably` : node;
  const isBefore = how === 'unknown' || (how === 'went-down' && (outage === 'stalled' || happenedEarlier));
  const time = formatTime(reportedNs ?? atNs, isBefore ? 'up' : happenedLater ? 'down' : 'nearest');
  const why = reason === undefined ? '' : `: ${reason.replace(/\.$/, '')}`;
  switch (how) {
    case 'transferred':
      return `${subject} transferred leadership to ${successor} at ${time}.`;
    case 'went-down':
      return outage === 'stalled'
        ? `${subject} stalled before ${time}: it logged nothing while it was replaced, and later continued without a restart.`
        : `${subject} ${outage ? EXIT_VERBS[outage] : 'went down'} ${happenedEarlier ? 'before' : happenedLater ? 'after' : 'at'} ${time}${why}.`;
    case 'deposed':
      return reportedNs === undefined
        ? `${node} was deposed at ${time}, because another node started an election.`
        : `${subject} was deposed at ${time}${why}.`;
    case 'lost-quorum':
    case 'stepped-down': {
      const steppedDown = `${subject} stepped down at ${time}${why}.`;
      return reportedNs === undefined ? `From ${time}, ${subject} could not reach a quorum.` : steppedDown;
    }
    case 'unknown':
      return `${node} was probably no longer the leader at ${time}. The run does not show why.`;
    case 'replaced':
      return reportedNs === undefined
        ? `${node} was replaced by another leader. The run does not show what happened to ${node}.`
        : `${node} was replaced by another leader, and learned of this at ${time}.`;
  }
}
