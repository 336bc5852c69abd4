import {
  appliedOf,
  formatDuration,
  formatMilliseconds,
  RAFT_WORDS,
  toldIndex,
} from '../../src-main/api/index.ts';
import type { NodeState, ProtocolWords } from '../../src-main/api/index.ts';
import { stageWords } from './ballots.ts';
import { count } from './figures.ts';

/** Lists a node's process, vote, log and disk state at a point in time, as pairs of label and value. */
export function nodeFacts(
  node: NodeState,
  atNs: number,
  failed: boolean,
  words: ProtocolWords = RAFT_WORDS,
): [string, string][] {
  const inTerm = `in ${words.named(node.term)}`;
  const facts: [string, string][] = [['process', processWords(node)]];
  if (node.votes.length > 0) facts.push([votesName(node, words), node.votes.join(', ')]);
  facts.push([
    words.votedFor,
    node.votedFor === null && !words.isLed ? 'no one' : `${node.votedFor ?? 'no one'} ${inTerm}`,
  ]);
  if (words.isLed) facts.push(['leader', node.leader ?? 'unknown']);
  else if (node.ownBallot)
    facts.push([
      'own ballot',
      `${words.number(node.ownBallot.ballot)} for slot ${count(node.ownBallot.slot)}, ${stageWords(node.ownBallot, words)}`,
    ]);
  if (node.role === 'leader' && node.status === 'running') facts.push(['lease', leaseWords(node, atNs)]);
  facts.push(
    ['log', logWords(node, words)],
    [`${words.commit} / applied`, `${indexText(node, 'commit')} / ${appliedText(node)}`],
    [
      'snapshot',
      node.snapshot
        ? `at ${words.entry} ${count(node.snapshot.index)} @ ${words.named(node.snapshot.term)}`
        : 'none',
    ],
    ['durable up to', indexText(node, 'durableIndex')],
    ['last fsync', node.lastSyncNs === null ? '—' : formatMilliseconds(node.lastSyncNs / 1e6)],
  );
  // A message from the leader resets a follower's timer without a trace event, so the recorded deadline is
  // only a lower bound.
  const leftNs = (node.electionDeadlineNs ?? 0) - atNs;
  if (node.status === 'running' && node.role !== 'leader' && leftNs > 0)
    facts.push([
      'times out',
      `in ${formatDuration(leftNs)}${node.role === 'follower' ? ' at the earliest' : ''}`,
    ]);
  if (!node.error || failed) return facts;
  if (node.refusedLogs === undefined)
    facts.push(['last rejection', `sent or received: ${words.reason(node.error)}`]);
  else {
    const { candidate, voter } = node.refusedLogs;
    const why = `the candidate's log ended at entry ${candidate.index} (term ${candidate.term}), but this node's ended at entry ${voter.index} (term ${voter.term})`;
    facts.splice(1, 0, ['denied a vote', why]);
  }
  return facts;
}

/** Formats one of a node's log indexes, or returns a dash if the trace does not record it. */
export function indexText(
  node: Parameters<typeof toldIndex>[0],
  name: Parameters<typeof toldIndex>[1],
): string {
  const index = toldIndex(node, name);
  return index === null ? '—' : count(index);
}

/** Formats a node's applied index, or returns a dash if the trace does not record it. */
export function appliedText(node: NodeState): string {
  const applied = appliedOf(node);
  return applied === null ? '—' : count(applied);
}

export function processWords({ pid, incarnation, port, status }: NodeState): string {
  // A running node has a process, even if the trace does not record its pid.
  if (pid === null) return status === 'running' ? `pid unknown, incarnation ${incarnation}` : 'none';
  return `pid ${pid}, incarnation ${incarnation}${port ? `, port ${port}` : ''}`;
}

function votesName({ role }: NodeState, { votes }: ProtocolWords): string {
  if (role === 'pre-candidate') return 'pre-votes so far';
  return role === 'candidate' ? `${votes} so far` : 'elected by';
}

/** Describes the range of entries in a node's log, and whether a snapshot precedes it. */
export function logWords(
  { lastIndex, compacted, logUntold }: NodeState,
  words: ProtocolWords = RAFT_WORDS,
): string {
  if (logUntold === true) return 'unknown';
  if (lastIndex === 0) return 'empty';
  const held =
    lastIndex > compacted ? `${count(compacted + 1)} – ${count(lastIndex)}` : `no ${words.entries}`;
  return compacted === 0 ? held : `${held}, after a snapshot`;
}

/** Describes a leader's lease. The trace records when a lease is acquired and lost, but not its renewals. */
function leaseWords({ lease }: NodeState, atNs: number): string {
  if (lease === null) return 'none';
  return `held for ${formatDuration(Math.max(0, atNs - lease.sinceNs))}, ${formatMilliseconds(lease.forMs)} per renewal`;
}
