/** Prints the result of a run in one line, from its claims, its causes and its verdict. */
import { LINEARIZABILITY_CHECK_ID } from '../../../checks/model/rule-book.ts';
import { selectClaims, type IncidentClaim } from '../../../formats/model/diagnosis.ts';
import { isLoggingSystemUnknown } from '../../../formats/model/import-summary.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../../formats/model/slowdowns.ts';
import { formatDuration } from '../../../text/time-format.ts';
import { hasServerClocks, isClientHistory } from '../../../trace/model/coverage/coverage.ts';
import { formatSystem, getNamedSystem, isUserProgram } from '../../../trace/model/coverage/run-system.ts';
import { isOverload } from '../../../trace/model/load/backlog.ts';
import { findLongestOutage, type Outage } from '../../../trace/model/outages/join-outages.ts';
import { sumDurationsNs } from '../../../trace/model/outages/outage-tracker.ts';
import {
  getProtocolName,
  getVocabulary,
  isLeaderlessProtocol,
} from '../../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import { MEMBER_FAILURES } from '../../causes/member-failures.ts';
import { isRejection } from '../../causes/rejection-causes.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import { isSevere, sortLargestFirst } from '../../slowdowns/describe-slowdowns.ts';
import { formatLongestWait } from '../../wording/client-wait.ts';
import { describeInjection } from '../../wording/fault-phrases.ts';
import { capitalize, formatList, pluralize } from '../../wording/format.ts';
import { describeLikelyMainCause, formatBecause, formatLostMajority } from '../cause-sentences.ts';
import { isOutage } from '../describe-claims.ts';
import { formatFailure, isFailureCause, selectOpenFailures } from '../failed-members.ts';
import type { IncidentRows } from '../find-incidents.ts';
import { formatGivenLogsResult } from './given-logs.ts';
import type { RunResult } from './run-result.ts';
import { getIncidentTitle, putExplainedFirst } from '../incident-title.ts';
import {
  formatClaimedTime,
  formatKnownTime,
  formatTotalTime,
  formatUnseenTime,
  listClaimedOutages,
  sumOutageRowsNs,
  sumOutageTime,
} from '../leaderless-time.ts';
import { listProducts } from '../log-coverage.ts';
import { describeLongestOutage } from '../row-sentence.ts';
import { formatLevelCounts, formatMemberErrors, formatReservation } from '../unexplained-warnings.ts';
import { formatViolations } from './violation-sentences.ts';
import { selectClusterStop } from '../../causes/cluster-stop.ts';

export function formatHeadline(result: RunResult): string {
  const isUnjudged = result.info.isMissingEvents === true && !result.incidents.some(isOutage);
  return (
    formatFailedChecks(result) ??
    (isUnjudged ? 'Events are missing from this trace, so its result is unknown' : formatIncidents(result))
  );
}

function formatFailedChecks(result: RunResult): string | undefined {
  const { info, programErrors, violated } = result;
  const errors =
    programErrors > 0 ? `${formatSubject(info)} made ${pluralize(programErrors, 'error')}` : undefined;
  return (
    (violated.every((rule) => rule === 'well-behaved') && errors) || (formatViolations(result) ?? errors)
  );
}

/** Returns the largest slowdown, unless the run has something graver to report. */
export function findMainSlowdown(result: RunResult): DescribedSlowdown | undefined {
  return areIncidentsMild(result.incidents, result.info) && formatFailedChecks(result) === undefined
    ? sortLargestFirst(result.slowdowns)[0]
    : undefined;
}

/** True if a load that was not sustained is the main result. Only a violation, an outage or a severe slowdown is graver. */
export function isOverloadMain(result: RunResult): boolean {
  const { backlog, incidents, info, slowdowns } = result;
  if (slowdowns.some(isSevere)) return false;
  return isOverload(backlog) && areIncidentsMild(incidents, info) && formatFailedChecks(result) === undefined;
}

/** True if no incident is graver than a slowdown. */
export function areIncidentsMild(incidents: readonly Incident[], info: TraceInfo): boolean {
  const [main] = selectMainIncidents(incidents, info);
  const isMild = main === undefined || main.kind === 'fault' || main.kind === 'slow-syncs';
  return isMild && selectOpenFailures(incidents).length === 0;
}

