/** Counts the vote or promise requests of an election and their replies, as the measure `messagesPerElection` does. */
import { getMeasureCertainty } from '../../../model/coverage/certainty.ts';
import { isFirstElection } from '../../../model/elections/find-failover.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryParams, QueryResult } from '../../../model/queries/queries.ts';
import type { ElectionRow } from '../../../model/queries/rows.ts';
import { MESSAGE_DELAY_THRESHOLDS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readElections } from '../../rows.ts';
import { LATE_REPLY_NS } from '../election-rounds.ts';
import { readRunBounds } from '../run-bounds.ts';
import { getTraceEndNs } from '../state-at.ts';
import { overlapsDiscardedRange } from '../timeline/time-slots.ts';
import { ELECTION_START_NS, IS_MESSAGE_OF_ELECTION } from './cost-sql.ts';

/** Every value of `message.span`. Listing them lets SQLite use the index `message_by_rank` for a time range. */
export const SPANS = [...MESSAGE_DELAY_THRESHOLDS_NS, Infinity].map((_, span) => span).join(', ');

/** The row `e` for `IS_MESSAGE_OF_ELECTION`. It starts with the earliest election of the same failover. */
export const COUNTED_ELECTION = `(
  SELECT @term AS term, ${ELECTION_START_NS} AS lost_ns,
    coalesce((SELECT term FROM election WHERE number = earliest.number - 1), 0) AS previous_term
  FROM election earliest WHERE started_ns = @startedNs AND number >= min(@number, 2) ORDER BY number LIMIT 1
)`;

/** Implements the `electionMessages` query. */
export function queryElectionMessages(
  trace: QueryableTrace,
  { election: number }: QueryParams<'electionMessages'>,
): QueryResult<'electionMessages'> {
  const [election, next] = readElections(trace.database, 2, number);
  if (election === undefined || getMeasureCertainty('messages', trace.coverage) !== 'exact')
    return { messages: null };
  const endNs = readRunBounds(trace.database).lastStepNs ?? getTraceEndNs(trace);
  const toNs = Math.max(election.electedNs, Math.min(endNs, getLastMessageNs(election, next)));
  if (overlapsDiscardedRange(trace, { fromNs: election.startedNs, toNs: election.electedNs }))
    return { messages: null };
  return { messages: countElectionMessages(trace, election, toNs).messages };
}

/** A refused pre-vote carries the current term, so a later campaign would otherwise be counted too. */
function getLastMessageNs(election: ElectionRow, next: ElectionRow | undefined): Nanoseconds {
  return Math.min(
    next ? Math.max(next.startedNs, next.firstCandidacyNs) : Infinity,
    isFirstElection(election) ? election.electedNs + LATE_REPLY_NS : Infinity,
  );
}

/** Counts from the loss of the last working leader, so the count includes leaders that could not commit. */
export function countElectionMessages(
  trace: QueryableTrace,
  { number, term, startedNs }: ElectionRow,
  toNs: Nanoseconds,
): { messages: number; bytes: number } {
  return trace
    .statement(
      `SELECT count(*) AS messages, coalesce(sum(bytes), 0) AS bytes
      FROM ${COUNTED_ELECTION} e CROSS JOIN message m INDEXED BY message_by_rank
      WHERE span IN (${SPANS}) AND sent_ns >= e.lost_ns AND sent_ns <= @toNs AND ${IS_MESSAGE_OF_ELECTION}`,
    )
    .get({ number, term, startedNs, toNs }) as { messages: number; bytes: number };
}
