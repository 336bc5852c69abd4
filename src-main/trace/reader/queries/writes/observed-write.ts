/** Follows a write through another system, of which the lab sees only the clients and the messages between members. */
import type { NodeId } from '../../../../consensus/replica.ts';
import type { TraceEvent } from '../../../model/events.ts';
import type { PathBuilder } from '../../../model/writes/path-builder.ts';
import type { CompletedWrite } from '../../../model/writes/write-path.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readLeaderConfiguration, type WriteQuorum } from './quorum.ts';
import {
  addRoundTrip,
  findAcknowledgements,
  findHops,
  findWriteEntry,
  selectDelivered,
  type Hop,
  type WriteEntry,
} from './replication.ts';
import { findNodeEvent } from '../events/node-events.ts';
import { formsQuorum } from '../../../model/quorums.ts';
import { readRunQuorums } from '../../../run-row.ts';

const FORWARDS = `type IN ('MsgProp', 'Rpc')`;

/** Adds the legs of a write to `path`, and returns its quorum if the trace shows one. */
export function followObservedWrite(
  trace: QueryableTrace,
  path: PathBuilder,
  write: CompletedWrite,
  events: readonly TraceEvent[],
): WriteQuorum | undefined {
  const entry = findWriteEntry(events, write.id, write.completedNs);
  const { node: member } = write;
  if (write.outcome === 'unknown') {
    if (write.attempts === 1 && member !== null) path.add(Infinity, 'attempt', 'retry', member);
    return undefined;
  }
  if (entry === undefined || member === null) return undefined;
  const { leader } = entry;
  const before = { fromNs: write.invokedNs, toNs: entry.fromNs };
  const forwards =
    member === leader
      ? []
      : selectDelivered(findHops(trace, [member, leader], before, FORWARDS), entry.fromNs);
  // The times of single attempts are not recorded.
  if ((write.attempts ?? 1) > 1 || (member !== leader && forwards.length === 0))
    path.addUnknown(entry.fromNs);
  else if (member === leader) path.add(entry.fromNs, 'request', 'leader', leader);
  else {
    path.add(getFirstSentNs(forwards), 'request', 'forwarder', member);
    addOneOf(path, forwards, 'forward', leader);
    path.add(entry.fromNs, 'append', 'leader', leader);
  }

  const quorum = addQuorum(trace, path, entry);
  if (quorum === undefined) return undefined;
  if (member === leader) path.add(Infinity, 'apply', 'leader', leader);
  else if (forwards.length > 0) addNotice(trace, path, quorum, member, forwards[0]?.type === 'Rpc');
  return quorum;
}

function addQuorum(trace: QueryableTrace, path: PathBuilder, entry: WriteEntry): WriteQuorum | undefined {
  const { leader, fromNs } = entry;
  const replies = findAcknowledgements(trace, entry);
  // The leader's own sync is not visible. If it ends later, that time counts as inside the leader.
  const times = new Map([
    [leader, fromNs],
    ...replies.map(({ sender, deliveredNs }) => [sender, deliveredNs] as const),
  ]);
  const voters = readLeaderConfiguration(trace, entry);
  const { commit } = readRunQuorums(trace.database);
  const atNs =
    [...times.values()]
      .sort((a, b) => a - b)
      .find((ns) => formsQuorum(voters, commit, (voter) => (times.get(voter) ?? Infinity) <= ns)) ?? Infinity;
  const reply = replies.find(({ deliveredNs }) => deliveredNs === atNs);
  if (reply === undefined || atNs > entry.toNs) return undefined;
  addRoundTrip(trace, path, entry, reply, {
    chooseCarrier: (carriers, { sender, sentNs: toNs }) => {
      const rejection = findHops(
        trace,
        [sender, leader],
        { fromNs, toNs },
        `body ->> '$.body.success' = 0`,
      ).at(-1);
      return carriers.find(({ deliveredNs }) => deliveredNs > (rejection?.sentNs ?? 0)) ?? carriers.at(-1);
    },
  });
  const counted = replies.slice(0, replies.indexOf(reply) + 1).map(({ sender }) => sender);
  return { entry, atNs, decider: reply.sender, counted };
}

/** Adds the way back through the member that forwarded the request: the reply to its RPC, or else the commit index. */
function addNotice(
  trace: QueryableTrace,
  path: PathBuilder,
  { entry, atNs }: WriteQuorum,
  member: NodeId,
  isRpc: boolean,
): void {
  const { leader, index, toNs } = entry;
  const after = { fromNs: atNs, toNs };
  // A follower commits no further than the entries of the message reach. Only a heartbeat is limited by its sender.
  const commits = `min(body ->> '$.body.leaderCommit', coalesce(body ->> '$.body.entries.last',
    nullif(body ->> '$.body.prevLogIndex', 0), body ->> '$.body.leaderCommit')) >= ?`;
  const sent = isRpc
    ? findHops(trace, [leader, member], after, FORWARDS)
    : findHops(trace, [leader, member], after, commits, index);
  const delivered = selectDelivered(sent, toNs);
  // After a rejection, the trace does not show which of the messages the member accepted.
  const isAmbiguous =
    isRpc || findHops(trace, [member, leader], after, `body ->> '$.body.success' = 0`).length > 0;
  const notices = isAmbiguous ? delivered : delivered.slice(0, 1);
  if (notices.length === 0) return;
  const announced = isRpc
    ? undefined
    : findNodeEvent(trace, { ...after, node: leader }, 'send', commits, [index]);
  path.add(announced?.atNs ?? getFirstSentNs(sent), 'commit', 'leader', leader);
  path.add(getFirstSentNs(notices), 'notify', 'send-queue', member, { peer: leader });
  addOneOf(path, notices, 'notify', member);
  path.add(Infinity, 'apply', 'forwarder', member);
}

/**
 * Adds a message that is one of several, because forwarded requests do not name their operation. It was in transit
 * at least as long as the fastest of them, and the rest of the time until the last delivery is unknown.
 */
function addOneOf(
  path: PathBuilder,
  hops: readonly Hop[],
  step: 'forward' | 'notify',
  receiver: NodeId,
): void {
  const transitNs = Math.min(...hops.map(({ sentNs, deliveredNs }) => deliveredNs - sentNs));
  path.add(getFirstSentNs(hops) + transitNs, step, 'in-transit', receiver);
  path.addUnknown(Math.max(...hops.map(({ deliveredNs }) => deliveredNs)));
}

function getFirstSentNs(hops: readonly Hop[]): number {
  return Math.min(...hops.map(({ sentNs }) => sentNs));
}
