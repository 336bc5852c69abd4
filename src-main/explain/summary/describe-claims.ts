/** Prints the sentences about one incident from its claims. */
import {
  EXIT_VERBS,
  formatDuration,
  formatEntryTerm,
  formatLeaderLoss,
  getVocabulary,
  hasServerClocks,
  selectClaims,
} from '../../api/index.ts';
import type { ClaimOf, Incident, IncidentClaim, TraceInfo } from '../../api/index.ts';
import { describeServerWarning } from '../../trace/wording/describe-server-warning.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { describeLeaderlessTime } from '../wording/election-times.ts';
import { formatList } from '../wording/format.ts';
import {
  describeFaultDurations,
  describeFaultEnds,
  describeFaultStarts,
  formatFaultLength,
  formatFaultsHeading,
  hedge,
  isTimed,
  quoteError,
  type FaultClaim,
} from './fault-sentences.ts';
import { formatKnownTime, formatUnseenTime, sumLeaderlessTime } from './leaderless-time.ts';

type Claimed = Pick<Incident, 'kind' | 'claims' | 'toNs'>;
type TroubleClaim = ClaimOf<(typeof TROUBLE_TYPES)[number]>;

const TROUBLE_TYPES = [
  'space-alarm',
  'slow-syncs',
  'crash-loop',
  'cannot-catch-up',
  'failed-elections',
  'lost-contact',
  'warnings',
] as const;
const EARLIER_FAULTS_MAX = 3;
const TROUBLES_MAX = 4;

/** The texts of an incident. `what` and `noLeader` are for its row. */
type IncidentTexts = Pick<Incident, 'title' | 'duration' | 'cause' | 'recovery'> &
  Omit<Incident['row'], 'when'>;

export function describeClaims(incident: Claimed, info: TraceInfo): IncidentTexts {
  const { claims, toNs } = incident;
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  const hasGap = isAboutLeader(incident);
  const endedFirst = faults.filter((fault) => fault.toNs !== null && fault.toNs <= (toNs ?? Infinity));
  const time = sumLeaderlessTime(claims, info);
  const unseen = formatUnseenTime(time);
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  const durations = [
    ...(hasGap
      ? [unseen ? `no leader seen for ${unseen}` : describeLeaderlessTime(time.ns / 1e6, info.coverage)]
      : []),
    ...describeFaultDurations(hasGap ? selectFaults(claims, 'trigger') : faults, info),
  ];
  return {
    title: formatTitle(incident),
    what: `${describeCourse(incident, info)}.`,
    noLeader: !hasGap ? '' : unseen ? `none seen for ${unseen}` : (formatKnownTime(time) ?? 'unknown'),
    duration:
      durations.join('; ') || (troubles.length > 0 && formatTroubleDuration(incident, troubles)) || 'unknown',
    cause: [
      ...describeLoss(claims, info),
      ...troubles.slice(0, TROUBLES_MAX).map((claim) => describeTrouble(claim, info)),
      ...describeFaultStarts(selectFaults(claims, 'meanwhile'), info),
    ].join(' '),
    recovery: [
      ...describeFaultEnds(endedFirst, info),
      ...describeRecovery(incident, info),
      ...describeFaultEnds(
        faults.filter((fault) => !endedFirst.includes(fault)),
        info,
      ),
    ].join(' '),
  };
}

export function isAboutLeader({ kind }: Pick<Incident, 'kind'>): boolean {
  return kind === 'leader-lost' || kind === 'no-leader';
}

export function selectFaults(
  claims: readonly IncidentClaim[],
  ...timings: FaultClaim['timing'][]
): FaultClaim[] {
  return selectClaims(claims, 'node-down', 'fault-active').filter(({ timing }) => timings.includes(timing));
}

/** Returns what happened to a leader, as a phrase that follows its name. */
function formatLossVerb(loss: ClaimOf<'leader-lost'>): string {
  const { how, outage } = loss;
  if (how === 'went-down')
    return hedge(
      outage === undefined ? 'went down' : outage === 'stopped' ? 'was stopped' : EXIT_VERBS[outage],
      loss,
    );
  const verbs = {
    transferred: 'transferred its leadership',
    'lost-quorum': 'lost its quorum',
    'stepped-down': 'stepped down',
    deposed: 'was deposed',
    replaced: 'was replaced',
    unknown: 'lost its leadership',
  };
  return hedge(verbs[how], loss);
}