/** True for a run that shows no leaders and no stall. Faults are its purpose, and the verdict is its result. */
export function isVerdictMain({ info, stalls }: RunResult): boolean {
  return info.coverage.clients !== 'none' && !hasKnownLeaders(info) && stalls.length === 0;
}

/** Returns the wait at one proposer that a fault had cut off, unless the run has something graver to report. */
export function findMainWait(result: RunResult): RunResult['longWait'] {
  const { longWait, incidents, info, slowdowns } = result;
  const isMain =
    isLeaderlessProtocol(info.protocol) &&
    slowdowns.length === 0 &&
    areIncidentsMild(incidents, info) &&
    formatFailedChecks(result) === undefined;
  return isMain && longWait?.cutOff ? longWait : undefined;
}

/** True if the first election never ended, or had failed rounds during faults, and the run has nothing graver to report. */
export function isFirstLeaderMain(result: RunResult): boolean {
  const { firstLeader, incidents, info, slowdowns } = result;
  const isNotable = firstLeader !== undefined && (firstLeader.isAfterFault || firstLeader.ms === null);
  if (!isNotable || info.givenLogs || info.isMissingEvents || slowdowns.length > 0) return false;
  return areIncidentsMild(incidents, info) && formatFailedChecks(result) === undefined;
}

function formatIncidents(result: RunResult): string {
  const { info, incidents, unlisted } = result;
  const slowdown = findMainSlowdown(result);
  if (slowdown) return slowdown.title;
  const wait = findMainWait(result);
  if (wait?.cutOff)
    return `Clients of ${wait.cutOff.node} waited ${formatLongestWait(wait)}, because ${describeInjection(wait.cutOff.fault)}`;
  if (isVerdictMain(result)) return formatVerdict(result);
  if (isFirstLeaderMain(result)) return `${formatSubject(info)} ${result.firstLeader?.predicate}`;
  const main = selectMainIncidents(incidents, info);
  const [first] = main;
  if (first === undefined)
    return incidents.length > 0
      ? formatPlanned(result) + formatReservation(result.warnings)
      : formatCalm(result);
  const series = findOutageSeries(result);
  if (series) return putClientsFirst(formatLongestOutage(series, result), result);
  if (isOutage(first)) {
    // Only the listed incidents were diagnosed.
    const because = formatBecause(addPlannedOutages(main, result), result);
    const scope =
      because && unlisted.some(isOutage) ? ` (judging by ${pluralize(main.length, 'outage')})` : '';
    return `${putClientsFirst(formatOutage(main, result), result)}${because}${scope}`;
  }
  if (first.kind === 'space-alarm') return formatSpaceAlarms(main, result);
  if (first.kind === 'fault' && info.givenLogs) return formatGivenLogsResult(result);
  if (first.kind === 'fault' && info.coverage.roles === 'full' && info.elections > 0)
    return `${formatSubject(info)} never lost its leader, despite ${count(info.faults, 'fault')}`;
  return isRejection(first) ? formatRejection(first, result) : formatTrouble(first, result);
}

/** Several outages whose lengths are known exactly. */
interface OutageSeries {
  readonly longest: Outage;
  /** The incident whose causes explain the longest outage. */
  readonly incident: Incident;
  readonly count: number;
  /** The time in all outages, including planned transfers and a long wait for the first leader. */
  readonly total: string;
  /** True if `count` leaves out planned transfers. */
  readonly omitsTransfers: boolean;
}

/** Returns the outages of a recorded run, if it has several and the headline is about them. */
export function findOutageSeries(result: RunResult): OutageSeries | undefined {
  const { info, incidents, unlisted } = result;
  const main = selectMainIncidents(incidents, info);
  const counted = main.some(isOutage) ? addPlannedOutages(main, result) : [];
  if (!counted.every((one) => isMeasured(one, info)) || formatFailedChecks(result)) return undefined;
  const listOutages = (some: readonly Incident[]): Outage[] =>
    some.flatMap(({ claims }) => listClaimedOutages(claims, info));
  const listed = incidents.filter(isOutage);
  const rest = listClaimedOutages(listUndescribedClaims(unlisted.filter(isOutage)), info);
  const longest = findLongestOutage(listOutages(counted));
  const incident = counted.find((one) => listOutages([one]).some(({ fromNs }) => fromNs === longest?.fromNs));
  const number = listOutages(counted).length + rest.length;
  if (longest === undefined || incident === undefined || number < 2) return undefined;
  return {
    longest,
    incident: result.longestOutage?.number === incident.number ? result.longestOutage : incident,
    count: number,
    total: formatTotalTime([...listOutages(listed), ...rest], info),
    omitsTransfers: counted.length < listed.length,
  };
}

