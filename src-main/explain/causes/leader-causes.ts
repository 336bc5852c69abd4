/** Finds the causes of a lost leader in server logs. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventOf } from '../../trace/model/events.ts';
import { describeWarnings } from './describe-warnings.ts';
import { explainDisruption } from './disruption-causes.ts';
import { describeLostQuorum, describeTimeouts, type LeaderLoss } from './leader-loss.ts';
import {
  blameConfiguration,
  blameNetwork,
  blameRoutes,
  findBrokenLinks,
  getOtherEnd,
  MISMATCH_KINDS,
  selectLinkWarnings,
  UNREACHABLE_KINDS,
} from './link-causes.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import {
  explainExit,
  explainFailure,
  explainLaterStart,
  explainOutage,
  explainRecentRefusals,
  explainRefusals,
  findFatalNs,
  getShutdownStartNs,
} from './process-causes.ts';
import { explainRemoval } from './member-causes.ts';
import { observe, asAlternatives, type Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { explainUnknownLoss } from './unknown-cause.ts';

/** This many late heartbeats before a loss show an overload. etcd logs each one once per follower. */
const REPEATED_DELAYS_MIN = 6;

/** Returns the causes, most likely first. */
export function explainLeaderLoss(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  // An exit or a transfer explains the loss completely, so the warnings around it are consequences or chance.
  const decisive = explainEnd(logs, loss);
  if (decisive.length > 0) return decisive;
  const stall = explainStall(logs, loss);
  const disk = explainSlowLeaderDisk(logs, loss);
  if (stall.length > 0) return [...stall, ...asAlternatives(disk)];
  const { triggers, earlier } = explainLostQuorum(logs, loss);
  const isDown = ({ kind }: Suspect): boolean => kind !== 'slow-disk' && kind !== 'network';
  const overload = disk.length > 0 ? [] : explainOverload(logs, loss);
  const disruption = disk.length > 0 ? [] : explainDisruption(logs, loss);
  // A follower that times out because the leader is late is not disruptive.
  const isProvoked = overload.length > 0 && getStartNs(overload) <= getStartNs(disruption);
  const found = [
    ...(triggers[0] && isDown(triggers[0]) ? [...triggers, ...disk] : [...disk, ...triggers]),
    ...(isProvoked || disruption.length === 0 ? overload : disruption),
  ];
  return [
    ...(found.length > 0
      ? found
      : [
          explainIsolation(logs, loss) ??
            explainLaterStart(logs, loss.leader, loss.firstNs) ??
            explainMissingRoute(logs, loss) ??
            explainUnknownLoss(logs, loss),
        ]),
    ...earlier,
  ];
}

function getStartNs(suspects: readonly Suspect[]): number {
  return Math.min(...suspects.flatMap(({ observations }) => observations.map(({ atNs }) => atNs)));
}

/** Explains a loss by the leader's exit, a failure that it logged, or a transfer. */
function explainEnd(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  const transfer = findTransfer(logs, loss);
  const handover = transfer ? [transfer] : [];
  const exit = findEndingExit(logs, loss, transfer?.observations[0]?.atNs ?? loss.lastNs);
  const removal = explainRemoval(
    logs,
    loss.leader,
    getBuildUpStartNs(loss),
    loss.firstNs + WINDOW_NS.reaction,
  );
  if (removal && (exit === undefined || removal.certainty === 'logged')) return [removal];
  if (exit) return [...explainExit(logs, exit), ...handover];
  const failure = explainLeaderFailure(logs, loss);
  const isOutranked = transfer !== undefined && failure?.certainty !== 'logged';
  const end = (isOutranked ? undefined : failure) ?? explainRefusingLeader(logs, loss);
  return [...(end ? [end] : []), ...handover];
}

/** Trouble from this time on can have ended the leadership. */
function getBuildUpStartNs({ electedNs, firstNs }: LeaderLoss): number {
  return Math.max(electedNs, firstNs - WINDOW_NS.buildUp);
}

