/** Prints the sentences below the headline: how many incidents a run had, when, and how it ended. */
import {
  describeUncheckedOperations,
  formatDuration,
  hasServerClocks,
  isLoggingSystemUnknown,
  isClientHistory,
  selectClaims,
  toUtcTimestamp,
} from '../../api/index.ts';
import type { Incident, Recovered, TraceInfo } from '../../api/index.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { sortLargestFirst } from '../slowdowns/describe-slowdowns.ts';
import { capitalize, formatList, pluralize } from '../wording/format.ts';
import { findLongWait } from './client-effect.ts';
import { endsWithRelapse, endsWithStall, isAboutLeader, isOutage } from './describe-claims.ts';
import { listFailedOutages, listSeparatedMembers, selectOpenFailures } from './failed-members.ts';
import { hedge } from './fault-sentences.ts';
import {
  describeOmittedCause,
  findMainSlowdown,
  isPlanned,
  selectMainIncidents,
  type RunResult,
} from './headline.ts';
import { formatKnownTime, sumLeaderlessTime } from './leaderless-time.ts';
import { formatClusterSize } from './log-coverage.ts';
import { describeLaterErrors } from './unexplained-warnings.ts';
import { spellCount } from '../../text/words.ts';

const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
const OTHER_KINDS: Readonly<Partial<Record<Incident['kind'], string>>> = {
  'leader-lost': 'the loss of a leader',
  'no-leader': 'a time without a leader',
  'writes-stalled': 'stalled writes',
  'space-alarm': 'a space alarm',
  'crash-loop': 'a crash loop',
  'cannot-catch-up': 'a member that probably could not catch up',
  'slow-syncs': 'slow syncs',
};

function stopsWrites(incident: Incident): boolean {
  return isOutage(incident) || incident.kind === 'space-alarm';
}

/** Returns the last incident that stopped writes, if the trace does not show that they could resume. */
function findUnresolved({
  incidents,
  claims,
}: Pick<RunResult, 'incidents' | 'claims'>): Incident | undefined {
  const last = incidents.findLast(isOutage);
  // A leader ends a time without one, but not a stall or a series of lost leaders.
  const isLed = selectClaims(claims, 'last-leader').length > 0;
  const outage = isLed && !(last && (endsWithStall(last) || endsWithRelapse(last))) ? undefined : last;
  return incidents.findLast(
    (one) => (one === outage || one.kind === 'space-alarm') && one.recovered !== 'yes',
  );
}

/** Members that still reject each other when the logs end are not one cluster, even if some have a leader. */
function endsWithMismatch({ incidents, info }: Pick<RunResult, 'incidents' | 'info'>): boolean {
  return incidents
    .flatMap(({ claims }) => selectClaims(claims, 'warnings'))
    .some(
      ({ about, peer, toNs }) =>
        about === 'cluster-mismatch' &&
        peer !== undefined &&
        info.durationNs - (toNs ?? Infinity) <= WINDOW_NS.lastWarnings,
    );
}

/** Judges the incidents that stopped writes, or all of them if none did. */
export function judgeRunRecovery(result: RunResult): Recovered | null {
  if (result.info.isMissingEvents) return 'unknown';
  const failures = selectOpenFailures(result.incidents);
  if (failures.some(({ recovered }) => recovered === 'no')) return 'no';
  if (endsWithMismatch(result)) return findUnresolved(result)?.recovered ?? 'unknown';
  if (result.incidents.some(stopsWrites)) return (findUnresolved(result) ?? failures[0])?.recovered ?? 'yes';
  const answers = result.incidents.map(({ recovered }) => recovered);
  return (['no', 'unknown', 'yes'] as const).find((answer) => answers.includes(answer)) ?? null;
}