function formatTitle({ kind, claims }: Claimed): string {
  const [loss] = selectClaims(claims, 'leader-lost');
  const triggers = formatFaultsHeading(selectFaults(claims, 'trigger'));
  if (loss) {
    const own = selectClaims(selectFaults(claims, 'trigger'), 'fault-active').find(({ evidence }) =>
      evidence.some((id) => loss.evidence.includes(id)),
    );
    const why = loss.how === 'lost-quorum' ? triggers : loss.how === 'went-down' && own?.title;
    return `Leader ${loss.node} ${formatLossVerb(loss)}${why ? `: ${why}` : ''}`;
  }
  if (kind === 'leader-lost') return `The leader was lost${triggers && `: ${triggers}`}`;
  if (kind === 'no-leader')
    return selectClaims(claims, 'leaderless').length > 0 ? 'No leader was elected' : 'No leader was seen';
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  const named = troubles.filter(({ type }) => type === kind);
  const faults = formatFaultsHeading(selectFaults(claims, 'meanwhile'));
  if (named.length === 0 && faults) return faults;
  const [first] = named.length > 0 ? named : troubles;
  return first ? formatTroubleHeading(first, named) : '';
}

/** @param alike The claims of the same type, whose members the heading names too. */
function formatTroubleHeading(claim: TroubleClaim, alike: readonly TroubleClaim[] = []): string {
  const node = claim.node ?? 'A member';
  switch (claim.type) {
    case 'space-alarm':
      return `The space alarm was raised${claim.node === null ? '' : ` for ${node}`}`;
    case 'slow-syncs': {
      const all = alike.length > 0 ? alike : [claim];
      const times = all.reduce((sum, one) => sum + one.times, 0);
      const nodes = formatList([...new Set(all.map((one) => one.node ?? node))]);
      const worstNs = Math.max(...all.map((one) => one.worstNs ?? 0));
      const worst = worstNs === 0 ? '' : ` of ${times > 1 ? 'up to ' : ''}${formatDuration(worstNs)}`;
      return `${nodes} had ${times === 1 ? 'a slow sync' : `${times} slow syncs`}${worst}`;
    }
    case 'crash-loop':
      return `${node} ${hedge('crashed', claim)} ${claim.times} times in a row`;
    case 'cannot-catch-up':
      return `${node} ${hedge('could not catch up', claim)}`;
    case 'failed-elections':
      return `${node} started ${claim.times === 1 ? 'an election' : `${claim.times} elections`} without winning`;
    case 'lost-contact':
      return `${node} lost contact with ${claim.leader === null ? 'its leader' : `leader ${claim.leader}`}${claim.times > 1 ? ` ${claim.times} times` : ''}`;
    case 'warnings': {
      const { about, times, worstNs, peer } = claim;
      return describeServerWarning({
        source: node,
        about,
        times,
        forNs: 0,
        ...(worstNs && { worstNs }),
        ...(peer && { peer }),
      }).replace(' reports ', ' reported ');
    }
  }
}

