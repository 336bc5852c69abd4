/** Decides which trouble belongs to an incident that is already known, and which is an incident of its own. */

import { hasServerClocks, isProtocolTrace } from '../../api/index.ts';
import type { ClaimOf, IncidentClaim, IncidentKind, ServerWarningKind } from '../../api/index.ts';
import { getPeriodEndedBy } from '../../trace/model/elections/leaderless-periods.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { beginsOutage, continuesFailure, isMemberFailure } from './failed-members.ts';
import { isLastLeaderLost, type IncidentRows, type RunRows } from './find-incidents.ts';
import { STARTUP_WARNINGS, type LoadedTroubles, type Trouble } from './load-troubles.ts';

const FAILED_ELECTIONS_MIN = 3;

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
  const start = findLeaderlessStart(troubles, startupEndNs, run);
  const gaps = [start, findLeaderlessEnd(loaded, start, run)].filter((gap) => gap !== undefined);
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

function isSignOfNoLeader(trouble: Trouble): boolean {
  return (
    trouble.type === 'failed-elections' || (trouble.type === 'warnings' && trouble.about === 'no-leader')
  );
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
    (draft.kind === 'no-leader' && overlaps(draft.span, span, WINDOW_NS.consequences))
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
  return slow.length * 2 >= info.nodes.length || trouble.node === period.leader;
}

/** A time in which no leader is seen although none was lost, with the failed elections and requests that show it. */
interface Gap {
  readonly claim: ClaimOf<'leaderless' | 'no-leader-seen'>;
  readonly signs: readonly Trouble[];
}

/** Finds a cluster that needed long for its first leader, or never had one. */
function findLeaderlessStart(
  troubles: readonly Trouble[],
  startupEndNs: number,
  { info, elections }: RunRows,
): Gap | undefined {
  const [first] = elections;
  const electedNs = first?.electedNs;
  const isComplete = info.coverage.roles === 'full';
  const all = troubles.filter(
    (trouble) => isSignOfNoLeader(trouble) && trouble.fromNs < (electedNs ?? Infinity),
  );
  if (all[0] === undefined) return undefined;
  const { fromNs, evidence } = all[0];
  const signs = isComplete ? all : takeUntilQuiet(all);
  const lastNs = Math.max(fromNs, ...signs.map((sign) => sign.toNs ?? 0));
  const hasCeased = !isComplete && (electedNs ?? info.durationNs) - lastNs > WINDOW_NS.consequences;
  const toNs = hasCeased ? lastNs : (electedNs ?? null);
  const least = getLeastSigns(fromNs < startupEndNs, toNs !== null, isComplete);
  // A member's series is split where the start of the cluster ends.
  const series = Map.groupBy(signs, ({ type, node }) => `${type} ${node}`);
  const counts = [...series.values()].map((parts) => parts.reduce((sum, { times }) => sum + times, 0));
  if (counts.every((times) => times < least.times) || (toNs ?? lastNs) - fromNs < least.ns) return undefined;
  const type = isComplete ? 'leaderless' : 'no-leader-seen';
  const claim = { type, fromNs, toNs, certainty: 'logged', evidence } as const;
  // Logs and the trace of a library may begin while there is a leader. A run that the lab recorded starts without one.
  if (!isComplete || isProtocolTrace(info.coverage)) return { claim, signs };
  const period = first ? getPeriodEndedBy(first) : { fromNs: 0, toNs: null };
  return { claim: { ...claim, fromNs: Math.min(period.fromNs, fromNs), toNs: period.toNs }, signs };
}

/** Once the signs cease, the members may have a leader that their logs do not name. */
function takeUntilQuiet(all: readonly Trouble[]): Trouble[] {
  const signs: Trouble[] = [];
  let lastNs = all[0]?.fromNs ?? 0;
  for (const sign of all) {
    if (sign.fromNs - lastNs > WINDOW_NS.consequences) break;
    signs.push(sign);
    lastNs = Math.max(lastNs, sign.toNs ?? 0);
  }
  return signs;
}

/** Returns how often and for how long the lack of a leader must show to be more than a normal election. */
function getLeastSigns(
  isStarting: boolean,
  hasEnded: boolean,
  isComplete: boolean,
): { times: number; ns: number } {
  if (isComplete && !hasEnded) return { times: FAILED_ELECTIONS_MIN, ns: 0 };
  return {
    times: isStarting || isComplete ? FAILED_ELECTIONS_MIN : 2,
    ns: isStarting && hasEnded ? WINDOW_NS.startup : WINDOW_NS.electionTimeout,
  };
}

/** Finds logs that end while members have no leader, and that do not show what became of the last one. */
function findLeaderlessEnd(
  { troubles, startupEndNs, unledSinceNs }: LoadedTroubles,
  start: Gap | undefined,
  run: RunRows,
): Gap | undefined {
  const { info, logs, elections } = run;
  const last = elections.at(-1);
  const afterNs = Math.max(last?.electedNs ?? 0, startupEndNs, start ? (start.claim.toNs ?? Infinity) : 0);
  const signs = troubles.filter((one) => {
    const sinceNs = unledSinceNs.get(one.node ?? '') ?? -1;
    const isSign = isSignOfNoLeader(one) || one.type === 'lost-contact';
    return isSign && sinceNs >= afterNs && (one.toNs ?? 0) >= sinceNs - WINDOW_NS.sameEvent;
  });
  if (signs[0] === undefined || !hasServerClocks(info.coverage) || isLastLeaderLost(run)) return undefined;
  const fromNs = Math.min(...signs.map(({ node }) => unledSinceNs.get(node ?? '') ?? Infinity));
  const lastNs = Math.max(...signs.map(({ toNs }) => toNs ?? 0));
  // The leader's own log would show it if the leader had lost its quorum meanwhile.
  if (logs?.some(({ node, shows, toNs }) => node === last?.leader && shows !== 'warnings' && toNs > fromNs))
    return undefined;
  const toNs = info.durationNs - lastNs > WINDOW_NS.consequences ? lastNs : null;
  return {
    claim: { type: 'no-leader-seen', fromNs, toNs, certainty: 'logged', evidence: signs[0].evidence },
    signs,
  };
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
