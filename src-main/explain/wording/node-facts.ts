import { formatDuration, formatMilliseconds } from '../../text/time-format.ts';
import { FULL_COVERAGE, isOpaqueCluster, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getAppliedIndex, getLogIndexIfRecorded, type NodeState } from '../../trace/model/state/state.ts';
import { describeBallotStage } from './ballots.ts';
import { formatCount } from './format.ts';

/** Lists a node's process, vote, log and disk state at a given time, as pairs of label and value. */
export function listNodeDetails(
  node: NodeState,
  atNs: number,
  failed: boolean,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
  coverage: Coverage = FULL_COVERAGE,
): [string, string][] {
  const inTerm = `in ${words.named(node.term)}`;
  const facts: [string, string][] = [['process', describeProcess(node)]];
  if (node.votes.length > 0) facts.push([votesName(node, words), node.votes.join(', ')]);
  facts.push([
    words.votedFor,
    node.votedFor === null && !words.isLed ? 'no one' : `${node.votedFor ?? 'no one'} ${inTerm}`,
  ]);
  if (words.isLed) facts.push(['leader', node.leader ?? 'unknown']);
  else if (node.ownBallot)
    facts.push([
      'own ballot',
      `${words.number(node.ownBallot.ballot)} for slot ${formatCount(node.ownBallot.slot)}, ${describeBallotStage(node.ownBallot, words)}`,
    ]);
  if (node.asleepSinceNs !== undefined) {
    const stopped = node.role === 'leader' ? 'sends no heartbeats' : 'has no election timer';
    facts.push(['asleep', `for ${formatDuration(Math.max(0, atNs - node.asleepSinceNs))}, ${stopped}`]);
  }
  if (node.role === 'leader' && node.status === 'running')
    facts.push([
      'lease',
      node.lease === null && coverage.timers === 'none' ? '—' : describeLease(node, atNs),
    ]);
  facts.push(
    ['log', describeLog(node, words)],
    [`${words.commit} / applied`, `${formatLogIndex(node, 'commit')} / ${formatAppliedIndex(node)}`],
    [
      'snapshot',
      node.snapshot
        ? `at ${words.entry} ${formatCount(node.snapshot.index)} @ ${words.named(node.snapshot.term)}`
        : coverage.logs === 'full'
          ? 'none'
          : 'none seen',
    ],
    ['durable up to', formatDurableIndex(node, coverage)],
    [
      'last fsync',
      node.lastSyncNs === null || coverage.syncs === 'none' ? '—' : formatMilliseconds(node.lastSyncNs / 1e6),
    ],
  );
  // Some traces do not record that a message from the leader resets a follower's election timer. Their deadline
  // is only a lower bound. In the other traces, the node's box shows the timer.
  const leftNs = (node.electionDeadlineNs ?? 0) - atNs;
  if (node.electionTimer === undefined && node.status === 'running' && node.role !== 'leader' && leftNs > 0)
    facts.push([
      'times out',
      `in ${formatDuration(leftNs)}${node.role === 'follower' ? ' at the earliest' : ''}`,
    ]);
  if (!node.error || failed) return facts;
  if (node.refusedLogs === undefined)
    facts.push(['last rejection', `${node.error} (by this node or by a peer)`]);
  else {
    const { candidate, voter } = node.refusedLogs;
    const why = `the candidate's log ended at entry ${candidate.index} (term ${candidate.term}), but this node's ended at entry ${voter.index} (term ${voter.term})`;
    facts.splice(1, 0, ['denied a vote', why]);
  }
  return facts;
}

/** Like {@link listNodeDetails}, for a user's program. Its state is inferred, and its timers and disk are unknown. */
export function listProgramNodeDetails(
  node: NodeState,
  words: ProtocolVocabulary,
  coverage: Coverage,
): [string, string][] {
  const process: [string, string] = ['process', describeProcess({ ...node, port: null })];
  if (isOpaqueCluster(coverage)) return [process];
  const inferred: [string, string][] = [
    [
      words.votedFor,
      node.votedFor === null ? 'no vote seen' : `${node.votedFor} in ${words.named(node.term)}`,
    ],
    ['leader', node.leader ?? 'unknown'],
    ['log', describeLog(node, words)],
    [words.commit, formatLogIndex(node, 'commit')],
  ];
  if (node.votes.length > 0) inferred.unshift([votesName(node, words), node.votes.join(', ')]);
  return [process, ...inferred.map(([name, value]): [string, string] => [`${name} (inferred)`, value])];
}

/** Formats one of a node's log indexes, or returns a dash if the trace does not record it. */
export function formatLogIndex(
  node: Parameters<typeof getLogIndexIfRecorded>[0],
  name: Parameters<typeof getLogIndexIfRecorded>[1],
): string {
  const index = getLogIndexIfRecorded(node, name);
  return index === null ? '—' : formatCount(index);
}

/** Formats a node's durable index. Unless the trace records every fsync, it is only a lower bound. */
export function formatDurableIndex(
  node: Parameters<typeof getLogIndexIfRecorded>[0],
  { syncs }: Coverage,
): string {
  if (syncs === 'full') return formatLogIndex(node, 'durableIndex');
  const index = getLogIndexIfRecorded(node, 'durableIndex');
  return index ? `at least ${formatCount(index)}` : '—';
}

/** Formats a node's applied index, or returns a dash if the trace does not record it. */
export function formatAppliedIndex(node: NodeState): string {
  const applied = getAppliedIndex(node);
  return applied === null ? '—' : formatCount(applied);
}

export function describeProcess({ pid, incarnation, port, status }: NodeState): string {
  // A running node has a process, even if the trace does not record its pid.
  if (pid === null) return status === 'running' ? `pid unknown, incarnation ${incarnation}` : 'none';
  return `pid ${pid}, incarnation ${incarnation}${port ? `, port ${port}` : ''}`;
}

function votesName({ role }: NodeState, { votes }: ProtocolVocabulary): string {
  if (role === 'pre-candidate') return 'pre-votes so far';
  return role === 'candidate' ? `${votes} so far` : 'elected by';
}

/** Describes the range of entries in a node's log, and whether a snapshot precedes it. */
function describeLog(
  { lastIndex, compacted, logUntold }: NodeState,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  if (logUntold === true) return 'unknown';
  if (lastIndex === 0) return 'empty';
  const held =
    lastIndex > compacted
      ? `${formatCount(compacted + 1)} – ${formatCount(lastIndex)}`
      : `no ${words.entries}`;
  return compacted === 0 ? held : `${held}, after a snapshot`;
}

/** Describes a leader's lease. The trace records when a lease is acquired and lost, but not its renewals. */
function describeLease({ lease }: NodeState, atNs: number): string {
  if (lease === null) return 'none';
  return `held for ${formatDuration(Math.max(0, atNs - lease.sinceNs))}, ${formatMilliseconds(lease.forMs)} per renewal`;
}
