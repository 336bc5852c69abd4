/** Finds in server logs a member that raised its term while it was away, and deposed a healthy leader. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import type { EventOf, TraceEvent } from '../../trace/model/events.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { describeWarnings } from './describe-warnings.ts';
import type { LeaderLoss } from './leader-loss.ts';
import { selectLinkWarnings } from './link-causes.ts';
import { loadLogEvidence } from './log-evidence.ts';
import type { DiagnosedRun, LogEvidence, Warning } from './log-evidence.ts';
import { observe, type Suspect, type Observation } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';

/** A higher term that deposed the leader, with the elections that raised it. */
interface Deposition {
  /** The member that sent the term, if the logs show it. */
  readonly node: NodeId | null;
  readonly atNs: number;
  /** The member can have been away since this time. */
  readonly sinceNs: number;
  readonly message: Warning | undefined;
  readonly candidacies: readonly EventOf<'role'>[];
}

/**
 * Returns the member as the first cause, and then the reason for its absence. A leader that was replaced receives
 * a higher term too, so the logs must show that this term had no leader.
 */
export function explainDisruption(logs: LogEvidence, loss: LeaderLoss): Suspect[] {
  const deposition = findDeposition(logs, loss);
  if (!deposition || hasSuccessor(logs, loss, deposition) || hasLostOthers(logs, loss, deposition)) return [];
  const { node, sinceNs, atNs, candidacies } = deposition;
  // A member that wins at its first attempt may have been asked to take over, in a line that a filter removed.
  const isFiltered = logs.run.logs?.some((log) => log.node === node && log.mayBeFiltered);
  if (isFiltered && loss.next?.leader === node && candidacies.length === 1) return [];
  const absence = findAbsence(logs, loss.leader, node, sinceNs, atNs);
  const refusals = candidacies.length === 0 ? describeRefusals(logs, loss, deposition) : [];
  if (candidacies.length + absence.length + refusals.length === 0 && !isTermUnled(logs, loss, deposition))
    return [];
  const observations = [
    ...describeCandidacies(candidacies, loss.leader),
    ...refusals,
    ...describeWarnings(absence),
    ...describeStepDown(loss, deposition),
  ];
  return [
    { kind: 'disruptive-member', node, certainty: 'likely', observations },
    ...explainAbsence(logs, deposition, absence),
  ];
}

/**
 * Finds a member that raised its term without PreVote during an outage, and then deposed the first new leader. That
 * costs another election, but is not a cause of the outage.
 */
export async function findLateDisruption(
  ask: TraceQueryFunction,
  { atNs, claims }: ClaimedIncident,
  run: DiagnosedRun,
): Promise<{ readonly node: NodeId; readonly leader: NodeId } | undefined> {
  const [won, next] = selectClaims(claims, 'leader-elected');
  if (won === undefined || next === undefined) return undefined;
  const logs = await loadLogEvidence(ask, run, won.atNs);
  const node = logs.warnings(['higher-term'], won.atNs, next.atNs, won.node)[0]?.peer;
  if (node === undefined) return undefined;
  const roles = logs.events('role', atNs, won.atNs, node);
  const isAhead = roles.some(({ to, term }) => to === 'candidate' && term > (won.term ?? Infinity));
  return isAhead && roles.every(({ to }) => to !== 'pre-candidate') ? { node, leader: won.node } : undefined;
}

function findDeposition(logs: LogEvidence, loss: LeaderLoss): Deposition | undefined {
  const { leader, lastNs, electedNs, stepDown } = loss;
  const [message] = logs.warnings(
    ['higher-term'],
    lastNs - WINDOW_NS.clockError,
    lastNs + WINDOW_NS.clockError,
    leader,
  );
  const atNs = stepDown?.atNs ?? message?.fromNs;
  if (atNs === undefined || loss.hasLostQuorum || atNs - electedNs < WINDOW_NS.staleWin) return undefined;
  const sinceNs = Math.max(electedNs, atNs - WINDOW_NS.loaded);
  const candidacies = logs.events('role', sinceNs, atNs).filter(({ to }) => to === 'candidate');
  const [first] = candidacies;
  // Without the message, the step-down must be into a later term than that of the member's first attempt.
  if (message === undefined && (first === undefined || (stepDown?.term ?? 0) <= first.term)) return undefined;
  return { node: message?.peer ?? first?.source ?? null, atNs, sinceNs, message, candidacies };
}

function hasSuccessor(logs: LogEvidence, { leader, next }: LeaderLoss, { atNs }: Deposition): boolean {
  return (
    (next !== undefined && next.electedNs <= atNs + WINDOW_NS.reaction) ||
    logs
      .events('leader', atNs, atNs + WINDOW_NS.hearsSuccessor, leader)
      .some((event) => event.leader !== null)
  );
}

