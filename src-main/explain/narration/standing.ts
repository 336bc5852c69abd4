/** Says what is still wrong at the narrated time: a write that is not committed, or a leader without a quorum. */
import type { NodeId } from '../../consensus/replica.ts';
import { canCommit } from '../../trace/model/elections/can-commit.ts';
import { blocksLink } from '../../trace/model/faults/effects.ts';
import { formatLinkName } from '../../trace/model/faults/links.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { hasBallots } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import type { ClusterState, NodeState } from '../../trace/model/state/state.ts';
import { formatWrite } from '../../trace/wording/format-write.ts';
import { countCopies, formatShare } from './counts.ts';
import type { Happening, NarratedCount, NarrationSource } from './happening.ts';
import { formatWrites } from './writes.ts';

export function isCutOff(from: NodeId, to: NodeId, { faults }: ClusterState): boolean {
  return faults.some((fault) => fault.targets.includes(formatLinkName(from, to)) && blocksLink(fault));
}

/** Held messages do not count as an obstacle, because the user can deliver them. */
export function canReachQuorum(leader: NodeState, { nodes, faults }: ClusterState, info: TraceInfo): boolean {
  return canCommit(leader.id, {
    termIfRunning: (node) => nodes.find(({ id, status }) => id === node && status === 'running')?.term,
    faults: faults.filter(({ type }) => type !== 'hold'),
    configuration: leader.configuration?.configuration,
    nodes: nodes.map(({ id }) => id),
    quorum: readQuorums(info.options).commit,
  });
}

function listStuckLeaders(state: ClusterState, info: TraceInfo): NodeState[] {
  return state.nodes.filter(
    (node) => node.role === 'leader' && node.status === 'running' && !canReachQuorum(node, state, info),
  );
}

/** What a narration says about writes that are not committed. */
export interface PendingWrites {
  /** A sentence in the present tense. */
  readonly text: string;
  /** The count from which the text is printed, if it has one. */
  readonly count?: NarratedCount;
}

/** Describes the pending writes of a leader that cannot commit, or else the one that most nodes have. */
export function describePendingWrites(
  source: NarrationSource,
  latest: Happening | undefined,
): PendingWrites | null {
  const { writes, words, state, info } = source;
  const pending = writes.filter(({ fate }) => fate === 'pending');
  for (const leader of listStuckLeaders(state, info)) {
    const own = pending.filter(({ entry }) => entry?.createdBy === leader.id && entry.term === leader.term);
    if (own.length === 0) continue;
    const commit = (what: string): string =>
      hasBallots(info.protocol) ? `get ${what} chosen` : `commit ${what}`;
    const text =
      own.length === 1 && own[0]?.operation === latest?.subject
        ? `${leader.id} cannot ${commit('it')} without a quorum.`
        : `${leader.id} still cannot ${commit(formatWrites(own))}.`;
    return { text };
  }
  const write =
    pending.find(({ operation }) => operation === latest?.subject) ??
    pending.toSorted((a, b) => a.nodes.length - b.nodes.length).at(-1);
  if (write === undefined || latest?.topic === 'ballot') return null;
  const isReplaced = write.replacedBy?.isCommitted === true;
  if (write.operation === latest?.subject && !isReplaced)
    return { text: `It is not ${words.committed} yet.` };
  const rest = isReplaced
    ? `another ${words.value} is ${words.committed} in its place`
    : `is not ${words.committed}`;
  const count = countCopies(source, write);
  return { text: `${formatWrite(write, 'label')} is on ${formatShare(count, source)}, but ${rest}.`, count };
}

/** Describes a running leader that a later leader has replaced, or that is cut off from its quorum. */
export function describeStuckLeader(state: ClusterState, info: TraceInfo, words: ProtocolVocabulary): string {
  const [stuck] = listStuckLeaders(state, info);
  if (stuck === undefined) return '';
  if (state.nodes.some(({ role, term }) => role === 'leader' && term > stuck.term))
    return `${stuck.id} still acts as the leader of ${words.named(stuck.term)}.`;
  return state.nodes.some(({ id }) => isCutOff(stuck.id, id, state))
    ? `${stuck.id} is still the leader, but cannot reach a quorum.`
    : '';
}