/** True if the trace has the exact times of the incident's outages. */
function isMeasured({ claims }: Incident, info: TraceInfo): boolean {
  return !hasServerClocks(info.coverage) && sumOutageTime(claims, info).certainty === 'exact';
}

function formatLongestOutage({ longest, incident, count: n }: OutageSeries, result: RunResult): string {
  // The row names the nodes that were down.
  const because = incident.lostMajority
    ? `, because ${formatLostMajority(incident.lostMajority, result.info)}`
    : formatBecause([incident], result);
  return `${describeLongestOutage(longest, n, result.info)}${because}`;
}

/** Returns the clause with the cause that a headline about outages leaves out, if it does. */
export function describeOmittedCause(result: RunResult): string | false {
  if (findOutageSeries(result)) return false;
  const main = selectMainIncidents(result.incidents, result.info);
  const isAboutOutages = main.some(isOutage) && formatFailedChecks(result) === undefined;
  return (
    isAboutOutages &&
    !result.unlisted.some(isOutage) &&
    describeLikelyMainCause(addPlannedOutages(main, result), result)
  );
}

/** Planned transfers count as outages only if they took most of the time, or one of them was the longest. */
export function addPlannedOutages(
  main: readonly Incident[],
  { incidents, info }: Pick<RunResult, 'incidents' | 'info'>,
): readonly Incident[] {
  const all = incidents.filter(isOutage);
  const sumMs = (some: readonly Incident[]): number =>
    some.reduce((ms, { outage }) => ms + (outage?.ms ?? 0), 0);
  const getLongestNs = (some: readonly Incident[]): number =>
    findLongestOutage(some.flatMap(({ claims }) => listClaimedOutages(claims, info)))?.durationNs ?? 0;
  const doTransfersMatter = sumMs(all) > 2 * sumMs(main) || getLongestNs(all) > getLongestNs(main);
  return doTransfersMatter && main.every((one) => isMeasured(one, info)) ? all : main;
}

/** Returns the clients' wait if it was longer than all outages together, which would understate the harm. */
export function findLeadingWait({ longWait: wait, ...run }: RunResult): RunResult['longWait'] {
  return wait && wait.outageNs > 0 && wait.waitedNs > sumOutageRowsNs(run, run.info) ? wait : undefined;
}

function putClientsFirst(outage: string, result: RunResult): string {
  const wait = findLeadingWait(result);
  if (wait === undefined) return outage;
  return `Clients waited ${formatLongestWait(wait)}, and ${outage.replace(/^(?:The|Range) /, (word) => word.toLowerCase())}`;
}

function formatSpaceAlarms(listed: readonly Incident[], { info, unlisted }: RunResult): string {
  const claims = [...listed.flatMap((incident) => incident.claims), ...listUndescribedClaims(unlisted)];
  const ns = sumDurationsNs(selectClaims(claims, 'space-alarm'), Infinity);
  return `${formatSubject(info)} refused writes${ns === Infinity || info.coverage.times === 'none' ? '' : ` for ${formatDuration(ns)}`}, because its database was full`;
}

function formatRejection(incident: Incident, result: RunResult): string {
  const product = findName(result.info);
  const what =
    incident.causes[0]?.warning === 'gossip-key' ? 'gossip was rejected' : 'connections were rejected';
  return `${product === undefined ? capitalize(what) : `${product} ${what}`}${formatBecause([incident], result)}`;
}

