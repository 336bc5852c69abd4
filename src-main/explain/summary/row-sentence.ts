/** Prints the sentence of an incident's row, for the whole incident or as it applies at one time. */
import { selectClaims, type ClaimOf, type IncidentClaim } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { formatDuration } from '../../text/time-format.ts';
import { spellCount } from '../../text/words.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { takesNodeDown } from '../../trace/model/faults/effects.ts';
import { findLongestOutage, type Outage } from '../../trace/model/outages/join-outages.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { describeUncommittedLeaders } from '../elections/describe-failed-rounds.ts';
import { capitalize, formatList, pluralize, quoteError } from '../wording/format.ts';
import {
  describeFaultGroups,
  describeJointOutage,
  formatFaultLength,
  formatFaultsHeading,
  hedge,
  isTimed,
  keepLastAttempts,
  selectFaults,
  type FaultClaim,
} from './fault-sentences.ts';
import {
  formatLossVerb,
  formatTroubleHeading,
  getIncidentTitle,
  TROUBLE_TYPES,
  type Claimed,
} from './incident-title.ts';
import { formatKnownTime, formatTotalTime, listClaimedOutages, sumOutageTime } from './leaderless-time.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { selectClusterStop } from '../causes/cluster-stop.ts';

const CLAUSES_MAX = 2;

/**
 * Returns the sentence of an incident's row as it applies at `atNs`. Before the incident is over, the sentence
 * does not anticipate its end. Afterwards it also says how long the failover took.
 */
export function describeIncidentAt(incident: Incident, atNs: number, info: TraceInfo): string {
  const { kind, claims, toNs, row, title } = incident;
  const [loss] = selectClaims(claims, 'leader-lost');
  if (toNs !== null && atNs >= toNs)
    return (loss && describeFinishedFailover(incident, loss, info)) ?? row.what;
  const phases = selectClaims(claims, 'leaderless', 'writes-stalled');
  const phase = phases.findLast(({ fromNs }) => fromNs <= atNs) ?? phases[0];
  if (phase?.type === 'writes-stalled')
    return `Writes are stalled${phase.node === null ? '' : `, although ${phase.node} is the leader`}.`;
  if (loss) return describeLossAt(incident, loss, { fromNs: phase?.fromNs ?? 0, toNs: atNs }, info);
  return toNs === null ? row.what : `${title}${kind === 'no-leader' ? ' so far' : ''}.`;
}

function describeFinishedFailover({ claims }: Claimed, loss: LossClaim, info: TraceInfo): string | undefined {
  const time = formatKnownTime(sumOutageTime(claims, info));
  const elected = selectClaims(claims, 'leader-elected').at(-1);
  const hasStall = claims.some(({ type }) => type === 'writes-stalled');
  const isSum = listClaimedOutages(claims, info).length > 1;
  if (!elected || !time || hasStall || isSum || loss.how === 'transferred' || loss.how === 'replaced')
    return undefined;
  return `${describeSuccession(loss, elected, claims)} after ${time}.`;
}

/** @param soFar From the start of the current leaderless period until the time that is described. */
function describeLossAt(
  { claims, toNs }: Claimed,
  loss: LossClaim,
  soFar: TimeInterval,
  info: TraceInfo,
): string {
  const elected = selectClaims(claims, 'leader-elected').findLast(
    ({ atNs }) => soFar.fromNs <= atNs && atNs <= soFar.toNs,
  );
  if (elected?.uncommitted)
    return `${describeLostLeader(loss, claims)}. ${elected.node} was elected, but has not ${getVocabulary(info.protocol, info.coverage).committed} anything.`;
  if (elected) return `${describeSuccession(loss, elected, claims)}.`;
  if (loss.how === 'transferred')
    return `${loss.node} is ${hedge('transferring', loss)} leadership to ${loss.successor}.`;
  const lost = loss.how === 'replaced' ? `${loss.node} is being replaced` : describeLostLeader(loss, claims);
  return `${lost}, and ${hasServerClocks(info.coverage) ? 'the logs show no new leader' : 'no leader has taken over'}${toNs === null ? '' : ' yet'}.`;
}

type LossClaim = ClaimOf<'leader-lost'>;

