/** Finds the times before the first leader and after the last one in which the cluster may have had none. */
import { listVoters } from '../../consensus/members.ts';
import type { ClaimOf } from '../../formats/model/diagnosis.ts';
import { hasServerClocks, isProtocolTrace } from '../../trace/model/coverage/coverage.ts';
import { getPeriodEndedBy } from '../../trace/model/elections/leaderless-periods.ts';
import { getQuorumSize, readQuorums } from '../../trace/model/quorums.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { isLastLeaderLost, type RunRows } from './find-incidents.ts';
import type { LoadedTroubles, Trouble } from './load-troubles.ts';
import { getVotersAt } from '../causes/voter-history.ts';

const FAILED_ELECTIONS_MIN = 3;

/** A time in which no leader is seen although none was lost, with the failed elections and requests that show it. */
export interface Gap {
  readonly claim: ClaimOf<'leaderless' | 'no-leader-seen'>;
  readonly signs: readonly Trouble[];
}

export function findLeaderGaps(loaded: LoadedTroubles, run: RunRows): Gap[] {
  const confirm = (gap: Gap | undefined): Gap | undefined =>
    gap && !isOfMinority(gap, loaded, run) ? skipLedTime(gap, run) : undefined;
  const start = confirm(findLeaderlessStart(loaded.troubles, loaded.startupEndNs, run));
  return [start, confirm(findLeaderlessEnd(loaded, start, run))].filter((gap) => gap !== undefined);
}

function isSignOfNoLeader(trouble: Trouble): boolean {
  return (
    trouble.type === 'failed-elections' || (trouble.type === 'warnings' && trouble.about === 'no-leader')
  );
}

/** True if this many nodes, and at least two, could elect a leader. */
function couldElect(count: number, atNs: number, run: RunRows): boolean {
  const { info, logs = [] } = run;
  // If the size is unknown, a server may be listed under two names.
  const voters = info.coverage.clusterSize === 'unknown' ? logs : listVoters(getVotersAt(run, atNs));
  return count >= Math.max(getQuorumSize(voters.length, readQuorums(info.options).elect), 2);
}

/**
 * True if only a minority campaigned, and the other logs show that it was alone: either the log of the first leader
 * begins in office, or a majority started no election and reported trouble with that minority only.
 */
function isOfMinority({ claim, signs }: Gap, loaded: LoadedTroubles, run: RunRows): boolean {
  const { logs = [], elections, faults } = run;
  const [fromNs, toNs] = [claim.fromNs, claim.toNs ?? Infinity];
  const unled = new Set(signs.map(({ node }) => node));
  if (couldElect(unled.size, fromNs, run) || !signs.some(({ type }) => type === 'failed-elections'))
    return false;
  const others = logs.filter(({ node }) => !unled.has(node));
  const isInOffice =
    loaded.isFirstElectionUnlogged && others.some(({ node }) => node === elections[0]?.leader);
  if (isInOffice && toNs === elections[0]?.electedNs && toNs - fromNs <= WINDOW_NS.consequences) return true;
  const isDuring = (one: { fromNs: number; toNs: number | null }): boolean =>
    one.fromNs <= toNs && (one.toNs ?? Infinity) >= fromNs;
  const healthy = others.filter(({ node }) => {
    const own = loaded.troubles.filter((one) => one.node === node && isDuring(one));
    return (
      own.length > 0 &&
      own.every(
        (one) =>
          one.type === 'warnings' && (one.peer ? unled.has(one.peer) : one.about === 'cluster-mismatch'),
      ) &&
      !faults.some((fault) => fault.targets.includes(node) && isDuring(fault))
    );
  });
  return couldElect(healthy.length, fromNs, run);
}

/** Returns the part of a gap that follows the last line which proves that the cluster had a leader. */
function skipLedTime(gap: Gap, run: RunRows): Gap | undefined {
  const { claim } = gap;
  const nextNs = run.elections.find(({ electedNs }) => electedNs > claim.fromNs)?.electedNs ?? Infinity;
  const timesNs = (run.logs ?? []).flatMap(({ hadLeaderNs: ns = -1 }) =>
    claim.fromNs <= ns && ns < nextNs ? ns : [],
  );
  const ledNs = Math.max(...timesNs);
  // One follower may name a dead leader until its own election timeout.
  if (!couldElect(timesNs.length, claim.fromNs, run) && ledNs < claim.fromNs + WINDOW_NS.allTimeOut)
    return gap;
  const signs = gap.signs.filter(
    ({ fromNs, toNs }) => fromNs > ledNs || (toNs ?? 0) > ledNs + WINDOW_NS.troubleGap,
  );
  const fresh = signs.find(({ fromNs }) => fromNs > ledNs);
  if (signs.length === 0) return undefined;
  return { claim: { ...claim, fromNs: fresh?.fromNs ?? ledNs, evidence: (fresh ?? claim).evidence }, signs };
}

