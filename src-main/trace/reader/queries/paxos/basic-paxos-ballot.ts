/**
 * Computes the progress of a basic Paxos ballot. It covers one slot, and ends when the proposer is preempted
 * or a value is chosen.
 */
import type { NodeId, Term } from '../../../../consensus/replica.ts';
import type { AcceptorReplyStatus, BallotProgress } from '../../../model/protocols/ballot-progress.ts';
import type { BallotRow } from '../../../model/protocols/ballots.ts';
import type { EventHeader, Nanoseconds } from '../../../model/events.ts';
import { MESSAGE_PRIORITY_ELECTION, MESSAGE_PRIORITY_ENTRIES } from '../../../recorder/message-facts.ts';
import { MESSAGE_DELAY_THRESHOLDS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getBallotQuorums } from './ballot-quorums.ts';
import { readBallot } from './ballots.ts';
import { findDiskWriteAfterEvent } from '../events/durable.ts';
import { buildBallotPhase } from './phases.ts';
import { getClusterStateAt } from '../state-at.ts';

/** How long after the end of a ballot to keep looking for replies. */
const LATE_NS = 5e9;

/** Returns the ballot's progress at `atNs`, or null if the node never started it. */
export function getBasicPaxosBallotProgress(
  trace: QueryableTrace,
  proposer: NodeId,
  ballot: Term,
  atNs: Nanoseconds,
): BallotProgress | null {
  const begun = beginning(trace, proposer, ballot, atNs);
  const course = begun && readBallot(trace, proposer, ballot, begun.atNs);
  if (begun === undefined || course === undefined) return null;
  const { voters, prepare, accept } = getBallotQuorums(trace, getClusterStateAt(trace, atNs));
  const { value, endedNs } = course;
  const hasProposed = value !== null && value.proposedNs <= atNs;
  // The proposer counts a reply only while it is still waiting for replies.
  const promised = answersTo(trace, course, 'vote', atNs, value?.proposedNs ?? endedNs);
  // The proposer starts writing its own promise to disk when the ballot starts.
  const ownNs = findDiskWriteAfterEvent(trace, begun, 0)?.atNs ?? Infinity;
  if (begun.atNs <= atNs)
    promised.set(
      proposer,
      ownNs <= Math.min(atNs, value?.proposedNs ?? endedNs ?? atNs) ? 'counted' : 'given',
    );
  const accepted = hasProposed
    ? answersTo(trace, course, 'accept', atNs, endedNs)
    : new Map<NodeId, AcceptorReplyStatus>();
  return {
    ballot,
    proposer,
    promises: buildBallotPhase(prepare, voters, promised),
    slot: hasProposed ? course.slot : null,
    acceptances: buildBallotPhase(accept, voters, accepted),
    takenUp: null,
    course,
  };
}

type Head = Pick<EventHeader, 'source' | 'incarnation' | 'seq' | 'atNs'>;

/**
 * Finds the event that started the ballot, searching outwards from `atNs`. Each ballot number is used only
 * once.
 */
function beginning(
  trace: QueryableTrace,
  proposer: NodeId,
  ballot: Term,
  atNs: Nanoseconds,
): Head | undefined {
  const nearest = (bound: string, order: string): Head | undefined =>
    trace
      .statement(
        `SELECT source, incarnation, seq, at_ns AS atNs FROM event INDEXED BY event_by_kind
        WHERE kind = 'ballot' AND at_ns ${bound} ? AND source = ? AND body ->> '$.ballot' = ? AND body ->> '$.stage' = 'begun'
        ORDER BY at_ns ${order} LIMIT 1`,
      )
      .get(atNs, proposer, ballot) as Head | undefined;
  return nearest('<=', 'DESC') ?? nearest('>', 'ASC');
}

const ANSWERS = {
  vote: {
    type: 'Promise',
    rank: MESSAGE_PRIORITY_ELECTION,
    where: "term = @ballot AND body ->> '$.reasonCode' IS NOT 'no-prepare'",
  },
  accept: { type: 'Accepted', rank: MESSAGE_PRIORITY_ENTRIES, where: "body ->> '$.ballot' = @ballot" },
} as const;

function answersTo(
  trace: QueryableTrace,
  { ballot, proposer, begunNs, endedNs }: BallotRow,
  kind: keyof typeof ANSWERS,
  atNs: Nanoseconds,
  waitedToNs: Nanoseconds | null,
): Map<NodeId, AcceptorReplyStatus> {
  const { type, rank, where } = ANSWERS[kind];
  const toNs = Math.min(atNs, (endedNs ?? atNs) + LATE_NS);
  const heardToNs = Math.min(atNs, waitedToNs ?? atNs);
  const given = trace
    .statement(
      `SELECT source, incarnation, seq, at_ns AS atNs FROM event INDEXED BY event_by_kind
      WHERE kind = '${kind}' AND at_ns >= @begunNs AND at_ns <= @toNs AND ${where} ORDER BY at_ns`,
    )
    .all({ begunNs, toNs, ballot }) as Head[];
  const stages = new Map<NodeId, AcceptorReplyStatus>();
  for (const node of refusedBy(trace, { ballot, proposer, begunNs, toNs: heardToNs }))
    stages.set(node, 'refused');
  for (const event of given) {
    const isOwn = event.source === proposer;
    const writtenNs = isOwn ? findDiskWriteAfterEvent(trace, event, 0)?.atNs : undefined;
    stages.set(event.source, writtenNs !== undefined && writtenNs <= heardToNs ? 'counted' : 'given');
  }
  const heard = receivedFrom(trace, { ballot, proposer, begunNs, toNs: heardToNs }, type, rank);
  for (const node of heard) stages.set(node, 'counted');
  return stages;
}

interface Received {
  readonly ballot: Term;
  readonly proposer: NodeId;
  readonly begunNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

function refusedBy(trace: QueryableTrace, received: Received): NodeId[] {
  return receivedFrom(trace, received, 'Reject', MESSAGE_PRIORITY_ELECTION);
}

/** Returns the nodes whose replies of the given type have reached the proposer. */
function receivedFrom(
  trace: QueryableTrace,
  { ballot, proposer, begunNs, toNs }: Received,
  type: string,
  rank: number,
): NodeId[] {
  const spans = [...MESSAGE_DELAY_THRESHOLDS_NS.keys(), MESSAGE_DELAY_THRESHOLDS_NS.length].join(', ');
  return trace
    .statement(
      `SELECT DISTINCT sender FROM message INDEXED BY message_by_rank
      WHERE rank = ${rank} AND span IN (${spans}) AND sent_ns >= ? AND sent_ns <= ?
        AND type = ? AND receiver = ? AND term = ? AND delivered_ns <= ?`,
    )
    .pluck()
    .all(begunNs, toNs, type, proposer, ballot, toNs) as NodeId[];
}
