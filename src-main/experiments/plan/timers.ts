/** Chooses the timer settings to compare, and checks them against the system's limits and the network. */
import { isDeepStrictEqual } from 'node:util';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { EtcdTimers, PlanRequest, PlanSystem, PlanTimers } from '../model/plan-request.ts';

/** The delays that timers must allow for. */
interface Delays {
  /** The longest round-trip time between two members. */
  readonly roundTripMs: number;
  /** The median fsync time. */
  readonly fsyncMs: number;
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

/** etcd refuses to start outside these limits (`Validate` in `server/embed/config.go`). */
const ETCD_HEARTBEATS_MIN = 5;
const ETCD_ELECTION_MS_MAX = 50_000;
/** etcd's tuning guide asks for an election timeout of at least this many round trips. */
const ETCD_ROUND_TRIPS_MIN = 10;

/** The timers of hashicorp/raft at a multiplier of 1. */
const HASHICORP_TIMERS = { timeoutMs: 1000, leaseMs: 500, heartbeatMs: 150, heartbeatGapMaxMs: 200 } as const;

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

/** Returns the longest silence of an etcd leader after which no follower has timed out. */
export function getSafeStallMs(timers: PlanTimers): number {
  return getTimeoutMs(timers) - getHeartbeatMs(timers);
}

/** Returns the system that the lab can run in place of this one. Vault has the same Raft library as Nomad. */
export function getRealSystem(system: PlanSystem): Exclude<PlanSystem, 'vault'> {
  return system === 'vault' ? 'nomad' : system;
}

/** Returns the text that sets these timers, for the system's command line or configuration file. */
export function formatFlags(system: PlanSystem, timers: PlanTimers): string {
  if (!('multiplier' in timers))
    return `--heartbeat-interval=${timers.heartbeatMs} --election-timeout=${timers.electionMs}`;
  if (system === 'vault') return `performance_multiplier = ${timers.multiplier}`;
  return `${system === 'consul' ? 'performance' : 'server'} { raft_multiplier = ${timers.multiplier} }`;
}

/**
 * Returns the settings to compare, from the shortest timeout to the longest: the default, the shortest ones that
 * suit the network, one that outlasts the stall in question (or else the longest), and the operator's own.
 */
export function listTimerSettings(
  { system, timers = [], stallMs }: PlanRequest,
  delays: Delays,
): PlanTimers[] {
  const isEtcd = system === 'etcd';
  const usable = (isEtcd ? ETCD_SETTINGS : MULTIPLIER_SETTINGS).filter(
    (setting) => checkTimers(setting, delays).problems.length === 0,
  );
  const standard = removeDuplicates([DEFAULT_TIMERS[system], ...usable]).slice(0, SETTINGS_SHOWN);
  const outlasting =
    isEtcd && stallMs !== undefined
      ? [usable.find((setting) => getSafeStallMs(setting) >= stallMs) ?? usable.at(-1)].filter(
          (setting) => setting !== undefined,
        )
      : [];
  return removeDuplicates([...timers, ...standard, ...outlasting]).sort(
    (one, other) => getTimeoutMs(one) - getTimeoutMs(other),
  );
}

function removeDuplicates(settings: readonly PlanTimers[]): PlanTimers[] {
  return settings.filter((one, at) => settings.findIndex((other) => isDeepStrictEqual(one, other)) === at);
}

export function checkTimers(timers: PlanTimers, delays: Delays): TimerCheck {
  const check =
    'multiplier' in timers ? checkLease(timers.multiplier, delays) : checkEtcdTimers(timers, delays);
  // A candidate and its voters each store the vote, and the pre-vote needs a round trip of its own.
  const electionMs = 2 * (delays.roundTripMs + delays.fsyncMs);
  if (!check.canRun || electionMs < getTimeoutMs(timers)) return check;
  return {
    canRun: false,
    problems: [
      `An election needs two round trips and two fsyncs, up to ${formatMilliseconds(electionMs)}, which does not fit in the election timeout.`,
    ],
  };
}

function checkEtcdTimers(timers: EtcdTimers, { roundTripMs }: Delays): TimerCheck {
  const refusal =
    timers.electionMs < ETCD_HEARTBEATS_MIN * timers.heartbeatMs
      ? `the election timeout must be at least ${ETCD_HEARTBEATS_MIN} times the heartbeat interval`
      : timers.electionMs > ETCD_ELECTION_MS_MAX
        ? `the election timeout must be at most ${ETCD_ELECTION_MS_MAX} ms`
        : undefined;
  if (refusal !== undefined) return { canRun: false, problems: [`etcd refuses to start: ${refusal}.`] };
  const isShort = getTimeoutMs(timers) < ETCD_ROUND_TRIPS_MIN * roundTripMs;
  return {
    canRun: true,
    problems: isShort
      ? [
          `etcd's tuning guide asks for an election timeout of at least ${ETCD_ROUND_TRIPS_MIN} round trips, and the longest one takes ${formatMilliseconds(roundTripMs)}.`,
        ]
      : [],
  };
}

/** A leader waits for the reply to each heartbeat, and pauses before the next. Both must fit in its lease. */
function checkLease(multiplier: number, { roundTripMs }: Delays): TimerCheck {
  const leaseMs = HASHICORP_TIMERS.leaseMs * multiplier;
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
