/** Finds in server logs the members whose absence left no quorum during an outage. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { formsQuorum, readQuorums } from '../../trace/model/quorums.ts';
import type { Impairment } from './recorded/impairments.ts';
import type { LogEvidence } from './log-evidence.ts';
import { findLostMajority } from './recorded/lost-majority.ts';
import { getLeaderVoters, listImpairments, listPhases, type OutagePhase } from './recorded/outage-phases.ts';
import { explainClosedLink, explainFailure, explainOutage } from './process-causes.ts';
import { QuorumModel } from '../../trace/model/faults/quorum-model.ts';
import { readRunTimers } from './run-timers.ts';
import { findObstacle, findSmallestSet, splitAtChanges, type Obstacle } from './recorded/smallest-set.ts';
import type { Explanation, Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { askForMore, createUnknown } from './unknown-cause.ts';

/** Adds the members that prevented an election to the suspects that began an outage. */
export async function addMissingQuorum(
  ask: TraceQueryFunction,
  logs: LogEvidence,
  incident: ClaimedIncident,
  began: readonly Suspect[],
): Promise<Explanation> {
  const { run } = logs;
  if (incident.kind === 'no-leader') return addFailedMembers(logs, incident, began);
  const phases = listPhases(incident, run);
  const [first] = phases;
  const unchanged = { suspects: began, lostMajority: null };
  if (first === undefined || run.info.coverage.clusterSize !== undefined) return unchanged;
  const range = { fromNs: first.fromNs, toNs: phases.at(-1)?.toNs ?? first.toNs };
  const faults = run.faults.filter(haltsNode);
  const down = listImpairments(faults, range, readRunTimers(run.info));
  if (down.every(({ fault }) => fault.targets.every((node) => node === first.leader))) return unchanged;
  const voters = getLeaderVoters(await ask('stateAt', { atNs: Math.round(first.fromNs) }), first.leader, run);
  const model = new QuorumModel(voters, run.info.options, listCutOffLeader(first, began));
  const obstacles = phases.flatMap((phase) => findTimesWithoutQuorum(phase, down, model));
  const named = down.filter(({ fault }) => began.some(({ node }) => fault.targets.includes(node ?? '')));
  const unexplained = obstacles
    .filter((obstacle) => !obstacle.isCausedBy(named))
    .map((obstacle): Obstacle => ({
      ...obstacle,
      isCausedBy: (some) => obstacle.isCausedBy([...named, ...some]),
    }));
  const added = findSmallestSet(unexplained);
  const prolonged = added.flatMap((impairment) => blameAbsence(logs, impairment, unexplained));
  const blamed = [...named, ...added];
  const isOnlyCause = began.every(({ node }) =>
    named.some(({ fault }) => fault.targets.includes(node ?? '')),
  );
  return {
    suspects: [...began, ...prolonged],
    lostMajority: isOnlyCause ? findLostMajority(blamed, down, model) : null,
  };
}

/**
 * Ensures that the followers that are blamed for a leader's lost quorum are enough to explain it. If they are too few,
 * it adds those whose connections had closed, or else an unknown cause.
 */
