/** Compares the diagnosis of one view with the history of its run. */
import type { Cause, IncidentClaim } from '../../../src-main/formats/model/diagnosis.ts';
import type { Incident } from '../../../src-main/formats/model/incidents.ts';
import {
  checkClaim,
  showsOnlySeal,
  findActions,
  findLoss,
  isStarting,
  SLACK_MS,
  toEpochMs,
  WRITE_MARGIN_MS,
  type Context,
} from './check-claim.ts';
import { findMember, overlaps, type Interval } from './history.ts';
import { getTrueCause, hasDecidingLine, isIncident, type Trouble, type TrueCause } from './true-causes.ts';

/** How the diagnosis explains one true trouble. */
export interface Answer {
  readonly expected: string;
  /** The first cause of the incident that reports the trouble. */
  readonly given: Cause['kind'] | 'no incident';
  readonly hasDecidingLine: boolean;
  readonly isRight: boolean;
}

export interface Verdict {
  /** The number of claims and causes that were checked. */
  readonly checked: number;
  readonly falseClaims: readonly string[];
  readonly answers: readonly Answer[];
}

/** @param isCut Whether the view has every member's lines from some time on. */
export function judge(context: Context, isCut = false): Verdict {
  const { summary } = context.diagnosis;
  const claims = [...summary.claims, ...summary.incidents.flatMap((incident) => incident.claims)];
  const falseClaims = [
    ...checkMembers(context),
    ...(isCut ? checkOutages(context) : []),
    ...claims.flatMap((claim) => {
      const reason = checkClaim(claim, context);
      return reason === undefined ? [] : `${describeClaim(claim, context)}: ${reason}`;
    }),
    ...summary.incidents.flatMap((incident) =>
      checkIncident(incident, context).map(
        (text) => `incident ${incident.number} (${incident.kind}): ${text}`,
      ),
    ),
    ...checkRecovery(summary.recovered, summary.incidents.at(-1), context).map((text) => `summary: ${text}`),
  ];
  const causes = summary.incidents.flatMap((incident) => incident.causes.filter(isAsserted));
  const answers = context.troubles
    .filter((trouble) => isIncident(trouble, context.history))
    .map((trouble) => findAnswer(trouble, context));
  return { checked: claims.length + causes.length, falseClaims, answers };
}

/** A cause further down the list that is only `likely` is offered as an alternative. */
function isAsserted({ kind, certainty }: Cause, rank: number): boolean {
  return kind !== 'unknown' && (rank === 0 || certainty === 'logged');
}

/**
 * In an excerpt or at level WARN, there may be no line that links a member's name with its id or address. Both may
 * then be listed, but the summary must not count them as two members, or call a log missing that it was given.
 */
function checkMembers({ history, lines, diagnosis: { nodes, summary } }: Context): string[] {
  const members = nodes.map((node) => findMember(history, node));
  if (members.includes(undefined)) return [`members ${nodes.join(', ')}: one of them does not exist`];
  const given = new Set(lines.map(({ member }) => member));
  const isUncut = history.lines.filter(({ member }) => given.has(member)).length === lines.length;
  if (isUncut && new Set(members).size < members.length)
    return [`members ${nodes.join(', ')}: one of them appears twice`];
  const present = nodes.filter((_, at) => given.has(members[at]!) && nodes[at] !== members[at]);
  const isFalse = (sentence: string): boolean =>
    Number(/(\d+) (nodes|members|servers)\b/.exec(sentence)?.[1]) > history.truth.members.length ||
    (/\blogs? of\b.*missing|no log/i.test(sentence) &&
      !/\b(may|unless)\b/.test(sentence) &&
      present.some((node) => sentence.includes(node)));
  const sentences = [summary.outcome, ...summary.summary, ...summary.unknowns].flatMap((text) =>
    text.split(/(?<=\.) /),
  );
  return sentences
    .filter(isFalse)
    .slice(0, 1)
    .map((sentence) => `"${sentence}": a member is counted twice`);
}

