/** Computes what the picture of each node shows. The window, its table and exported images share the result. */
import {
  findRunningLeader,
  getClusterConfiguration,
  getQuorumSize,
  isNodeDown,
  measureColumns,
  readElectionTimer,
  readQuorums,
  withoutErasedLog,
} from '../../../../src-main/api/index.ts';
import type {
  ClusterState,
  Coverage,
  ElectionTimerReading,
  NodeLogsSlice,
  NodeState,
  ProtocolVocabulary,
} from '../../../../src-main/api/index.ts';
import {
  formatLogCauseAtNode,
  type LogCause,
} from '../../../../src-main/explain/timeline/faults/log-causes.ts';
import { describeFaultEffect } from '../../../../src-main/explain/wording/faults.ts';
import { pluralize } from '../../../../src-main/explain/wording/format.ts';
import { getMembershipLabel, isNonMember } from '../../../../src-main/explain/wording/membership.ts';
import {
  getCutOffLabel,
  describeNodeStatus,
  describeUncommittedEntries,
  getNodeAriaLabel,
  getNodeDetailLine,
  getRoleOrStatusLabel,
  isFarBehind,
  namePromise,
} from '../../../../src-main/explain/wording/nodes.ts';
import { findCutOffLeaders } from '../../faults/sides-store.ts';
import type { BoxContent } from './layout.ts';
import { describeLogEnd, describeValues, dropLostEntries, readLogTail, type LogTail } from './log-tail.ts';

export interface NodeModel {
  readonly node: NodeState;
  /** The names of all nodes, from which a shortened name must differ. */
  readonly members: readonly string[];
  /** The role, or `down`, without any membership status. */
  readonly role: string;
  /** The term or ballot with its noun, such as `term 2` or `promised 2.n1`. Empty if it is unknown or the node is not running. */
  readonly term: string;
  /** What is unusual about the node now, in two or three words. Usually empty. */
  readonly note: string;
  /** The tooltip: the node's state in full. */
  readonly summary: string;
  readonly membership: string | null;
  readonly isOutside: boolean;
  /** True for a leader that cannot reach a quorum. */
  readonly isCutOff: boolean;
  readonly timer: ElectionTimerReading | null;
  /** True if the timeout is so long that the timer never fires in practice, as in some exercises. */
  readonly isTimerOff: boolean;
  /** A candidate's votes. Null for other nodes, and if the trace does not record every vote. */
  readonly votes: { readonly count: number; readonly quorum: number; readonly text: string } | null;
  /** The last entries. Null if the log is unknown. */
  readonly log: LogTail | null;
  /** The active faults on the node, other than those that its status already shows. */
  readonly faults: string;
  /** The causes on this node that were diagnosed from server logs, with their certainty. */
  readonly causes: readonly string[];
  /** The name for screen readers, such as `n1 follower, term 2, log ends at entry 7`. */
  readonly name: string;
  /** The details for screen readers. */
  readonly description: string;
}

export interface RunTraits {
  readonly words: ProtocolVocabulary;
  readonly coverage: Coverage;
  readonly options: object;
  /** If true, the cell of a no-op says so, instead of showing only its term. */
  readonly namesNoOps?: boolean;
}

const TIMER_OFF_NS = 300e9;
const SHOWN_AS_STATUS: ReadonlySet<string> = new Set(['pause', 'stop', 'crash']);

/**
 * @param causes The diagnosed causes that apply at this time.
 * @param logs The logs from index 1, if they are short enough to show their values.
 */
export function buildNodeModels(
  { nodes, faults }: Pick<ClusterState, 'nodes' | 'faults'>,
  atNs: number,
  run: RunTraits,
  causes: readonly LogCause[] = [],
  logs: NodeLogsSlice | null = null,
): NodeModel[] {
  const { words, coverage, options } = run;
  const configuration = getClusterConfiguration(nodes);
  const cutOff = findCutOffLeaders(nodes, faults, options, coverage);
  const members = nodes.map(({ id }) => id);
  const highestIndex = getHighestIndex(nodes, words);
  // A clock freeze that affects the whole cluster is shown once above the picture, instead of on every node.
  const isFrozen = nodes.every(
    ({ id, status }) =>
      status !== 'running' ||
      faults.some(({ type, targets }) => type === 'clock-freeze' && targets.includes(id)),
  );
  return nodes.map((node) => {
    const membership = getMembershipLabel(node, configuration);
    const isOutside = isNonMember(node, configuration);
    const isCutOff = cutOff.has(node.id);
    const waiting = isCutOff ? describeUncommittedEntries(node, words) : null;
    const votes = countVotes(node, nodes.length, run);
    const own = faults
      .filter(({ type, targets }) => targets.includes(node.id) && !SHOWN_AS_STATUS.has(type))
      .filter(({ type }) => !(type === 'kill' && isNodeDown(node)) && !(type === 'clock-freeze' && isFrozen))
      .map(describeFaultEffect)
      .join(' · ');
    const diagnosed = [
      ...new Set(causes.filter((cause) => cause.node === node.id).map(formatLogCauseAtNode)),
    ];
    const label = getNodeAriaLabel(node, highestIndex, atNs, membership, words);
    const timer = isOutside ? null : readElectionTimer(node, faults, atNs);
    const detail = getNodeDetailLine(node, highestIndex, atNs, words);
    const isUp = node.status === 'running' || node.status === 'paused';
    const tally =
      votes && `${votes.count} of ${votes.quorum} ${node.role === 'candidate' ? words.votes : ''}`.trim();
    const isLogRecorded = node.logUntold !== true && coverage.logs !== 'none';
    const log = isLogRecorded
      ? dropLostEntries(readLogTail(withoutErasedLog(node, faults), logs, run.namesNoOps), node, faults)
      : null;
    const isLogInDoubt = isLogRecorded && log === null;
    const promise = isUp ? namePromise(node, words) : '';
    const term = promise || (isUp ? nameTerm(node, words) : '');
    const word = [isCutOff ? getCutOffLabel(words) : getRoleOrStatusLabel(node, words), membership]
      .filter(Boolean)
      .join(' · ');
    return {
      timer,
      isTimerOff: timer !== null && isTimerOff(timer),
      role: isNodeDown(node) ? 'down' : getRoleOrStatusLabel(node, words),
      term,
      note: isCutOff
        ? `${node.lease ? 'lease, ' : ''}${getCutOffLabel(words)}`
        : isLogInDoubt
          ? 'log unknown'
          : (tally ?? getNote(node, highestIndex, detail, membership, isOutside, words)),
      summary: [
        describeNodeStatus(node, atNs, words),
        membership,
        promise,
        isUp && (waiting ?? votes?.text ?? detail),
        ...diagnosed,
      ]
        .filter(Boolean)
        .join(' · '),
      node,
      members,
      membership,
      isOutside,
      isCutOff,
      votes,
      faults: own,
      causes: diagnosed,
      log,
      name: [`${node.id} ${word}`, term, log && describeLogEnd(log, words)].filter(Boolean).join(', '),
      description: [
        label,
        promise,
        votes && `needs ${votes.quorum}`,
        isCutOff && getCutOffLabel(words),
        waiting,
        own,
        ...diagnosed,
        ...(log ? describeValues(log, words) : []),
      ]
        .filter(Boolean)
        .join(', '),
    };
  });
}

