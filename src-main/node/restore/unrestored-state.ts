/**
 * Describes, for the user, the state that is lost when a run is forked because it is not stored on any disk.
 */
import type { NodeId } from '../../consensus/replica.ts';
import { countHeldMessages } from '../../trace/model/state/held-messages.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { isNodeDown, type ClusterState, type NodeState } from '../../trace/model/state/state.ts';
import type { TraceConnection } from '../../trace/reader/connection.ts';
import type { ReconstructedNode } from './reconstructed-node.ts';

/** Faults that count bytes, syncs or unsynced data. A fork injects them again, but cannot restore the count. */
const COUNTING_FAULTS: ReadonlySet<string> = new Set(['full-disk', 'lying-disk']);

export function describeUnrestoredState(
  trace: TraceConnection,
  state: ClusterState,
  restored: readonly ReconstructedNode[],
  leader: NodeId | null,
): string[] {
  const words = getVocabulary(trace.protocol);
  const kept = new Set(restored.map(({ facts }) => facts.id));
  const nodes = state.nodes.filter(({ id }) => kept.has(id));
  return [
    ...messages(trace, state),
    ...describeLeadership(nodes, leader, words),
    'All timers restart. Their remaining time and any clock skew are not restored.',
    ...operations(trace, state, words),
    ...commitIndexes(nodes, restored, words),
    ...faults(state),
    ...removed(state, kept),
  ];
}

function messages(trace: TraceConnection, { atNs, nodes }: ClusterState): string[] {
  const inFlight = trace
    .statement(
      `SELECT count(*) FROM message WHERE sent_ns <= ? AND sent_ns >= ? AND (ended_ns IS NULL OR ended_ns > ?)`,
    )
    .pluck()
    .get(atNs, atNs - LONG_NS, atNs) as number;
  const held = nodes.reduce((sum, node) => sum + countHeldMessages(node), 0);
  const lines: string[] = [];
  if (inFlight > 0)
    lines.push(
      `${counted(inFlight, 'message')} in flight ${inFlight === 1 ? 'is' : 'are'} lost${held > 0 ? `, including ${held} that ${were(held)} held` : ''}.`,
    );
  return lines;
}

/** An undelivered message older than this counts as lost rather than in flight. */
const LONG_NS = 60e9;

function describeLeadership(
  nodes: readonly NodeState[],
  leader: NodeId | null,
  words: ProtocolVocabulary,
): string[] {
  if (!words.isLed) return ownBallots(nodes, words);
  const node = nodes.find(({ id }) => id === leader);
  const lines: string[] = [];
  if (node === undefined) lines.push('There was no leader, so no node is asked to start the first election.');
  else
    lines.push(
      `${node.id} was the leader of ${words.named(node.term)}. Leadership is not stored on disk, so it restarts as a follower. It ${words.standsAgain(node.term)}. It has to rediscover the state of the other logs.`,
    );
  const candidates = nodes.filter(
    ({ role, status }) => status !== 'killed' && (role === 'candidate' || role === 'pre-candidate'),
  );
  if (candidates.length > 0)
    lines.push(
      `${names(candidates)} had ${words.stood}. The ${words.votes} received so far no longer count.`,
    );
  if (node?.lease) lines.push(`${node.id} loses its lease.`);
  if (node?.transfer)
    lines.push(`The leadership transfer from ${node.id} to ${node.transfer.to} is cancelled.`);
  const incoming = nodes.filter((one) => one.incoming !== null);
  if (incoming.length > 0)
    lines.push(`The snapshot transfer to ${names(incoming)} restarts from the beginning.`);
  return lines;
}

/** Describes the ballots in progress in basic Paxos, where every node proposes. */
function ownBallots(nodes: readonly NodeState[], words: ProtocolVocabulary): string[] {
  const open = nodes.flatMap(({ id, status, ownBallot }) =>
    status !== 'killed' && (ownBallot?.stage === 'begun' || ownBallot?.stage === 'proposed')
      ? [`${words.number(ownBallot.ballot)} for slot ${ownBallot.slot} (${id})`]
      : [],
  );
  if (open.length === 0) return [];
  return [
    `Ballots in progress are abandoned: ${open.join(', ')}. Values accepted in them remain on disk, where the next proposer for each slot can find them.`,
  ];
}

function operations(
  trace: TraceConnection,
  { atNs }: ClusterState,
  { committed }: ProtocolVocabulary,
): string[] {
  const open = trace
    .statement(
      'SELECT count(*) FROM operation WHERE invoked_ns <= ? AND (completed_ns IS NULL OR completed_ns > ?)',
    )
    .pluck()
    .get(atNs, atNs) as number;
  if (open === 0) return [];
  return [
    `${counted(open, 'client operation')} ${were(open)} in flight. No client is waiting for ${open === 1 ? 'it' : 'them'} any more, but an operation that is already in a log may still be ${committed}.`,
  ];
}

function commitIndexes(
  nodes: readonly NodeState[],
  restored: readonly ReconstructedNode[],
  { committed, isLed }: ProtocolVocabulary,
): string[] {
  const begunWith = new Map(
    restored.map(({ facts: { id, applied, acceptor } }) => [id, Math.max(applied, acceptor?.chosenTo ?? 0)]),
  );
  const ahead = nodes.filter(({ id, commit }) => commit > (begunWith.get(id) ?? 0));
  if (ahead.length === 0) return [];
  const subject = ahead.length === 1 ? 'It learns' : 'They learn';
  return [
    `${names(ahead)} had not saved to disk that some entries were ${committed}. ${subject} this again from ${isLed ? 'the next leader' : 'other nodes, or with the next command'}.`,
  ];
}

function faults({ faults: acting, nodes }: ClusterState): string[] {
  const counting = acting.filter(
    ({ type, targets, parameters }) =>
      (COUNTING_FAULTS.has(type) || 'nth' in parameters) &&
      nodes.some((node) => node.id === targets[0] && !isNodeDown(node)),
  );
  if (counting.length === 0) return [];
  const what = counting.map(({ type, targets }) => `${type} on ${targets.join(', ')}`);
  return [`These faults are injected again, and count only the writes from then on: ${what.join('; ')}.`];
}

function removed({ nodes }: ClusterState, kept: ReadonlySet<NodeId>): string[] {
  const left = nodes.filter(({ id }) => !kept.has(id));
  return left.length === 0
    ? []
    : [`${names(left)} had been removed and ${left.length === 1 ? 'is' : 'are'} not started.`];
}

function names(nodes: readonly NodeState[]): string {
  return nodes.map(({ id }) => id).join(', ');
}

function counted(count: number, thing: string): string {
  return `${count} ${thing}${count === 1 ? '' : 's'}`;
}

function were(count: number): string {
  return count === 1 ? 'was' : 'were';
}
