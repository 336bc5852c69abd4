/** The rules that ask what began a phase of an outage, and why no quorum could end it sooner. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../../../trace/model/events.ts';
import { getFaultEffect } from '../../../trace/model/faults/effects.ts';
import { STALL_NS_MIN } from '../../../trace/model/outages/normal-latency.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';
import type { RunTimers } from '../../../trace/model/faults/delay-estimates.ts';
import { findFaultyNode } from '../blame-fault.ts';
import { isNodeDown, type Impairment } from './impairments.ts';
import type { OutagePhase } from './outage-phases.ts';
import { QuorumModel, type DelayFunction, type Estimate } from '../../../trace/model/faults/quorum-model.ts';
import { findObstacle, splitAtChanges, type DelayTest, type Obstacle } from './smallest-set.ts';
import { WINDOW_NS } from '../time-windows.ts';

/** A phase with what the run recorded around it. */
export interface PhaseContext extends OutagePhase {
  readonly model: QuorumModel;
  readonly timers: RunTimers;
  readonly impairments: readonly Impairment[];
  /** The events since the leader was elected. */
  readonly events: readonly TraceEvent[];
}

export interface Onset extends Obstacle {
  /** The elections of a follower that lost contact with a healthy leader, if they deposed that leader. */
  readonly candidacies?: readonly TraceEvent[];
}

export interface Prolongation extends Obstacle {
  readonly preventsElection: boolean;
}

/** The shares of the election timeout, or of the shortest stall, from which a delay can do harm. */
const HARMFUL_SHARE: Readonly<Record<Estimate, number>> = { usualNs: 0.5, worstNs: 0.25 };
/** A fault can cause an election up to this many election timeouts after it has ended. */
export const AFTERMATH_TIMEOUTS = 2;
/** A failover with split votes takes up to this many election timeouts. */
const FAILOVER_TIMEOUTS = 4;

/** Finds what began a phase. The rules are ordered by how directly they show it. */
export function findOnset(phase: PhaseContext): Onset | undefined {
  return (
    findImpairedLeader(phase, 'usualNs') ??
    findDisruptiveFollower(phase, 'usualNs') ??
    findWrongLeaderClock(phase) ??
    findSlowCandidate(phase) ??
    findImpairedLeader(phase, 'worstNs') ??
    findDisruptiveFollower(phase, 'worstNs') ??
    findAftermath(phase)
  );
}

function toTest(phase: PhaseContext, getDelayNs: DelayFunction, estimate: Estimate): DelayTest {
  const { isStall, fromNs, toNs, timers } = phase;
  const harmfulNs = HARMFUL_SHARE[estimate] * (isStall ? STALL_NS_MIN : timers.minNs);
  return {
    getDelayNs,
    estimate,
    harmfulNs,
    enoughNs: isStall
      ? Math.min(Math.max(toNs - fromNs, STALL_NS_MIN), WINDOW_NS.stallingDelay)
      : timers.maxNs,
  };
}

function getLeaderDelay({ model, isStall }: PhaseContext, leader: NodeId | null): DelayFunction {
  if (leader === null) return isStall ? model.proposal() : model.election();
  return isStall ? model.write(leader) : model.replication(leader);
}

/** A phase can be dated up to a heartbeat before its fault: from the last contact, or from a write in flight. */
function findAtStart(phase: PhaseContext, test: DelayTest): Obstacle | undefined {
  const { impairments, fromNs, timers } = phase;
  const toNs = Math.min(fromNs + timers.heartbeatNs + WINDOW_NS.faultApplied, phase.toNs + 1);
  const first = splitAtChanges(impairments, { fromNs, toNs }).find((interval) =>
    findObstacle(impairments, interval, test),
  );
  // Which of two simultaneous faults came first makes no difference.
  return (
    first &&
    findObstacle(
      impairments,
      { fromNs: first.fromNs, toNs: Math.min(first.fromNs + WINDOW_NS.simultaneous, toNs) },
      test,
    )
  );
}

/** The leader, or enough of its followers or links, were down or slow. */
function findImpairedLeader(phase: PhaseContext, estimate: Estimate): Obstacle | undefined {
  const stepDownNs = findStepDownNs(phase);
  const impairments = phase.impairments.filter(
    (one) => one.fromNs <= stepDownNs && !isOvertakenByExit(one, phase),
  );
  return findAtStart({ ...phase, impairments }, toTest(phase, getLeaderDelay(phase, phase.leader), estimate));
}