export async function completeLostQuorum(
  ask: TraceQueryFunction,
  logs: LogEvidence,
  { claims }: ClaimedIncident,
  found: Explanation,
): Promise<Explanation> {
  const { clusterSize } = logs.run.info.coverage;
  const [loss] = selectClaims(claims, 'leader-lost');
  if (loss?.how !== 'lost-quorum' || found.lostMajority !== null || clusterSize === 'unknown') return found;
  const { node: leader, atNs } = loss;
  const voters = getLeaderVoters(await ask('stateAt', { atNs: Math.round(atNs) }), leader, logs.run);
  const { members } = new QuorumModel(voters, logs.run.info.options, []);
  const followers = members.filter((node) => node !== leader);
  // Trouble of the leader itself, or of several links, needs no further member.
  if (!found.suspects.every(({ kind, node }) => kind !== 'unknown' && followers.includes(node ?? '')))
    return found;
  const listUnblamed = (suspects: readonly Suspect[]): NodeId[] =>
    followers.filter((node) => suspects.every((suspect) => suspect.node !== node));
  const leavesQuorum = (suspects: readonly Suspect[]): boolean =>
    formsQuorum(
      voters,
      readQuorums(logs.run.info.options).commit,
      (node) => node === leader || listUnblamed(suspects).includes(node),
    );
  const added = (leavesQuorum(found.suspects) ? listUnblamed(found.suspects) : []).flatMap(
    (node) => explainClosedLink(logs, leader, node, atNs) ?? [],
  );
  const unblamed = listUnblamed([...found.suspects, ...added]);
  if (leavesQuorum([...found.suspects, ...added]))
    added.push({
      ...createUnknown(askForMore(logs, unblamed, atNs)),
      title: ['Unknown loss of another node', ''],
    });
  const suspects = [
    ...found.suspects.filter(({ role }) => role !== 'prolonged'),
    ...added,
    ...found.suspects.filter(({ role }) => role === 'prolonged'),
  ];
  const nodes = followers.filter((node) => !unblamed.includes(node));
  const areAllDown = suspects.every(({ kind, role }) => kind === 'restart' && role !== 'prolonged');
  const isCounted = areAllDown && nodes.length > 1 && clusterSize === undefined;
  return {
    suspects,
    lostMajority: isCounted ? { nodes, voters: members.length, paused: 0, hasMore: false } : null,
  };
}

/** A member that crashed while it had no leader may not have begun the trouble, but could no longer end it. */
function addFailedMembers(
  logs: LogEvidence,
  { atNs, toNs }: ClaimedIncident,
  began: readonly Suspect[],
): Explanation {
  const { nodes, coverage } = logs.run.info;
  const blamed = nodes.filter((node) => began.some((suspect) => suspect.node === node));
  const failures = nodes
    .filter((node) => !blamed.includes(node))
    .flatMap((node) => explainFailure(logs, node, atNs, toNs ?? Infinity, false) ?? [])
    .filter(({ certainty }) => certainty === 'logged')
    .map((failure): Suspect => ({ ...failure, role: 'prolonged' }));
  const down = blamed.filter((node) => logs.voters.includes(node));
  const isMajorityDown =
    coverage.clusterSize === undefined &&
    down.length > logs.tolerated &&
    failures.length === 0 &&
    began.every(({ kind }) => kind === 'restart');
  return {
    suspects: [...began, ...failures],
    lostMajority: isMajorityDown
      ? { nodes: down, voters: logs.voters.length, paused: 0, hasMore: false }
      : null,
  };
}

/** Logs do not show when a partition or a slow disk ended. If no leader followed for long, it probably had not. */
function listCutOffLeader({ leader, fromNs, toNs }: OutagePhase, [cause]: readonly Suspect[]): NodeId[] {
  const isCutOff = cause?.node === leader && (cause.kind === 'network' || cause.kind === 'slow-disk');
  return leader !== null && isCutOff && toNs - fromNs > WINDOW_NS.election ? [leader] : [];
}

/** A member that was back before any follower could time out delayed no election. */
function findTimesWithoutQuorum(
  phase: OutagePhase,
  down: readonly Impairment[],
  model: QuorumModel,
): Obstacle[] {
  const test = {
    getDelayNs: model.election(),
    estimate: 'usualNs',
    harmfulNs: Infinity,
    enoughNs: Infinity,
  } as const;
  return splitAtChanges(down, phase)
    .filter(({ toNs }) => toNs > phase.fromNs + WINDOW_NS.electionTimeout)
    .flatMap((interval) => findObstacle(down, interval, test) ?? []);
}

function blameAbsence(logs: LogEvidence, impairment: Impairment, obstacles: readonly Obstacle[]): Suspect[] {
  const preventedElection = obstacles.filter(({ active }) => active.includes(impairment));
  return impairment.fault.targets
    .flatMap((node) => explainOutage(logs, node, impairment.fromNs).slice(0, 1))
    .map((suspect) => ({ ...suspect, role: 'prolonged', preventedElection }));
}