/** @param coverage The sentences about missing logs and lines. */
export function describeOutcome(result: RunResult, coverage: readonly string[]): string[] {
  const { info, incidents, verdict, violated } = result;
  if (info.isMissingEvents)
    return [`The trace shows ${pluralize(result.incidentCount, 'incident')}, but not how the run ended.`];
  if (isLoggingSystemUnknown(info))
    return [
      incidents.length > 0
        ? 'No line shows a supported server, so the lab cannot judge the health of a cluster.'
        : 'No line shows a supported server, so the lab only lists the errors and warnings, and cannot judge health.',
    ];
  const main = selectMainIncidents(incidents, info);
  const others = incidents.filter((one) => !main.includes(one) && !isPlanned(one, info));
  const also = [
    ...new Set(
      [
        ...others,
        ...result.unlisted.filter((rows) => !isOutage(rows) && rows.kind !== main[0]?.kind),
      ].flatMap(({ kind }) => OTHER_KINDS[kind] ?? []),
    ),
  ];
  const loop = selectClaims(
    main.filter(isAboutLeader).flatMap(({ claims }) => claims),
    'crash-loop',
  ).at(-1);
  const time = sumLeaderlessTime(
    main.flatMap(({ claims }) => claims),
    info,
  );
  const isUntimed =
    main.length > 0 &&
    main.every(({ kind, toNs }) => kind === 'leader-lost' && toNs !== null) &&
    formatKnownTime(time) === undefined;
  const isFromLogs = hasServerClocks(info.coverage);
  const unchecked = verdict && describeUncheckedOperations(verdict);
  return [
    ...describeEvents(result, also),
    ...describeLaterErrors(result.warnings, main.length > 0 ? incidents : []),
    loop !== undefined && `${loop.node} ${hedge('was in a crash loop', loop)}.`,
    isUntimed && describeUnknownLength(result),
    isFromLogs && incidents.length === 0 && 'Trouble that leaves no line in these logs cannot be ruled out.',
    ...coverage,
    !isFromLogs &&
      verdict?.ok === true &&
      violated.length === 0 &&
      `The checks found no violation${unchecked ? `, but ${unchecked}` : ''}.`,
  ].filter((sentence) => sentence !== false);
}

/** @param also The kinds of incident that the headline is not about. */
function describeEvents(result: RunResult, also: readonly string[]): (string | false)[] {
  const slowdown = findMainSlowdown(result);
  const [lesser] = slowdown ? [] : sortLargestFirst(result.slowdowns);
  return [
    describeOmittedCause(result),
    slowdown?.text ?? describeCount(result),
    also.length > 0 && `${slowdown ? 'The run also had' : 'They include'} ${formatList(also)}.`,
    lesser !== undefined && `${lesser.title}.`,
    describeLongWait(result),
    (slowdown === undefined || result.incidents.some(isOutage)) && describeEnd(result),
  ];
}

function describeUnknownLength({ info, memberGap: gap }: RunResult): string {
  const known =
    gap &&
    `, but the log of ${gap.node} shows no leader for ${formatDuration(gap.toNs - gap.fromNs)} from ${formatRunTime(info, gap.fromNs)}`;
  return `The ${hasServerClocks(info.coverage) ? 'logs do' : 'run does'} not show how long the outage lasted${known ?? ''}.`;
}

/** Gives both times if clients waited for much longer than the cluster was unable to commit. */
function describeLongWait(result: RunResult): string | false {
  const wait = findLongWait(result.waits, result);
  if (wait === undefined) return false;
  const waited = `Clients waited ${formatDuration(wait.ns)}`;
  return wait.outageNs === 0
    ? `${waited} from ${formatRunTime(result.info, wait.fromNs)}, which does not count as an outage.`
    : `${waited}, although that outage lasted only ${formatDuration(wait.outageNs)}.`;
}

function describeCount({ info, logs, incidents, incidentCount }: RunResult): string {
  const count = spellCount(incidentCount, 'incident');
  const timed = incidents.filter(({ isTimed }) => isTimed);
  const [first, last] = [timed[0], timed.at(-1)];
  if (hasServerClocks(info.coverage) && incidentCount === 0) {
    if (info.coverage.times === 'none')
      return 'The logs have no timestamps, so the lab cannot tell how long any trouble lasted.';
    const size = formatClusterSize(info, logs);
    return `The logs were written ${formatSpan(0, info.durationNs, info)}${size === undefined ? '' : `, by a cluster of ${size}`}.`;
  }
  if (incidentCount === 0 && isClientHistory(info.coverage))
    return `It has ${pluralize(info.operations, 'operation')} and records no fault.`;
  if (incidentCount === 0)
    return info.coverage.faults === 'full' ? 'No fault was injected.' : 'Faults are not recorded.';
  if (hasServerClocks(info.coverage) && info.coverage.times === 'none')
    return `${capitalize(count)}, in a log without timestamps.`;
  const isWhole = first && last && incidentCount === incidents.length;
  return `${capitalize(count)}${isWhole ? ` ${formatSpan(first.atNs, last.atNs, info)}` : ''}.`;
}

