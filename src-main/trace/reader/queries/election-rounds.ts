/** Implements the `electionRounds` query. It reads only the events of one election. */
import { hasServerClocks } from '../../model/coverage/coverage.ts';
import { findOpenPeriod } from '../../model/elections/find-failover.ts';
import { getLeaderlessTimeMs } from '../../model/elections/leaderless-periods.ts';
import { isNode, type EventKind, type Nanoseconds, type TraceEvent } from '../../model/events.ts';
import { delaysWrites } from '../../model/faults/effects.ts';
import { ROUND_TRIPS } from '../../model/protocols/round-trips.ts';
import { getVocabulary } from '../../model/protocols/protocols.ts';
import type { QueryParams } from '../../model/queries/queries.ts';
import type { ElectionRow } from '../../model/queries/rows.ts';
import {
  ATTEMPT_MESSAGE_TYPES,
  AttemptTracker,
  recordsDecisions,
} from '../../model/rounds/attempt-tracker.ts';
import type { ElectionRound, ElectionRounds } from '../../model/rounds/election-rounds.ts';
import { groupRounds, isFutile } from '../../model/rounds/group-rounds.ts';
import { judgeCandidacies } from '../../model/rounds/judge-candidacies.ts';
import { reduceClusterState } from '../../model/state/reducer.ts';
import type { ClusterState } from '../../model/state/state.ts';
import type { TimeInterval } from '../../model/time-intervals.ts';
import { readRunOptions } from '../../run-row.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { EVENT_COLUMNS, ORDER_BY_TIME, parseEventRow, readElections, type EventRow } from '../rows.ts';
import { getResultsStartNs } from '../../model/given-logs-start.ts';
import { queryLeaderlessPeriods } from './outages.ts';
import { readRunBounds } from './run-bounds.ts';
import { getClusterStateAt, getTraceEndNs } from './state-at.ts';
import { queryMessage } from './timeline/messages.ts';
import { buildEventSelectionSql, overlapsDiscardedRange } from './timeline/time-slots.ts';
import { queryEvent } from './events/events.ts';
import { QuorumGapTracker } from '../../model/rounds/quorum-gaps.ts';
import { readQuorums } from '../../model/quorums.ts';
import { readChangedRules } from '../../../consensus/changed-rules/changed-rules.ts';

/** The limits on the events that are read for one election, and on the candidacies that are listed. */
const EVENTS_MAX = 200_000;
const CANDIDACIES_MAX = 2_000;
/** A reply that is sent within this time after the election is late, and not missing. */
export const LATE_REPLY_NS = 1e9;

/** The events that change a voter's status, term, log, configuration or links. */
const STATE_KINDS: readonly EventKind[] = [
  'role',
  'term',
  'vote',
  'sleep',
  'wake',
  'process-spawned',
  'process-ready',
  'process-exited',
  'process-paused',
  'process-resumed',
  'node-started',
  'append',
  'truncate',
  'snapshot',
  'configuration',
  'fault-started',
  'fault-ended',
];
const KINDS: readonly EventKind[] = [...STATE_KINDS, 'refuse', 'send', 'deliver', 'gap'];

export function queryElectionRounds(
  trace: QueryableTrace,
  { election: number }: QueryParams<'electionRounds'>,
): ElectionRounds | null {
  const election = number === 'open' ? null : readElections(trace.database, 1, number)[0];
  const start = election === null ? findOpenElection(trace) : election;
  if (election === undefined || start === undefined) return null;
  const { startedNs: fromNs, previousLeader } = start;
  const untilWonMs = election
    ? election.detectionMs + election.campaignMs
    : ((readRunBounds(trace.database).lastStepNs ?? getTraceEndNs(trace)) - fromNs) / 1e6;
  const toNs = fromNs + Math.round(untilWonMs * 1e6);
  const failover = {
    election,
    previousLeader,
    startedNs: fromNs,
    ms: election ? getLeaderlessTimeMs(election) : untilWonMs,
  };
  const read = readRounds(trace, election, { fromNs, toNs });
  if (read === undefined) {
    const phases = { waitMs: election?.detectionMs ?? 0, unknownMs: election?.campaignMs ?? untilWonMs };
    return { ...failover, ...phases, rounds: [], quorumGaps: [], missing: 'not-recorded' };
  }
  const { untilNs, ...found } = read;
  return {
    ...failover,
    waitMs: ((found.rounds[0]?.fromNs ?? untilNs) - fromNs) / 1e6,
    ...found,
    ...measureHeard(trace, fromNs, found.rounds),
    ...(election && measureFirstEntry(trace, election)),
    unknownMs: (toNs - untilNs) / 1e6,
    ...(untilNs < toNs && { missing: 'too-many' }),
  };
}