/** True if the leader had lost contact with another follower too, so that it was not healthy. */
function hasLostOthers(
  logs: LogEvidence,
  { leader }: LeaderLoss,
  { node, atNs, candidacies }: Deposition,
): boolean {
  return (
    candidacies.some(({ source }) => source !== node) ||
    logs
      .warnings(['peer-silent'], atNs - WINDOW_NS.clockError, atNs, leader)
      .some(({ peer = node, worstNs }) => peer !== node && worstNs !== undefined)
  );
}

/** True if the next election began only afterwards, or the leader skipped terms and heard of no successor. */
function isTermUnled(logs: LogEvidence, { leader, next }: LeaderLoss, { atNs }: Deposition): boolean {
  // A leader whose election is not logged may have won long before it is seen.
  const hasCandidacy = next !== undefined && next.firstCandidacyNs < next.electedNs;
  if (hasCandidacy && next.firstCandidacyNs >= atNs - WINDOW_NS.reaction) return true;
  return (
    logs
      .events('term', atNs - WINDOW_NS.hearsSuccessor, atNs, leader)
      .some(({ from, to }) => from > 0 && to > from + 1) &&
    logs.hasLogged(leader, atNs + WINDOW_NS.hearsSuccessor, Infinity)
  );
}

/** Describes the elections that a member started while there was a leader. */
export function describeCandidacies(events: readonly TraceEvent[], leader: NodeId): Observation[] {
  const text = `It started ${events.length > 1 ? `${events.length} elections` : 'an election'} while ${leader} was still the leader.`;
  return events[0] ? [{ ...observe(events[0], text), events }] : [];
}

/**
 * Describes the refused votes which show that the member campaigned against a working leader, or could not win. A
 * leader that wakes from a stall also refuses the request of its successor, but steps down at once.
 */
function describeRefusals(
  logs: LogEvidence,
  { leader, next }: LeaderLoss,
  { node, sinceNs, atNs }: Deposition,
): Observation[] {
  const select = (fromNs: number, toNs: number): EventOf<'refuse'>[] =>
    logs
      .events('refuse', fromNs, toNs, leader)
      .filter(({ peer, what }) => peer === node && what === 'RequestVote');
  const before = select(sinceNs, atNs - WINDOW_NS.wakes);
  const after = select(atNs + WINDOW_NS.wakes, next?.electedNs ?? Infinity).filter(
    ({ reasonCode, logs }) => reasonCode === 'log-behind' || logs !== undefined,
  );
  const describe = (events: readonly TraceEvent[], why: string): Observation[] =>
    events[0] ? [{ ...observe(events[0], `It refused to vote for ${node}, ${why}.`), events }] : [];
  return [
    ...describe(before, 'which started an election while there was a leader'),
    ...describe(after, 'whose log was behind'),
  ];
}

function describeStepDown({ stepDown }: LeaderLoss, { message }: Deposition): Observation[] {
  if (message) return describeWarnings([message]);
  return stepDown ? [observe(stepDown, `It stepped down into term ${stepDown.term}.`)] : [];
}

/** The member raised its term, and the leader kept its quorum, so both were running. */
function explainAbsence(logs: LogEvidence, deposition: Deposition, absence: readonly Warning[]): Suspect[] {
  const { node, sinceNs, atNs } = deposition;
  const [first] = deposition.candidacies;
  const timeouts = logs.warnings(['peer-timeout'], first?.atNs ?? sinceNs, atNs);
  const cut = new Set([
    ...(node === null ? [] : selectLinkWarnings(timeouts, node)),
    ...absence.filter(({ about }) => about === 'peer-timeout'),
  ]);
  const syncs = first
    ? logs.warnings(['slow-disk'], first.atNs - WINDOW_NS.clockError, first.atNs, first.source)
    : [];
  const blame = (kind: Suspect['kind'], warnings: Warning[]): Suspect[] =>
    warnings.length === 0
      ? []
      : [{ kind, node, certainty: 'likely', observations: describeWarnings(warnings) }];
  return [...blame('network', [...cut]), ...blame('slow-disk', syncs)];
}

/**
 * Returns the leader's warnings about the member, unless that member answered again afterwards. A leader that
 * reports one lost follower and does not step down is running, and has a quorum.
 */
function findAbsence(
  logs: LogEvidence,
  leader: NodeId,
  node: NodeId | null,
  sinceNs: number,
  atNs: number,
): Warning[] {
  const links = logs.events('link', sinceNs, atNs - WINDOW_NS.electionTimeout, leader);
  const upNs = links.findLast(({ peer, state }) => peer === node && state === 'up')?.atNs ?? sinceNs;
  return logs
    .warnings(['peer-silent', 'peer-timeout'], upNs, atNs, leader)
    .filter(({ peer = node, toNs, forNs }) => peer === node && toNs - forNs < atNs - WINDOW_NS.clockError);
}