function formatTrouble(incident: Incident, result: RunResult): string {
  const product = findName(result.info);
  const [cause] = incident.causes;
  if (cause?.kind === 'diverged-data')
    return cause.warning === 'empty-restart'
      ? `A majority of the ${product ?? 'cluster'} nodes restarted with empty data folders${cause.node === null ? '' : `, and ${cause.node} may hold the only copy of the data`}`
      : `${cause.node ?? 'A node'} ${MEMBER_FAILURES.get(cause.warning ?? 'diverged-data')?.predicate}, and may hold the only copy of the data`;
  if (cause?.warning === 'corruption-alarm')
    return `${formatSubject(result.info)} refused writes${formatBecause([incident], result)}`;
  const failure = cause && incident.faults.length === 0 && formatFailure(cause, { isHedged: true });
  if (failure)
    return product === undefined ? failure : `${product}${cause.node === null ? ':' : ' node'} ${failure}`;
  const { heading, member } = getIncidentTitle(putExplainedFirst(incident));
  const title =
    product === undefined ? heading : `${product}${member === undefined ? ':' : ' node'} ${heading}`;
  return `${title}${isCauseInTitle(incident) ? '' : formatBecause([incident], result, member)}`;
}

function isCauseInTitle({ kind, causes: [cause], faults, claims }: Incident): boolean {
  return (
    kind === 'slow-syncs' ||
    cause?.kind === 'unknown' ||
    cause?.kind === 'sealed' ||
    (cause?.warning === 'failed-start' && kind === 'fault') ||
    selectClaims(claims, 'node-down')[0]?.how === 'removal' ||
    (cause?.kind === 'restart' && faults.length > 0) ||
    (kind === 'fault' && Boolean(cause?.injected.length)) ||
    (cause?.kind === 'misconfiguration' && claims[0]?.type === 'warnings')
  );
}

/** Returns the claims of unlisted incidents that totals need. They have no evidence, and are not shown. */
function listUndescribedClaims(unlisted: readonly IncidentRows[]): IncidentClaim[] {
  const bare = { node: null, certainty: 'logged', evidence: [] } as const;
  return unlisted.flatMap(({ periods, stalls, troubles }): IncidentClaim[] => [
    ...periods.map(({ fromNs, toNs }) => ({ type: 'leaderless' as const, fromNs, toNs, ...bare })),
    ...stalls.map(({ fromNs, toNs }) => ({ type: 'writes-stalled' as const, fromNs, toNs, ...bare })),
    ...troubles,
  ]);
}

function count(n: number, noun: string): string {
  return n === 1 ? `a ${noun}` : pluralize(n, noun);
}

function hasKnownLeaders({ protocol, coverage }: TraceInfo): boolean {
  return coverage.roles !== 'none' && getVocabulary(protocol, coverage).isLed;
}

/** Returns the product, such as `etcd`, or else what the run shows. */
function formatSubject(info: TraceInfo): string {
  if (isClientHistory(info.coverage)) return 'The history';
  return (
    findName(info) ??
    (hasServerClocks(info.coverage) ? 'The cluster' : `The ${getProtocolName(info.protocol)} cluster`)
  );
}

/** Returns the proper name of what the run shows, if it has one. */
function findName(info: TraceInfo): string | undefined {
  if (info.groups) return `Range ${info.groups.selected}`;
  const system = getNamedSystem(info);
  if (system) return isUserProgram(system) ? formatSystem(system) : system.name;
  return hasServerClocks(info.coverage) ? findProduct(info) : undefined;
}

function findProduct(info: TraceInfo): string | undefined {
  // The name of a Raft library is not that of the product.
  const [product, other] = listProducts(info).filter((name) => name !== 'unknown' && !/raft/i.test(name));
  return other === undefined ? product : undefined;
}

