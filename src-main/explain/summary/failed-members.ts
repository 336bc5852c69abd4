/** Decides where the failure of a single member belongs in a summary, and puts it into words. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type Cause, type ClaimOf, type IncidentClaim } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { getLoggedOutage } from '../../trace/model/faults/inferred.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { INCONSISTENCY_KINDS, MEMBER_FAILURES } from '../causes/member-failures.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { IncidentRows, RunRows } from './find-incidents.ts';

type Warnings = ClaimOf<'warnings'>;

export function isMemberFailure(claim: IncidentClaim): boolean {
  return claim.type === 'warnings' && MEMBER_FAILURES.has(claim.about);
}

/** True if one of the outages began with a line of this fatal error or failure. */
export function beginsOutage({ about, node, fromNs, toNs }: Warnings, faults: readonly FaultRow[]): boolean {
  // These describe a start, which may also be the only date of the previous crash.
  if (['own-cluster', 'changed-cluster', 'forced-cluster', 'empty-restart'].includes(about)) return false;
  if (about !== 'fatal' && about !== 'out-of-memory' && !MEMBER_FAILURES.has(about)) return false;
  return faults.some(
    (fault) =>
      fault.targets.includes(node) &&
      (fault.type === 'crash' || getLoggedOutage(fault) !== undefined) &&
      [fromNs, toNs ?? fromNs].some((ns) => Math.abs(fault.fromNs - ns) <= WINDOW_NS.sameEvent),
  );
}

/** True if the warnings continue the failure that an incident is about. Such a failure lasts until it is repaired. */
export function continuesFailure({ node, about }: Warnings, { troubles }: IncidentRows): boolean {
  return selectClaims(troubles, 'warnings').some((earlier) =>
    INCONSISTENCY_KINDS.includes(about)
      ? INCONSISTENCY_KINDS.includes(earlier.about)
      : earlier.about === about && earlier.node === node,
  );
}

/** Returns the members whose last start failed, or that were removed or sealed, and that are not seen again. */
export function listFailedOutages({ claims }: Pick<Incident, 'claims'>): ClaimOf<'node-down'>[] {
  return selectClaims(claims, 'node-down').filter(
    ({ how, toNs }) => toNs === null && (how === 'failed-start' || how === 'seal' || how === 'removal'),
  );
}

/** True if the logs would show the member's return. A log of warnings does not show a successful start. */
export function isStillDown({ node, fromNs }: ClaimOf<'node-down'>, { info, logs }: RunRows): boolean {
  const showsStarts = logs?.some((log) => log.node === node && log.shows !== 'warnings') === true;
  return showsStarts || info.durationNs - fromNs <= WINDOW_NS.sameFailure;
}

/** Returns the members that started a cluster of their own, and that the logs do not show going down since. */
export function listSeparatedMembers(
  { claims }: Pick<Incident, 'claims'>,
  { faults }: Pick<RunRows, 'faults'>,
): NodeId[] {
  const isRunning = ({ node, fromNs, toNs }: Warnings): boolean =>
    !faults.some((fault) => fault.targets.includes(node) && fault.fromNs > (toNs ?? fromNs));
  return selectClaims(claims, 'warnings')
    .filter((claim) => claim.about === 'own-cluster' && isRunning(claim))
    .map(({ node }) => node);
}

/** True if the incident is about sealed servers, and each of them has started its Raft node since. */
export function isUnsealed({ claims }: Pick<Incident, 'claims'>, { faults }: RunRows): boolean {
  const failures = selectClaims(claims, 'warnings').filter(isMemberFailure);
  const hasEnded = ({ about, node, toNs }: Warnings): boolean =>
    MEMBER_FAILURES.get(about)?.kind === 'sealed' &&
    faults.some((fault) => fault.targets.includes(node) && (fault.toNs ?? 0) > (toNs ?? Infinity));
  return failures.length > 0 && failures.every(hasEnded);
}

/** Returns the incidents, other than outages of the cluster, after which a member is not known to work. */
export function selectOpenFailures(incidents: readonly Incident[]): Incident[] {
  return incidents.filter(
    ({ kind, recovered, claims, causes }) =>
      (kind === 'fault' || kind === 'crash-loop') &&
      recovered !== 'yes' &&
      (listFailedOutages({ claims }).length > 0 || isFailureCause(causes[0])),
  );
}

/** True if the cause is that a member cannot start, join or serve. */
export function isFailureCause(cause: Cause | undefined): boolean {
  return cause?.warning !== undefined && MEMBER_FAILURES.has(cause.warning);
}

/** Returns a clause such as `n1 had damaged data`, or undefined for any other cause. */
export function formatFailure(
  { warning, node, certainty }: Cause,
  { subject, isHedged }: { subject?: NodeId | undefined; isHedged?: true },
): string | undefined {
  const failure = warning && MEMBER_FAILURES.get(warning);
  return (
    failure &&
    `${node === subject ? 'it' : (node ?? 'a node')} ${isHedged && certainty === 'likely' ? 'probably ' : ''}${failure.predicate}`
  );
}
