/** Decides which trouble belongs to an incident that is already known, and which is an incident of its own. */

import type { ClaimOf, IncidentClaim, IncidentKind } from '../../formats/model/diagnosis.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { countToleratedFailures, MAJORITY_QUORUMS } from '../../trace/model/quorums.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { INCONSISTENCY_KINDS } from '../causes/member-failures.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { beginsOutage, continuesFailure, isMemberFailure } from './failed-members.ts';
import type { IncidentRows, RunRows } from './find-incidents.ts';
import { findLeaderGaps, type Gap } from './leader-gaps.ts';
import { STARTUP_WARNINGS, type LoadedTroubles, type Trouble } from './load-troubles.ts';

/** The warnings that any outage of a member, even a graceful one, causes on the others. */
export const CONSEQUENCES: ReadonlySet<ServerWarningKind> = new Set<ServerWarningKind>([
  'peer-timeout',
  'peer-refused',
  'peer-silent',
  'peer-unresolved',
  'liveness-failed',
  'no-leader',
  'not-joined',
]);

interface Draft extends IncidentRows {
  readonly troubles: IncidentClaim[];
  /** The time that the incident and its faults cover. */
  span: TimeInterval;
}

/** Returns all incidents in time order. */
export function addTroubles(
  known: readonly IncidentRows[],
  loaded: LoadedTroubles,
  run: RunRows,
): IncidentRows[] {
  const { troubles, startupEndNs } = loaded;
  const gaps = findLeaderGaps(loaded, run);
  const drafts: Draft[] = joinGaps(known, gaps).map((rows) => ({
    ...rows,
    troubles: [...rows.troubles],
    span: getSpan(rows),
  }));
  // The kinds that have a name come first, so that other warnings can join them.
  const isNamed = (trouble: Trouble): boolean => getKind(trouble) !== 'fault' || isMemberFailure(trouble);
  for (const trouble of [...troubles.filter(isNamed), ...troubles.filter((one) => !isNamed(one))]) {
    if (gaps.some(({ signs }) => signs.includes(trouble))) continue;
    // The claim of the outage already says this.
    if (trouble.type === 'warnings' && beginsOutage(trouble, run.faults)) continue;
    const span = { fromNs: trouble.fromNs, toNs: trouble.toNs ?? Infinity };
    const owners = drafts.filter((draft) => belongsTo(draft, trouble, span, troubles, run));
    for (const owner of dropLaterLosses(owners, span)) attach(owner, trouble, span);
    if (owners.length > 0 || isPartOfStartup(trouble, startupEndNs)) continue;
    const none = { periods: [], stalls: [], triggers: [], faults: [] };
    drafts.push({ kind: getKind(trouble), atNs: span.fromNs, ...none, troubles: [trouble], span });
  }
  return drafts.sort((a, b) => a.atNs - b.atNs);
}

/** Trouble during one loss of a leader is not repeated in a loss that began well after the trouble had ended. */
function dropLaterLosses(owners: readonly Draft[], span: TimeInterval): readonly Draft[] {
  const isLoss = ({ kind }: Draft): boolean => kind === 'leader-lost';
  if (!owners.some((owner) => isLoss(owner) && overlaps(owner.span, span, 0))) return owners;
  return owners.filter((owner) => !isLoss(owner) || owner.atNs <= span.toNs + WINDOW_NS.electionTimeout);
}

function attach(owner: Draft, trouble: Trouble, span: TimeInterval): void {
  const isOwn = owner.periods.length + owner.faults.length === 0 && owner.kind === getKind(trouble);
  if (isOwn) owner.span = { ...owner.span, toNs: Math.max(owner.span.toNs, span.toNs) };
  // The claim of a crash already quotes its error.
  const isRepeated =
    trouble.type === 'warnings' &&
    trouble.about === 'fatal' &&
    owner.faults.some(({ type }) => type === 'crash');
  if (isOwn || owner.kind === 'no-leader' || !(isConsequence(trouble) || isRepeated))
    owner.troubles.push(trouble);
}

/** True for what also happens while a healthy cluster starts. */
function isPartOfStartup(trouble: Trouble, startupEndNs: number): boolean {
  const isUsual =
    trouble.type === 'warnings' ? STARTUP_WARNINGS.has(trouble.about) : trouble.type === 'failed-elections';
  return isUsual && trouble.fromNs < startupEndNs;
}

function getKind({ type }: Trouble): IncidentKind {
  return type === 'warnings' || type === 'failed-elections' || type === 'lost-contact' ? 'fault' : type;
}

