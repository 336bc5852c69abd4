/** Prints the sentences below the headline of server logs: how they end, when their incidents were, and what they lack. */
import { selectClaims } from '../../../formats/model/diagnosis.ts';
import { isLoggingSystemUnknown } from '../../../formats/model/import-summary.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import { formatDuration } from '../../../text/time-format.ts';
import { toUtcTimestamp } from '../../../text/utc-time.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import {
  formatSlowdownComparison,
  listSlowdownCaveats,
  sortLargestFirst,
} from '../../slowdowns/describe-slowdowns.ts';
import { capitalize, formatList } from '../../wording/format.ts';
import { endsWithRelapse, isAboutLeader, isOutage } from '../describe-claims.ts';
import { listFailedOutages, listSeparatedMembers, selectOpenFailures } from '../failed-members.ts';
import { hedge } from '../fault-sentences.ts';
import { describeOmittedCause, findMainSlowdown, isPlanned, selectMainIncidents } from './headline.ts';
import type { RunResult } from './run-result.ts';
import { formatKnownTime, sumLeaderlessTime } from '../leaderless-time.ts';
import { formatClusterSize } from '../log-coverage.ts';
import { endsWithMismatch, findUnresolved, stopsWrites } from './recovery.ts';
import { describeLaterErrors } from '../unexplained-warnings.ts';
import { spellCount } from '../../../text/words.ts';

const DAY = { day: 'numeric', month: 'long', timeZone: 'UTC' } as const;
const OTHER_KINDS: Readonly<Partial<Record<Incident['kind'], string>>> = {
  'leader-lost': 'the loss of a leader',
  'no-leader': 'a time without a working leader',
  'writes-stalled': 'stalled writes',
  'space-alarm': 'a space alarm',
  'crash-loop': 'a crash loop',
  'cannot-catch-up': 'a node that probably could not catch up',
  'slow-syncs': 'slow syncs',
};