/** True for a graceful stop or a transfer that left the cluster working, as far as the trace shows. */
export function isPlanned({ kind, claims, faults, toNs, causes }: Incident, info: TraceInfo): boolean {
  // An injected fault that only happened to be new, such as the delays of a wide-area network, spoils no transfer.
  const isPlainTransfer =
    !hasServerClocks(info.coverage) && causes.every((cause) => cause.kind === 'transfer');
  if (!isPlainTransfer && faults.some(({ type }) => type !== 'stop')) return false;
  if (selectClaims(claims, 'node-down').some(({ how }) => how === 'removal' || how === 'seal')) return false;
  if (kind !== 'leader-lost') return kind === 'fault' && faults.length > 0;
  if (selectClusterStop(claims, info).length > 0) return faults.every((stop) => stop.toNs === null);
  const { ns, unseenNs } = sumOutageTime(claims, info);
  if (toNs === null)
    return faults.length > 0 && hasServerClocks(info.coverage) && ns + unseenNs < WINDOW_NS.shutdown;
  return selectClaims(claims, 'leader-lost')[0]?.how === 'transferred' && ns < WINDOW_NS.handover;
}

/** Returns the incidents that the headline is about: the gravest, and all that are like it. */
export function selectMainIncidents(incidents: readonly Incident[], info: TraceInfo): Incident[] {
  const unplanned = incidents.filter((incident) => !isPlanned(incident, info));
  const ofKind = (kind: Incident['kind']): Incident[] => unplanned.filter((one) => one.kind === kind);
  const sum = (some: readonly Incident[]): number =>
    some.reduce((all, { atNs, toNs }) => all + (toNs ?? info.durationNs) - atNs, 0);
  const [outages, alarms] = [unplanned.filter(isOutage), ofKind('space-alarm')];
  const isAlarmWorse = alarms.length > 0 && sum(alarms) >= sum(outages);
  const faults = ofKind('fault');
  // A member that is still broken matters more than an outage that is over, or that began on that member.
  const failures = selectOpenFailures(unplanned).reverse();
  const isOver = [...outages.slice(-1), ...alarms].every(
    ({ recovered, lostLeader }) =>
      recovered === 'yes' || (lostLeader !== null && lostLeader === failures[0]?.causes[0]?.node),
  );
  const groups = [
    faults.filter(({ causes }) => causes[0]?.kind === 'diverged-data'),
    isOver ? failures : [],
    isAlarmWorse ? alarms : outages,
    ...(['crash-loop', 'cannot-catch-up', 'slow-syncs'] as const).map(ofKind),
    faults.filter(({ causes }) => isFailureCause(causes[0])),
    faults.filter((incident) => incident.faults.length > 0),
    faults.filter((incident) => !isRejection(incident)),
    faults,
  ];
  return groups.find(({ length }) => length > 0) ?? [];
}

function formatOutage(
  outages: readonly Incident[],
  { info, incidents, unlisted, stalls }: RunResult,
): string {
  const subject = formatSubject(info);
  // The time of a single outage is that of its row, without the milliseconds of planned transfers.
  const isSum = addPlannedOutages(outages, { incidents, info }).length > 1;
  const summed = isSum || hasServerClocks(info.coverage) ? incidents : outages;
  const claims = [...summed.flatMap((incident) => incident.claims), ...listUndescribedClaims(unlisted)];
  const time = sumOutageTime(claims, info);
  const [unseen, known] = [formatUnseenTime(time), formatKnownTime(time)];
  const isOngoing = info.status === 'recording' && outages.at(-1)?.toNs === null;
  const separate = [...incidents, ...unlisted].filter(isOutage).length;
  const total = isSum
    ? `${known} in total, across ${pluralize(separate, 'outage')}`
    : formatClaimedTime(claims, info);
  if (stalls.length > 0)
    return `${subject} ${isOngoing ? 'has been unable to' : 'could not'} commit writes for ${total}`;
  const losses = [...outages, ...unlisted].filter(({ kind }) => kind === 'leader-lost').length;
  if (losses === 0 && time.ns === 0) return formatUnledMembers(claims, unseen, info);
  if (unseen === undefined && known !== undefined)
    return `${subject} ${isOngoing ? 'has had' : 'had'} no working leader for ${total}`;
  return `${subject} lost its leader${losses === 1 ? '' : losses === 2 ? ' twice' : ` ${losses} times`}`;
}