export function isTimerOff({ timeoutNs }: { readonly timeoutNs: number }): boolean {
  return timeoutNs >= TIMER_OFF_NS;
}

/** Returns what the boxes need room for. It does not depend on the state of the nodes, so the layout is stable. */
export function measureBoxContent(
  ids: readonly string[],
  { words, coverage }: Omit<RunTraits, 'options'>,
): BoxContent {
  const forName = 8.2 * Math.max(0, ...ids.map(measureColumns)) - 30;
  const forTerm = 6 * ((words.promised?.(1) ?? words.named(1)).length - 'term 1'.length);
  return {
    hasLog: coverage.logs !== 'none',
    extraWidth: Math.round(Math.min(96, Math.max(0, forName, forTerm))),
  };
}

/** Basic Paxos has no shared term. */
function nameTerm({ term }: NodeState, words: ProtocolVocabulary): string {
  const named = words.named(term);
  return words.isLed && (term > 0 || named.endsWith(' 0')) ? named : '';
}

/** Returns the ballot that a basic Paxos proposer last started, to put before its stage. It ends with a space. */
function nameOwnBallot({ ownBallot }: NodeState, words: ProtocolVocabulary): string {
  return ownBallot === undefined || ownBallot.stage === 'chosen' ? '' : `${words.number(ownBallot.ballot)} `;
}

/** Returns the part of a node's detail line or membership status that is worth showing all the time. */
function getNote(
  node: NodeState,
  highestIndex: number,
  detail: string,
  membership: string | null,
  isOutside: boolean,
  words: ProtocolVocabulary,
): string {
  if (node.status !== 'running' || isOutside)
    return membership ?? (node.status === 'stopped' ? 'shut down' : '');
  if (node.transfer || node.incoming || node.asleepSinceNs !== undefined || isFarBehind(node, highestIndex))
    return detail;
  if (membership !== null) return membership;
  if (!words.isLed) return nameOwnBallot(node, words) + detail;
  if (node.role === 'leader') return node.lease ? 'lease' : '';
  if (node.role !== 'follower') return node.role === 'learner' ? '' : detail;
  // A vote matters until the follower has heard from the winner.
  return node.leader === null && node.votedFor !== null ? `${words.votedFor} ${node.votedFor}` : '';
}

/**
 * Returns the index that a node must have to be up to date: the last index of the leader with the highest term,
 * so that extra entries on a crashed node do not count. During an election, no node is behind, because a shorter log
 * may be the more up-to-date one.
 */
function getHighestIndex(nodes: readonly NodeState[], { isLed }: ProtocolVocabulary): number {
  if (isLed) return findRunningLeader(nodes)?.lastIndex ?? 0;
  return Math.max(0, ...nodes.map((node) => node.lastIndex));
}

function countVotes(
  node: NodeState,
  nodeCount: number,
  { words, coverage, options }: RunTraits,
): NodeModel['votes'] {
  const isCandidate = node.role === 'candidate' || node.role === 'pre-candidate';
  const known = node.configuration?.configuration;
  // A joint configuration needs two majorities, which a single count cannot express.
  const isJoint = (known?.outgoing?.length ?? 0) > 0;
  if (!isCandidate || node.status !== 'running' || coverage.votes !== 'full' || isJoint) return null;
  const quorum = getQuorumSize(known?.voters.length || nodeCount, readQuorums(options).elect);
  const count = node.votes.length;
  const text = `${pluralize(count, node.role === 'candidate' ? words.vote : 'pre-vote')}, needs ${quorum}`;
  return { count, quorum, text };
}