/** @param coverage The sentences about missing logs and lines. */
export function describeLoggedOutcome(result: RunResult, coverage: readonly string[]): string[] {
  const { info, incidents } = result;
  if (isLoggingSystemUnknown(info))
    return [
      incidents.length > 0
        ? 'No line shows a supported system, so the lab cannot judge the health of a cluster.'
        : 'No line shows a supported system, so the lab only lists the errors and warnings, and cannot judge health.',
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
  return [
    ...describeEvents(result, also),
    ...describeLaterErrors(result.warnings, main.length > 0 ? incidents : []),
    loop !== undefined && `${loop.node} ${hedge('was in a crash loop', loop)}.`,
    isUntimed && describeUnknownLength(result),
    incidents.length === 0 && 'Trouble that leaves no line in these logs cannot be ruled out.',
    ...coverage,
  ].filter((sentence) => sentence !== false);
}

/** @param also The kinds of incident that the headline is not about. */
function describeEvents(result: RunResult, also: readonly string[]): (string | false)[] {
  const slowdown = findMainSlowdown(result);
  const [lesser] = slowdown ? [] : sortLargestFirst(result.slowdowns);
  const cause = describeOmittedCause(result);
  const events = [
    cause && `${capitalize(cause)}.`,
    ...(slowdown
      ? [`${formatSlowdownComparison(slowdown, result)}.`, ...listSlowdownCaveats(slowdown)]
      : [describeCount(result)]),
    also.length > 0 && `${slowdown ? 'The run also had' : 'They include'} ${formatList(also)}.`,
    lesser !== undefined && `${lesser.title}.`,
  ];
  const [end = false, ...leader] =
    slowdown === undefined || result.incidents.some(isOutage) ? describeEnd(result) : [];
  const isEndFirst = slowdown === undefined && result.incidents.some((one) => !isPlanned(one, result.info));
  return isEndFirst ? [end, ...events, ...leader] : [...events, end, ...leader];
}

function describeUnknownLength({ info, memberGap: gap }: RunResult): string {
  const known =
    gap &&
    `, but the log of ${gap.node} shows no leader for ${formatDuration(gap.toNs - gap.fromNs)} from ${formatRunTime(info, gap.fromNs)}`;
  return `The logs do not show how long the outage lasted${known ?? ''}.`;
}

function describeCount({ info, logs, incidents, incidentCount }: RunResult): string {
  const count = spellCount(incidentCount, 'incident');
  const timed = incidents.filter(({ isTimed }) => isTimed);
  const [first, last] = [timed[0], timed.at(-1)];
  if (incidentCount === 0) {
    if (info.coverage.times === 'none')
      return 'The logs have no timestamps, so the lab cannot tell how long any trouble lasted.';
    const size = formatClusterSize(info, logs);
    return `The logs were written ${formatSpan(0, info.durationNs, info)}${size === undefined ? '' : `, by a cluster of ${size}`}.`;
  }
  if (info.coverage.times === 'none') return `${capitalize(count)}, in a log without timestamps.`;
  const isWhole = first && last && incidentCount === incidents.length;
  return `${capitalize(count)}${isWhole ? ` ${formatSpan(first.atNs, last.atNs, info)}` : ''}.`;
}

/** Returns `on 26 December between 05:46 and 05:47 UTC`, or the times in the run. */
function formatSpan(fromNs: number, toNs: number, info: TraceInfo): string {
  const [from, to] = [fromNs, toNs].map((ns) => toUtcTimestamp(info.startedAt, ns));
  if (!from || !to)
    return formatRunTime(info, fromNs) === formatRunTime(info, toNs)
      ? `at ${formatRunTime(info, fromNs)}`
      : `between ${formatRunTime(info, fromNs)} and ${formatRunTime(info, toNs)}`;
  const [day, clock] = [
    (iso: string) => new Date(iso).toLocaleDateString('en-GB', DAY),
    (iso: string) => iso.slice(11, 16),
  ];
  if (from.slice(0, 10) !== to.slice(0, 10))
    return `between ${day(from)} ${clock(from)} and ${day(to)} ${clock(to)} UTC`;
  return `on ${day(from)} ${clock(from) === clock(to) ? `at ${clock(from)}` : `between ${clock(from)} and ${clock(to)}`} UTC`;
}

/** Says whether the cluster recovered, and who led last. */
function describeEnd({ info, incidents, claims, faults }: RunResult): string[] {
  const node = selectClaims(claims, 'last-leader')[0]?.node;
  const led = node === undefined ? [] : [`${node} is the last leader in the logs.`];
  const unplanned = incidents.filter((one) => !isPlanned(one, info));
  const open = findUnresolved({ incidents, claims });
  const failures = selectOpenFailures(incidents);
  const down = failures
    .filter(({ recovered }) => recovered === 'no')
    .flatMap((failure) => [
      ...listFailedOutages(failure).map((outage) => outage.node),
      ...listSeparatedMembers(failure, { faults }),
    ]);
  if (down.length > 0)
    return [`${formatList([...new Set(down)])} had not recovered by the end of the logs.`, ...led];
  if (open?.recovered === 'no') return ['The cluster had not recovered by the end of the logs.'];
  if (open) return [describeUnknownEnd(open, info)];
  if (endsWithMismatch({ incidents, info }))
    return ['Cluster ID mismatches continue to the end of the logs.', ...led];
  if (failures.length === 0 && unplanned.some(stopsWrites))
    return [led[0] ? `The cluster recovered, and ${led[0]}` : 'The cluster recovered.'];
  const isUnsure = unplanned.some(({ recovered }) => recovered !== 'yes');
  return isUnsure ? ['The logs do not show whether the trouble ended.', ...led] : led;
}

function describeUnknownEnd(open: Incident, info: TraceInfo): string {
  if (endsWithRelapse(open))
    return 'Leaders were lost repeatedly until the end of the trace, so it is unknown whether the cluster recovered.';
  if (isPlanned(open, info)) return 'The logs end with the shutdown.';
  const laterNs = info.durationNs - open.atNs;
  const isTimed = laterNs >= 1e9 && info.coverage.times !== 'none';
  const what = open.kind === 'space-alarm' ? 'No end of the alarm' : 'No leader';
  const until = isTimed ? `in the ${formatDuration(laterNs, 'down')} until` : 'before';
  return `${what} is seen ${until} the logs end, so it is unknown whether the cluster recovered.`;
}