/** With every member's log, a member that is cut off from a working leader must not look like an outage. */
function checkOutages(context: Context): string[] {
  const { diagnosis, troubles, history } = context;
  const isTrue = (time: Interval): boolean =>
    isStarting(history, time.fromMs) ||
    troubles.some((trouble) => trouble.lost !== undefined && overlaps(trouble, time, SLACK_MS));
  return diagnosis.summary.incidents
    .filter((incident) => incident.outage !== null && findLosses(incident, context).length === 0)
    .filter((incident) => !isTrue(toInterval(incident, context)))
    .map(({ number, kind }) => `incident ${number} (${kind}): the cluster had a leader then`);
}

function checkIncident(incident: Incident, context: Context): string[] {
  const problems = checkRecovery(incident.recovered, incident, context);
  const truths = listTrueCauses(incident, context);
  const losses = findLosses(incident, context);

  // An excerpt that ends before the first election rightly shows no leader.
  const isBeforeLeader =
    isStarting(context.history, toEpochMs(context, incident.atNs)) &&
    incident.kind === 'no-leader' &&
    incident.toNs === null;
  if (truths.length === 0 && losses.length === 0 && !isBeforeLeader) problems.push('nothing happened then');
  for (const cause of incident.causes.filter(isAsserted)) {
    const isTrue = truths.some(
      (one) =>
        ([...one.right, ...one.alsoTrue].includes(cause.kind) ||
          (cause.kind === 'sealed' && showsOnlySeal(one.action.member, context))) &&
        isMember(cause, one, context),
    );
    if (!isTrue)
      problems.push(
        `cause ${cause.kind} on ${cause.node} (${cause.certainty}): it was ${describeCauses(truths)}`,
      );
  }
  const lost = incident.lostLeader === null ? null : findMember(context.history, incident.lostLeader);
  const isClaimed = incident.claims.some(
    (claim) => claim.type === 'leader-lost' && claim.node === incident.lostLeader,
  );
  if (lost !== null && !isClaimed && !losses.some((loss) => loss.lost?.member === lost))
    problems.push(`lostLeader ${incident.lostLeader}: that leader was not lost then`);
  let claimedMs = 0;
  for (const claim of incident.claims)
    if (claim.type === 'leaderless')
      claimedMs += toEpochMs(context, claim.toNs) - toEpochMs(context, claim.fromNs);
  if ((incident.leaderless?.ms ?? 0) > claimedMs + 1)
    problems.push(
      `leaderless for ${incident.leaderless?.ms} ms: its claims cover ${Math.round(claimedMs)} ms`,
    );
  return problems;
}

function checkRecovery(recovered: string | null, incident: Incident | undefined, context: Context): string[] {
  if (incident === undefined || (recovered !== 'yes' && recovered !== 'no')) return [];
  // A member that cannot start has not recovered, although the others still commit.
  if (recovered === 'no' && incident.outage === null) {
    const isBroken = context.history.actions.some(
      ({ member, toMs }) =>
        member === findMember(context.history, incident.causes[0]?.node ?? '') &&
        toMs >= context.diagnosis.toMs - SLACK_MS,
    );
    return isBroken ? [] : ['recovered is no, but the member was back'];
  }
  const afterMs = toEpochMs(context, incident.toNs ?? incident.atNs);
  const didCommit = context.history.truth.writes.some(([, ackedMs]) => ackedMs > afterMs + WRITE_MARGIN_MS);
  const isCutOff = afterMs > context.history.truth.endedMs - SLACK_MS;
  return isCutOff || didCommit === (recovered === 'yes')
    ? []
    : [`recovered is ${recovered}, which the writes disprove`];
}

function isMember({ node }: Cause, { action }: TrueCause, { history }: Context): boolean {
  // Every member has the same data, so each of them reaches the quota.
  return node === null || action.type === 'fill-quota' || findMember(history, node) === action.member;
}

