/** Describes the effect of an incident on the clients. */
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { formatDuration } from '../../text/time-format.ts';
import { showsStalls, hasClientTimes } from '../../trace/model/coverage/coverage.ts';
import { sumDurationsNs, getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { ClientImpact, LongestWait, TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { getTotalDurationNs } from '../../trace/model/time-intervals.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatLongestWait, isWaitLikeOutage } from '../wording/client-wait.ts';
import { formatCount, formatList, pluralize } from '../wording/format.ts';
import type { RunRows } from './find-incidents.ts';
import { listOutagesDuring } from './leaderless-time.ts';

const OPERATIONS_MAX = 1_000;
const ETCD_TIMEOUT = /^etcdserver: request timed out/;
const CLIENT_TIMEOUT = /^no reply from \S+ within/;

/**
 * Explains why the clients were still waiting after the cluster had a leader again at `recoveredNs`. Returns an
 * empty string unless every operation that was in flight at that time ran into the same timeout.
 */
export async function explainLongWait(
  ask: TraceQueryFunction,
  { longestWait }: ClientImpact,
  recoveredNs: number,
  { coverage }: TraceInfo,
): Promise<string> {
  if (longestWait === null || !hasClientTimes(coverage) || longestWait.fromNs > recoveredNs) return '';
  const extraNs = longestWait.toNs - recoveredNs;
  if (extraNs < WINDOW_NS.clientDowntime) return '';
  const range = { fromNs: recoveredNs, toNs: recoveredNs + 1 };
  const { operations } = await ask('operations', { ...range, limit: OPERATIONS_MAX, allOrNone: true });
  const endedWith = (pattern: RegExp): boolean =>
    operations.length > 0 && operations.every(({ error }) => pattern.test(error ?? ''));
  const whose = endedWith(ETCD_TIMEOUT) ? 'etcd’s request' : endedWith(CLIENT_TIMEOUT) ? 'their own' : null;
  if (whose === null) return '';
  return `For the last ${formatDuration(extraNs)} there was a leader, but the clients’ earlier requests got no answer until ${whose} timeout expired. `;
}

/** For an incident that is no outage, says how much of the clients' longest wait was during an outage. */
export function explainWaitByOutage({ longestWait }: ClientImpact, { periods, stalls }: RunRows): string {
  if (longestWait === null) return '';
  const overlaps = [...periods, ...stalls]
    .map(({ fromNs, toNs }) => ({
      fromNs: Math.max(fromNs, longestWait.fromNs),
      toNs: Math.min(toNs ?? Infinity, longestWait.toNs),
    }))
    .filter(({ fromNs, toNs }) => fromNs < toNs);
  if (overlaps.length === 0) return '';
  return `An outage, which is a separate incident, accounts for ${formatDuration(getTotalDurationNs(overlaps))} of that wait. `;
}

/** True if the wait only repeats the length of the outages during it. Server logs give no exact length to repeat. */
export function repeatsOutage(wait: LongestWait | null, run: RunRows): boolean {
  if (wait === null || !showsStalls(run.info.coverage)) return false;
  const outageNs = sumDurationsNs(listOutagesDuring(wait, run), getMeasuredEndNs(run.info));
  return outageNs > 0 && isWaitLikeOutage(wait.waitedNs / 1e6, outageNs / 1e6);
}

/** Returns null for a wait that is only the usual latency during a slowdown. It would read as one short pause. */
export function omitSlowWrite(wait: LongestWait | null, slowdowns: readonly Slowdown[]): LongestWait | null {
  const isUsual = ({ fromNs, toNs, duringMs, tail }: Slowdown): boolean =>
    wait !== null &&
    wait.fromNs < toNs &&
    fromNs < wait.toNs &&
    wait.waitedNs <= 2e6 * (tail?.ms ?? duringMs ?? 0);
  return slowdowns.some(isUsual) ? null : wait;
}

export function getWaitNs({ longestWait }: ClientImpact): number {
  return longestWait?.waitedNs ?? 0;
}

/** @param isLengthShown True if the incident already shows about the same time as the length of its outage. */
export function describeClientImpact(
  impact: ClientImpact,
  whyLong: string,
  { coverage }: TraceInfo,
  isLengthShown: boolean,
): string {
  const { ok, fail, unknown, open } = impact;
  const total = ok + fail + unknown + open;
  if (total === 0) return 'No client operation was in flight.';
  const { longestWait } = impact;
  let wait = '';
  if (longestWait && hasClientTimes(coverage) && longestWait.waitedNs >= WINDOW_NS.clientDowntime)
    wait = isLengthShown
      ? 'Clients waited during the outage. '
      : `Clients waited ${formatLongestWait(longestWait)}. ${whyLong}`;
  if (ok === total)
    return `${wait}${total === 1 ? 'The one operation' : total === 2 ? 'Both operations' : `All ${formatCount(total)} operations`} in flight during the incident succeeded${wait ? ' in the end' : ''}.`;
  const outcomes = [
    ok > 0 && `${formatCount(ok)} succeeded`,
    fail > 0 && `${formatCount(fail)} failed`,
    unknown + open > 0 && `${formatCount(unknown + open)} had an unknown outcome`,
  ].filter((text) => text !== false);
  return `${wait}Of ${pluralize(total, 'operation')} in flight during the incident, ${formatList(outcomes)}.`;
}

export function describeUnknownImpact(
  isLeaderLost: boolean,
  isKept: boolean,
  { coverage, protocol }: TraceInfo,
): string {
  const why =
    coverage.clients === 'none'
      ? 'clients are not recorded'
      : isKept
        ? 'the history is not aligned with the logs'
        : 'the operations of this time were not kept';
  const writes = isLeaderLost
    ? ` Without a leader, no write can be ${getVocabulary(protocol).committed}.`
    : '';
  return `Unknown: ${why}.${writes}`;
}
