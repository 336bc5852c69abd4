/** Prints the sentences about one incident from its claims. */
import { selectClaims, type ClaimOf, type IncidentClaim } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { formatDuration } from '../../text/time-format.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { formatEntryTerm } from '../../trace/model/state/state.ts';
import { formatLeaderLoss } from '../../trace/wording/describe-leader-loss.ts';
import { formatFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { describeUncommittedLeaders } from '../elections/describe-failed-rounds.ts';
import { describeLeaderlessTime } from '../wording/election-times.ts';
import { capitalize, formatList, pluralize, quoteError } from '../wording/format.ts';
import {
  toFault,
  describeFaultDurations,
  describeFaultEnds,
  describeFaultStarts,
  hedge,
  selectFaults,
} from './fault-sentences.ts';
import {
  formatTroubleHeading,
  getIncidentTitle,
  TROUBLE_TYPES,
  type Claimed,
  type TroubleClaim,
} from './incident-title.ts';
import { formatClaimedTime, formatUnseenTime, sumLeaderlessTime } from './leaderless-time.ts';
import { countUncommittedLeaders, describeCourse } from './row-sentence.ts';
import { toSequenceOfEvents, type TimedSentence } from './sequence-of-events.ts';

const EARLIER_FAULTS_MAX = 3;
const TROUBLES_MAX = 4;

/** The texts of an incident. `what`, `noLeader` and `outage` are for its row. */
type IncidentTexts = Pick<Incident, 'title' | 'duration' | 'cause' | 'recovery'> &
  Omit<Incident['row'], 'when' | 'writes' | 'election'>;

export function describeClaims(incident: Claimed, info: TraceInfo): IncidentTexts {
  const { claims, toNs } = incident;
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  const hasGap = isAboutLeader(incident);
  const endedFirst = faults.filter((fault) => fault.toNs !== null && fault.toNs <= (toNs ?? Infinity));
  const time = sumLeaderlessTime(claims, info);
  const unseen = formatUnseenTime(time);
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  const stalls = selectClaims(claims, 'writes-stalled');
  const known = formatClaimedTime(selectClaims(claims, 'leaderless'), info);
  const noLeader = unseen ? `none seen for ${unseen}` : (known ?? 'unknown');
  const stalled = stalls.length > 0 ? formatClaimedTime(claims, info) : undefined;
  const leaderless = known
    ? `${known} without a working leader`
    : describeLeaderlessTime(time.ns / 1e6, info.coverage);
  const durations = [
    ...(stalled ? [`${stalled} unable to commit`] : []),
    ...(hasGap ? [unseen ? `no leader seen for ${unseen}` : leaderless] : []),
    ...describeFaultDurations(hasGap ? selectFaults(claims, 'trigger') : faults, info),
  ];
  return {
    title: getIncidentTitle(incident).heading,
    what: `${describeCourse(incident, info)}.`,
    noLeader: hasGap ? noLeader : '',
    outage: stalled ?? (hasGap ? noLeader : ''),
    duration:
      durations.join('; ') ||
      (troubles.length > 0 && info.coverage.times !== 'none' && formatTroubleDuration(incident, troubles)) ||
      'unknown',
    ...toSequenceOfEvents(
      [
        ...describeLossAndFaults(claims, info),
        ...stalls
          .slice(0, 1)
          .map(({ fromNs }) => ({ atNs: fromNs, text: `Writes stalled at ${formatRunTime(info, fromNs)}.` })),
        ...troubles
          .slice(0, TROUBLES_MAX)
          .map((claim) => ({ atNs: claim.fromNs, text: describeTrouble(claim, info) })),
      ],
      [
        ...describeFaultEnds([endedFirst, faults.filter((fault) => !endedFirst.includes(fault))], info),
        ...describeRecovery(incident, info),
      ],
    ),
  };
}

/** True if the cluster could not commit during the incident. */
export function isOutage({ kind }: Pick<Incident, 'kind'>): boolean {
  return kind === 'writes-stalled' || isAboutLeader({ kind });
}

export function endsWithStall({ claims, toNs }: Pick<Incident, 'claims' | 'toNs'>): boolean {
  return selectClaims(claims, 'writes-stalled').at(-1)?.toNs === toNs;
}

export function endsWithRelapse({ claims, toNs }: Pick<Incident, 'claims' | 'toNs'>): boolean {
  return toNs !== null && selectClaims(claims, 'leaderless').length > 1;
}

export function isAboutLeader({ kind }: Pick<Incident, 'kind'>): boolean {
  return kind === 'leader-lost' || kind === 'no-leader';
}

function describeTrouble(claim: TroubleClaim, info: TraceInfo): string {
  const when = `${(claim.toNs ?? Infinity) - claim.fromNs >= 1e6 ? 'From' : 'At'} ${formatRunTime(info, claim.fromNs)}`;
  const heading = formatTroubleHeading(claim);
  if (claim.type === 'space-alarm')
    return `${when}, ${heading}. The cluster refuses writes during that alarm.`;
  const detail = claim.type === 'cannot-catch-up' ? `, as ${claim.times} snapshot transfers failed` : '';
  return `${when}, ${heading}${detail}${quoteError(claim.error)}.`;
}

function formatTroubleDuration({ toNs }: Claimed, troubles: readonly TroubleClaim[]): string {
  const ns = (toNs ?? 0) - Math.min(...troubles.map(({ fromNs }) => fromNs));
  if (ns < 1e6) return '';
  return troubles[0]?.type === 'space-alarm'
    ? `writes refused for ${formatDuration(ns)}`
    : `reported over ${formatDuration(ns)}`;
}

/** Describes the loss of the leader and the starts of the faults. A fault that is that loss gets one sentence. */
function describeLossAndFaults(claims: readonly IncidentClaim[], info: TraceInfo): TimedSentence[] {
  const [loss] = selectClaims(claims, 'leader-lost');
  const triggers = selectFaults(claims, 'trigger');
  const faults = [triggers, selectFaults(claims, 'meanwhile')];
  if (!loss || (loss.how === 'went-down' && loss.reportedNs === undefined))
    return describeFaultStarts(faults, info);
  const own = {
    atNs: loss.reportedNs ?? loss.atNs,
    text: formatLeaderLoss(loss, loss.certainty === 'likely', (atNs, rounding) =>
      formatRunTime(info, atNs, rounding),
    ),
  };
  if (loss.how === 'transferred') return [own, ...describeFaultStarts(faults, info)];
  if (loss.how === 'went-down') {
    const exit = selectClaims(faults.flat(), 'node-down').find(({ node }) => node === loss.node);
    const isSame = exit && (exit.timing === 'trigger' || exit.fromNs <= own.atNs + WINDOW_NS.faultApplied);
    const others = faults.map((list) => list.filter((fault) => !isSame || fault !== exit));
    return [own, ...describeFaultStarts(others, info)];
  }
  const isByFaults = loss.how === 'lost-quorum' && loss.reportedNs === undefined && triggers.length > 0;
  const { atNs, text } = isByFaults
    ? {
        atNs: Math.max(...triggers.map(({ fromNs }) => fromNs)),
        text: `This ${hedge('left', loss)} the leader, ${loss.node}, without a quorum.`,
      }
    : own;
  const earlier = describeEarlierFaults(selectClaims(selectFaults(claims, 'earlier'), 'fault-active'));
  // Of simultaneous faults, the triggers come last, because the next sentence refers to them.
  return [...describeFaultStarts(faults.toReversed(), info), { atNs, text: [text, ...earlier].join(' ') }];
}

/** Names the faults that were already active, without claiming that they caused the loss. */
function describeEarlierFaults(active: readonly ClaimOf<'fault-active'>[]): string[] {
  const names = active.slice(-EARLIER_FAULTS_MAX).map((claim) => formatFaultNoun(toFault(claim)));
  if (active.length > names.length) names.push(pluralize(active.length - names.length, 'more fault'));
  if (names.length === 0) return [];
  return [`${capitalize(formatList(names))} had begun earlier.`];
}

/** Describes how the outage, or the trouble, ended. */
function describeRecovery(incident: Claimed, info: TraceInfo): TimedSentence[] {
  const { kind, claims, toNs } = incident;
  const time = formatRunTime(info, toNs ?? 0);
  const endNs = toNs ?? Infinity;
  if (kind === 'space-alarm') {
    const text =
      toNs === null
        ? 'The logs do not show that the alarm was disarmed.'
        : `The alarm was disarmed at ${time}.`;
    return [{ atNs: endNs, text }];
  }
  if (!isOutage(incident))
    return selectFaults(claims, 'meanwhile').length > 0
      ? []
      : [{ atNs: endNs, text: `This was last logged at ${time}.` }];
  const gap = selectClaims(claims, 'leaderless', 'no-leader-seen').at(-1);
  const elections = selectClaims(claims, 'leader-elected');
  const last = elections.findLast(({ atNs, uncommitted }) => !uncommitted && atNs >= (gap?.fromNs ?? 0));
  const uncommitted = countUncommittedLeaders(claims);
  const brief = elections.length - uncommitted - (last ? 1 : 0);
  const untilElected = [
    uncommitted > 0 &&
      `${capitalize(describeUncommittedLeaders(uncommitted, getVocabulary(info.protocol, info.coverage)))}.`,
    brief > 0 &&
      `${brief === 1 ? 'One election' : `${brief} elections`} produced a leader that worked for less than a second.`,
    last !== undefined && describeElection(last, info),
  ].filter((sentence) => sentence !== false);
  const end = describeOutageEnd(incident, last !== undefined, info);
  return [
    ...untilElected.map((text) => ({ atNs: (last ?? elections.at(-1))?.atNs ?? endNs, text })),
    ...(end === false ? [] : [{ atNs: endNs, text: end }]),
  ];
}

function describeElection(
  { node, term, atNs, certainty, forced }: ClaimOf<'leader-elected'>,
  info: TraceInfo,
): string {
  const named = term === null ? formatEntryTerm(0) : getVocabulary(info.protocol, info.coverage).named(term);
  const when =
    certainty === 'likely' ? `by ${formatRunTime(info, atNs, 'up')}` : `at ${formatRunTime(info, atNs)}`;
  return `${node} ${forced ? 'was forced to form a new cluster,' : `won ${named}`} and became leader ${when}.`;
}

/** Returns false if the election says how the outage ended. */
function describeOutageEnd(
  { kind, claims, toNs }: Claimed,
  isElected: boolean,
  info: TraceInfo,
): string | false {
  const { toCommit } = getVocabulary(info.protocol, info.coverage);
  const time = formatRunTime(info, toNs ?? 0);
  const last = selectClaims(claims, 'leaderless', 'no-leader-seen', 'writes-stalled').at(-1);
  if (last?.type === 'writes-stalled')
    return toNs === null ? 'Writes were still stalled at the end of the run.' : `The stall ended at ${time}.`;
  if (toNs === null && hasServerClocks(info.coverage)) return 'The logs end before they show a leader.';
  if (toNs === null)
    return `No leader could ${toCommit} ${kind === 'no-leader' ? '' : 'again '}before the end of the run.`;
  if (isElected) return false;
  if (kind === 'no-leader') return `The lack of a leader was last logged at ${time}.`;
  const leader = selectClaims(claims, 'leader-lost')[0]?.node ?? 'The leader';
  return `${leader} ${hedge('could', last ?? { certainty: 'likely' })} ${toCommit} again at ${time}, without an election.`;
}