/** Returns how the leader's own shutdown in this incident is worded, or false if there was none. */
function describeStop(loss: ClaimOf<'leader-lost'>, claims: readonly IncidentClaim[]): string | false {
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  const own = selectClaims(faults, 'node-down').find(({ node }) => node === loss.node);
  if (own?.how === 'removal' || own?.how === 'seal') return own.how === 'seal' ? 'was sealed' : 'was removed';
  return own?.how === 'stopped' && (own.toNs === null ? 'was stopped' : 'was restarted');
}

/** Returns a clause such as `n1 was killed`. */
function describeLostLeader(loss: ClaimOf<'leader-lost'>, claims: readonly IncidentClaim[]): string {
  const loop = selectClaims(claims, 'crash-loop').find(({ node }) => node === loss.node);
  if (loss.how === 'went-down' && loop) return formatTroubleHeading(loop);
  const injected = selectFaults(claims, 'trigger', 'meanwhile').filter(
    (fault) => Math.abs(fault.fromNs - loss.atNs) <= WINDOW_NS.faultApplied || fault.timing === 'trigger',
  );
  const joint =
    loss.how === 'went-down' && loss.reportedNs === undefined && describeJointOutage(loss.node, injected);
  if (joint) return joint;
  return `${loss.node} ${(loss.how === 'went-down' && describeStop(loss, claims)) || formatLossVerb(loss)}`;
}

/** What the faults of an outage add to its first clause. */
interface Start {
  /** Replaces the clause about the lost leader. */
  readonly lost?: string;
  /** Such as ` while n1 was down`. */
  readonly circumstances?: string;
}

/** Returns the text of an incident's row, without its last full stop. */
export function describeCourse(incident: Claimed, info: TraceInfo, start: Start = {}): string {
  const { circumstances = '' } = start;
  const { kind, claims } = incident;
  const [loss] = selectClaims(claims, 'leader-lost');
  const stop = describeClusterStop(claims, info);
  if (stop !== undefined) return [stop, ...describeFailedStarts(claims)].join('. ');
  if (loss)
    return [
      describeFailover(incident, loss, info, start),
      ...describeSetbacks(claims, info),
      ...describeFailedStarts(claims),
    ].join('. ');
  if (kind === 'writes-stalled')
    return [describeStalls(claims, circumstances), ...describeSeveralOutages(claims, info)].join('. ');
  if (kind === 'no-leader') return describeFailedElections(claims, circumstances);
  const [fault, ...others] = selectFaults(claims, 'trigger', 'meanwhile');
  return kind === 'fault' && fault
    ? describeFaults(incident, fault, others.length, info)
    : describeTroubles(incident, info);
}

function describeClusterStop(claims: readonly IncidentClaim[], info: TraceInfo): string | undefined {
  const stops = selectClusterStop(claims, info);
  const last = stops.at(-1);
  if (last === undefined) return undefined;
  const verb = stops.every(({ toNs }) => toNs !== null) ? 'restarted' : 'stopped';
  if (stops.length === 1) return `${last.node}, the only node, was ${verb}`;
  const elected = selectClaims(claims, 'leader-elected').findLast(({ atNs }) => atNs > last.fromNs);
  return `${formatList(stops.map(({ node }) => node))} were ${verb} together${elected ? `, and ${elected.node} was elected` : ''}`;
}

function describeFailover({ claims, toNs }: Claimed, loss: LossClaim, info: TraceInfo, start: Start): string {
  const elected = listSuccessors(claims).at(-1);
  const isOpen =
    toNs === null && !selectClaims(claims, 'writes-stalled').some((stall) => stall.toNs === null);
  if (!isOpen || loss.how === 'transferred' || (loss.how === 'replaced' && elected))
    return describeSuccession(loss, elected, claims, start);
  const leader = countUncommittedLeaders(claims) > 0 ? 'working leader' : 'leader';
  const end = hasServerClocks(info.coverage) ? 'the logs show no new leader' : `no ${leader} took over`;
  return `${start.lost ?? describeLostLeader(loss, claims)}${start.circumstances ?? ''}, and ${end}`;
}

/** Returns the elections that ended a leaderless period. */
export function listSuccessors(claims: readonly IncidentClaim[]): ClaimOf<'leader-elected'>[] {
  return selectClaims(claims, 'leader-elected').filter(({ uncommitted }) => !uncommitted);
}

