/** Searches for the shortest timers that meet the operator's needs, and says why shorter ones do not. */
import { formatEstimate } from '../../text/amounts.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { PLAN_LIMITS, type PlanTimers } from '../model/plan-request.ts';
import type { PlanInputs } from './inputs.ts';
import { computeElectionProbability, estimateElections, isShortScrape } from './stalls.ts';
import {
  checkTimers,
  DEFAULT_TIMERS,
  getHeartbeatMs,
  getSafeStallMs,
  getTimeoutMs,
  getToleratedFsyncMs,
  type Delays,
} from './timers.ts';
import { VENDOR_LIMITS } from './vendor-limits.ts';

/** An election must fit in the timeout even if the slowest disk becomes this many times slower. */
const DISK_MARGIN = 2;
/** The needless elections per month that a recommendation accepts for a faster failover. */
const ELECTIONS_ACCEPTED = 1;

const ROUND_HEARTBEATS_MS = [100, 200, 250, 500, 1000, 2500];
/** etcd's guide "Tuning" asks for a heartbeat interval of 0.5 to 1.5 round trips. */
const HEARTBEAT_ROUND_TRIPS_MAX = 1.5;
/** Tenths of a second up to 4 s, and then whole seconds. */
const ROUND_TIMEOUTS_MS = Array.from(
  { length: VENDOR_LIMITS.etcdTimeoutMs.value / 100 },
  (_, index) => 100 * (index + 1),
).filter((ms) => ms <= 4000 || ms % 1000 === 0);

const BELOW_DEFAULTS =
  "A timer below etcd's default is never recommended, because pauses of the process are not modelled.";

export interface TimerChoice {
  readonly timers: PlanTimers;
  readonly reasons: readonly string[];
  /** The needs that no setting meets, as sentences. */
  readonly shortfalls: readonly string[];
}

/** One demand on the timers. */
interface Need {
  /** How far a setting is from meeting the need. 0 or less means that it does. */
  getDeficit(timers: PlanTimers): number;
  /** Completes "This setting…". */
  readonly clause: string;
  /** What to say if no setting meets the need. */
  readonly shortfall: string;
}

/** Returns undefined if no setting leaves time for an election on the slowest disk. */
export function searchTimers(inputs: PlanInputs, delays: Delays, members: number): TimerChoice | undefined {
  const isEtcd = inputs.request.system === 'etcd';
  let candidates = (isEtcd ? listEtcdSettings(inputs, delays) : listMultipliers()).filter(
    (timers) => checkTimers(timers, { ...delays, fsyncMs: inputs.slowFsyncMs }).problems.length === 0,
  );
  const clauses = isEtcd
    ? ["is not below etcd's defaults", 'suits the round trips']
    : ['suits the round trips'];
  const shortfalls: string[] = [];
  for (const need of listNeeds(inputs, delays, members)) {
    const least = Math.max(0, Math.min(...candidates.map((timers) => need.getDeficit(timers))));
    candidates = candidates.filter((timers) => need.getDeficit(timers) <= least);
    if (least === 0) clauses.push(need.clause);
    else shortfalls.push(need.shortfall);
  }
  const [shortest] = candidates;
  if (shortest === undefined) return undefined;
  const timers =
    candidates.find((setting) => !explainRiskOfLowering(inputs, delays, setting)) ??
    candidates.at(-1) ??
    shortest;
  const minimum = `No ${isEtcd ? 'shorter election timeout that the planner tried' : 'lower multiplier'}`;
  const reason =
    explainRiskOfLowering(inputs, delays, shortest) ??
    (shortfalls.length > 0
      ? `${minimum} comes as close to your needs.`
      : `This setting ${formatList(clauses)}. ${minimum} meets these needs.`);
  return {
    timers,
    shortfalls,
    reasons: [
      reason,
      describeMargin(inputs, delays, timers),
      ...(isEtcd ? describeStalls(inputs, timers, members) : []),
      ...(!isEtcd && inputs.request.stallMs !== undefined
        ? ['A disk stall causes no election, but writes wait for the whole stall, whatever the multiplier.']
        : []),
    ],
  };
}