/** Names the members that had no leader. The others, whose logs may be missing, could have had one. */
function formatUnledMembers(
  claims: readonly IncidentClaim[],
  time: string | undefined,
  info: TraceInfo,
): string {
  const signs = selectClaims(claims, 'failed-elections', 'lost-contact', 'warnings').filter(
    (claim) => claim.type !== 'warnings' || claim.about === 'no-leader',
  );
  const nodes = [...new Set(signs.flatMap(({ node }) => node ?? []))];
  const product = findProduct(info);
  const named = [product && `${product} node`, nodes[0]].filter(Boolean).join(' ');
  const who = nodes.length === 1 ? named : [nodes.length, product, 'nodes'].filter(Boolean).join(' ');
  const hadLeader = signs.some(({ type }) => type === 'lost-contact');
  const what = hadLeader
    ? `lost contact with ${nodes.length === 1 ? 'its' : 'their'} leader`
    : 'found no leader';
  return `${who} ${what}${time === undefined || hadLeader ? '' : ` for ${time}`}`;
}

function formatPlanned({ info, incidents, unlisted, faults: all }: RunResult): string {
  const stops = all.filter(({ type }) => type === 'stop');
  const others = unlisted.filter(
    ({ faults }) => faults.length === 0 || faults.some(({ type }) => type !== 'stop'),
  );
  const restarts = stops.filter(({ toNs }) => toNs !== null).length;
  const transfers = incidents.filter(({ faults }) => faults.every(({ type }) => type !== 'stop')).length;

  const parts = [
    restarts > 0 && count(restarts, 'graceful restart'),
    stops.length > restarts && count(stops.length - restarts, 'graceful shutdown'),
    transfers > 0 && count(transfers, 'leadership transfer'),
    others.length > 0 && pluralize(others.length, 'other incident'),
  ].filter((part) => part !== false);
  const isShown =
    hasServerClocks(info.coverage) &&
    hasKnownLeaders(info) &&
    !unlisted.some(isOutage) &&
    incidents.every(({ kind, toNs }) => kind === 'fault' || toNs !== null);
  return `${formatSubject(info)} had ${formatList(parts)}${isShown ? ', and its logs show no outage' : ''}`;
}

function formatCalm(result: RunResult): string {
  const { info } = result;
  const { coverage, elections, status } = info;
  const subject = formatSubject(info);
  if (hasServerClocks(coverage)) return formatCalmLogs(result);
  if (!hasKnownLeaders(info)) return formatVerdict(result);
  if (coverage.roles !== 'full') return `${subject}: no incident is recorded`;
  if (info.givenLogs) return formatGivenLogsResult(result);
  if (elections === 0)
    return `${subject} ${status === 'recording' ? 'has not elected a leader yet' : 'elected no leader'}`;
  return `${subject} ${status === 'recording' ? 'has kept its leader so far' : 'kept its leader throughout'}`;
}

function formatCalmLogs({ info, warnings }: RunResult): string {
  if (isLoggingSystemUnknown(info))
    return `These logs are from an unknown system, and have ${formatLevelCounts(warnings.otherWarnings) || 'no line that is marked as a warning or an error'}`;
  const product = findProduct(info);
  const isTimed = info.coverage.times !== 'none' && info.durationNs >= 1e6;
  return (
    formatMemberErrors(warnings, info, product) ??
    `These ${[product, 'logs'].filter(Boolean).join(' ')} ${isTimed ? `cover ${formatDuration(info.durationNs)} and ` : ''}record no incident${formatReservation(warnings)}`
  );
}

function formatVerdict({ info, verdict, fates }: RunResult): string {
  const subject = formatSubject(info);
  const linearizability = verdict?.rules.find(({ id }) => id === LINEARIZABILITY_CHECK_ID)?.verdict;
  if (verdict === null) return `${subject} has not been checked${info.status === 'recording' ? ' yet' : ''}`;
  // The time before the first commit is no outage, so nothing else reports a livelock that began with the run.
  const counts = fates.totals?.counts;
  if (verdict.ok && counts && counts.pending > 0 && counts.committed + counts.unknown === 0)
    return `${subject} passed the checks, but no write was ${getVocabulary(info.protocol, info.coverage).committed}`;
  if (!isClientHistory(info.coverage))
    return verdict.ok ? `${subject} passed the checks` : `${subject} could not be checked fully`;
  return linearizability === 'holds'
    ? `${subject} is linearizable`
    : 'The check could not decide whether the history is linearizable';
}