function describeSuccession(
  loss: LossClaim,
  elected: ClaimOf<'leader-elected'> | undefined,
  claims: readonly IncidentClaim[],
  { lost: clause = describeLostLeader(loss, claims), circumstances = '' }: Start = {},
): string {
  const stop = describeStop(loss, claims);
  if (loss.how === 'transferred')
    return `${loss.node} ${hedge('transferred leadership', loss)} to ${loss.successor}${stop ? ` and ${stop}` : ''}${circumstances}`;
  const lost = `${clause}${circumstances}`;
  const isSubject =
    !circumstances && clause.startsWith(`${loss.node} `) && !clause.startsWith(`${loss.node} and `);
  const subject = isSubject ? '' : `${loss.node} `;
  if (!elected) return `${lost}${circumstances ? '' : ' for a while'}, and ${subject}remained the leader`;
  if (elected.forced) return `${lost}, and an operator forced ${elected.node} to form a new cluster`;
  if (elected.node === loss.node) return `${lost}, and ${subject}was elected again`;
  return loss.how === 'replaced'
    ? `${elected.node} replaced ${loss.node} as leader${circumstances}`
    : `${lost}, and ${elected.node} took over`;
}

/** Describes what added to a plain failover: leaders that could not commit or were lost again at once, and stalls. */
function describeSetbacks(claims: readonly IncidentClaim[], info: TraceInfo): string[] {
  const count = countUncommittedLeaders(claims);
  const words = getVocabulary(info.protocol, info.coverage);
  return [
    ...(count > 0 ? [capitalize(describeUncommittedLeaders(count, words))] : []),
    ...describeRelapses(claims, info),
  ];
}

export function countUncommittedLeaders(claims: readonly IncidentClaim[]): number {
  return selectClaims(claims, 'leader-elected').length - listSuccessors(claims).length;
}

function describeRelapses(claims: readonly IncidentClaim[], info: TraceInfo): string[] {
  const several = describeSeveralOutages(claims, info);
  if (several.length > 0) return several;
  const stalls = selectClaims(claims, 'writes-stalled');
  if (stalls.length > 0) return [`Writes stalled for ${formatTotalTime(stalls, info)} of that time`];
  const [first, ...later] = listSuccessors(claims);
  const last = later.at(-1);
  if (first === undefined || last === undefined || info.coverage.times === 'none') return [];
  const delay = formatDuration(last.atNs - first.atNs);
  return [
    later.length === 1
      ? `A second election followed ${delay} later`
      : `${later.length} more elections followed within ${delay}`,
  ];
}

/** Gives the longest outage of an incident that has several. Server logs show too little of each. */
function describeSeveralOutages(claims: readonly IncidentClaim[], info: TraceInfo): string[] {
  const outages = hasServerClocks(info.coverage) ? [] : listClaimedOutages(claims, info);
  const longest = findLongestOutage(outages);
  return longest && outages.length > 1 ? [describeLongestOutage(longest, outages.length, info)] : [];
}

/** Returns a sentence without its full stop, such as `The longer of two outages lasted 1.11 s`. */
export function describeLongestOutage(longest: Outage, count: number, info: TraceInfo): string {
  const verb = longest.toNs === null && info.status === 'recording' ? 'has lasted' : 'lasted';
  return `The ${count === 2 ? 'longer' : 'longest'} of ${spellCount(count, 'outage')} ${verb} ${formatTotalTime([longest], info)}`;
}

function describeFailedStarts(claims: readonly IncidentClaim[]): string[] {
  const failed = selectClaims(claims, 'node-down').filter(({ how }) => how === 'failed-start');
  return failed.slice(-1).map(({ node, error }) => `${node} failed to start${quoteError(error)}`);
}

function describeStalls(claims: readonly IncidentClaim[], circumstances: string): string {
  const stalls = selectClaims(claims, 'writes-stalled');
  const node = stalls[0]?.node;
  return `Writes stalled${stalls.length > 1 ? ` ${stalls.length} times` : ''}${circumstances}${node ? `, although ${node} remained the leader` : ''}`;
}

function findError(claims: readonly IncidentClaim[]): string | undefined {
  return claims.map((claim) => ('error' in claim ? claim.error : undefined)).find(Boolean);
}