/** @param gaveUpNs When the leader transferred or lost its leadership. A later shutdown is no cause. */
function findEndingExit(
  logs: LogEvidence,
  loss: LeaderLoss,
  gaveUpNs: number,
): EventOf<'process-exited'> | undefined {
  const { leader, electedNs, firstNs, lastNs } = loss;
  const downNs = Math.min(getBuildUpStartNs(loss), logs.outageAt(leader, lastNs)?.fromNs ?? Infinity);
  return logs.exits(leader, Math.max(downNs, electedNs), lastNs + WINDOW_NS.loaded).find((exit) => {
    if (exit.reason === 'stopped' && exit.via !== 'derived')
      return getShutdownStartNs(exit) <= gaveUpNs + WINDOW_NS.reaction;
    if (exit.atNs <= lastNs + WINDOW_NS.reaction) return true;
    // An inferred exit is dated from when another member noticed it.
    return (
      exit.atNs <= lastNs + WINDOW_NS.connectionTimeout && !logs.hasLogged(leader, firstNs, exit.atNs - 1)
    );
  });
}

/** A hashicorp/raft leader steps down as soon as it cannot write its log. */
function explainLeaderFailure(logs: LogEvidence, loss: LeaderLoss): Suspect | undefined {
  const { leader, electedNs, lastNs, stepDown } = loss;
  const failedNs =
    stepDown && stepDown.atNs <= lastNs + WINDOW_NS.clockError
      ? stepDown.atNs - WINDOW_NS.clockError
      : Math.max(Math.min(getBuildUpStartNs(loss), findFatalNs(logs, leader, lastNs)), electedNs);
  const failure = explainFailure(logs, leader, failedNs, lastNs + WINDOW_NS.reaction, false);
  if (failure === undefined || stepDown === undefined) return failure;
  const isStated = failure.observations.some(({ events }) =>
    events.some((event) => event.kind === 'complaint' && event.ends === 'leadership'),
  );
  return isStated ? { ...failure, certainty: 'logged' } : failure;
}

/** A leader that timed out first, or stepped down itself, was lost before its process ended. */
function explainRefusingLeader(logs: LogEvidence, loss: LeaderLoss): Suspect | undefined {
  const { leader, firstNs, lastNs, stepDown, next } = loss;
  if (stepDown) return undefined;
  const noticedNs = Math.min(next?.electedNs ?? lastNs, lastNs + WINDOW_NS.allTimeOut);
  const isUnreachable = logs
    .warnings(UNREACHABLE_KINDS, firstNs, noticedNs + WINDOW_NS.probe)
    .some(({ peer }) => peer === leader);
  return explainRefusals(
    logs,
    leader,
    getBuildUpStartNs(loss),
    noticedNs + (isUnreachable ? WINDOW_NS.clockError : WINDOW_NS.probe),
  );
}

function findTransfer(logs: LogEvidence, loss: LeaderLoss): Suspect | undefined {
  const { leader, how, electedNs, firstNs, lastNs, next } = loss;
  const transfer = logs
    .events(
      'transfer',
      Math.max(electedNs, firstNs - WINDOW_NS.electionTimeout),
      lastNs + WINDOW_NS.clockError,
      leader,
    )
    .find(({ to }) => to !== leader && (how === 'transferred' || to === next?.leader));
  if (transfer === undefined) return undefined;
  const isLogged = transfer.via !== 'derived';
  const text = isLogged
    ? `It transferred its leadership to ${transfer.to}.`
    : `${transfer.to} took over from it without waiting for a timeout.`;
  return {
    kind: 'transfer',
    node: leader,
    certainty: isLogged ? 'logged' : 'likely',
    observations: [observe(transfer, text)],
  };
}

/** Explains a loss by a pause of the leader's whole process. A sync that it interrupts also looks slow. */
function explainStall(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  const { leader: node, firstNs, lastNs, stepDown, next } = loss;
  const paused = logs
    .events('process-paused', firstNs - WINDOW_NS.buildUp, lastNs + WINDOW_NS.buildUp)
    .find((one) => one.node === node);
  // A running hashicorp/raft leader loses its lease before its successor is elected.
  const isLate =
    logs.family === 'hashicorp' &&
    stepDown?.reasonCode === 'no-quorum' &&
    next !== undefined &&
    next.leader !== node &&
    stepDown.atNs > next.electedNs + WINDOW_NS.electionTimeout &&
    !logs.hasLogged(node, firstNs, stepDown.atNs - WINDOW_NS.wakes);
  const observation = paused
    ? observe(paused, 'It logged nothing while it was replaced, and continued without a restart.', node)
    : isLate &&
      observe(
        stepDown,
        `It noticed only now that it had no quorum, long after ${next.leader} had replaced it.`,
      );
  if (!observation) return [];
  const kinds: Warning['about'][] = ['slow-heartbeat', 'slow-processing'];
  const delays = logs.warnings(
    kinds,
    firstNs - WINDOW_NS.buildUp,
    stepDown?.atNs ?? Math.max(lastNs, paused?.atNs ?? 0),
    node,
  );
  const observations = [observation, ...describeWarnings(delays), ...describeTimeouts(logs, loss)];
  return [{ kind: 'overloaded', node, certainty: 'likely', title: ['Stall', 'of'], observations }];
}

