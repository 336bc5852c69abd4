/** The facts about one loss of a leader that the rules for server logs share. */
import type { NodeId } from '../../consensus/replica.ts';
import type { ClaimOf } from '../../formats/model/diagnosis.ts';
import type { EventOf, Nanoseconds } from '../../trace/model/events.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { LogEvidence } from './log-evidence.ts';
import { observe, type Observation } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';

export type LossClaim = Pick<ClaimOf<'leader-lost'>, 'node' | 'atNs' | 'how' | 'reportedNs'>;

export interface LeaderLoss {
  readonly leader: NodeId;
  readonly how: LossClaim['how'];
  /** When the leader was elected, or minus infinity. Earlier trouble did not end this leadership. */
  readonly electedNs: Nanoseconds;
  /** The first sign of the loss: a step-down, an exit or the start of an election. */
  readonly firstNs: Nanoseconds;
  /** The leader was lost by this time. */
  readonly lastNs: Nanoseconds;
  /** The leader's own line that ends its leadership. It can be much later than the loss. */
  readonly stepDown: EventOf<'role'> | undefined;
  readonly hasLostQuorum: boolean;
  /** The election that produced the next leader. */
  readonly next: ElectionRow | undefined;
}

/** @param elected The incident's claim about the next leader, if it has one. */
export function toLeaderLoss(
  logs: LogEvidence,
  { node: leader, atNs, how }: LossClaim,
  elected: ClaimOf<'leader-elected'> | undefined,
): LeaderLoss {
  const { elections } = logs.run;
  const won = elections.findLast((one) => one.leader === leader && one.electedNs < atNs);
  const next = elections.find((one) => one.leader === elected?.node && one.electedNs === elected.atNs);
  // An excerpt shows only that its first leader led by some time, unless it also shows the candidacy.
  const roles = logs.events('role', -Infinity, won?.electedNs ?? -Infinity, leader);
  const isBound = won === elections[0] && roles.length === 1 && roles[0]?.via === 'derived';
  const electedNs = won === undefined || isBound ? -Infinity : won.electedNs;
  const stepDown = logs
    .events('role', Math.max(electedNs, atNs - WINDOW_NS.election), Infinity, leader)
    .filter(({ from }) => from === 'leader')
    .slice(0, 1)
    .find(({ via }) => via === 'log');
  // A member that was cut off starts elections long before it deposes the leader.
  const candidacyNs = how === 'deposed' && next?.leader === leader ? atNs : (next?.firstCandidacyNs ?? atNs);
  const noticedNs = Math.min(candidacyNs, stepDown?.atNs ?? Infinity);
  return {
    leader,
    how,
    electedNs,
    firstNs: noticedNs >= atNs - WINDOW_NS.election ? Math.min(noticedNs, atNs) : atNs,
    lastNs: atNs,
    stepDown,
    hasLostQuorum:
      how === 'lost-quorum' ||
      (stepDown?.reasonCode === 'no-quorum' && stepDown.atNs <= atNs + WINDOW_NS.clockError),
    next,
  };
}

/** Describes the elections that the followers started. */
export function describeTimeouts(
  logs: LogEvidence,
  { leader, firstNs, lastNs, next }: LeaderLoss,
): Observation[] {
  const events = logs
    .events('role', firstNs, Math.min(next?.electedNs ?? Infinity, lastNs + WINDOW_NS.allTimeOut))
    .filter(
      ({ source, from, to, via }) =>
        source !== leader && from === 'follower' && to !== 'leader' && via === 'log',
    );
  const nodes = [...new Set(events.map(({ source }) => source))].sort();
  const text = `${nodes.length > 1 ? 'They' : 'It'} timed out and started an election.`;
  return events[0] ? [{ nodes, atNs: events[0].atNs, text, events }] : [];
}

/** Describes the leader's own line that says that it had no quorum, if there is one. */
export function describeLostQuorum({ stepDown }: LeaderLoss): Observation[] {
  return stepDown?.reasonCode === 'no-quorum'
    ? [observe(stepDown, 'It stepped down, because it did not hear from a quorum.')]
    : [];
}