/** Returns why the search rules out a setting, or undefined if it does not. It may still prefer a shorter one. */
export function explainRejection(
  inputs: PlanInputs,
  delays: Delays,
  members: number,
  timers: PlanTimers,
): string | undefined {
  const [problem] = checkTimers(timers, { ...delays, fsyncMs: inputs.slowFsyncMs }).problems;
  if (problem !== undefined) return problem;
  if (inputs.request.system === 'etcd' && isBelowEtcdDefaults(timers)) return BELOW_DEFAULTS;
  const chosen = searchTimers(inputs, delays, members)?.timers ?? timers;
  const unmet = listNeeds(inputs, delays, members).find(
    (need) => need.getDeficit(timers) > Math.max(need.getDeficit(chosen), 0),
  );
  return unmet
    ? `The planner asks for a setting that ${unmet.clause}.`
    : explainRiskOfLowering(inputs, delays, timers);
}

/** Returns the longest fsync time with which the search accepts a setting. */
export function getAcceptedFsyncMs(timers: PlanTimers, delays: Delays): number {
  return getToleratedFsyncMs(timers, delays) / DISK_MARGIN;
}

/** Returns the longest round trip, in whole milliseconds, with which the search accepts a setting. */
export function getAcceptedRoundTripMs(timers: PlanTimers): number {
  let ms = 0;
  while (checkTimers(timers, { roundTripMs: ms + 1, fsyncMs: 0, electionSyncs: 1 }).problems.length === 0)
    ms++;
  return ms;
}

function listNeeds(inputs: PlanInputs, delays: Delays, members: number): Need[] {
  return [
    createDiskNeed(inputs, delays),
    ...(inputs.request.system === 'etcd' ? listStallNeeds(inputs, members) : []),
  ];
}

function listMultipliers(): PlanTimers[] {
  return Array.from({ length: PLAN_LIMITS.multiplier }, (_, index) => ({ multiplier: index + 1 }));
}

/** The operator's own setting wins a tie. Pauses of the process are not modelled, so etcd's defaults are the minimum. */
function listEtcdSettings({ request }: PlanInputs, { roundTripMs }: Delays): PlanTimers[] {
  const heartbeats = ROUND_HEARTBEATS_MS.filter(
    (ms, at) => at === 0 || ms <= HEARTBEAT_ROUND_TRIPS_MAX * roundTripMs,
  ).sort((a, b) => Math.abs(a - roundTripMs) - Math.abs(b - roundTripMs));
  const round = heartbeats.flatMap((heartbeatMs) =>
    ROUND_TIMEOUTS_MS.filter((ms) => ms % heartbeatMs === 0).map((electionMs) => ({
      heartbeatMs,
      electionMs,
    })),
  );
  return [...(request.timers ?? []), ...round]
    .filter((timers) => !isBelowEtcdDefaults(timers))
    .sort((first, second) => getTimeoutMs(first) - getTimeoutMs(second));
}

function isBelowEtcdDefaults(timers: PlanTimers): boolean {
  return [getTimeoutMs, getHeartbeatMs].some((getMs) => getMs(timers) < getMs(DEFAULT_TIMERS.etcd));
}

function createDiskNeed({ slowFsyncMs }: PlanInputs, delays: Delays): Need {
  return {
    getDeficit: (timers) => DISK_MARGIN * slowFsyncMs - getToleratedFsyncMs(timers, delays),
    clause: `would work on a disk that is ${DISK_MARGIN} times as slow`,
    shortfall: `No setting has the usual margin of ${DISK_MARGIN} times over your slowest disk, so an election can fail. Use faster disks.`,
  };
}

function listStallNeeds(
  { request: { stallMs }, histogram, fsyncsPerSecond }: PlanInputs,
  members: number,
): Need[] {
  const needs: Need[] = [];
  if (stallMs !== undefined) {
    const clause = `outlasts a stall of ${formatMilliseconds(stallMs)} with one heartbeat interval to spare`;
    needs.push({
      getDeficit: (timers) => computeElectionProbability(stallMs + getHeartbeatMs(timers), timers, members),
      clause,
      shortfall: `No timeout that etcd accepts ${clause}.`,
    });
  }
  if (histogram !== undefined)
    needs.push({
      getDeficit: (timers) =>
        estimateElections(histogram, fsyncsPerSecond, timers, members).observedMaxPerMonth -
        ELECTIONS_ACCEPTED,
      clause: 'outlasts all or nearly all fsyncs in the scrape',
      shortfall:
        'The disk is the problem: its slowest fsyncs may cause elections with any timeout. Writes wait during a stall whatever the timers, so give etcd a faster or dedicated disk.',
    });
  return needs;
}

