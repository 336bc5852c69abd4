/** Puts the causes of incidents into words: the "because" of the headline, and the "Why" of a row. */
import type { NodeId } from '../../consensus/replica.ts';
import {
  selectClaims,
  type Cause,
  type CauseKind,
  type LostMajority,
} from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { formatDuration } from '../../text/time-format.ts';
import { uncapitalize } from '../../text/words.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { countQuorum, formatQuorumCount, readQuorums } from '../../trace/model/quorums.ts';
import { formatFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { describeInjection, listStruckTogether, mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { capitalize, formatList, pluralize } from '../wording/format.ts';
import { formatFaultTargets } from '../../trace/wording/fault-targets.ts';
import { MEMBERSHIP_CHANGE } from '../causes/recorded/command-causes.ts';
import { formatFailure } from './failed-members.ts';
import { formatFaultsHeading } from './fault-sentences.ts';
import type { RunRows } from './find-incidents.ts';
import { sumOutageTime } from './leaderless-time.ts';

type Explained = Pick<Incident, 'kind' | 'claims' | 'causes' | 'lostMajority'>;

/** The noun for one member, the words that join its name, and the noun for any members. */
const NOUNS: Readonly<Record<CauseKind, readonly [one: string, joint: string | null, any: string]>> = {
  'slow-disk': ['a slow disk', ' on ', 'slow disks'],
  overloaded: ['an overload or stall', ' of ', 'overloaded or stalled nodes'],
  network: ['a network fault', ' at ', 'a network fault'],
  restart: ['the loss', ' of ', 'the loss of nodes'],
  'out-of-memory': ['a lack of memory', ' on ', 'a lack of memory'],
  'out-of-space': ['a lack of space', ' on ', 'a lack of space'],
  clock: ['a wrong clock', ' on ', 'wrong clocks'],
  transfer: ['a leadership transfer', null, 'leadership transfers'],
  misconfiguration: ['a misconfiguration', ' of ', 'a misconfiguration'],
  'disruptive-member': ['a disruptive election', ' by ', 'disruptive nodes'],
  'damaged-data': ['damaged data', ' on ', 'damaged data'],
  'diverged-data': ['diverged data', null, 'diverged data'],
  'address-changed': ['a changed address', ' of ', 'changed addresses'],
  'removed-member': ['the removal', ' of ', 'removed members'],
  'failed-start': ['a failed start', ' of ', 'failed starts'],
  sealed: ['the sealing', ' of ', 'sealed nodes'],
  'failed-restore': ['a failed snapshot restore', ' on ', 'failed snapshot restores'],
  'failed-rounds': ['failed election rounds', null, 'failed election rounds'],
  unknown: ['an unknown cause', null, 'an unknown cause'],
};
const PARTITION_NOUNS = ['a partition', ' of ', 'a partition'] as const;
const REMOVAL_NOUNS = ['the removal', ' of ', 'removals of the leader'] as const;
const MEMBERSHIP_NOUNS = ['a membership change', null, 'a membership change'] as const;
const PAUSE_NOUNS = ['a pause', ' of ', 'pauses'] as const;
const KILL_NOUNS = ['the kill', ' of ', 'killed nodes'] as const;
const SPLIT_VOTE_NOUNS = ['split votes', null, 'split votes'] as const;
const PREEMPTION_NOUNS = ['competing proposers', null, 'competing proposers'] as const;

const ERROR_PHRASES: Readonly<Partial<Record<ServerWarningKind, string>>> = {
  'cluster-mismatch': 'a cluster ID mismatch',
  certificate: 'a certificate error',
};
const TITLES_MAX = 2;

/** Returns the causes that all had a part, without those that are only alternatives. */
function selectJoint({ causes }: Explained): Cause[] {
  return causes.filter(({ role }) => role !== 'alternative');
}

export function formatLostMajority(
  { nodes, voters, joint, paused, hasMore }: LostMajority,
  info: TraceInfo,
): string {
  const state = paused === 0 ? 'down' : paused === nodes.length ? 'paused' : 'down or paused';
  const share = joint
    ? formatQuorumCount(
        countQuorum(joint, readQuorums(info.options).elect, (node) => nodes.includes(node)),
        'voters',
      )
    : `${nodes.length} of ${voters} ${voters === info.nodes.length ? 'nodes' : 'voters'}`;
  return `${hasMore ? 'at least ' : ''}${share} were ${state}`;
}

/** Sums up the causes of an incident for its row. */
export function summarizeCauses(incident: Explained, run: RunRows): Incident['why'] {
  const { lostMajority } = incident;
  const causes = selectJoint(incident);
  const isLogged = causes.every(({ certainty }) => certainty === 'logged');
  const isUnknown = causes.every(({ kind }) => kind === 'unknown');
  const titles = causes.map(({ title }) => title);
  const more = titles.length - TITLES_MAX;
  const why: Incident['why'] = {
    title: lostMajority
      ? `${capitalize(formatLostMajority(lostMajority, run.info))}: ${formatList(lostMajority.nodes)}`
      : [...titles.slice(0, TITLES_MAX), ...(more > 0 ? [pluralize(more, 'more cause')] : [])].join(' + '),
    certainty: isLogged ? 'logged' : isUnknown ? 'unknown' : 'likely',
    isRepetition: isSelfExplanatory(incident),
  };
  const isRequested = ({ injected, kind }: Cause): boolean =>
    injected.length > 0 || kind === 'failed-rounds' || (kind === 'transfer' && why.isRepetition);
  if (hasServerClocks(run.info.coverage) || !causes.every(isRequested)) return why;
  if (lostMajority || why.isRepetition) return { ...why, isInjected: true };
  const title = formatUnnamedCauses(incident, run);
  return { ...why, ...(title === '' ? { isRepetition: true } : { title }), isInjected: true };
}

/** Names the injected causes that the sentence of the row does not. Empty if it names them all. */
function formatUnnamedCauses(incident: Explained, run: RunRows): string {
  const [loss] = selectClaims(incident.claims, 'leader-lost');
  const isNamed = (cause: Cause): boolean =>
    incident.kind === 'fault' ||
    (loss?.how === 'went-down' && cause.node === loss.node && isProcessCause(cause));
  const began = incident.causes.filter((cause) => cause.role === 'began' && !isNamed(cause));
  const prolonged = incident.kind === 'fault' ? [] : selectProlonging(incident.causes, run);
  const clauses = [began, prolonged].flatMap((causes) => {
    const hedge = causes.some(({ certainty }) => certainty !== 'logged') ? 'probably ' : '';
    return causes.length === 0
      ? []
      : `${hedge}${causes === prolonged ? 'prolonged by ' : ''}${formatNouns(causes, run)}`;
  });
  return capitalize(clauses.join(', and '));
}

/** True if the sentence about what happened names the only cause, such as the crash of the leader. */
function isSelfExplanatory({ kind, claims, causes: [cause, other] }: Explained): boolean {
  if (cause === undefined || other !== undefined) return false;
  if (kind === 'fault' && cause.injected.length > 0) return true;
  const [loss] = selectClaims(claims, 'leader-lost');
  if (cause.kind === 'transfer') return loss?.how === 'transferred';
  const down = selectClaims(claims, 'node-down').find(({ node }) => node === cause.node);
  const isSubject = loss ? loss.how === 'went-down' && loss.node === cause.node : kind === 'fault';
  return isSubject && down !== undefined && down.error === undefined && isProcessCause(cause);
}

function isProcessCause({ kind }: Cause): boolean {
  return kind === 'restart' || kind === 'overloaded';
}

/**
 * Returns the clause that names the causes of most of the time that the incidents took. It is empty if
 * `describeLikelyMainCause` names them.
 *
 * @param subject The member that the sentence is already about, and that is not named again.
 */
export function formatBecause(incidents: readonly Incident[], run: RunRows, subject?: NodeId): string {
  const reason = explainIncidents(incidents, run, subject);
  return typeof reason === 'string' ? reason : '';
}

/** Returns a clause for a reason that is both uncertain and partial, which is too much for a headline. */
export function describeLikelyMainCause(incidents: readonly Incident[], run: RunRows): string | false {
  const reason = explainIncidents(incidents, run);
  return typeof reason !== 'string' && reason.clause;
}

function explainIncidents(
  incidents: readonly Incident[],
  run: RunRows,
  subject?: NodeId,
): string | { clause: string } {
  const main = selectDominant(incidents, run.info);
  const causes = main.flatMap(selectJoint).filter(({ kind }) => kind !== 'unknown');
  const isAll = main.length === incidents.length;
  const lacksQuorum = ({ kind, causes: [first] }: Incident): boolean =>
    kind !== 'fault' && first?.withoutQuorum !== undefined;
  if (causes.length === 0 && isAll && main.every(lacksQuorum)) return ', for lack of a quorum';
  if (causes.length === 0 && !isAll) return ', mostly for unknown reasons';
  if (causes.length === 0) return `, for ${incidents.length > 1 ? 'unknown reasons' : 'an unknown reason'}`;
  if (weigh(main, run.info) * 2 <= weigh(incidents, run.info)) return ', for several reasons';
  // A transfer that is part of a seal is not named, so it adds no doubt.
  const isSealed = causes.some(({ kind }) => kind === 'sealed');
  const [only, other] = main;
  // `formatReason` qualifies an injected fault that only prolonged the outage, so that a kill is not in doubt.
  const isLikely = causes.some(
    (cause) =>
      cause.certainty !== 'logged' &&
      !(isSealed && cause.kind === 'transfer') &&
      !(other === undefined && cause.role === 'prolonged' && listInjected([cause], run).length > 0),
  );
  // A known cause that only prolonged the outage is not its reason.
  if (
    isAll &&
    other === undefined &&
    only?.causes[0]?.kind === 'unknown' &&
    causes.every(({ role }) => role === 'prolonged')
  )
    return `, for an unknown reason, and ${formatNouns(causes, run)} followed`;
  const because = `because ${only && !other ? formatReason(only, run, subject) : `of ${formatKinds(causes, run)}`}`;
  if (isAll) return `, ${isLikely ? 'probably ' : ''}${because}`;
  return isLikely
    ? { clause: `the main cause was probably ${formatKinds(causes, run)}` }
    : `, mostly ${because}`;
}

function weigh(incidents: readonly Incident[], info: TraceInfo): number {
  return incidents.reduce((sum, { claims }) => {
    const { ns, unseenNs, certainty } = sumOutageTime(claims, info);
    // An outage whose length is unknown has lasted for about an election timeout.
    return sum + Math.max(ns + unseenNs, certainty === 'exact' ? 1 : WINDOW_NS.handover);
  }, 0);
}

/** Groups the incidents by the kinds of their causes, and returns the group that took the most time. */
function selectDominant(incidents: readonly Incident[], info: TraceInfo): Incident[] {
  const groups = Map.groupBy(incidents, (incident) =>
    selectJoint(incident)
      .map(({ kind }) => kind)
      .join(),
  );
  return [...groups.values()].sort((a, b) => weigh(b, info) - weigh(a, info))[0] ?? [];
}

/** Returns what follows `because` for one incident. */
function formatReason(incident: Incident, run: RunRows, subject: NodeId | undefined): string {
  const { lostMajority, causes } = incident;
  if (lostMajority) return formatMajorityReason(lostMajority, listInjected(causes, run), run);
  const began = causes.filter(({ role }) => role === 'began');
  const prolonged = selectProlonging(causes, run);
  const start =
    formatSpecificStart(incident, began, run, subject) ?? `of ${formatNouns(began, run, subject)}`;
  if (prolonged.length === 0) return start;
  const injected = listInjected(prolonged, run);
  const isEstimate = injected.length > 0 && prolonged.some(({ certainty }) => certainty !== 'logged');
  const wasActive = ({ fromNs }: FaultRow): boolean => fromNs <= incident.atNs + WINDOW_NS.simultaneous;
  const isSetting = prolonged.every((cause) => cause.injected.length > 0) && injected.every(wasActive);
  const [setting, more] = mergeAlikeFaults(injected);
  if (isEstimate && isSetting && setting && !more && !haltsNode(setting))
    return `${start} while ${describeInjection(setting, run.info.nodes)}`;
  // Causes that acted one after another have no common duration.
  const [ns, otherNs] = new Set(prolonged.map(({ preventedElectionNs = 0 }) => preventedElectionNs));
  const effect =
    ns && otherNs === undefined ? `prevented an election for ${formatDuration(ns)}` : 'prolonged the outage';
  // A fault that was already active did not follow the one that began the outage.
  const startNs = Math.max(incident.atNs, ...listInjected(began, run).map(({ fromNs }) => fromNs));
  const then = injected.some(({ fromNs }) => fromNs < startNs) ? '' : 'then ';
  return `${start}, and ${formatNouns(prolonged, run)} ${then}${isEstimate ? 'probably ' : ''}${effect}`;
}

/** Says how the nodes went down, unless they were just killed, stopped or paused. */
function formatMajorityReason(lost: LostMajority, injected: readonly FaultRow[], { info }: RunRows): string {
  const [fault, other] = mergeAlikeFaults(injected);
  return fault && !other && hasOwnNoun(fault) && fault.targets.length === lost.nodes.length
    ? `${formatLostMajority(lost, info)} after ${describeInjection(fault, info.nodes)}`
    : `${formatLostMajority(lost, info)} (${formatList(lost.nodes)})`;
}

/** Returns the causes that prolonged an outage, without the faults that are named together with one that began it. */
function selectProlonging(causes: readonly Cause[], run: RunRows): Cause[] {
  const named = listInjected(
    causes.filter(({ role }) => role === 'began'),
    run,
  );
  return causes.filter(
    ({ role, injected }) => role === 'prolonged' && !named.some(({ id }) => injected.includes(id)),
  );
}

/** Returns a clause such as `n1 was killed`, if the claims say more about the only cause than its kind does. */
function formatSpecificStart(
  { claims }: Incident,
  began: readonly Cause[],
  run: RunRows,
  subject: NodeId | undefined,
): string | undefined {
  // A transfer at shutdown is part of that shutdown.
  const [cause, other] = began.filter(({ kind }, index) => index === 0 || kind !== 'transfer');
  if (cause === undefined || other !== undefined) return undefined;
  if (cause.warning !== undefined)
    return formatFailure(cause, { subject }) ?? `of a ${uncapitalize(cause.title)}`;
  const down = selectClaims(claims, 'node-down').filter(
    ({ node, timing }) => timing === 'trigger' && node === (cause.node ?? node),
  );
  const injection = describeInjectedStart(cause, run);
  if (injection !== undefined) return injection;
  const fault = run.faults.find(({ id }) => cause.injected.includes(id));
  const isSame = fault === undefined || down.some(({ evidence }) => evidence.includes(fault.event));
  // The sentence already says `probably`.
  if (isSame && isProcessCause(cause) && down.length > 0 && down[0]?.how !== 'stalled')
    return formatFaultsHeading(down.map((claim) => ({ ...claim, certainty: 'logged' })));
  if (cause.kind === 'restart' && fault?.type === 'kill')
    return `${formatList(fault.targets)} ${fault.targets.length === 1 ? 'was' : 'were'} killed`;
  if (cause.kind === 'restart' && fault) return `of ${formatFaultNoun(fault)}`;
  const [error] = selectClaims(claims, 'warnings').flatMap(({ about }) => ERROR_PHRASES[about] ?? []);
  return cause.kind === 'misconfiguration' && error ? `of ${error}` : undefined;
}

/** Returns a clause for a fault that struck at one instant. A noun reads better for one that lasted, such as a delay. */
function describeInjectedStart(cause: Cause, run: RunRows): string | undefined {
  const [fault, other] = mergeAlikeFaults(listInjected([cause], run));
  if (fault === undefined || other !== undefined) return undefined;
  const isSudden = haltsNode(fault) || fault.type === 'partition' || cause.kind === 'clock';
  return isSudden ? describeInjection(fault, run.info.nodes) : undefined;
}

/** Returns the faults that the lab injected for these causes, and those that struck together with them. */
export function listInjected(causes: readonly Cause[], { faults, info }: RunRows): FaultRow[] {
  if (hasServerClocks(info.coverage)) return [];
  const own = faults.filter(({ id }) => causes.some(({ injected }) => injected.includes(id)));
  return [...new Set(own.flatMap((fault) => listStruckTogether(fault, faults)))];
}

/** True for an injected fault that says more by its own name than by the kind of its cause. */
function hasOwnNoun({ type, targets, parameters }: FaultRow): boolean {
  // A list of links and of message types is too long for a headline.
  const isLong = 'messages' in parameters && formatFaultTargets(targets).includes(',');
  return !['partition', 'pause', 'kill', 'stop'].includes(type) && !isLong;
}

/** Groups causes by their nouns, each with its members. */
function groupByNoun(
  causes: readonly Cause[],
  run: RunRows,
): [(typeof NOUNS)[CauseKind], (NodeId | null)[]][] {
  const { faults } = run;
  const listMembers = (cause: Cause): (NodeId | null)[] => [
    cause.node,
    ...(cause.kind === 'network' ? [] : listInjected([cause], run).flatMap(({ targets }) => targets)),
  ];
  const groups = Map.groupBy(causes, ({ kind, title, injected, isRemoval, isSplitVote }) => {
    if (title === MEMBERSHIP_CHANGE) return MEMBERSHIP_NOUNS;
    if (isRemoval) return REMOVAL_NOUNS;
    if (isSplitVote) return SPLIT_VOTE_NOUNS;
    if (kind === 'failed-rounds' && isLeaderlessProtocol(run.info.protocol)) return PREEMPTION_NOUNS;
    const [type, other] = new Set(
      faults.filter(({ id }) => injected.includes(id)).map((fault) => fault.type),
    );
    if (other === undefined && type === 'partition') return PARTITION_NOUNS;
    if (other === undefined && type === 'kill') return KILL_NOUNS;
    return other === undefined && type === 'pause' ? PAUSE_NOUNS : NOUNS[kind];
  });
  return [...groups].map(([nouns, alike]) => [nouns, [...new Set(alike.flatMap(listMembers))]]);
}

/** Names injected faults by what they did, unless there are too many. `others` are the remaining causes. */
function nameInjected(causes: readonly Cause[], run: RunRows): { nouns: string[]; others: readonly Cause[] } {
  const own = causes.filter((cause) => listInjected([cause], run).some(hasOwnNoun));
  const nouns = [...new Set(mergeAlikeFaults(listInjected(own, run)).map(formatFaultNoun))];
  if (nouns.length > TITLES_MAX) return { nouns: [], others: causes };
  return { nouns, others: causes.filter((cause) => !own.includes(cause)) };
}

/** Returns a phrase such as `a slow disk on n2 and n3, and a partition`. */
function formatNouns(causes: readonly Cause[], run: RunRows, subject?: NodeId): string {
  const { nouns, others } = nameInjected(causes, run);
  const phrases = groupByNoun(others, run).map(([[one, joint, any], members]) => {
    const nodes = members.filter((node) => node !== null).sort();
    if (nodes.length < members.length) return any;
    return joint === null || nodes.every((node) => node === subject)
      ? one
      : `${one}${joint}${formatList(nodes)}`;
  });
  return formatList([...phrases, ...nouns]);
}

/** Names the kinds of cause that several incidents share, and the member if it was always the same. */
function formatKinds(causes: readonly Cause[], run: RunRows): string {
  const { nouns, others } = nameInjected(causes, run);
  const kinds = groupByNoun(others, run).map(([[one, joint, any], [node, other]]) =>
    node && joint && other === undefined ? `${one}${joint}${node}` : any,
  );
  return formatList([...kinds, ...nouns]);
}
