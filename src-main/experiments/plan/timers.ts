/** Chooses the timer settings to compare, and checks them against the system's limits and the network. */
import { isDeepStrictEqual } from 'node:util';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { EtcdTimers, PlanRequest, PlanSystem, PlanTimers } from '../model/plan-request.ts';
import { describeLimit, VENDOR_LIMITS } from './vendor-limits.ts';

/** The delays that timers must allow for. */
export interface Delays {
  /** The longest round-trip time between two members. */
  readonly roundTripMs: number;
  /** The median fsync time. */
  readonly fsyncMs: number;
  /** The consecutive fsyncs of one election. */
  readonly electionSyncs: number;
}

interface TimerCheck {
  /** Why the timers must not be used, as sentences. */
  readonly problems: readonly string[];
  /** False if the system would not start, or could not keep a leader. */
  readonly canRun: boolean;
}

export const DEFAULT_TIMERS: Readonly<Record<PlanSystem, PlanTimers>> = {
  etcd: { heartbeatMs: 100, electionMs: 1000 },
  consul: { multiplier: 5 },
  nomad: { multiplier: 1 },
  vault: { multiplier: 5 },
};

/** The timers of hashicorp/raft at a multiplier of 1. */
const HASHICORP_TIMERS = { timeoutMs: 1000, leaseMs: 500, heartbeatMs: 150, heartbeatGapMaxMs: 200 } as const;

/** The settings that the table shows for comparison. */
const ETCD_SETTINGS: readonly PlanTimers[] = [1000, 2500, 5000, 10_000, 20_000, 50_000].map((electionMs) => ({
  heartbeatMs: electionMs / 10,
  electionMs,
}));
const MULTIPLIER_SETTINGS: readonly PlanTimers[] = [1, 2, 3, 5, 7, 10].map((multiplier) => ({ multiplier }));
const SETTINGS_SHOWN = 4;

/** Returns the minimum election timeout. etcd counts it in whole heartbeat intervals, rounded down. */
export function getTimeoutMs(timers: PlanTimers): number {
  return 'multiplier' in timers
    ? HASHICORP_TIMERS.timeoutMs * timers.multiplier
    : timers.electionMs - (timers.electionMs % timers.heartbeatMs);
}

/** Returns the mean interval between two heartbeats. */
export function getHeartbeatMs(timers: PlanTimers): number {
  return 'multiplier' in timers ? HASHICORP_TIMERS.heartbeatMs * timers.multiplier : timers.heartbeatMs;
}

/** Returns the longest silence of a leader after which it is sure to be the leader still. */
export function getSafeStallMs(timers: PlanTimers): number {
  return ('multiplier' in timers ? getLeaderLeaseMs(timers) : getTimeoutMs(timers)) - getHeartbeatMs(timers);
}

/** Returns the system that the lab can run in place of this one. Vault has the same Raft library as Nomad. */
export function getRealSystem(system: PlanSystem): Exclude<PlanSystem, 'vault'> {
  return system === 'vault' ? 'nomad' : system;
}

/** Returns how long a leader of hashicorp/raft keeps its role without hearing from a quorum. */
export function getLeaderLeaseMs(timers: PlanTimers): number {
  return (getTimeoutMs(timers) * HASHICORP_TIMERS.leaseMs) / HASHICORP_TIMERS.timeoutMs;
}

/** Returns the longest fsync time with which a pre-vote and a vote fit in the election timeout. */
export function getToleratedFsyncMs(timers: PlanTimers, { roundTripMs, electionSyncs }: Delays): number {
  return (getTimeoutMs(timers) - 2 * roundTripMs) / electionSyncs;
}

/**
 * Returns the settings of the table, from the shortest timeout to the longest: the operator's own, the default, the
 * one that the search found, and common ones that suit the network.
 */
export function listTimerSettings(
  { system, timers = [] }: PlanRequest,
  delays: Delays,
  found: PlanTimers | undefined,
): PlanTimers[] {
  const usable = (system === 'etcd' ? ETCD_SETTINGS : MULTIPLIER_SETTINGS).filter(
    (setting) => checkTimers(setting, delays).problems.length === 0,
  );
  const standard = removeDuplicates([DEFAULT_TIMERS[system], ...(found ? [found] : []), ...usable]).slice(
    0,
    SETTINGS_SHOWN,
  );
  return removeDuplicates([...timers, ...standard]).sort(
    (one, other) => getTimeoutMs(one) - getTimeoutMs(other),
  );
}

function removeDuplicates(settings: readonly PlanTimers[]): PlanTimers[] {
  return settings.filter((one, at) => settings.findIndex((other) => isDeepStrictEqual(one, other)) === at);
}

export function checkTimers(timers: PlanTimers, delays: Delays): TimerCheck {
  const check =
    'multiplier' in timers ? checkLease(timers.multiplier, delays) : checkEtcdTimers(timers, delays);
  if (!check.canRun || delays.fsyncMs < getToleratedFsyncMs(timers, delays)) return check;
  const electionMs = 2 * delays.roundTripMs + delays.electionSyncs * delays.fsyncMs;
  return {
    canRun: false,
    problems: [
      `An election needs 2 round trips and ${delays.electionSyncs} fsyncs, up to ${formatMilliseconds(electionMs)}. That does not fit in the election timeout, so the cluster may elect no leader.`,
    ],
  };
}

function checkEtcdTimers(timers: EtcdTimers, { roundTripMs }: Delays): TimerCheck {
  const { etcdTimeoutHeartbeats, etcdTimeoutMs, etcdTimeoutRoundTrips, etcdHeartbeatRoundTrips } =
    VENDOR_LIMITS;
  const refusal =
    (timers.electionMs < etcdTimeoutHeartbeats.value * timers.heartbeatMs && etcdTimeoutHeartbeats) ||
    (timers.electionMs > etcdTimeoutMs.value && etcdTimeoutMs);
  if (refusal) return { canRun: false, problems: [`etcd refuses to start without ${refusal.text}.`] };
  const bounds = [
    [etcdTimeoutRoundTrips, getTimeoutMs(timers)],
    [etcdHeartbeatRoundTrips, timers.heartbeatMs],
  ] as const;
  return {
    canRun: true,
    problems: bounds.flatMap(([limit, ms]) =>
      ms < limit.value * roundTripMs
        ? `${describeLimit(limit)}, and the longest one takes ${formatMilliseconds(roundTripMs)}.`
        : [],
    ),
  };
}

/** A leader waits for the reply to each heartbeat, and pauses before the next. Both must fit in its lease. */
function checkLease(multiplier: number, { roundTripMs }: Delays): TimerCheck {
  const leaseMs = getLeaderLeaseMs({ multiplier });
  const spareMs = leaseMs - HASHICORP_TIMERS.heartbeatGapMaxMs * multiplier;
  if (2 * roundTripMs <= spareMs) return { canRun: true, problems: [] };
  const canRun = roundTripMs < spareMs;
  const lease = `The leader's lease of ${formatMilliseconds(leaseMs)}`;
  const roundTrip = `round trip of ${formatMilliseconds(roundTripMs)}`;
  return {
    canRun,
    problems: [
      canRun
        ? `${lease} can expire if one ${roundTrip} takes twice as long.`
        : `${lease} can expire between two heartbeats with a ${roundTrip}.`,
    ],
  };
}
