/** Describes the effect of an incident on the clients. */
import { formatDuration, getMeasuredEndNs, getVocabulary, hasClientTimes } from '../../api/index.ts';
import type { Incident, ClientImpact, Slowdown, TraceInfo, TraceQueryFunction } from '../../api/index.ts';
import { showsStalls } from '../../trace/model/coverage/coverage.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { getTotalDurationNs, type TimeInterval } from '../../trace/model/time-intervals.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { isWaitLikeOutage } from '../wording/client-wait.ts';
import { formatCount, formatList, pluralize } from '../wording/format.ts';
import type { RunRows } from './find-incidents.ts';

const OPERATIONS_MAX = 1_000;
const ETCD_TIMEOUT = /^etcdserver: request timed out/;
const CLIENT_TIMEOUT = /^no reply from \S+ within/;

/**
 * Explains why the clients were still waiting after the cluster had a leader again at `recoveredNs`. Returns an
 * empty string unless every operation that was in flight at that time ran into the same timeout.
 */
export async function explainLongWait(
  ask: TraceQueryFunction,
  { unanswered }: ClientImpact,
  recoveredNs: number,
  { coverage }: TraceInfo,
): Promise<string> {
  if (unanswered === null || !hasClientTimes(coverage) || unanswered.fromNs > recoveredNs) return '';
  const extraNs = unanswered.toNs - recoveredNs;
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
export function explainWaitByOutage({ unanswered }: ClientImpact, { periods, stalls }: RunRows): string {
  if (unanswered === null) return '';
  const overlaps = [...periods, ...stalls]
    .map(({ fromNs, toNs }) => ({
      fromNs: Math.max(fromNs, unanswered.fromNs),
      toNs: Math.min(toNs ?? Infinity, unanswered.toNs),
    }))
    .filter(({ fromNs, toNs }) => fromNs < toNs);
  if (overlaps.length === 0) return '';
  return `An outage, which is a separate incident, accounts for ${formatDuration(getTotalDurationNs(overlaps))} of that wait. `;
}

/** Returns the longest wait around an outage that has ended, and then the longest wait of the run. */
export async function listNotableWaits(
  ask: TraceQueryFunction,
  longest: ClientImpact['unanswered'],
  incidents: readonly Incident[],
): Promise<TimeInterval[]> {
  const getExcessMs = ({ clients, outage }: Incident): number =>
    (clients?.longestWaitMs ?? 0) - (outage?.ms ?? 0);
  const outages = incidents.filter(({ outage, clients }) => outage !== null && clients !== null);
  const [worst] = outages.sort((a, b) => getExcessMs(b) - getExcessMs(a));
  const around = worst?.toNs
    ? (await ask('clientImpact', { fromNs: worst.atNs, toNs: worst.toNs + 1 })).unanswered
    : null;
  // After the last step, the lab waits for stuck requests and sends no others, so a last wait says little.
  const isLast = longest?.operation === null && worst !== undefined;
  return [around, isLast ? null : longest].filter((wait) => wait !== null);
}

/** Returns the first of the waits that was much longer than the outages during it, which lasted for `outageNs`. */
export function findLongWait(
  waits: readonly TimeInterval[],
  run: RunRows,
): { readonly fromNs: number; readonly ns: number; readonly outageNs: number } | undefined {
  const { protocol, coverage } = run.info;
  if (!showsStalls(coverage)) return undefined;
  const startupEndNs =
    run.elections[0]?.electedNs ?? (getVocabulary(protocol, coverage).isLed ? Infinity : 0);
  return waits
    .filter(({ fromNs }) => fromNs >= startupEndNs)
    .map((wait) => ({
      fromNs: wait.fromNs,
      ns: wait.toNs - wait.fromNs,
      outageNs: sumOutagesDuring(wait, run),
    }))
    .find(({ ns, outageNs }) => ns - outageNs >= Math.max(WINDOW_NS.clientRetry, outageNs / 4));
}

/** Returns the total length of the outages that overlap a wait. */
function sumOutagesDuring({ fromNs, toNs }: TimeInterval, { info, periods, stalls }: RunRows): number {
  const outages = [...periods, ...stalls].filter(
    (one) => one.fromNs < toNs && (one.toNs ?? Infinity) > fromNs,
  );
  return sumDurationsNs(outages, getMeasuredEndNs(info));
}

/** True if the wait only repeats the length of the outages during it. Server logs give no exact length to repeat. */
export function repeatsOutage(wait: ClientImpact['unanswered'], run: RunRows): boolean {
  if (wait === null || !showsStalls(run.info.coverage)) return false;
  const outageNs = sumOutagesDuring(wait, run);
  return outageNs > 0 && isWaitLikeOutage((wait.toNs - wait.fromNs) / 1e6, outageNs / 1e6);
}

/** Returns null for a wait that is only the usual latency during a slowdown. It would read as one short pause. */
export function omitSlowWrite(
  wait: ClientImpact['unanswered'],
  slowdowns: readonly Slowdown[],
): ClientImpact['unanswered'] {
  const isUsual = ({ fromNs, toNs, duringMs, tail }: Slowdown): boolean =>
    wait !== null &&
    wait.fromNs < toNs &&
    fromNs < wait.toNs &&
    wait.toNs - wait.fromNs <= 2e6 * (tail?.ms ?? duringMs ?? 0);
  return slowdowns.some(isUsual) ? null : wait;
}

export function getWaitNs({ unanswered }: ClientImpact): number {
  return unanswered === null ? 0 : unanswered.toNs - unanswered.fromNs;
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
  const waitNs = getWaitNs(impact);
  const waited = isLengthShown
    ? 'Clients waited during the outage. '
    : `Clients waited ${formatDuration(waitNs)} with no operation acknowledged. ${whyLong}`;
  const wait = hasClientTimes(coverage) && waitNs >= WINDOW_NS.clientDowntime ? waited : '';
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
