/** Derives the claim about how a leader was lost. */
import type { ClaimCertainty, ClaimOf, IncidentClaim } from '../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { COMMIT_ABILITY_EVENT_KINDS } from '../../trace/model/elections/commit-ability.ts';
import { listElectionsOfPeriod } from '../../trace/model/elections/find-failover.ts';
import { findLeaderLoss } from '../../trace/model/elections/leader-loss.ts';
import { formatEventId, type TraceEvent } from '../../trace/model/events.ts';
import { isInferredFault, type LoggedOutage } from '../../trace/model/faults/inferred.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ElectionRow, FaultRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { createLeaderLossQuery } from '../../trace/wording/describe-leader-loss.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { isInferredStall } from './fault-sentences.ts';
import type { RunRows } from './find-incidents.ts';
import { hasTakenLeaderDown } from './leader-down.ts';

export const EVIDENCE_MAX = 8;

type PlainOutage = Exclude<ClaimOf<'node-down'>['how'], LoggedOutage>;

const OUTAGES = new Map<string, PlainOutage>([
  ['kill', 'killed'],
  ['stop', 'stopped'],
  ['crash', 'crashed'],
  ['pause', 'paused'],
]);

type LossClaim = ClaimOf<'leader-lost'>;

/** What the rules below know about one loss. */
interface LossFacts {
  readonly period: LeaderlessPeriodRow;
  readonly triggers: readonly FaultRow[];
  readonly next: ElectionRow | undefined;
  /** True if the trace has every event and fault. */
  readonly isRecorded: boolean;
  /** The leader's own event that shows the loss. */
  readonly event: TraceEvent | undefined;
  /** The claim that follows from that event alone. */
  readonly reported: LossClaim;
  readonly base: Pick<LossClaim, 'type' | 'node' | 'atNs'>;
}

export async function claimLoss(
  ask: TraceQueryFunction,
  period: LeaderlessPeriodRow,
  triggers: readonly FaultRow[],
  run: RunRows,
): Promise<LossClaim | undefined> {
  const { leader: node, fromNs: atNs } = period;
  if (node === null) return undefined;
  const won = findWonElection(period, run);
  const next = findSuccession(period, run);
  const events = won ? await loadLeaderEvents(ask, period, won, run) : [];
  const { loss: found, event } = findLeaderLoss(node, won?.term, events, next);
  // In a filtered log, the first role of a restarted process looks like a step-down.
  const mayBeRestart =
    found.how === 'stepped-down' && run.logs?.some((log) => log.node === node && log.mayBeFiltered);
  const loss: typeof found = mayBeRestart ? { node, how: 'unknown', happenedEarlier: true } : found;
  const base = { type: 'leader-lost', node, atNs } as const;
  const isDatedByPeriod = loss.how === 'transferred' || loss.how === 'went-down';
  const reported: LossClaim = {
    ...base,
    ...loss,
    atNs: isDatedByPeriod ? atNs : Math.min(atNs, loss.reportedNs ?? atNs),
    certainty: loss.how === 'unknown' ? 'likely' : getCertainty(event),
    evidence: event ? [formatEventId(event)] : [next, won].flatMap((election) => election?.event ?? []),
  };
  const isRecorded = !hasServerClocks(run.info.coverage) && run.info.coverage.faults === 'full';
  const facts = { period, triggers, next, isRecorded, event, reported, base };
  return (
    claimTransfer(facts) ??
    claimOwnFault(facts) ??
    claimPromptReport(facts) ??
    (await claimHigherTerm(ask, facts, won)) ??
    claimBlockedQuorum(facts) ??
    (await claimFailedTransfer(ask, facts)) ??
    claimSilentLoss(facts)
  );
}

/** Returns the election that replaced the lost leader. In a recorded run, it is the first of the period. */
export function findSuccession(
  period: LeaderlessPeriodRow,
  { info, elections }: RunRows,
): ElectionRow | undefined {
  const [first] = hasServerClocks(info.coverage) ? [] : listElectionsOfPeriod(period, elections);
  return first ?? elections.find(({ number }) => number === period.election);
}

/** Leaves out the events of other interruptions, from which this leader recovered. */
async function loadLeaderEvents(
  ask: TraceQueryFunction,
  period: LeaderlessPeriodRow,
  won: ElectionRow,
  run: RunRows,
): Promise<TraceEvent[]> {
  const previous = run.periods[run.periods.indexOf(period) - 1];
  const recoveredNs = previous?.election === null ? (previous.toNs ?? 0) : 0;
  const query = createLeaderLossQuery(won, run.info.durationNs);
  const { events } = await ask('events', { ...query, fromNs: Math.max(query.fromNs, recoveredNs) });
  const untilNs = period.election === null && period.endedBy !== 'unknown' ? period.toNs : null;
  return events.map(({ event }) => event).filter(({ atNs }) => atNs <= (untilNs ?? Infinity));
}

function citeFaults(faults: readonly FaultRow[]): Pick<IncidentClaim, 'certainty' | 'evidence'> {
  return {
    certainty: faults.some(isInferredFault) ? 'likely' : 'logged',
    evidence: faults.slice(0, EVIDENCE_MAX).map((fault) => fault.event),
  };
}

/** The leader transferred its leadership, and was not killed before it could finish. */
function claimTransfer({ reported, triggers, period, isRecorded }: LossFacts): LossClaim | undefined {
  const wasKilled =
    isRecorded && triggers.some((fault) => hasTakenLeaderDown(fault, period) && fault.type !== 'stop');
  return reported.how === 'transferred' && !wasKilled ? reported : undefined;
}

