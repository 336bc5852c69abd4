/** Derives the claims about an incident from the trace. The sentences are printed from these claims alone. */
import {
  selectClaims,
  type ClaimedIncident,
  type ClaimOf,
  type FaultTiming,
  type IncidentClaim,
} from '../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { listElectionsOfPeriod } from '../../trace/model/elections/find-failover.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { getLoggedOutage, isInferredFault } from '../../trace/model/faults/inferred.ts';
import { getCrashError } from '../../trace/model/faults/recorded-fault.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { LeaderlessPeriodRow, ElectionRow, FaultRow } from '../../trace/model/queries/rows.ts';
import { createLeaderLossQuery } from '../../trace/wording/describe-leader-loss.ts';
import { findExit } from './find-exit.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatFaultTitle } from '../wording/faults.ts';
import {
  findCrashLoops,
  isActiveAt,
  isLastLeaderLost,
  type IncidentRows,
  type RunRows,
} from './find-incidents.ts';
import { claimLoss, EVIDENCE_MAX, findWonElection, getCertainty, getOutage, isUntold } from './loss-claim.ts';

/** The limit on the elections of one incident whose events are loaded. */
const ELECTIONS_MAX = 4;
const PROCESS_EVENTS_MAX = 200;
/** The limit on the faults of one incident for which the lab looks up whether they took effect. */
const ARMED_FAULTS_MAX = 16;

export async function claimIncident(
  ask: TraceQueryFunction,
  rows: IncidentRows,
  run: RunRows,
): Promise<ClaimedIncident> {
  const { kind, periods, stalls, triggers, faults, troubles } = rows;
  const loss = periods[0] && (await claimLoss(ask, periods[0], triggers, run));
  const claims = [
    ...(loss ? [loss] : []),
    ...(await claimFaults(ask, rows, run)),
    ...troubles.map((trouble) =>
      isUndated(trouble, faults) ? { ...trouble, beganLater: true as const } : trouble,
    ),
    ...(await claimStalls(ask, stalls, run)),
    ...(await claimPeriods(ask, rows, loss, run)),
  ].sort((a, b) => getStartNs(a) - getStartNs(b));
  const ends = listEndsNs(rows, claims);
  const toNs = ends.includes(null) ? null : ends.reduce((a: number, b) => Math.max(a, b ?? 0), 0);
  return { kind, atNs: Math.min(rows.atNs, loss?.atNs ?? Infinity), toNs, claims, triggers, faults };
}

/** Returns the ends of everything that makes the incident last. Null stands for an end that the trace does not show. */
function listEndsNs(
  { kind, periods, stalls, faults, troubles }: IncidentRows,
  claims: readonly IncidentClaim[],
): (number | null)[] {
  if (kind === 'no-leader') return troubles.slice(0, 1).map(getEndNs);
  if (periods.length + stalls.length === 0) return (faults.length > 0 ? faults : troubles).map(getEndNs);
  return [
    ...periods.slice(-1).map(({ endedBy, toNs }) => (endedBy === 'unknown' ? null : toNs)),
    ...selectClaims(claims, 'leader-elected', 'writes-stalled').map(getEndNs),
  ];
}

/** The evidence is the write with which the first stall began, and the election of the leader. */
async function claimStalls(
  ask: TraceQueryFunction,
  stalls: IncidentRows['stalls'],
  { elections }: RunRows,
): Promise<IncidentClaim[]> {
  if (stalls[0] === undefined) return [];
  const range = { fromNs: 0, toNs: stalls[0].fromNs + 1, limit: 1, newestFirst: true };
  const { events } = await ask('events', { ...range, filter: { kinds: ['invoke'] } });
  return stalls.map(({ fromNs, toNs }) => {
    const won = elections.findLast(({ electedNs }) => electedNs <= fromNs);
    const evidence = [...events.map(({ id }) => id), ...(won ? [won.event] : [])];
    return { type: 'writes-stalled', node: won?.leader ?? null, fromNs, toNs, certainty: 'logged', evidence };
  });
}