/** Returns a member's warnings of a delay that began before the loss and lasted until it. */
function findCovering(
  logs: LogEvidence,
  loss: LeaderLoss,
  kinds: Warning['about'][],
  node: NodeId,
): Warning[] {
  // Without the log of the follower that timed out, only the time at which the leader learned of it is known.
  const isLearnedLate =
    loss.how === 'deposed' && node === loss.leader && describeTimeouts(logs, loss).length === 0;
  return logs.warnings(
    kinds,
    loss.firstNs - (isLearnedLate ? WINDOW_NS.learnsOfElection : WINDOW_NS.clockError),
    loss.lastNs,
    node,
  );
}

function explainSlowLeaderDisk(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  const { leader, firstNs } = loss;
  const covering = findCovering(logs, loss, ['slow-disk'], leader);
  if (covering.length === 0) return [];
  const recent = (about: Warning['about']): Warning[] =>
    logs.warnings([about], firstNs - WINDOW_NS.buildUp, loss.lastNs, leader);
  return [
    {
      kind: 'slow-disk',
      node: leader,
      certainty: 'likely',
      observations: [
        ...describeWarnings(covering),
        ...describeWarnings(recent('slow-disk').filter((one) => !covering.includes(one))),
        ...describeWarnings(recent('slow-heartbeat')),
        ...describeTimeouts(logs, loss),
      ],
    },
  ];
}

function explainOverload(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  const { leader: node, firstNs, lastNs, electedNs } = loss;
  const kinds: Warning['about'][] = ['slow-heartbeat', 'slow-processing', 'defragmentation'];
  const sinceNs = Math.max(firstNs - WINDOW_NS.buildUp, electedNs);
  const recent = logs.warnings(kinds, sinceNs, lastNs, node);
  const isCovered = findCovering(logs, loss, kinds, node).some(
    (one) => (one.worstNs ?? 0) >= WINDOW_NS.harmfulDelay,
  );
  const isRepeated =
    !loss.hasLostQuorum && recent.reduce((sum, one) => sum + one.times, 0) >= REPEATED_DELAYS_MIN;
  if (!isCovered && !isRepeated) return [];
  // Heartbeats that are late during a slow sync are late because of the disk.
  const syncs = recent.flatMap((one) => logs.warnings(['slow-disk'], one.fromNs, one.toNs, node));
  const observations = [...describeWarnings([...new Set(syncs), ...recent]), ...describeTimeouts(logs, loss)];
  const disk: Suspect = { kind: 'slow-disk', node, certainty: 'likely', observations };
  if (syncs.length > 0) return [disk];
  // etcd logs only the syncs that take more than a second, and shorter ones delay heartbeats too.
  const mayBeDisk = logs.family === 'etcd' && recent.every(({ about }) => about === 'slow-heartbeat');
  return [{ ...disk, kind: 'overloaded' }, ...asAlternatives(mayBeDisk ? [disk] : [])];
}

/**
 * Explains a loss by the followers that the leader could not use. They count only if the leader logged that it
 * had no quorum, or if they are too many for one.
 *
 * @returns The trouble that began just before the loss, latest first, and the trouble that was already there.
 */