/**
 * Returns the time at which the leader stepped down in this phase, or Infinity. No later fault began the phase. A time
 * from server logs is on another clock than the faults, so it does not count.
 */
function findStepDownNs({ events, leader, fromNs }: PhaseContext): Nanoseconds {
  const stepDown = events.find(
    (event) =>
      event.kind === 'role' &&
      event.via === undefined &&
      event.atNs >= fromNs &&
      endsLeadership(event, leader),
  );
  return stepDown?.atNs ?? Infinity;
}

/** True for a fault on the leader's links that began just before the leader went down, and ended before it returned. */
function isOvertakenByExit(link: Impairment, { impairments, leader }: PhaseContext): boolean {
  return (
    link.part === 'link' &&
    leader !== null &&
    findFaultyNode(link.fault) === leader &&
    impairments.some(
      (down) =>
        isNodeDown(down) &&
        down.fault.targets.includes(leader) &&
        Math.abs(down.fromNs - link.fromNs) < WINDOW_NS.simultaneous &&
        down.toNs >= link.toNs,
    )
  );
}

/** The target of a leadership transfer was down or slow. */
export function findImpairedTarget(
  phase: PhaseContext,
  leader: NodeId,
  target: NodeId,
): Obstacle | undefined {
  const pair = new QuorumModel({ voters: [leader, target], outgoing: [] }, {});
  return findAtStart(phase, toTest(phase, pair.replication(leader), 'usualNs'));
}

/** The leader's clock held back its heartbeats, or made its followers seem silent. */
function findWrongLeaderClock(phase: PhaseContext): Obstacle | undefined {
  if (phase.leader === null || phase.isStall) return undefined;
  return findAtStart(phase, toTest(phase, phase.model.heartbeat(phase.leader), 'usualNs'));
}

/** A follower started an election because of its own fault, while the leader was healthy. */
function findDisruptiveFollower(phase: PhaseContext, estimate: Estimate): Onset | undefined {
  const { leader, events, impairments, model, timers } = phase;
  if (leader === null || phase.isStall) return undefined;
  const all = events.filter(
    (event) =>
      event.kind === 'role' &&
      event.to === 'candidate' &&
      event.source !== leader &&
      event.atNs <= phase.fromNs,
  );
  const latestFirst = Map.groupBy(all.toReversed(), ({ source }) => source);
  for (const [node, own] of latestFirst) {
    const test = toTest(phase, model.silence(leader, node), estimate);
    // Only the first election needs a reason. The node then ignores the leader, whose term is lower.
    const firstNs = own.at(-1)?.atNs ?? phase.fromNs;
    const before = { fromNs: firstNs - AFTERMATH_TIMEOUTS * timers.maxNs, toNs: firstNs + 1 };
    // A restart sets the election timer again, so any other fault explains the election better.
    const obstacle =
      findObstacle(impairments.filter(keepsRunning), before, test) ?? findObstacle(impairments, before, test);
    if (obstacle) return { ...obstacle, isCertain: false, candidacies: own.toReversed() };
  }
  return undefined;
}

function keepsRunning({ fault }: Impairment): boolean {
  return getFaultEffect(fault).exits === undefined;
}

/** A candidate's disk was slower than its timeout, so it kept raising its term although a leader had been elected. */
function findSlowCandidate(phase: PhaseContext): Onset | undefined {
  const repeated = phase.events.findLast(
    (event) =>
      event.kind === 'role' &&
      event.from === 'candidate' &&
      event.to === 'candidate' &&
      event.atNs <= phase.fromNs,
  );
  if (repeated === undefined || phase.leader === null || phase.isStall) return undefined;
  const obstacle = findAtStart(phase, toTest(phase, phase.model.candidacy(repeated.source), 'usualNs'));
  return obstacle && { ...obstacle, candidacies: [repeated] };
}