function getStartNs(claim: IncidentClaim): number {
  return 'atNs' in claim ? claim.atNs : claim.fromNs;
}

function getEndNs(part: IncidentClaim | FaultRow): number | null {
  return 'toNs' in part ? part.toNs : part.atNs;
}

function isSameTime(oneNs: number, otherNs: number): boolean {
  return Math.abs(oneNs - otherNs) < WINDOW_NS.sameLine;
}

async function claimFaults(
  ask: TraceQueryFunction,
  { periods, triggers, faults }: IncidentRows,
  run: RunRows,
): Promise<IncidentClaim[]> {
  const events = hasServerClocks(run.info.coverage) ? await loadProcessEvents(ask, faults) : [];
  const findError = (fault: FaultRow): { error?: string } => {
    const { type, targets, fromNs } = fault;
    const error = getCrashError(fault);
    if (error !== undefined) return { error };
    for (const event of type === 'crash' && !isInferredFault(fault)
      ? events.filter(({ via }) => via === 'log')
      : [])
      if (event.kind === 'process-exited' && isSameTime(event.atNs, fromNs) && targets.includes(event.node))
        return event.error !== undefined ? { error: event.error } : {};
    return {};
  };
  // A nemesis records the end of its faults, and a stalled server logs again when it resumes.
  const hasLoggedEnd = ({ type, targets, toNs }: FaultRow): boolean =>
    toNs !== null &&
    ((type !== 'crash' && type !== 'stop') ||
      (run.logs?.some(({ node, shows }) => targets.includes(node) && shows === 'warnings') !== true &&
        !events.some(
          ({ kind, source, atNs, via }) =>
            kind === 'node-started' &&
            via === 'derived' &&
            isSameTime(atNs, toNs) &&
            targets.includes(source),
        )));
  const findBounds = (fault: FaultRow): { beganEarlier?: true; beganLater?: true; endedEarlier?: true } => ({
    ...(isUntold(fault, 'delay') && { beganLater: true }),
    ...((getOutage(fault) === 'stalled' || isUntold(fault, 'time')) && { beganEarlier: true }),
    ...(hasServerClocks(run.info.coverage) && !hasLoggedEnd(fault) && { endedEarlier: true }),
  });
  const pending = await listPendingFaults(ask, faults);
  const claim = (fault: FaultRow, timing: FaultTiming): IncidentClaim[] => {
    const { fromNs, toNs, type, targets, parameters, event } = fault;
    const isPending = pending.includes(fault) && { isPending: true as const };
    const certainty = isInferredFault(fault) ? 'likely' : 'logged';
    const base = { fromNs, toNs, timing, certainty, evidence: [event] } as const;
    const how = timing === 'earlier' ? undefined : (getLoggedOutage(fault) ?? getOutage(fault));
    return how === undefined
      ? [
          {
            type: 'fault-active',
            faultType: type,
            title: formatFaultTitle(fault),
            targets,
            parameters,
            ...isPending,
            ...base,
          },
        ]
      : targets.map((node) => ({
          type: 'node-down',
          node,
          how,
          ...findError(fault),
          ...findBounds(fault),
          ...base,
        }));
  };
  const lostNs = run.info.coverage.alignment === undefined ? periods[0]?.fromNs : undefined;
  const earlier = run.faults.filter(
    (fault) => lostNs !== undefined && isActiveAt(fault, lostNs) && !faults.includes(fault),
  );
  const loops = findCrashLoops(run.faults)
    .filter((loop) => loop.filter((fault) => faults.includes(fault)).length > 1)
    .map((loop): IncidentClaim => ({
      type: 'crash-loop',
      node: loop[0]?.targets[0] ?? null,
      fromNs: loop[0]?.fromNs ?? 0,
      toNs: loop.at(-1)?.toNs ?? null,
      times: loop.length,
      ...loop.map(findError).find(({ error }) => error !== undefined),
      certainty: loop.some(isInferredFault) ? 'likely' : 'logged',
      evidence: loop.slice(0, EVIDENCE_MAX).map(({ event }) => event),
    }));
  return [
    ...loops,
    ...earlier.flatMap((fault) => claim(fault, 'earlier')),
    ...faults.flatMap((fault) => claim(fault, triggers.includes(fault) ? 'trigger' : 'meanwhile')),
  ];
}