function findLosses({ claims, lostLeader, atNs }: Incident, context: Context): Trouble[] {
  const claimed = claims.filter((claim) => claim.type === 'leader-lost');
  const named = claimed.length === 0 && lostLeader !== null ? [{ node: lostLeader, atNs }] : claimed;
  return named.flatMap((loss) => findLoss(loss, context) ?? []);
}

/** Returns the time of an incident. If the start of an outage is claimed as a bound, this includes the true start. */
function toInterval({ atNs, toNs, claims }: Incident, context: Context): Interval {
  const { history } = context;
  const starts = claims.flatMap((claim) => {
    if (claim.type !== 'node-down') return [];
    const [member, noticedMs] = [findMember(history, claim.node), toEpochMs(context, claim.fromNs)];
    // The stop before a failed start is another outage.
    const own = history.actions.filter(
      (action) => action.member === member && (claim.how !== 'failed-start' || action.type !== 'stop'),
    );
    if (claim.beganLater) return own.find(({ toMs }) => toMs >= noticedMs)?.fromMs ?? [];
    return claim.beganEarlier ? (own.findLast(({ fromMs }) => fromMs <= noticedMs)?.fromMs ?? []) : [];
  });
  return {
    fromMs: Math.min(toEpochMs(context, atNs), ...starts),
    toMs: Math.max(toEpochMs(context, toNs), ...starts),
  };
}

/** Returns the causes of the leaders that the incident lost or, if it lost none, the actions at its time. */
function listTrueCauses(incident: Incident, context: Context): TrueCause[] {
  const losses = findLosses(incident, context);
  if (losses.length > 0) return losses.flatMap(({ causes }) => causes);
  const { history, troubles } = context;
  const time = toInterval(incident, context);

  const disruptions = troubles
    .filter((trouble) => overlaps(trouble, time, SLACK_MS))
    .flatMap(({ causes }) => causes.filter(({ right }) => right.includes('disruptive-member')));
  return [...findActions(history, time).map((action) => getTrueCause(history, action)), ...disruptions];
}

function findAnswer(trouble: Trouble, context: Context): Answer {
  const { incidents } = context.diagnosis.summary;
  // The stop with which a case prepares its fault is an action of its own.
  const isPrecedingStop = ({ claims, toNs }: Incident): boolean =>
    trouble.lost === undefined &&
    claims.some((claim) => claim.type === 'node-down' && claim.how === 'stopped') &&
    toNs !== null &&
    toEpochMs(context, toNs) <= trouble.fromMs + SLACK_MS;
  // Some members' logs show the trouble without showing that it cost a leader.
  const reports =
    incidents.find((incident) => findLosses(incident, context).includes(trouble)) ??
    incidents.find(
      (incident) =>
        findLosses(incident, context).length === 0 &&
        !isPrecedingStop(incident) &&
        overlaps(trouble, toInterval(incident, context), SLACK_MS),
    );
  const first = reports?.causes[0];
  return {
    expected: describeCauses(trouble.causes),
    given: first?.kind ?? 'no incident',
    hasDecidingLine: hasDecidingLine(trouble, context.lines),
    isRight:
      first !== undefined &&
      trouble.causes.some((one) => one.right.includes(first.kind) && isMember(first, one, context)),
  };
}

function describeCauses(causes: readonly TrueCause[]): string {
  const texts = causes.map(({ right, action }) => `${right.join('/')} (${action.type} ${action.member})`);
  return [...new Set(texts)].join(' or ') || 'nothing that was injected';
}

function describeClaim(claim: IncidentClaim, context: Context): string {
  const fields = Object.entries(claim).filter(
    ([key]) => !['evidence', 'error', 'reason', 'worstNs', 'timing'].includes(key),
  );
  const format = ([key, value]: [string, unknown]): string =>
    key.endsWith('Ns') && typeof value === 'number'
      ? `${key.slice(0, -2)} ${new Date(toEpochMs(context, value)).toISOString().slice(11, -1)}`
      : key === 'toNs'
        ? 'to the end'
        : value === true
          ? key
          : String(value);
  return fields.map(format).join(' ');
}