function explainLostQuorum(logs: LogEvidence, loss: LeaderLoss): { triggers: Suspect[]; earlier: Suspect[] } {
  const { leader, firstNs, lastNs, hasLostQuorum } = loss;
  const untilNs = lastNs + WINDOW_NS.connectionTimeout;
  const brokenLinks = findBrokenLinks(logs, leader, firstNs, untilNs);
  const mismatches = selectLinkWarnings(
    logs.warnings(MISMATCH_KINDS, firstNs - WINDOW_NS.clockError, untilNs),
    leader,
  );
  const troubles: Suspect[][] = [];
  let broken = brokenLinks;
  for (const node of logs.run.info.nodes) {
    if (node === leader) continue;
    const onLink = (warnings: Warning[]): Warning[] =>
      warnings.filter((one) => getOtherEnd(one, leader) === node);
    const own = [explainOutage(logs, node, lastNs), blameConfiguration(onLink(mismatches), 'likely')];
    const trouble = own.find((suspects) => suspects.length > 0);
    // A slow disk causes no connection errors, so it does not explain a follower that had them.
    const syncs = onLink(brokenLinks).length > 0 ? [] : findCovering(logs, loss, ['slow-disk'], node);
    if (trouble) troubles.push(trouble);
    else if (syncs.length > 0)
      troubles.push([
        { kind: 'slow-disk', node, certainty: 'likely', observations: describeWarnings(syncs) },
      ]);
    if (trouble) broken = broken.filter((one) => getOtherEnd(one, leader) !== node);
  }
  const unnamed =
    hasLostQuorum && troubles.length + broken.length === 0 ? explainRecentRefusals(logs, null, lastNs) : [];
  if (unnamed.length > 0) troubles.push(unnamed);
  const count = troubles.length + new Set(broken.map((one) => getOtherEnd(one, leader))).size;
  const isEnough = count > logs.tolerated;
  if (!hasLostQuorum && !isEnough) return { triggers: [], earlier: [] };
  const timeouts = logs.warnings(UNREACHABLE_KINDS, firstNs, untilNs);
  const steppedDown = hasLostQuorum ? describeLostQuorum(loss) : [];
  const all = [...troubles, ...blameNetwork(broken, timeouts).map((one) => [one])]
    .sort((a, b) => getStartNs(b) - getStartNs(a))
    .map((suspects) =>
      suspects.map((one) => ({ ...one, observations: [...one.observations, ...steppedDown] })),
    );
  const isTrigger = (suspects: Suspect[]): boolean =>
    isEnough || getStartNs(suspects) >= firstNs - WINDOW_NS.trigger;
  return { triggers: all.filter(isTrigger).flat(), earlier: all.filter((one) => !isTrigger(one)).flat() };
}

/**
 * Explains a loss by a partition in which no connection timed out. The leader was running and heard from no peer, even
 * after the others had reached each other and elected its successor.
 */
function explainIsolation(logs: LogEvidence, loss: LeaderLoss): Suspect | undefined {
  const { leader: node, stepDown, next } = loss;
  if (stepDown?.reasonCode !== 'no-quorum' || next === undefined || next.leader === node) return undefined;
  const { electedNs } = next;
  const joinedNs = logs
    .events('leader', stepDown.atNs, Infinity, node)
    .find(({ leader }) => leader !== null)?.atNs;
  const candidacies = logs
    .events(
      'role',
      electedNs + WINDOW_NS.clockError,
      Math.min(joinedNs ?? Infinity, electedNs + WINDOW_NS.buildUp),
      node,
    )
    .filter(({ to, via }) => via === 'log' && (to === 'candidate' || to === 'pre-candidate'));
  const [won] = logs.events('role', electedNs, electedNs, next.leader).filter(({ to }) => to === 'leader');
  // A leader that wakes from a pause may start one election before it hears from its successor.
  const [, again] = candidacies;
  if (again === undefined || won === undefined || stepDown.atNs > electedNs + WINDOW_NS.clockError)
    return undefined;
  return {
    kind: 'network',
    node,
    certainty: 'likely',
    observations: [
      ...describeLostQuorum(loss),
      observe(won, 'It was elected by the other nodes.'),
      observe(again, `It kept starting elections, so it was running but did not hear from ${next.leader}.`),
    ],
  };
}

/** Explains a loss by a missing route to the leader or, if it lost its quorum, from the leader. */
function explainMissingRoute(logs: LogEvidence, loss: LeaderLoss): Suspect | undefined {
  const { leader, firstNs, lastNs, hasLostQuorum } = loss;
  const timeouts = logs.warnings(
    ['peer-timeout'],
    firstNs - WINDOW_NS.probe,
    lastNs + WINDOW_NS.connectionTimeout,
  );
  return blameRoutes(
    timeouts.filter(({ source, peer }) => peer === leader || (hasLostQuorum && source === leader)),
  )[0];
}