/** Returns the faults that take their node down at a write, and whose node did not go down. */
async function listPendingFaults(ask: TraceQueryFunction, faults: readonly FaultRow[]): Promise<FaultRow[]> {
  const armed = faults.filter(
    (fault) => getFaultEffect(fault).exits === 'at-write' && fault.targets.length > 0,
  );
  const pending: FaultRow[] = [];
  for (const fault of armed.slice(0, ARMED_FAULTS_MAX))
    if ((await findExit(ask, fault)) === undefined) pending.push(fault);
  return pending;
}

async function loadProcessEvents(
  ask: TraceQueryFunction,
  faults: readonly FaultRow[],
): Promise<TraceEvent[]> {
  if (faults[0] === undefined) return [];
  const toNs =
    faults.reduce((last, fault) => Math.max(last, fault.toNs ?? fault.fromNs), 0) + WINDOW_NS.sameLine;
  const filter = { kinds: ['process-exited' as const, 'node-started' as const] };
  const { events } = await ask('events', {
    fromNs: Math.max(faults[0].fromNs - WINDOW_NS.sameLine, 0),
    toNs,
    limit: PROCESS_EVENTS_MAX,
    filter,
  });
  return events.map(({ event }) => event);
}

/** True if an operator made the winner of this election the only voter. */
async function wasForced(ask: TraceQueryFunction, election: ElectionRow): Promise<boolean> {
  const { leader, voters, startedNs: fromNs, electedNs: toNs } = election;
  if (voters.some((voter) => voter !== leader)) return false;
  const filter = { kinds: ['configuration' as const] };
  const { events } = await ask('events', { fromNs, toNs: toNs + 1, limit: PROCESS_EVENTS_MAX, filter });
  return events.some(
    ({ event }) => event.kind === 'configuration' && event.forced && event.source === leader,
  );
}

function listStartEvidence(
  period: LeaderlessPeriodRow,
  loss: IncidentClaim | undefined,
  run: RunRows,
): readonly string[] {
  const won = findWonElection(period, run);
  return loss?.evidence ?? (won ? [won.event] : []);
}

function isLoggedAt(loss: ClaimOf<'leader-lost'> | undefined, atNs: number): boolean {
  return loss?.certainty === 'logged' && isSameTime(loss.reportedNs ?? Infinity, atNs);
}

/** An open period names the election of a leader that is still to commit. Server logs show no commits. */
function findEndingElection({ election, toNs }: LeaderlessPeriodRow, run: RunRows): ElectionRow | undefined {
  const hasEnded = toNs !== null || hasServerClocks(run.info.coverage);
  return hasEnded ? run.elections.find(({ number }) => number === election) : undefined;
}

/** Returns the elections of a period whose winners committed nothing. The shutdown is not part of an open period. */
function listUncommitted(period: LeaderlessPeriodRow, { elections, info }: RunRows): ElectionRow[] {
  const all = hasServerClocks(info.coverage) ? [] : listElectionsOfPeriod(period, elections);
  if (period.toNs === null) return all.filter(({ electedNs }) => electedNs <= getMeasuredEndNs(info));
  return all.filter(({ number }) => number !== period.election);
}