/** A fault had just ended, and the timers that it had let run down expired, or a follower still had to catch up. */
function findAftermath(phase: PhaseContext): Obstacle | undefined {
  const { leader, fromNs, impairments, model, timers } = phase;
  // Without a leader, no timer outlasts a fault, and a node that runs again can accept values at once.
  if (leader === null && phase.isStall) return undefined;
  const test = toTest(phase, leader === null ? model.proposal() : model.heartbeat(leader), 'worstNs');
  return splitAtChanges(impairments, { fromNs: fromNs - AFTERMATH_TIMEOUTS * timers.maxNs, toNs: fromNs + 1 })
    .map((interval) => findObstacle(impairments, interval, test))
    .findLast((obstacle) => obstacle !== undefined);
}

/** The times in a phase at which its leader gave way. Each is Infinity if that never happened. */
interface Handover {
  /** The leader stepped down, or its process ended. */
  readonly leftNs: Nanoseconds;
  /** The followers stopped hearing from the leader. Until then, none of them has a reason to replace it. */
  readonly silentNs: Nanoseconds;
}

/** Finds why a phase did not end sooner. Faults of an uncertain size count only if the others leave it unexplained. */
export function findProlongations(phase: PhaseContext): Prolongation[] {
  const handover = findHandover(phase);
  const intervals = splitAtChanges(
    [...phase.impairments, { fromNs: handover.silentNs, toNs: handover.leftNs }],
    phase,
  );
  const find = (estimate: Estimate): Prolongation[] =>
    intervals
      .flatMap(
        (interval) =>
          findMissingQuorum(phase, handover, interval, estimate) ??
          findStuckLeader(phase, handover, interval, estimate) ??
          [],
      )
      .filter((obstacle) => !isRefuted(phase, obstacle))
      .map((obstacle) => ({ ...obstacle, weight: weigh(phase, obstacle) }));
  const found = find('usualNs');
  return isTooLong(phase, found) ? find('worstNs') : found;
}

/** The random timeouts hide a brief obstacle to an election. One that has not ended may last for any time. */
function weigh(phase: PhaseContext, { fromNs, toNs, preventsElection }: Prolongation): number {
  if (phase.isOpen && toNs === phase.toNs) return 1;
  const hiddenNs = preventsElection ? Math.min(phase.timers.minNs, WINDOW_NS.stable) : WINDOW_NS.simultaneous;
  return (toNs - fromNs) / hiddenNs;
}

/** An estimated delay was wrong if the cluster recovered within an election timeout of its start. */
function isRefuted({ isOpen, toNs, timers }: PhaseContext, { isCertain, fromNs }: Obstacle): boolean {
  return !isCertain && !isOpen && toNs - fromNs < Math.min(timers.minNs, WINDOW_NS.stable);
}

/** True if the phase lasted for longer than its obstacles and a failover explain. */
export function isTooLong(phase: PhaseContext, obstacles: readonly Obstacle[]): boolean {
  const explainedNs = obstacles.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  return phase.toNs - phase.fromNs - explainedNs > FAILOVER_TIMEOUTS * phase.timers.maxNs;
}

function findHandover(phase: PhaseContext): Handover {
  const { leader, fromNs, events, impairments, model, timers } = phase;
  if (leader === null) return { leftNs: fromNs, silentNs: phase.isStall ? Infinity : fromNs };
  const leftNs = Math.max(events.find((event) => endsLeadership(event, leader))?.atNs ?? Infinity, fromNs);
  const test = { ...toTest(phase, model.broadcast(leader), 'usualNs'), harmfulNs: timers.minNs };
  const silent = splitAtChanges(impairments, phase).find((interval) =>
    findObstacle(impairments, interval, test),
  );
  return { leftNs, silentNs: Math.min(leftNs, silent?.fromNs ?? Infinity) };
}

/** True if a healthy quorum would certainly have started an election before the end of the interval. */
function isElectionOverdue(phase: PhaseContext, { silentNs }: Handover, { toNs }: TimeInterval): boolean {
  const lastsToEnd = phase.isOpen && toNs === phase.toNs;
  return toNs > silentNs + (lastsToEnd ? 0 : phase.timers.maxNs);
}