/** Finds a cluster that needed long for its first leader, or never had one. */
function findLeaderlessStart(
  troubles: readonly Trouble[],
  startupEndNs: number,
  { info, elections }: RunRows,
): Gap | undefined {
  const [first] = elections;
  const electedNs = first?.electedNs;
  const isComplete = info.coverage.roles === 'full';
  const all = troubles.filter(
    (trouble) => isSignOfNoLeader(trouble) && trouble.fromNs < (electedNs ?? Infinity),
  );
  if (all[0] === undefined) return undefined;
  const { fromNs, evidence } = all[0];
  const signs = isComplete ? all : takeUntilQuiet(all);
  const lastNs = Math.max(fromNs, ...signs.map((sign) => sign.toNs ?? 0));
  const hasCeased = !isComplete && (electedNs ?? info.durationNs) - lastNs > WINDOW_NS.consequences;
  const toNs = hasCeased ? lastNs : (electedNs ?? null);
  const least = getLeastSigns(fromNs < startupEndNs, toNs !== null, isComplete);
  // A member's series is split where the start of the cluster ends.
  const series = Map.groupBy(signs, ({ type, node }) => `${type} ${node}`);
  const counts = [...series.values()].map((parts) => parts.reduce((sum, { times }) => sum + times, 0));
  if (counts.every((times) => times < least.times) || (toNs ?? lastNs) - fromNs < least.ns) return undefined;
  const type = isComplete ? 'leaderless' : 'no-leader-seen';
  const claim = { type, fromNs, toNs, certainty: 'logged', evidence } as const;
  // Logs and the trace of a library may begin while there is a leader. A run that the lab recorded starts without one.
  if (!isComplete || isProtocolTrace(info.coverage)) return { claim, signs };
  const period = first ? getPeriodEndedBy(first) : { fromNs: 0, toNs: null };
  // The time in which the lab starts the nodes of a fork is not the cluster's.
  const startNs = info.fork?.isRestored ? info.fork.startNs : 0;
  if ((period.toNs ?? Infinity) <= startNs) return undefined;
  return {
    claim: { ...claim, fromNs: Math.max(Math.min(period.fromNs, fromNs), startNs), toNs: period.toNs },
    signs,
  };
}

/** Once the signs cease, the members may have a leader that their logs do not name. */
function takeUntilQuiet(all: readonly Trouble[]): Trouble[] {
  const signs: Trouble[] = [];
  let lastNs = all[0]?.fromNs ?? 0;
  for (const sign of all) {
    if (sign.fromNs - lastNs > WINDOW_NS.consequences) break;
    signs.push(sign);
    lastNs = Math.max(lastNs, sign.toNs ?? 0);
  }
  return signs;
}

/** Returns how often and for how long the lack of a leader must show to be more than a normal election. */
function getLeastSigns(
  isStarting: boolean,
  hasEnded: boolean,
  isComplete: boolean,
): { times: number; ns: number } {
  if (isComplete && !hasEnded) return { times: FAILED_ELECTIONS_MIN, ns: 0 };
  return {
    times: isStarting || isComplete ? FAILED_ELECTIONS_MIN : 2,
    ns: isStarting && hasEnded ? WINDOW_NS.startup : WINDOW_NS.electionTimeout,
  };
}

/** Finds logs that end while members have no leader, and that do not show what became of the last one. */
function findLeaderlessEnd(
  { troubles, startupEndNs, unledSinceNs }: LoadedTroubles,
  start: Gap | undefined,
  run: RunRows,
): Gap | undefined {
  const { info, logs, elections } = run;
  const last = elections.at(-1);
  const afterNs = Math.max(last?.electedNs ?? 0, startupEndNs, start ? (start.claim.toNs ?? Infinity) : 0);
  const signs = troubles.filter((one) => {
    const sinceNs = unledSinceNs.get(one.node ?? '') ?? -1;
    const isSign = isSignOfNoLeader(one) || one.type === 'lost-contact';
    return isSign && sinceNs >= afterNs && (one.toNs ?? 0) >= sinceNs - WINDOW_NS.sameEvent;
  });
  if (signs[0] === undefined || !hasServerClocks(info.coverage) || isLastLeaderLost(run)) return undefined;
  const fromNs = Math.min(...signs.map(({ node }) => unledSinceNs.get(node ?? '') ?? Infinity));
  const lastNs = Math.max(...signs.map(({ toNs }) => toNs ?? 0));
  // The leader's own log would show it if the leader had lost its quorum meanwhile.
  if (logs?.some(({ node, shows, toNs }) => node === last?.leader && shows !== 'warnings' && toNs > fromNs))
    return undefined;
  const toNs = info.durationNs - lastNs > WINDOW_NS.consequences ? lastNs : null;
  return {
    claim: { type: 'no-leader-seen', fromNs, toNs, certainty: 'logged', evidence: signs[0].evidence },
    signs,
  };
}