function describeTrouble(claim: TroubleClaim, info: TraceInfo): string {
  const when = `${(claim.toNs ?? Infinity) - claim.fromNs >= 1e6 ? 'From' : 'At'} ${formatRunTime(info, claim.fromNs)}`;
  const heading = formatTroubleHeading(claim).replace(/^(The|A) /, (word) => word.toLowerCase());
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

/**
 * Returns the sentence of an incident's row as it applies at `atNs`. Before the incident is over, the sentence
 * does not anticipate its end. Afterwards it also says how long the failover took.
 */
export function describeIncidentAt(incident: Incident, atNs: number, info: TraceInfo): string {
  const { claims, toNs, row } = incident;
  const [loss] = selectClaims(claims, 'leader-lost');
  const elections = selectClaims(claims, 'leader-elected');
  if (toNs !== null && atNs >= toNs) {
    const time = formatKnownTime(sumLeaderlessTime(claims, info));
    const isFailover = loss && elections.length > 0 && loss.how !== 'transferred' && loss.how !== 'replaced';
    return isFailover && time ? `${row.what.slice(0, -1)} after ${time}.` : row.what;
  }
  if (!loss)
    return toNs === null
      ? row.what
      : `${formatTitle(incident)}${incident.kind === 'no-leader' ? ' so far' : ''}.`;
  const gap = selectClaims(claims, 'leaderless').findLast(({ fromNs }) => fromNs <= atNs);
  const elected = elections.findLast((one) => one.atNs <= atNs && one.atNs >= (gap?.fromNs ?? 0));
  if (elected)
    return `${describeCourse({ ...incident, toNs: atNs, claims: claims.filter((claim) => claim.type !== 'leader-elected' || claim === elected) }, info)}.`;
  if (loss.how === 'transferred')
    return `${loss.node} is ${hedge('transferring', loss)} leadership to ${loss.successor}.`;
  const lost = loss.how === 'replaced' ? `${loss.node} is being replaced` : describeLostLeader(loss, claims);
  return `${lost}, and ${hasServerClocks(info.coverage) ? 'the logs show no new leader' : 'no leader has taken over'}${toNs === null ? '' : ' yet'}.`;
}

/** Returns how the leader's own shutdown in this incident is worded, or false if there was none. */
function describeStop(loss: ClaimOf<'leader-lost'>, claims: readonly IncidentClaim[]): string | false {
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  const own = selectClaims(faults, 'node-down').find(({ node }) => node === loss.node);
  return own?.how === 'stopped' && (own.toNs === null ? 'was stopped' : 'was restarted');
}

/** Returns a clause such as `n1 was killed`. */
function describeLostLeader(loss: ClaimOf<'leader-lost'>, claims: readonly IncidentClaim[]): string {
  const loop = selectClaims(claims, 'crash-loop').find(({ node }) => node === loss.node);
  if (loss.how === 'went-down' && loop) return formatTroubleHeading(loop);
  return `${loss.node} ${(loss.how === 'went-down' && describeStop(loss, claims)) || formatLossVerb(loss)}`;
}

/** Returns the one sentence of an incident's row, without its full stop. */
function describeCourse(incident: Claimed, info: TraceInfo): string {
  const { kind, claims, toNs } = incident;
  const title = formatTitle(incident);
  const [loss] = selectClaims(claims, 'leader-lost');
  const elected = selectClaims(claims, 'leader-elected').at(-1);
  const faults = selectFaults(claims, 'trigger', 'meanwhile');
  if (loss) {
    const stop = describeStop(loss, claims);
    if (loss.how === 'transferred')
      return `${loss.node} ${hedge('transferred leadership', loss)} to ${loss.successor}${stop ? ` and ${stop}` : ''}`;
    if (loss.how === 'replaced' && elected && elected.node !== loss.node)
      return `${elected.node} replaced ${loss.node} as leader`;
    const lost = describeLostLeader(loss, claims);
    if (toNs === null)
      return `${lost}, and ${hasServerClocks(info.coverage) ? 'the logs show no new leader' : 'no leader took over'}`;
    if (!elected) return `${lost} for a while, and remained the leader`;
    if (elected.forced) return `${lost}, and an operator forced ${elected.node} to form a new cluster`;
    return elected.node === loss.node
      ? `${lost}, and was elected again`
      : `${lost}, and ${elected.node} took over`;
  }
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  // That a request found no leader is the least that an error can say.
  const telling = troubles.filter((claim) => claim.type !== 'warnings' || claim.about !== 'no-leader');
  const quoted = kind === 'no-leader' ? [...telling, ...troubles] : [...faults, troubles[0]];
  const error = quoteError(
    quoted.map((claim) => (claim && 'error' in claim ? claim.error : undefined)).find(Boolean),
  );
  if (kind === 'no-leader') {
    const times = selectClaims(claims, 'failed-elections').reduce((sum, claim) => sum + claim.times, 0);
    const [contact] = selectClaims(claims, 'lost-contact');
    const series = selectClaims(claims, 'failed-elections');
    // A member's last election may still have been in progress.
    const elections =
      times > series.length
        ? `${times} elections failed`
        : times > 0 && `${formatList(series.map(({ node }) => node ?? ''))} started an election`;
    const start = contact ? formatTroubleHeading(contact) : elections || 'Requests found no leader';
    return `${start}${elected ? ` before ${elected.node} won` : ''}${error && `. The error was${error.slice(1)}`}`;
  }
  const ns = (toNs ?? 0) - Math.min(...troubles.map(({ fromNs }) => fromNs));
  if (kind === 'space-alarm')
    return `${title}, so writes were refused${toNs === null ? '' : ` for ${formatDuration(ns)}`}`;
  const [fault, other] = faults;
  if (kind === 'fault' && fault) {
    const isOver = other === undefined && fault.toNs !== null && isTimed(fault, info);
    if (fault.type === 'fault-active')
      return `Fault: ${title}${isOver ? `, ${formatFaultLength(fault, formatDuration)}` : ''}`;
    const what =
      fault.how === 'stopped' && fault.toNs !== null && !other ? `${fault.node} was restarted` : title;
    const isDown = fault.how !== 'paused' && fault.how !== 'stalled';
    const length = formatFaultLength(fault, formatDuration);
    return `${what}${!isOver ? '' : isDown ? ` (down ${length})` : ` ${length}`}${error}`;
  }
  const isRepeated =
    (troubles[0]?.times ?? 0) > 1 && (troubles[0]?.type !== 'warnings' || !troubles[0].worstNs);
  return `${title}${isRepeated && ns >= 1e9 ? ` within ${formatDuration(ns)}` : ''}${error}`;
}

function describeLoss(claims: readonly IncidentClaim[], info: TraceInfo): string[] {
  const [loss] = selectClaims(claims, 'leader-lost');
  const triggers = selectFaults(claims, 'trigger');
  if (!loss) return describeFaultStarts(triggers, info);
  const own = formatLeaderLoss(loss, loss.certainty === 'likely', (atNs, rounding) =>
    formatRunTime(info, atNs, rounding),
  );
  if (loss.how === 'went-down' && loss.reportedNs === undefined) return describeFaultStarts(triggers, info);
  if (loss.how === 'went-down' || loss.how === 'transferred') {
    const isTold = (fault: FaultClaim): boolean =>
      loss.how === 'went-down' && fault.type === 'node-down' && fault.node === loss.node;
    return [
      own,
      ...describeFaultStarts(
        triggers.filter((fault) => !isTold(fault)),
        info,
      ),
    ];
  }
  const isByFaults = loss.how === 'lost-quorum' && loss.reportedNs === undefined && triggers.length > 0;
  return [
    ...describeFaultStarts(triggers, info),
    isByFaults ? `This ${hedge('left', loss)} the leader, ${loss.node}, without a quorum.` : own,
    ...describeEarlierFaults(selectClaims(selectFaults(claims, 'earlier'), 'fault-active')),
  ];
}

/** Names the faults that were already active, without claiming that they caused the loss. */
function describeEarlierFaults(active: readonly ClaimOf<'fault-active'>[]): string[] {
  const names = active.slice(-EARLIER_FAULTS_MAX).map(({ title }) => `“${title}”`);
  if (active.length > names.length) names.push(`${active.length - names.length} more`);
  if (names.length === 0) return [];
  return [
    active.length === 1
      ? `The fault ${formatList(names)} was already active.`
      : `The faults ${formatList(names)} were already active.`,
  ];
}

/** Describes how the time without a leader, or the trouble, ended. */
function describeRecovery({ kind, claims, toNs }: Claimed, info: TraceInfo): string[] {
  const words = getVocabulary(info.protocol, info.coverage);
  const time = formatRunTime(info, toNs ?? 0);
  const gap = selectClaims(claims, 'leaderless', 'no-leader-seen').at(-1);
  if (!isAboutLeader({ kind })) {
    if (kind === 'space-alarm')
      return [
        toNs === null
          ? 'The logs do not show that the alarm was disarmed.'
          : `The alarm was disarmed at ${time}.`,
      ];
    return selectFaults(claims, 'meanwhile').length > 0 ? [] : [`This was last logged at ${time}.`];
  }
  const elections = selectClaims(claims, 'leader-elected');
  const last = elections.findLast(({ atNs }) => atNs >= (gap?.fromNs ?? 0));
  const brief = elections.length - (last ? 1 : 0);
  const sentences =
    brief === 0
      ? []
      : [
          `${brief === 1 ? 'One election' : `${brief} elections`} produced a leader that lasted for less than a second.`,
        ];
  if (last) {
    const term = last.term === null ? formatEntryTerm(0) : words.named(last.term);
    const when =
      last.certainty === 'likely'
        ? `by ${formatRunTime(info, last.atNs, 'up')}`
        : `at ${formatRunTime(info, last.atNs)}`;
    const how = last.forced ? 'was forced to form a new cluster,' : `won ${term}`;
    sentences.push(`${last.node} ${how} and became leader ${when}.`);
  }
  if (toNs === null)
    sentences.push(
      hasServerClocks(info.coverage)
        ? 'The logs end before they show a leader.'
        : `No leader could ${words.toCommit} ${kind === 'no-leader' ? '' : 'again '}before the end of the run.`,
    );
  else if (!last && kind === 'no-leader') sentences.push(`The lack of a leader was last logged at ${time}.`);
  else if (!last)
    sentences.push(
      `${selectClaims(claims, 'leader-lost')[0]?.node ?? 'The leader'} ${hedge('could', gap ?? { certainty: 'likely' })} ${words.toCommit} again at ${time}, without an election.`,
    );
  return sentences;
}