/** True if a member tried to replace the silent leader, or no member was left to try. */
function wasElectionTried(
  { events, model, leader }: PhaseContext,
  { silentNs }: Handover,
  obstacle: Obstacle,
): boolean {
  const others = model.members.filter((node) => node !== leader);
  const isDown = (node: NodeId): boolean =>
    obstacle.active.some((impairment) => isNodeDown(impairment) && impairment.fault.targets.includes(node));
  const candidacies = events.filter(
    (event) => event.kind === 'role' && (event.to === 'candidate' || event.to === 'pre-candidate'),
  );
  // A member that had lost the leader earlier starts elections whether or not one is due.
  const firstNs = others.map((node) => candidacies.find(({ source }) => source === node)?.atNs ?? Infinity);
  return model.members.every(isDown) || firstNs.some((ns) => silentNs < ns && ns < obstacle.toNs);
}

/** A stalled leader that no member challenged still sent its heartbeats, so no election was due. */
function isLeaderStillHeard(phase: PhaseContext, handover: Handover, obstacle: Obstacle): boolean {
  return phase.isStall && !wasElectionTried(phase, handover, obstacle);
}

/** No member could have been elected, at a time when an election was due. */
function findMissingQuorum(
  phase: PhaseContext,
  handover: Handover,
  interval: TimeInterval,
  estimate: Estimate,
): Prolongation | undefined {
  const { successor, impairments, model, timers } = phase;
  if (interval.fromNs >= (successor?.electedNs ?? Infinity)) return undefined;
  const test = { getDelayNs: model.election(), estimate, harmfulNs: timers.minNs, enoughNs: timers.maxNs };
  const obstacle = findObstacle(impairments, interval, test) ?? findLateCandidate(phase, interval, test);
  if (obstacle === undefined || isLeaderStillHeard(phase, handover, obstacle)) return undefined;
  if (isElectionOverdue(phase, handover, interval)) return { ...obstacle, preventsElection: true };
  // The random timeouts might have taken as long without these faults.
  const isProbable = obstacle.isCertain && wasElectionTried(phase, handover, obstacle);
  return isProbable ? { ...obstacle, isCertain: false, preventsElection: true } : undefined;
}

/** A quorum was connected for long and elected no leader, because the member with the newest log had a slow clock. */
function findLateCandidate(
  phase: PhaseContext,
  interval: TimeInterval,
  test: DelayTest,
): Obstacle | undefined {
  if (interval.toNs - interval.fromNs < FAILOVER_TIMEOUTS * phase.timers.maxNs) return undefined;
  return findObstacle(phase.impairments, interval, { ...test, getDelayNs: phase.model.restrictedElection() });
}

/** A leader could not commit, and no other node was about to replace it. */
function findStuckLeader(
  phase: PhaseContext,
  handover: Handover,
  interval: TimeInterval,
  estimate: Estimate,
): Prolongation | undefined {
  const leader = findUnchallengedLeader(phase, handover, interval);
  if (leader === undefined) return undefined;
  const test = toTest(phase, getLeaderDelay(phase, leader), estimate);
  const obstacle = findObstacle(phase.impairments, interval, test) ?? findLateResend(phase, interval);
  return obstacle && { ...obstacle, preventsElection: false };
}

/** A stall outlasted its cause, because the leader's clock held back the heartbeat that resends lost entries. */
function findLateResend(phase: PhaseContext, interval: TimeInterval): Obstacle | undefined {
  const { leader, isStall, impairments, model } = phase;
  if (leader === null || !isStall || interval.toNs - interval.fromNs < STALL_NS_MIN) return undefined;
  const late = impairments.filter(({ part }) => part === 'late-timers');
  return findObstacle(late, interval, toTest(phase, model.heartbeat(leader), 'usualNs'));
}

/** Returns null for a stall without a leader, and undefined while an election is in progress. */
function findUnchallengedLeader(
  { leader, successor, isStall, toNs }: PhaseContext,
  { leftNs, silentNs }: Handover,
  interval: TimeInterval,
): NodeId | null | undefined {
  if (isStall || interval.toNs <= (successor ? Math.min(silentNs, successor.electedNs) : leftNs))
    return leader;
  const isStuck =
    successor && interval.toNs > successor.electedNs && toNs - successor.electedNs > STALL_NS_MIN;
  return isStuck ? successor.leader : undefined;
}

function endsLeadership(event: TraceEvent, leader: NodeId | null): boolean {
  if (event.kind === 'process-exited') return event.node === leader && event.reason !== 'stopped';
  return event.kind === 'role' && event.source === leader && event.from === 'leader';
}