function isConsequence(trouble: Trouble): boolean {
  return (
    trouble.type === 'failed-elections' ||
    trouble.type === 'lost-contact' ||
    (trouble.type === 'warnings' && CONSEQUENCES.has(trouble.about))
  );
}

function getSpan({ atNs, periods, stalls, faults, troubles }: IncidentRows): TimeInterval {
  const ends = [...periods, ...stalls, ...faults, ...troubles].map((one) =>
    'endedBy' in one && one.endedBy === 'unknown' ? Infinity : 'toNs' in one ? (one.toNs ?? Infinity) : 0,
  );
  return { fromNs: atNs, toNs: ends.reduce((a, b) => Math.max(a, b), atNs) };
}

function overlaps(one: TimeInterval, other: TimeInterval, marginNs: number): boolean {
  return one.fromNs <= other.toNs + marginNs && other.fromNs <= one.toNs + marginNs;
}

/** The loss of a leader owns no failure of a member, because its recovery would hide that failure. */
function ownsFailure(draft: Draft, failure: ClaimOf<'warnings'>, span: TimeInterval): boolean {
  return (
    continuesFailure(failure, draft) ||
    (draft.kind === 'no-leader' &&
      !INCONSISTENCY_KINDS.includes(failure.about) &&
      overlaps(draft.span, span, WINDOW_NS.consequences))
  );
}

function belongsTo(
  draft: Draft,
  trouble: Trouble,
  span: TimeInterval,
  all: readonly Trouble[],
  { info }: RunRows,
): boolean {
  const kind = getKind(trouble);
  if (trouble.type === 'warnings' && isMemberFailure(trouble)) return ownsFailure(draft, trouble, span);
  if (kind === 'fault') {
    // A leader may report a missing member for a while before that member returns and deposes it.
    const isLeaders = trouble.node === draft.periods[0]?.leader && span.fromNs < draft.atNs;
    if (isConsequence(trouble))
      return overlaps(draft.span, span, isLeaders ? WINDOW_NS.missingMember : WINDOW_NS.consequences);
    const isGraceful = draft.kind === 'fault' && draft.faults.some(({ type }) => type === 'stop');
    // A member that stays down explains nothing that goes wrong on the others much later.
    const faults = draft.faults.map((fault) => ({ ...fault, toNs: fault.fromNs }));
    return (
      !isGraceful &&
      overlaps(faults.length > 0 ? getSpan({ ...draft, faults }) : draft.span, span, WINDOW_NS.consequences)
    );
  }
  if (kind === 'space-alarm') return false;
  if (draft.kind === kind) return kind === 'slow-syncs' && overlaps(draft.span, span, 0);
  if (kind !== 'slow-syncs') return false;
  const start = { fromNs: draft.atNs - WINDOW_NS.electionTimeout, toNs: draft.atNs };
  const [period] = draft.periods;
  // A stalled disk can end the process that logs it.
  if (draft.faults.some(({ type, targets }) => type !== 'stop' && targets.includes(trouble.node ?? '')))
    if (overlaps(start, span, 0)) return true;
  if (period === undefined || !overlaps(start, span, 0)) return false;
  // Only the leader's disk, or those of enough followers to break the quorum, can explain the loss.
  const slow = all.filter(
    (one) => one.type === 'slow-syncs' && overlaps(start, { ...one, toNs: one.toNs ?? Infinity }, 0),
  );
  return (
    slow.length > countToleratedFailures(info.nodes.length, MAJORITY_QUORUMS) ||
    trouble.node === period.leader
  );
}

/** Adds an incident for each gap. It takes over the faults that began in the gap or just before it. */
function joinGaps(known: readonly IncidentRows[], gaps: readonly Gap[]): IncidentRows[] {
  const rest = new Set(known);
  const added = gaps.map(({ claim, signs }): IncidentRows => {
    const isInside = ({ kind, atNs }: IncidentRows): boolean =>
      kind === 'fault' && claim.fromNs - WINDOW_NS.consequences <= atNs && atNs < (claim.toNs ?? Infinity);
    const faults = known.filter((rows) => isInside(rows) && rest.delete(rows)).flatMap((rows) => rows.faults);
    const atNs = Math.min(claim.fromNs, faults[0]?.fromNs ?? Infinity);
    return {
      kind: 'no-leader',
      atNs,
      periods: [],
      stalls: [],
      triggers: [],
      faults,
      troubles: [claim, ...signs],
    };
  });
  return [...added, ...rest];
}