/** Returns `on 26 December between 05:46 and 05:47 UTC`, or the times in the run. */
function formatSpan(fromNs: number, toNs: number, info: TraceInfo): string {
  const [from, to] = [fromNs, toNs].map(
    (ns) => hasServerClocks(info.coverage) && toUtcTimestamp(info.startedAt, ns),
  );
  if (!from || !to)
    return formatRunTime(info, fromNs) === formatRunTime(info, toNs)
      ? `at ${formatRunTime(info, fromNs)}`
      : `between ${formatRunTime(info, fromNs)} and ${formatRunTime(info, toNs)}`;
  const [day, clock] = [(iso: string) => DAY.format(new Date(iso)), (iso: string) => iso.slice(11, 16)];
  if (from.slice(0, 10) !== to.slice(0, 10))
    return `between ${day(from)} ${clock(from)} and ${day(to)} ${clock(to)} UTC`;
  return `on ${day(from)} ${clock(from) === clock(to) ? `at ${clock(from)}` : `between ${clock(from)} and ${clock(to)}`} UTC`;
}

/** Says whether the cluster recovered, and who led last. */
function describeEnd({ info, incidents, claims, faults }: RunResult): string | false {
  const isFromLogs = hasServerClocks(info.coverage);
  const isLive = info.status === 'recording';
  const node = selectClaims(claims, 'last-leader')[0]?.node;
  const led =
    node !== undefined &&
    `${node} ${isFromLogs ? 'is the last leader in the logs' : isLive ? 'is the leader now' : 'was the leader at the end'}`;
  const unplanned = incidents.filter((one) => !isPlanned(one, info));
  const open = findUnresolved({ incidents, claims });
  const failures = selectOpenFailures(incidents);
  const down = [
    ...new Set(
      failures
        .filter(({ recovered }) => recovered === 'no')
        .flatMap((failure) => [
          ...listFailedOutages(failure).map((outage) => outage.node),
          ...listSeparatedMembers(failure, { faults }),
        ]),
    ),
  ];
  if (down.length > 0)
    return `${formatList(down)} had not recovered by the end of the logs.${led ? ` ${led}.` : ''}`;
  if (open === undefined) {
    if (endsWithMismatch({ incidents, info }))
      return `Cluster ID mismatches continue to the end of the logs.${led ? ` ${led}.` : ''}`;
    if (failures.length === 0 && unplanned.some(stopsWrites))
      return `The cluster recovered${led ? `, and ${led}` : ''}.`;
    const isUnsure = isFromLogs && unplanned.some(({ recovered }) => recovered !== 'yes');
    const sentences = [isUnsure && 'The logs do not show whether the trouble ended.', led && `${led}.`];
    return sentences.filter(Boolean).join(' ') || false;
  }
  if (open.recovered === 'no')
    return `The cluster had not recovered by the end of the ${isFromLogs ? 'logs' : 'run'}.`;
  if (isLive) return 'The cluster has not recovered yet.';
  return describeUnknownEnd(open, info);
}

function describeUnknownEnd(open: Incident, info: TraceInfo): string {
  const isFromLogs = hasServerClocks(info.coverage);
  const ends = isFromLogs ? 'the logs end' : 'the run ends';
  if (endsWithStall(open))
    return 'Writes stalled until the end of the trace, so it is unknown whether the cluster recovered.';
  if (endsWithRelapse(open))
    return 'Leaders were lost repeatedly until the end of the trace, so it is unknown whether the cluster recovered.';
  if (isPlanned(open, info)) return `${capitalize(ends)} with the shutdown.`;
  const laterNs = info.durationNs - open.atNs;
  const isTimed = laterNs >= 1e9 && info.coverage.times !== 'none';
  const what = open.kind === 'space-alarm' ? 'No end of the alarm' : 'No leader';
  const until = isTimed ? `in the ${formatDuration(laterNs, 'down')} until` : 'before';
  return `${what} is seen ${until} ${ends}, so it is unknown whether the cluster recovered.`;
}