/** A fault took the leader down. If that fault was read from the logs, the leader's own event says more. */
function claimOwnFault({ reported, triggers, period, isRecorded, base }: LossFacts): LossClaim | undefined {
  const own = triggers.filter((fault) => hasTakenLeaderDown(fault, period));
  const [first] = own;
  if (first === undefined) return undefined;
  const isFromLogs =
    !isRecorded && (first.type === 'crash' || first.type === 'stop' || isInferredFault(first));
  if (isFromLogs && reported.how === 'went-down') return reported;
  const outage = getOutage(first);
  return {
    ...base,
    how: 'went-down',
    ...(outage && outage !== 'went-down' && { outage }),
    ...citeFaults(own),
  };
}

/** The leader reported its loss at once, or stepped down later because of a stalled disk, while it had a quorum. */
function claimPromptReport({
  reported,
  triggers,
  event,
  base,
  isRecorded,
}: LossFacts): LossClaim | undefined {
  // In a recording, a stop without a fault is the end of the run.
  const hasExited = reported.how === 'went-down' && !(isRecorded && reported.outage === 'stopped');
  const slackNs = hasExited && triggers.length === 0 ? WINDOW_NS.faultApplied : 0;
  const isPrompt = (reported.reportedNs ?? Infinity) <= base.atNs + slackNs;
  return isPrompt || (event?.kind === 'role' && event.reasonCode === 'disk-stalled') ? reported : undefined;
}

/**
 * The period began when the leader, or a follower that it needed, entered a higher term. On real processes, the
 * leader's step-down is recorded slightly later, and an unrelated fault may have just begun.
 */
async function claimHigherTerm(
  ask: TraceQueryFunction,
  { reported, triggers, isRecorded, base }: LossFacts,
  won: ElectionRow | undefined,
): Promise<LossClaim | undefined> {
  const { node, atNs } = base;
  if (!isRecorded || won === undefined || triggers.some(({ fromNs }) => fromNs === atNs)) return undefined;
  // A reply that was in flight can let the leader commit once more, which moves the start of the period.
  const isDeposedSoon =
    reported.how === 'deposed' && (reported.reportedNs ?? Infinity) <= atNs + WINDOW_NS.reaction;
  const { events } = await ask('events', {
    fromNs: isDeposedSoon ? Math.max(0, atNs - WINDOW_NS.reaction) : atNs,
    toNs: atNs + 1,
    limit: 1,
    newestFirst: true,
    filter: { kinds: COMMIT_ABILITY_EVENT_KINDS.filter((kind) => kind !== 'role') },
  });
  const last = events[0]?.event;
  if (last?.kind !== 'term' || last.to <= won.term) return undefined;
  if (last.source === node && reported.how === 'deposed') return reported;
  return { ...base, how: 'deposed', certainty: 'logged', evidence: reported.evidence };
}

/** Faults on other nodes or on links began with the loss, before any election. */
function claimBlockedQuorum({ triggers, next, base }: LossFacts): LossClaim | undefined {
  const wasOusted = next !== undefined && next.firstCandidacyNs < base.atNs;
  return triggers.length > 0 && !wasOusted
    ? { ...base, how: 'lost-quorum', ...citeFaults(triggers) }
    : undefined;
}

/** The leader asked a follower to start an election, which then deposed it. No follower had missed the leader. */
async function claimFailedTransfer(
  ask: TraceQueryFunction,
  { reported, isRecorded, base }: LossFacts,
): Promise<LossClaim | undefined> {
  if (!isRecorded || reported.how !== 'deposed' || reported.reportedNs === undefined) return undefined;
  const filter = { kinds: ['deliver' as const], types: ['TimeoutNow'] };
  const { events } = await ask('events', { fromNs: base.atNs, toNs: reported.reportedNs, limit: 1, filter });
  return events.length > 0 ? reported : undefined;
}

/** A recording has every event, so a leader that did nothing itself was cut off from its followers' support. */
function claimSilentLoss({ reported, isRecorded, next, base }: LossFacts): LossClaim {
  if (!isRecorded) return reported;
  const proven = { ...base, certainty: 'logged', evidence: reported.evidence } as const;
  if (next !== undefined && next.firstCandidacyNs <= base.atNs) return { ...proven, how: 'deposed' };
  const hasSteppedDown = reported.how === 'stepped-down' || reported.how === 'lost-quorum';
  return { ...(hasSteppedDown && reported), ...proven, how: 'lost-quorum' };
}

export function getCertainty(event: TraceEvent | undefined): ClaimCertainty {
  return event?.via === 'derived' ? 'likely' : 'logged';
}

export function findWonElection(
  period: LeaderlessPeriodRow,
  { elections }: RunRows,
): ElectionRow | undefined {
  return elections.findLast(
    ({ leader, electedNs }) => leader === period.leader && electedNs <= period.fromNs,
  );
}

/** Returns undefined for a fault that is not a plain outage. A kill at a failpoint takes effect only later. */
export function getOutage(fault: FaultRow): PlainOutage | undefined {
  if (fault.targets.length === 0 || 'point' in fault.parameters) return undefined;
  if (isUntold(fault, 'reason')) return 'went-down';
  return isInferredStall(fault) ? 'stalled' : OUTAGES.get(fault.type);
}

export function isUntold({ parameters }: FaultRow, what: 'reason' | 'time' | 'delay'): boolean {
  return 'untold' in parameters && Array.isArray(parameters.untold) && parameters.untold.includes(what);
}
