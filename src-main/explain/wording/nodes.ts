import { formatWholePercent } from '../../text/amounts.ts';
import { formatDuration } from '../../text/time-format.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionTimerReading } from '../../trace/model/state/election-timer.ts';
import { isNodeDown, type NodeState } from '../../trace/model/state/state.ts';
import { describeNodeBallot } from './ballots.ts';
import { formatCount, pluralize } from './format.ts';

/** Returns a node's role if it is running, and its status otherwise. */
export function getRoleOrStatusLabel(
  node: Pick<NodeState, 'status' | 'role' | 'ownBallot'>,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  if (node.status === 'running') return isOnlyAcceptor(node, words) ? words.voter : words.roles[node.role];
  return node.status === 'paused' ? words.paused : STATUS_LABELS[node.status];
}

/** Every voter of basic Paxos records the role `proposer`, but it is only an acceptor until it starts a ballot. */
function isOnlyAcceptor(node: Pick<NodeState, 'role' | 'ownBallot'>, { isLed }: ProtocolVocabulary): boolean {
  return !isLed && node.role !== 'learner' && node.ownBallot === undefined;
}

/**
 * Returns the highest ballot that a Paxos acceptor has promised, such as `promised 2.n1`. A leader or candidate shows it
 * as its own ballot instead.
 */
export function namePromise({ role, term }: NodeState, words: ProtocolVocabulary): string {
  if (words.promised === undefined || (role !== 'follower' && role !== 'proposer')) return '';
  return term > 0 ? words.promised(term) : '';
}

const STATUS_LABELS = {
  absent: 'not started',
  starting: 'starting',
  killed: 'down',
  stopped: 'shut down',
  failed: 'down',
} as const;

const EXIT_VERBS = { killed: 'killed', stopped: 'shut down', failed: 'crashed' } as const;

/** Describes a node's state and its duration: `leader of term 5 for 0.4 s`, `down, killed 0.9 s ago`. */
export function describeNodeStatus(
  node: NodeState,
  atNs: number,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  const since = (ns: number): string => formatDuration(Math.max(0, atNs - ns));
  const standing = isOnlyAcceptor(node, words) ? words.voter : words.roleIn(node.role, node.term);
  if (node.status === 'running') return `${standing} for ${since(node.roleSinceNs)}`;
  if (node.status === 'absent') return 'not started yet';
  if (node.status === 'starting') return `starting for ${since(node.statusSinceNs)}`;
  if (node.status === 'paused') return `${words.paused} for ${since(node.statusSinceNs)}, ${standing}`;
  return `${node.status === 'stopped' ? '' : 'down, '}${EXIT_VERBS[node.status]} ${since(node.statusSinceNs)} ago`;
}

/** Describes a leadership or snapshot transfer in progress, or returns null if there is none. */
function task(node: NodeState): string | null {
  const { incoming, transfer } = node;
  if (transfer) return `transfer to ${transfer.to}`;
  if (incoming) return `snapshot ${formatWholePercent(incoming.bytes, incoming.total)}`;
  return null;
}

/** Describes an election timer: `1.2 s left of 2.4 s`. */
export function describeElectionTimer({ leftNs, timeoutNs, rate }: ElectionTimerReading): string {
  return `${formatDuration(leftNs)} left of ${formatDuration(timeoutNs)}${rate === 0 ? ', frozen' : ''}`;
}

/** Returns the label for a leader that cannot reach a quorum. */
export function getCutOffLabel({ promised }: ProtocolVocabulary): string {
  return promised ? 'no quorum' : 'cannot commit';
}

/** The label for a replica that has stopped its timer because its range is idle. */
export const ASLEEP_LABEL = 'asleep';

/** Describes a node's uncommitted entries: `8 entries waiting`. Returns null if there are none. */
export function describeUncommittedEntries(
  node: Pick<NodeState, 'lastIndex' | 'commit'>,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string | null {
  const waiting = node.lastIndex - node.commit;
  return waiting > 0 ? `${pluralize(waiting, words.entry, words.entries)} waiting` : null;
}

/** True if the node lacks more entries than those that are usually in flight. */
export function isFarBehind({ lastIndex }: NodeState, highestIndex: number): boolean {
  return highestIndex - lastIndex > Math.max(1, highestIndex / 50);
}

/** Returns the third line of a node's box, which shows the most relevant detail of its current state. */
export function getNodeDetailLine(
  node: NodeState,
  highestIndex: number,
  atNs: number,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  if (isNodeDown(node) || node.status === 'paused') {
    return `${formatDuration(Math.max(0, atNs - node.statusSinceNs))}${node.status === 'paused' ? '' : ' ago'}`;
  }
  if (node.status !== 'running') return '';
  if (node.asleepSinceNs !== undefined) return ASLEEP_LABEL;
  const doing = task(node);
  if (doing !== null) return doing;
  if (isFarBehind(node, highestIndex)) return `behind by ${formatCount(highestIndex - node.lastIndex)}`;
  if (node.role === 'leader' && node.logUntold === true) return '';
  if (node.role === 'leader')
    return `${words.commitShort} ${formatCount(node.commit)}${node.lease ? ' · lease' : ''}`;
  if (node.role === 'candidate') return pluralize(node.votes.length, words.vote);
  if (node.role === 'pre-candidate') return pluralize(node.votes.length, 'pre-vote');
  if (node.role === 'learner' && words.isLed) return node.leader ? `follows ${node.leader}` : 'no leader';
  if (!words.isLed) return node.ownBallot ? describeNodeBallot(node.ownBallot, words) : '';
  return node.votedFor ? `${words.vote} ${node.votedFor}` : words.noVote;
}

/** Returns the screen reader label for a node's box. */
export function getNodeAriaLabel(
  node: NodeState,
  highestIndex: number,
  atNs: number,
  standing: string | null = null,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  const detail = getNodeDetailLine(node, highestIndex, atNs, words);
  const term = words.isLed ? words.named(node.term) : null;
  return [node.id, getRoleOrStatusLabel(node, words), standing, term, detail].filter(Boolean).join(', ');
}