/** Returns why the timeout must not go from the current one down to that of `timers`, or undefined if it may. */
function explainRiskOfLowering(inputs: PlanInputs, delays: Delays, timers: PlanTimers): string | undefined {
  const { request, currentTimers, histogram, fsyncsPerSecond, slowFsyncMs, longestFsyncMs } = inputs;
  if (getTimeoutMs(timers) >= getTimeoutMs(currentTimers)) return undefined;
  const faster = `A ${request.system === 'etcd' ? 'shorter timeout' : 'lower multiplier'} fails over faster, but`;
  if (request.fsync === undefined)
    return `${faster} is unreliable on slow disks. Give the fsync time of your slowest disk to find out whether you can lower it.`;
  if (longestFsyncMs === Infinity)
    return `${faster} the scrape does not show how long your longest fsyncs take.`;
  if (histogram !== undefined && isShortScrape(histogram, fsyncsPerSecond))
    return `${faster} the scrape is too short to show that it is safe.`;
  // The needs of etcd already allow for its stalls.
  if (request.system === 'etcd') return undefined;
  const meanMs = slowFsyncMs + (longestFsyncMs - slowFsyncMs) / delays.electionSyncs;
  return getToleratedFsyncMs(timers, delays) >= DISK_MARGIN * meanMs
    ? undefined
    : `${faster} lacks a margin of ${DISK_MARGIN} times if your longest fsync, of up to ${formatMilliseconds(longestFsyncMs)}, occurs during an election.`;
}

function describeMargin(
  { request, histogram, slowFsyncMs }: PlanInputs,
  delays: Delays,
  timers: PlanTimers,
): string {
  const toleratedMs = getToleratedFsyncMs(timers, delays);
  const fits = `An election needs ${delays.electionSyncs} fsyncs, and fits in the timeout if each takes up to ${formatMilliseconds(toleratedMs)}`;
  if (request.fsync === undefined) return `${fits}. The plan assumes ${formatMilliseconds(slowFsyncMs)}.`;
  const ratio = toleratedMs / slowFsyncMs;
  const margin = ratio < 10 ? Math.floor(10 * ratio) / 10 : Math.floor(ratio);
  return `${fits}. That is ${margin} times the ${histogram === undefined ? '' : 'p99 of up to '}${formatMilliseconds(slowFsyncMs)} of your slowest disk.`;
}

function describeStalls(
  { request, histogram, fsyncsPerSecond }: PlanInputs,
  timers: PlanTimers,
  members: number,
): string[] {
  const sentences = [
    `A disk stall longer than ${formatMilliseconds(getSafeStallMs(timers))} can cause an election.`,
  ];
  if (request.stallMs !== undefined)
    sentences.push(
      'Without an election, writes wait for the whole stall, which can take longer than a failover.',
    );
  if (histogram === undefined)
    sentences.push(
      "To estimate how often that happens, give the planner a saved copy of etcd's /metrics page.",
    );
  else {
    const { perMonth, observedMaxPerMonth } = estimateElections(histogram, fsyncsPerSecond, timers, members);
    const most = perMonth.max ?? observedMaxPerMonth;
    sentences.push(
      observedMaxPerMonth === 0
        ? `None of the ${pluralize(histogram.count, 'fsync')} in the scrape took that long.`
        : `The fsyncs in the scrape would cause up to ${formatEstimate(observedMaxPerMonth)} needless elections per month.`,
    );
    if (most > observedMaxPerMonth)
      sentences.push(
        `The scrape can miss rare stalls, so it cannot rule out ${formatEstimate(most)} needless elections per month.`,
      );
  }
  if (request.timers?.some(isBelowEtcdDefaults) === true) sentences.push(BELOW_DEFAULTS);
  return sentences;
}
