/**
 * Computes the cost of consensus in a run, such as messages and fsyncs per command. Experiments report the
 * same metrics, but this implementation scales to traces of any length.
 */
import { getMeasureCertainty, COST_MEASURES } from '../../../model/coverage/certainty.ts';
import { findFailoverPeriod, listElectionsOfPeriod } from '../../../model/elections/find-failover.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import { getResultsStartNs } from '../../../model/given-logs-start.ts';
import type { PaxosSlotRange } from '../../../model/protocols/ballot-progress.ts';
import type { ConsensusCosts } from '../../../model/queries/run-metrics.ts';
import { isLeaderlessProtocol } from '../../../model/protocols/protocols.ts';
import type { ElectionRow } from '../../../model/queries/rows.ts';
import { MESSAGE_PRIORITY_ELECTION, MESSAGE_PRIORITY_ENTRIES } from '../../../recorder/message-facts.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readElections, readLeaderlessPeriods } from '../../rows.ts';
import { ELECTIONS_MAX } from '../elections.ts';
import { countCommands } from './command-count.ts';
import { countAdoptedSlots } from './adopted-slots.ts';
import { CATCH_UP_TYPES } from './cost-sql.ts';
import { COUNTED_ELECTION, countElectionMessages, SPANS } from './election-messages.ts';
import { computeMedianRoundTrips } from './round-trips.ts';
import { estimateFsyncsPerCommand } from './syncs.ts';
import { findSlotsRecoveredByNewLeader } from '../paxos/recovered-slots.ts';
import { readRunBounds } from '../run-bounds.ts';
import { getTraceEndNs } from '../state-at.ts';

/** Implements the `costs` query. A cost is null if the trace does not record the data for it. */
export function queryConsensusCosts(trace: QueryableTrace): ConsensusCosts {
  const found = recordedCosts(trace);
  for (const [cost, measure] of Object.entries(COST_MEASURES))
    if (getMeasureCertainty(measure, trace.coverage) !== 'exact') found[cost as keyof ConsensusCosts] = null;
  return found;
}

function recordedCosts(trace: QueryableTrace): ConsensusCosts {
  const { givenLogs, lastStepNs } = readRunBounds(trace.database);
  const startNs = Math.max(0, getResultsStartNs(givenLogs));
  const endNs = lastStepNs ?? getTraceEndNs(trace);
  const elections = readElections(trace.database, ELECTIONS_MAX).filter(
    ({ electedNs }) => electedNs <= endNs,
  );
  const election = listFailoverElections(trace, endNs, elections).at(-1);
  if (!isWhole(trace)) return { ...UNKNOWN };
  const taken = recovered(trace, elections);
  const protocol = trace.statement('SELECT protocol FROM run').pluck().get() as string;
  const isLed = !isLeaderlessProtocol(protocol);
  return {
    ...UNKNOWN,
    ...perCommandCosts(trace, startNs, endNs, isLed, taken.noOps),
    ...(election && leaderChangeCosts(trace, endNs, election)),
    ...(isLed ? taken : { slotsRecovered: countAdoptedSlots(trace, endNs), noOps: 0 }),
  };
}

const UNKNOWN: ConsensusCosts = {
  messages: null,
  bytes: null,
  roundTrips: null,
  syncs: null,
  changeMessages: null,
  changeBytes: null,
  slotsRecovered: null,
  noOps: null,
};

/**
 * Returns true if no time range has been discarded from the trace. In a discarded range, most events and
 * messages are gone and only the elections remain.
 */
function isWhole(trace: QueryableTrace): boolean {
  return trace.statement("SELECT 1 FROM event WHERE kind = 'forgotten' LIMIT 1").get() === undefined;
}

function perCommandCosts(
  trace: QueryableTrace,
  startNs: Nanoseconds,
  endNs: Nanoseconds,
  isLed: boolean,
  noOps: number,
): Partial<Pick<ConsensusCosts, 'messages' | 'bytes' | 'roundTrips' | 'syncs'>> {
  const { commands, done } = countCommands(trace, startNs, endNs, noOps);
  if (commands <= 0) return {};
  const { messages, bytes } = trace
    .statement(
      `SELECT count(*) AS messages, coalesce(sum(bytes), 0) AS bytes FROM message
      WHERE +rank IN (${MESSAGE_PRIORITY_ENTRIES}, ?) AND +sent_ns >= ? AND sent_ns <= ?`,
    )
    // In basic Paxos each command needs its own Prepare phase, so Prepare and Promise messages count too.
    .get(isLed ? MESSAGE_PRIORITY_ENTRIES : MESSAGE_PRIORITY_ELECTION, startNs, endNs) as {
    messages: number;
    bytes: number;
  };
  const syncs = estimateFsyncsPerCommand(trace, startNs, endNs, done, isLed);
  return {
    messages: messages / commands,
    bytes: bytes / commands,
    roundTrips: computeMedianRoundTrips(trace, endNs),
    syncs: syncs === null ? null : (syncs * done(startNs, endNs + 1)) / commands,
  };
}

function listFailoverElections(
  trace: QueryableTrace,
  endNs: Nanoseconds,
  elections: readonly ElectionRow[],
): ElectionRow[] {
  const lost = readLeaderlessPeriods(trace.database, ELECTIONS_MAX).filter(({ fromNs }) => fromNs <= endNs);
  const lastFault = trace
    .statement(
      `SELECT coalesce(max(at_ns), 0) FROM event INDEXED BY event_by_kind WHERE kind = 'fault-started' AND at_ns <= ?`,
    )
    .pluck();
  const period = findFailoverPeriod(lost, (untilNs) => lastFault.get(untilNs) as Nanoseconds);
  return period ? listElectionsOfPeriod(period, elections) : [];
}

/**
 * Counts the messages of a leader change: the votes or promises since the old leader was lost, and the
 * messages that bring the new leader up to date. Late replies from the previous election are excluded.
 */
function leaderChangeCosts(
  trace: QueryableTrace,
  endNs: Nanoseconds,
  election: ElectionRow,
): Pick<ConsensusCosts, 'changeMessages' | 'changeBytes'> {
  const { number, term, leader, startedNs, electedNs } = election;
  const votes = countElectionMessages(trace, election, endNs);
  const catchUp = trace
    .statement(
      `SELECT count(*) AS messages, coalesce(sum(bytes), 0) AS bytes
      FROM ${COUNTED_ELECTION} e CROSS JOIN message INDEXED BY message_by_rank
      WHERE rank = ${MESSAGE_PRIORITY_ENTRIES} AND span IN (${SPANS}) AND sent_ns >= e.lost_ns AND sent_ns <= @electedNs
        AND type IN ${CATCH_UP_TYPES} AND @leader IN (sender, receiver)`,
    )
    .get({ number, term, startedNs, leader, electedNs }) as typeof votes;
  return { changeMessages: votes.messages + catchUp.messages, changeBytes: votes.bytes + catchUp.bytes };
}

/** Counts the slots that new leaders re-proposed or filled with no-ops. */
function recovered(
  trace: QueryableTrace,
  elections: readonly ElectionRow[],
): { slotsRecovered: number; noOps: number } {
  const taken = elections.map(({ event }) => findSlotsRecoveredByNewLeader(trace, event));
  const sum = (spans: readonly PaxosSlotRange[]): number =>
    spans.reduce((total, { first, last }) => total + last - first + 1, 0);
  return {
    slotsRecovered: sum(taken.flatMap(({ again }) => again)),
    noOps: sum(taken.flatMap(({ noOps }) => noOps)),
  };
}