/** Claims the time without a leader, and the elections that ended it. */
async function claimPeriods(
  ask: TraceQueryFunction,
  { kind, periods, troubles }: IncidentRows,
  loss: ClaimOf<'leader-lost'> | undefined,
  run: RunRows,
): Promise<IncidentClaim[]> {
  const { info, elections } = run;
  const isFromLogs = hasServerClocks(info.coverage);
  const claimElection = async (
    election: ElectionRow,
    isLoaded: boolean,
  ): Promise<ClaimOf<'leader-elected'>> => {
    const { leader: node, electedNs, term, event: id } = election;
    const event = isFromLogs && isLoaded ? (await ask('event', { id }))?.event : undefined;
    const certainty = isFromLogs && event === undefined ? 'likely' : getCertainty(event);
    return {
      type: 'leader-elected',
      node,
      atNs: electedNs,
      term: term === 0 || event?.termAssumed ? null : term,
      ...(!isFromLogs && isLoaded && (await wasForced(ask, election)) && { forced: true }),
      certainty,
      evidence: [id],
    };
  };
  if (kind === 'no-leader') {
    const [gap] = troubles;
    const first =
      gap &&
      elections.find(({ electedNs }) => getStartNs(gap) < electedNs && electedNs <= (getEndNs(gap) ?? 0));
    return first ? [await claimElection(first, true)] : [];
  }
  const claims: IncidentClaim[] = [];
  for (const [at, period] of periods.entries()) {
    const { fromNs, toNs } = period;
    const next = findEndingElection(period, run);
    const elected = next && (await claimElection(next, periods.length - at <= ELECTIONS_MAX));
    const start = listStartEvidence(period, at === 0 ? loss : undefined, run);
    const evidence = [...new Set([...start, ...(elected?.evidence ?? [])])];
    const isLogged = !isFromLogs || (at === 0 && isLoggedAt(loss, fromNs) && elected?.certainty === 'logged');
    if (!isFromLogs || toNs !== fromNs)
      claims.push({ type: 'leaderless', fromNs, toNs, certainty: isLogged ? 'logged' : 'likely', evidence });
    if (period.endedBy === 'unknown' && toNs !== null)
      claims.push({ type: 'no-leader-seen', fromNs: toNs, toNs: null, certainty: 'logged', evidence });
    for (const election of listUncommitted(period, run))
      claims.push({ ...(await claimElection(election, false)), uncommitted: true });
    if (elected) claims.push(elected);
  }
  return claims;
}

/** Drops a last loss that may be none. If a server can have two names, a leader may have named only itself. */
export async function reviseLastPeriod(ask: TraceQueryFunction, run: RunRows): Promise<RunRows> {
  const last = run.periods.at(-1);
  if (run.info.coverage.clusterSize !== 'unknown' || last?.endedBy !== 'unknown') return run;
  const loss = await claimLoss(ask, last, [], run);
  return loss?.how === 'unknown' ? { ...run, periods: run.periods.slice(0, -1) } : run;
}

/** Claims who led last, unless the trace has any sign that this leader was lost. */
export async function claimLastLeader(
  ask: TraceQueryFunction,
  run: RunRows,
): Promise<ClaimOf<'last-leader'>[]> {
  const { info, elections, faults } = run;
  const last = elections.at(-1);
  if (!last || isLastLeaderLost(run) || !getVocabulary(info.protocol, info.coverage).isLed) return [];
  const { leader: node, electedNs: atNs, event: id } = last;
  if (faults.some((fault) => getOutage(fault) && fault.toNs === null && fault.targets.includes(node)))
    return [];
  if (!hasServerClocks(info.coverage))
    return [{ type: 'last-leader', node, atNs, certainty: 'logged', evidence: [id] }];
  const { events } = await ask('events', createLeaderLossQuery(last, info.durationNs));
  if (events.some(({ event }) => event.kind === 'role')) return [];
  return [
    {
      type: 'last-leader',
      node,
      atNs,
      certainty: getCertainty((await ask('event', { id }))?.event),
      evidence: [id],
    },
  ];
}

/** True for the warning in a fatal error that has no time, and is dated by the line before it. */
function isUndated(claim: IncidentClaim, faults: readonly FaultRow[]): boolean {
  return (
    claim.type === 'warnings' &&
    faults.some(
      (fault) =>
        fault.type === 'crash' &&
        isUntold(fault, 'delay') &&
        fault.targets.includes(claim.node) &&
        isSameTime(fault.fromNs, claim.fromNs),
    )
  );
}