function quoteFirstError(claims: readonly IncidentClaim[]): string {
  return quoteError(
    findError([
      ...keepLastAttempts(selectFaults(claims, 'trigger', 'meanwhile')),
      ...selectClaims(claims, ...TROUBLE_TYPES).slice(0, 1),
    ]),
  );
}

function describeFailedElections(claims: readonly IncidentClaim[], circumstances: string): string {
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  // That a request found no leader is the least that an error can say.
  const specific = troubles.filter((claim) => claim.type !== 'warnings' || claim.about !== 'no-leader');
  const error = quoteError(findError([...specific, ...troubles]), '. The error was ');
  const elected = selectClaims(claims, 'leader-elected').at(-1);
  return `${describeSignOfNoLeader(claims)}${circumstances}${elected ? `${circumstances && ','} before ${elected.node} won` : ''}${error}`;
}

function describeSignOfNoLeader(claims: readonly IncidentClaim[]): string {
  const [contact] = selectClaims(claims, 'lost-contact');
  if (contact) return formatTroubleHeading(contact);
  const series = selectClaims(claims, 'failed-elections');
  const times = series.reduce((sum, claim) => sum + claim.times, 0);
  if (times === 0) return 'Requests found no leader';
  // A member's last election may still have been in progress.
  return times > series.length
    ? `${times} elections failed`
    : `${formatList(series.map(({ node }) => node ?? ''))} started an election`;
}

function describeFaults(incident: Claimed, first: FaultClaim, others: number, info: TraceInfo): string {
  const { heading } = getIncidentTitle(incident);
  const hasEnded = others === 0 && first.toNs !== null;
  const length = hasEnded && isTimed(first, info) ? formatFaultLength(first, formatDuration) : undefined;
  if (first.type === 'fault-active') return describeInjections(incident, first, info);
  // The row has the time of the first outage, which may be long before the failed start.
  const [kept] = keepLastAttempts(selectFaults(incident.claims, 'trigger', 'meanwhile'));
  if (kept !== undefined && kept !== first && first.how !== 'failed-start')
    return `${formatFaultsHeading([first])}. Later, ${heading}${quoteFirstError(incident.claims)}`;
  const what = first.how === 'stopped' && hasEnded ? `${first.node} was restarted` : heading;
  const isDown = first.how !== 'paused' && first.how !== 'stalled' && first.how !== 'seal';
  const suffix = isDown ? ` (down ${length})` : ` ${length}`;
  return `${what}${length ? suffix : ''}${quoteFirstError(incident.claims)}`;
}

function describeInjections({ claims }: Claimed, first: ClaimOf<'fault-active'>, info: TraceInfo): string {
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  const clauses = describeFaultGroups(faults);
  const more = clauses.length - CLAUSES_MAX;
  const text = [
    ...clauses.slice(0, CLAUSES_MAX),
    ...(more > 0 ? [`the lab injected ${pluralize(more, 'more fault')}`] : []),
  ].join(', and ');
  const endsTogether = faults.every(
    ({ toNs }) => Math.abs((toNs ?? Infinity) - (first.toNs ?? 0)) < WINDOW_NS.simultaneous,
  );
  // These faults strike once. They only end when the node is healed.
  const isMomentary = first.faultType === 'clock-step' || takesNodeDown({ type: first.faultType });
  if (!endsTogether || isMomentary || !isTimed(first, info)) return text;
  return `${text}${clauses.length > 1 ? ',' : ''} ${formatFaultLength(first, formatDuration)}`;
}

function describeTroubles(incident: Claimed, { coverage }: TraceInfo): string {
  const { kind, claims, toNs } = incident;
  const { heading } = getIncidentTitle(incident);
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  const [first] = troubles;
  const ns = (toNs ?? 0) - Math.min(...troubles.map(({ fromNs }) => fromNs));
  if (kind === 'space-alarm')
    return `${heading}, so writes were refused${toNs === null || coverage.times === 'none' ? '' : ` for ${formatDuration(ns)}`}`;
  // The heading of a mere fault counts only its first trouble.
  const withinNs = kind === 'fault' && first ? (first.toNs ?? 0) - first.fromNs : ns;
  const isRepeated = first !== undefined && first.times > 1 && (first.type !== 'warnings' || !first.worstNs);
  return `${heading}${isRepeated && withinNs >= 1e9 ? ` within ${formatDuration(withinNs)}` : ''}${quoteFirstError(claims)}`;
}