/** A leader that writes no entry of its own when it is elected must wait for a client. */
function measureFirstEntry(
  trace: QueryableTrace,
  { leader, electedNs, firstCommitNs }: ElectionRow,
): Pick<ElectionRounds, 'untilFirstEntryMs'> {
  const atNs = trace
    .statement(`SELECT min(at_ns) ${buildEventSelectionSql(['append', 'accept'])} AND source = ?`)
    .pluck()
    .get(electedNs, (firstCommitNs ?? 0) + 1, leader) as Nanoseconds | null;
  return atNs === null ? {} : { untilFirstEntryMs: (atNs - electedNs) / 1e6 };
}

/** A leader that cannot commit may still send heartbeats, and its followers then have no reason to replace it. */
function measureHeard(
  trace: QueryableTrace,
  startedNs: Nanoseconds,
  rounds: readonly ElectionRound[],
): Pick<ElectionRounds, 'heardMs'> {
  const first = (rounds.find((round) => !isFutile(round)) ?? rounds[0])?.candidacies[0];
  if (first?.trigger === 'transfer' || first?.trigger === 'operator') return {};
  const [heartbeats] = ROUND_TRIPS.contact;
  const heardNs =
    first &&
    (trace
      .statement(
        `SELECT at_ns ${buildEventSelectionSql(['deliver'])}
        AND source = ? AND body ->> '$.type' IN (${heartbeats.map((type) => `'${type}'`).join(', ')})
        ORDER BY at_ns DESC LIMIT 1`,
      )
      .pluck()
      .get(startedNs, first.startedNs, first.node) as Nanoseconds | undefined);
  return heardNs === undefined ? {} : { heardMs: (heardNs - startedNs) / 1e6 };
}

function findOpenElection(
  trace: QueryableTrace,
): Pick<ElectionRow, 'startedNs' | 'previousLeader'> | undefined {
  const period = findOpenPeriod(queryLeaderlessPeriods(trace).leaderless);
  if (period) return { startedNs: period.fromNs, previousLeader: period.leader };
  const { roles, messages } = trace.coverage;
  const showsLeaders = getVocabulary(trace.protocol).isLed && roles !== 'none' && messages === 'full';
  const hasHadLeader = readElections(trace.database, 1).length > 0;
  const startedNs = Math.max(0, getResultsStartNs(readRunBounds(trace.database).givenLogs));
  return showsLeaders && !hasHadLeader && startedNs < Infinity
    ? { startedNs, previousLeader: null }
    : undefined;
}

/** Returns the rounds and the time up to which they were read, or undefined if the trace does not show them. */
function readRounds(
  trace: QueryableTrace,
  election: ElectionRow | null,
  { fromNs, toNs }: TimeInterval,
):
  | (Pick<ElectionRounds, 'rounds' | 'quorumGaps' | 'wasAsleep' | 'delays'> & { untilNs: Nanoseconds })
  | undefined {
  const { coverage } = trace;
  if (coverage.messages === 'none' || overlapsDiscardedRange(trace, { fromNs, toNs })) return undefined;
  const isFromLogs = hasServerClocks(coverage);
  // In server logs, the time that provably had no leader can end before the first line that shows the winner.
  const lastNs = isFromLogs && election ? election.electedNs : toNs;
  const state = getStateBeforeCandidacies(trace, Math.min(fromNs, toNs));
  const events = readEvents(trace, KINDS, state.atNs + 1, lastNs + 1);
  if (events.some(({ kind }) => kind === 'gap') || (isFromLogs && !showsVotes(events))) return undefined;
  const wasAsleep = state.nodes.some(
    ({ role, asleepSinceNs }) => role !== 'leader' && asleepSinceNs !== undefined,
  );
  const options = readRunOptions(trace.database);
  const { elect: quorum, commit } = readQuorums(options);
  const gaps = new QuorumGapTracker(quorum);
  gaps.observe(state);
  const tracker = new AttemptTracker(state, {
    coverage,
    quorum,
    isVoteRuleChanged: readChangedRules(options)?.vote !== undefined,
    findMessage: (id) => queryMessage(trace, { id }),
    findEvent: (id) => queryEvent(trace, { id })?.event,
  });
  let untilNs = toNs;
  for (const [at, event] of (election ? events : dropShutdown(events)).entries()) {
    if (at === EVENTS_MAX - 1 || tracker.attempts.length >= CANDIDACIES_MAX) {
      untilNs = Math.max(fromNs, event.atNs);
      break;
    }
    tracker.feed(event);
    gaps.observe(state);
  }
  const isWon = election !== null && untilNs === toNs;
  tracker.finish(isWon ? lastNs : null);
  if (isWon && isFromLogs)
    for (const event of readEvents(trace, ['deliver', 'refuse'], lastNs + 1, lastNs + LATE_REPLY_NS))
      tracker.feed(event);
  else if (isWon && !recordsDecisions(coverage))
    for (const event of readEvents(trace, ['send'], toNs + 1, toNs + LATE_REPLY_NS))
      if (event.kind === 'send') tracker.feedReply(event);
  const winner = tracker.attempts.findLast(
    ({ node, term, isPre, end }) =>
      node === election?.leader && term === election.term && !isPre && end?.how === 'won',
  );
  if (isWon && !winner) return undefined;
  const rounds = groupRounds(judgeCandidacies(tracker, winner, coverage), winner, { fromNs, toNs: untilNs });
  const delays = state.faults
    .filter(delaysWrites)
    .map(({ type, targets, parameters }) => ({ type, targets, parameters }));
  const committedNs = untilNs + (isWon ? Math.round((election.firstCommitMs ?? 0) * 1e6) : 0);
  if (isWon && committedNs > toNs) {
    gaps.observeLeader(state, election.leader, commit);
    for (const event of readEvents(trace, STATE_KINDS, toNs + 1, committedNs + 1)) {
      reduceClusterState(state, event);
      gaps.observeLeader(state, election.leader, commit);
    }
  }
  return {
    rounds,
    quorumGaps: coverage.faults === 'full' ? gaps.list({ fromNs, toNs: committedNs }) : [],
    ...(delays.length > 0 && { delays }),
    ...(wasAsleep && { wasAsleep }),
    untilNs,
  };
}

