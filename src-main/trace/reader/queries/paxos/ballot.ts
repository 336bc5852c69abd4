/** Computes the progress of a Paxos ballot: which acceptors promised, and which accepted its value. */
import { getBallotProposer } from '../../../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId, Term } from '../../../../consensus/replica.ts';
import type {
  AcceptorReplyStatus,
  BallotProgress,
  RecoveredSlots,
} from '../../../model/protocols/ballot-progress.ts';
import type { EventId, MessageId, Nanoseconds } from '../../../model/events.ts';
import { isLeaderlessProtocol } from '../../../model/protocols/protocols.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import type { ClusterState } from '../../../model/state/state.ts';
import { MESSAGE_PRIORITY_ENTRIES } from '../../../recorder/message-facts.ts';
import { MESSAGE_DELAY_THRESHOLDS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { findAcceptance, readAcceptedValues } from './acceptances.ts';
import type { AcceptEventRef } from './acceptances.ts';
import { getBallotQuorums } from './ballot-quorums.ts';
import { findDiskWriteAfterEvent } from '../events/durable.ts';
import { readMessageBody } from '../timeline/messages.ts';
import { getBasicPaxosBallotProgress } from './basic-paxos-ballot.ts';
import { buildBallotPhase } from './phases.ts';
import { getClusterStateAt } from '../state-at.ts';
import { findSlotsRecoveredByNewLeader } from './recovered-slots.ts';

/**
 * The maximum number of replies to examine. There can be many, because an acceptor replies to every
 * retransmission.
 */
const ANSWERS_MAX = 2_000;

/** Implements the `ballot` query. Returns null if no node started the ballot. */
export function queryBallot(
  trace: QueryableTrace,
  { ballot: number, atNs, slot: wanted }: QueryParams<'ballot'>,
): BallotProgress | null {
  const proposer = getBallotProposer(number);
  if (proposer !== null && isLeaderlessProtocol(trace.protocol))
    return getBasicPaxosBallotProgress(trace, proposer, number, atNs);
  const begunNs = proposer === null ? undefined : begunAt(trace, number, proposer);
  if (proposer === null || begunNs === undefined) return null;
  // Read the state from just before the proposer abandons the ballot. At the exact time at which it does so,
  // its proposals may already have been overwritten with other values.
  const untilNs = Math.min(atNs, leftAt(trace, proposer, begunNs) - 1);
  const state = getClusterStateAt(trace, untilNs);
  const { voters, prepare, accept } = getBallotQuorums(trace, state);
  const slot = slotOf(state, proposer, number, wanted);
  const accepted =
    slot === null
      ? new Map<NodeId, AcceptorReplyStatus>()
      : acceptancesOf(trace, state, atNs, { number, proposer, slot, untilNs });
  return {
    ballot: number,
    proposer,
    promises: buildBallotPhase(prepare, voters, promisesOf(trace, number, atNs)),
    slot,
    acceptances: buildBallotPhase(accept, voters, accepted),
    takenUp: slotsRecoveredBy(trace, number, atNs),
  };
}

function slotsRecoveredBy(trace: QueryableTrace, number: Term, atNs: Nanoseconds): RecoveredSlots | null {
  const elected = trace
    .statement('SELECT event FROM election WHERE term = ? AND elected_ns <= ?')
    .pluck()
    .get(number, atNs) as EventId | undefined;
  return elected === undefined ? null : findSlotsRecoveredByNewLeader(trace, elected);
}

/** Returns when the proposer promised the ballot to itself, which is the ballot's first event. */
function begunAt(trace: QueryableTrace, number: Term, proposer: NodeId): Nanoseconds | undefined {
  return trace
    .statement(
      `SELECT at_ns FROM event INDEXED BY event_by_kind WHERE kind = 'vote' AND term = ? AND source = ?
      ORDER BY at_ns LIMIT 1`,
    )
    .pluck()
    .get(number, proposer) as Nanoseconds | undefined;
}

/** Returns when the proposer was preempted or exited, or Infinity if it is still in this ballot. */
function leftAt(trace: QueryableTrace, proposer: NodeId, begunNs: Nanoseconds): Nanoseconds {
  const left = trace
    .statement(
      `SELECT min(at_ns) FROM (
        SELECT at_ns FROM event INDEXED BY event_by_kind
        WHERE kind IN ('role', 'node-started') AND at_ns > @begunNs AND source = @proposer
          AND (kind = 'node-started' OR body ->> '$.to' <> 'leader')
        UNION ALL SELECT at_ns FROM event INDEXED BY event_by_kind
        WHERE kind = 'process-exited' AND at_ns > @begunNs AND body ->> '$.node' = @proposer)`,
    )
    .pluck()
    .get({ begunNs, proposer }) as Nanoseconds | null;
  return left ?? Infinity;
}

interface PromiseEvent {
  kind: 'vote' | 'tally';
  node: NodeId;
  granted: number | null;
}

function promisesOf(
  trace: QueryableTrace,
  number: Term,
  atNs: Nanoseconds,
): Map<NodeId, AcceptorReplyStatus> {
  const events = trace
    .statement(
      `SELECT kind, CASE kind WHEN 'vote' THEN source ELSE body ->> '$.voter' END AS node, body ->> '$.granted' AS granted
      FROM event INDEXED BY event_by_kind
      WHERE kind IN ('vote', 'tally') AND at_ns <= ? AND term = ? ORDER BY at_ns, incarnation, seq`,
    )
    .all(atNs, number) as PromiseEvent[];
  const stages = new Map<NodeId, AcceptorReplyStatus>();
  for (const { kind, node, granted } of events) {
    if (stages.get(node) === 'counted') continue;
    const stage = kind === 'vote' ? 'given' : granted === 1 ? 'counted' : 'refused';
    // Delete and reinsert the node, so that the map lists the promises in the order in which the proposer
    // counted them.
    stages.delete(node);
    stages.set(node, stage);
  }
  return stages;
}

function slotOf(
  { nodes }: ClusterState,
  proposer: NodeId,
  number: Term,
  wanted: QueryParams<'ballot'>['slot'],
): LogIndex | null {
  const log = nodes.find(({ id }) => id === proposer)?.log ?? [];
  const proposed = log.filter(({ ballot: accepted }) => accepted === number);
  if (wanted === 'first') return proposed[0]?.first ?? null;
  const isProposed = proposed.some(({ first, last }) => first <= (wanted ?? 0) && (wanted ?? 0) <= last);
  return isProposed && wanted !== undefined ? wanted : (proposed.at(-1)?.last ?? null);
}

interface Proposal {
  readonly number: Term;
  readonly proposer: NodeId;
  readonly slot: LogIndex;
  /** The time at which the proposer abandoned the ballot, or the queried time if that is earlier. */
  readonly untilNs: Nanoseconds;
}

/**
 * Returns the status of each acceptor's reply. A reply that is still in flight when the proposer abandons the
 * ballot has the status `given` (sent), rather than `counted` (towards the quorum).
 */
function acceptancesOf(
  trace: QueryableTrace,
  { nodes }: ClusterState,
  atNs: Nanoseconds,
  proposal: Proposal,
): Map<NodeId, AcceptorReplyStatus> {
  const { proposer, slot, untilNs } = proposal;
  const own = acceptedBy(trace, proposer, untilNs, proposal);
  const heard = own === undefined ? [] : receivedAcceptances(trace, own.atNs, proposal);
  const stages = new Map<NodeId, AcceptorReplyStatus>(heard.map((node) => [node, 'counted']));
  for (const { id } of nodes) {
    if (!stages.has(id) && acceptedBy(trace, id, atNs, proposal) !== undefined) stages.set(id, 'given');
  }
  // The proposer counts its own acceptance once it is on disk.
  const writtenNs = own && findDiskWriteAfterEvent(trace, own, slot)?.atNs;
  if (writtenNs !== undefined && writtenNs <= untilNs) stages.set(proposer, 'counted');
  return stages;
}

/** Finds a node's acceptance of the slot in this ballot. Learning the value from a peer does not count. */
function acceptedBy(
  trace: QueryableTrace,
  node: NodeId,
  atNs: Nanoseconds,
  { number, slot }: Proposal,
): AcceptEventRef | undefined {
  const [first] = readAcceptedValues(trace, node, { first: slot, last: slot }, atNs)
    .filter(({ ballot: accepted }) => accepted === number)
    .sort((a, b) => a.fromNs - b.fromNs);
  return first && findAcceptance(trace, first, slot);
}

/** Returns the nodes whose Accepted replies reached the proposer, in order of arrival. */
function receivedAcceptances(
  trace: QueryableTrace,
  proposedNs: Nanoseconds,
  { number, proposer, slot, untilNs }: Proposal,
): NodeId[] {
  const spans = [...MESSAGE_DELAY_THRESHOLDS_NS.keys(), MESSAGE_DELAY_THRESHOLDS_NS.length].join(', ');
  const answers = trace
    .statement(
      `SELECT id, sender FROM message INDEXED BY message_by_rank
      WHERE rank = ${MESSAGE_PRIORITY_ENTRIES} AND span IN (${spans}) AND sent_ns >= ? AND sent_ns <= ?
        AND type = 'Accepted' AND receiver = ? AND term = ? AND delivered_ns <= ? ORDER BY delivered_ns LIMIT ${ANSWERS_MAX}`,
    )
    .all(proposedNs, untilNs, proposer, number, untilNs) as { id: MessageId; sender: NodeId }[];
  const heard = new Set<NodeId>();
  for (const { id: answer, sender } of answers)
    if (!heard.has(sender) && holds(readMessageBody(trace, answer), slot)) heard.add(sender);
  return [...heard];
}

function holds({ slots }: { slots?: unknown }, slot: LogIndex): boolean {
  return Array.isArray(slots) && (slots as [LogIndex, LogIndex][]).some(([a, b]) => a <= slot && slot <= b);
}
