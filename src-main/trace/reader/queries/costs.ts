/** The cost of agreement in a run: the figures that experiments measure, computed so that traces of any length can be asked. */
import { certaintyOf, COST_MEASURES } from '../../model/certainty.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { SlotSpan } from '../../model/ballot-answers.ts';
import type { RunCosts } from '../../model/figures.ts';
import { nobodyLeads } from '../../model/protocols.ts';
import type { ElectionRow } from '../../model/rows.ts';
import { MESSAGE_SPANS_NS } from '../../schema.ts';
import { RANK_ELECTION, RANK_ENTRIES } from '../../recorder/message-facts.ts';
import type { TraceConnection } from '../connection.ts';
import { readElections, readLeaderless } from '../rows.ts';
import { commandsIn } from './commands.ts';
import { leaderlessCosts } from './leaderless-costs.ts';
import { roundTrips } from './round-trips.ts';
import { syncsACommand } from './syncs.ts';
import { takenUp } from './taken-up.ts';

const ELECTIONS_MAX = 100_000;
const SPANS = [...MESSAGE_SPANS_NS, Infinity].map((_, span) => span).join(', ');

/** A cost is null if the trace does not observe what it needs. */
export function costs(trace: TraceConnection): RunCosts {
  const found = recordedCosts(trace);
  for (const [cost, measure] of Object.entries(COST_MEASURES))
    if (certaintyOf(measure, trace.coverage) !== 'exact') found[cost as keyof RunCosts] = null;
  return found;
}

function recordedCosts(trace: TraceConnection): RunCosts {
  const endNs = trace
    .statement(
      `SELECT coalesce(min(at_ns), (SELECT duration_ns FROM run)) FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND body ->> '$.command.kind' = 'end'`,
    )
    .pluck()
    .get() as Nanoseconds;
  const elections = readElections(trace.database, ELECTIONS_MAX).filter(
    ({ electedNs }) => electedNs <= endNs,
  );
  const election = replacing(trace, endNs, elections);
  const downtimeMs = election?.downtimeMs ?? null;
  if (!isWhole(trace)) return { ...UNKNOWN, downtimeMs };
  const taken = recovered(trace, elections);
  const protocol = trace.statement('SELECT protocol FROM run').pluck().get() as string;
  const isLed = !nobodyLeads(protocol);
  return {
    ...UNKNOWN,
    ...ofCommands(trace, endNs, isLed, taken.noOps),
    downtimeMs,
    ...(election === undefined ? {} : ofChange(trace, endNs, election)),
    ...(isLed ? taken : leaderlessCosts(trace, endNs)),
  };
}

const UNKNOWN: Omit<RunCosts, 'downtimeMs'> = {
  messages: null,
  bytes: null,
  roundTrips: null,
  syncs: null,
  changeMessages: null,
  changeBytes: null,
  slotsRecovered: null,
  noOps: null,
};

/** If only windows of a run were kept, most of its events and messages are gone. Its elections remain. */
function isWhole(trace: TraceConnection): boolean {
  return trace.statement("SELECT 1 FROM event WHERE kind = 'forgotten' LIMIT 1").get() === undefined;
}

function ofCommands(
  trace: TraceConnection,
  endNs: Nanoseconds,
  isLed: boolean,
  noOps: number,
): Partial<Pick<RunCosts, 'messages' | 'bytes' | 'roundTrips' | 'syncs'>> {
  const { commands, done } = commandsIn(trace, endNs, noOps);
  if (commands <= 0) return {};
  const { messages, bytes } = trace
    .statement(
      `SELECT count(*) AS messages, coalesce(sum(bytes), 0) AS bytes FROM message
      WHERE +rank IN (${RANK_ENTRIES}, ?) AND sent_ns <= ?`,
    )
    // Where nobody leads, each command asks for promises of its own.
    .get(isLed ? RANK_ENTRIES : RANK_ELECTION, endNs) as { messages: number; bytes: number };
  const syncs = syncsACommand(trace, endNs, done, isLed);
  return {
    messages: messages / commands,
    bytes: bytes / commands,
    roundTrips: roundTrips(trace, endNs),
    syncs: syncs === null ? null : (syncs * done(0, endNs + 1)) / commands,
  };
}

/** The election that took the place of a leader whom a fault took away; the last such fault counts, and without one the first loss. */
function replacing(
  trace: TraceConnection,
  endNs: Nanoseconds,
  elections: readonly ElectionRow[],
): ElectionRow | undefined {
  const lost = readLeaderless(trace.database, ELECTIONS_MAX).filter(({ fromNs }) => fromNs <= endNs);
  const faultNs = trace
    .statement(
      `SELECT coalesce(max(at_ns), 0) FROM event INDEXED BY event_by_kind WHERE kind = 'fault-started' AND at_ns <= ?`,
    )
    .pluck()
    .get(lost.at(-1)?.fromNs ?? 0) as Nanoseconds;
  const stretch = lost.find(({ fromNs }) => fromNs >= faultNs);
  return elections.find(({ number }) => number === stretch?.election);
}

/** From the loss of a leader on: votes or promises, and what the next one was taught before it could lead. A late vote for the lost leader does not count. */
function ofChange(
  trace: TraceConnection,
  endNs: Nanoseconds,
  { number, leader, term, lostNs, electedNs }: ElectionRow,
): Pick<RunCosts, 'changeMessages' | 'changeBytes'> {
  return trace
    .statement(
      `SELECT count(*) AS changeMessages, coalesce(sum(bytes), 0) AS changeBytes FROM (
        SELECT bytes FROM message INDEXED BY message_by_rank
        WHERE rank = ${RANK_ELECTION} AND span IN (${SPANS}) AND sent_ns >= @lostNs AND sent_ns <= @endNs AND term <= @term
          AND (granted IS NOT 1 OR term > (SELECT term FROM election WHERE number = @number - 1))
        UNION ALL
        SELECT bytes FROM message INDEXED BY message_by_rank
        WHERE rank = ${RANK_ENTRIES} AND span IN (${SPANS}) AND sent_ns >= @lostNs AND sent_ns <= @electedNs
          AND type IN ('Learn', 'Chosen', 'InstallSnapshot', 'InstallSnapshotReply') AND @leader IN (sender, receiver)
      )`,
    )
    .get({ lostNs: lostNs ?? 0, endNs, number, term, leader, electedNs }) as Pick<
    RunCosts,
    'changeMessages' | 'changeBytes'
  >;
}

/** What all new leaders took up. */
function recovered(
  trace: TraceConnection,
  elections: readonly ElectionRow[],
): { slotsRecovered: number; noOps: number } {
  const taken = elections.map(({ event }) => takenUp(trace, event));
  const sum = (spans: readonly SlotSpan[]): number =>
    spans.reduce((total, { first, last }) => total + last - first + 1, 0);
  return {
    slotsRecovered: sum(taken.flatMap(({ again }) => again)),
    noOps: sum(taken.flatMap(({ noOps }) => noOps)),
  };
}