/** True if server logs show a request for a vote or an answer to one, and the term of every candidacy. */
function showsVotes(events: readonly TraceEvent[]): boolean {
  return (
    events.some(({ kind }) => kind === 'send' || kind === 'deliver') &&
    !events.some((event) => event.kind === 'role' && event.to.endsWith('candidate') && event.termAssumed)
  );
}

/** Returns the state just before `atNs` or, if nodes were candidates then, before the first of them started. */
function getStateBeforeCandidacies(trace: QueryableTrace, atNs: Nanoseconds): ClusterState {
  const state = getClusterStateAt(trace, atNs - 1, STATE_KINDS);
  const startsNs = state.nodes
    .filter(({ role, status }) => role.endsWith('candidate') && (status === 'running' || status === 'paused'))
    .map(({ roleSinceNs }) => roleSinceNs);
  return startsNs.length === 0 ? state : getClusterStateAt(trace, Math.min(...startsNs) - 1, STATE_KINDS);
}

/** Leaves out the shutdown at the end of a run, which resumes and stops nodes, but did not make a round fail. */
function dropShutdown(events: TraceEvent[]): TraceEvent[] {
  const faultAt = events.findLastIndex(({ kind }) => kind === 'fault-started');
  const stoppedByFault = events.flatMap((event) =>
    event.kind === 'fault-started' && event.type === 'stop' ? event.targets : [],
  );
  const exitAt = events.findIndex(
    (event, at) =>
      at > faultAt &&
      event.kind === 'process-exited' &&
      event.reason === 'stopped' &&
      event.cause === undefined &&
      isNode(event.node) &&
      !stoppedByFault.includes(event.node),
  );
  if (exitAt === -1) return events;
  const before = events.slice(0, exitAt);
  // Every other resumption ends its fault.
  const healedAt = before.findLastIndex(({ kind }) => kind === 'fault-ended');
  const resumedAt = before.findIndex(({ kind }, at) => at > healedAt && kind === 'process-resumed');
  return resumedAt === -1 ? before : before.slice(0, resumedAt);
}

function readEvents(
  trace: QueryableTrace,
  kinds: readonly EventKind[],
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): TraceEvent[] {
  const types = ATTEMPT_MESSAGE_TYPES.map((type) => `'${type}'`).join(', ');
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} ${buildEventSelectionSql(kinds)}
      AND (kind NOT IN ('send', 'deliver', 'refuse') OR coalesce(body ->> '$.type', body ->> '$.what') IN (${types}))
      ${ORDER_BY_TIME} LIMIT ?`,
    )
    .all(fromNs, toNs, EVENTS_MAX) as EventRow[];
  return rows.map(parseEventRow);
}
