/** Finds the stages that a log entry never reached, such as being stored on a follower or being committed. */
import { listMembers, listVoters } from '../../../../consensus/members.ts';
import type { LogIndex, NodeId } from '../../../../consensus/replica.ts';
import type { MessageRow } from '../../../model/queries/rows.ts';
import type {
  MissingLifecycleStep,
  LifecycleStep,
  LifecycleStage,
} from '../../../model/queries/lifecycles.ts';
import { getClusterConfiguration, getClusterVoters } from '../../../model/state/members.ts';
import type { NodeState } from '../../../model/state/state.ts';
import { getVocabulary } from '../../../model/protocols/protocols.ts';
import type { Fate } from '../../../model/fates/write-fate.ts';
import { resolveTime } from '../fates/fates.ts';
import { readRunQuorums } from '../../../run-row.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getTraceEndNs, getClusterStateAt } from '../state-at.ts';
import { countQuorum, formatQuorumCount } from '../../../model/quorums.ts';

/** The lifecycle stages in which a node obtains a log entry, either directly or as part of a snapshot. */
export const ENTRY_OBTAINED_STAGES: readonly LifecycleStage[] = [
  'created',
  'adopted',
  'appended',
  'taught',
  'found',
  'restored',
];
const GONE: readonly LifecycleStage[] = ['truncated', 'lost'];

/**
 * Lists the lifecycle stages that a log entry never reached, for each node that was a member when the entry
 * was created. Compaction is optional, so it is never reported as missing.
 */
export function findMissingLifecycleSteps(
  trace: QueryableTrace,
  index: LogIndex,
  moments: readonly LifecycleStep[],
  messages: readonly MessageRow[],
  fate: Fate,
): MissingLifecycleStep[] {
  const first = moments[0];
  if (first === undefined) return [];
  const { nodes } = getClusterStateAt(trace, first.atNs);
  const end = getClusterStateAt(trace, getTraceEndNs(trace));
  const { committed } = getVocabulary(trace.protocol);
  const hasSyncs = trace.coverage.syncs !== 'none';
  const missing: MissingLifecycleStep[] = [];
  if (fate === 'pending' || fate === 'removed' || fate === 'not-stored') {
    const holders = new Set(moments.filter(({ stage }) => stage === 'durable').map(({ where }) => where));
    const voters = getClusterVoters(nodes);
    const count = countQuorum(voters, readRunQuorums(trace.database).commit, (node) => holders.has(node));
    const noun = listVoters(voters).length === nodes.length ? 'nodes' : 'voters';
    const durable = hasSyncs ? `: it was durable on ${formatQuorumCount(count, noun)}` : '';
    missing.push({
      node: null,
      text: `${resolveTime(trace).isFinal ? 'never' : 'not'} ${committed}${durable}`,
    });
  }
  const configuration = getClusterConfiguration(nodes)?.configuration;
  for (const node of configuration ? listMembers(configuration) : nodes.map(({ id }) => id)) {
    const own = moments.filter(({ where }) => where === node).map(({ stage }) => stage);
    const text = describeMissingStep(
      node,
      index,
      own,
      messages,
      end.nodes.find(({ id }) => id === node),
      committed,
      hasSyncs,
    );
    if (text !== undefined) missing.push({ node, text });
  }
  return missing;
}

function describeMissingStep(
  node: NodeId,
  index: LogIndex,
  own: readonly LifecycleStage[],
  messages: readonly MessageRow[],
  end: NodeState | undefined,
  committed: string,
  hasSyncs: boolean,
): string | undefined {
  if (!own.some((stage) => ENTRY_OBTAINED_STAGES.includes(stage)))
    return `never replicated to ${node}: ${whyNot(node, messages)}`;
  // A snapshot covers all earlier entries.
  if (own.includes('restored') || own.includes('compacted') || (end?.applied ?? 0) >= index) return undefined;
  if (own.some((stage) => GONE.includes(stage))) return undefined;
  if (hasSyncs && !own.includes('durable') && !own.includes('found')) return `never durable on ${node}`;
  if (!own.includes('committed')) return `${node} never learned that it was ${committed}`;
  return own.includes('applied') || end?.appliedUntold === true ? undefined : `never applied on ${node}`;
}

function whyNot(node: NodeId, messages: readonly MessageRow[]): string {
  const sent = messages.filter(({ to }) => to === node);
  if (sent.length === 0) return 'no message with it was sent there';
  const reasons = [
    ...new Set(sent.map(({ fate, reason }) => reason ?? (fate === 'under-way' ? 'still in flight' : fate))),
  ]
    .slice(0, 2)
    .join(', ');
  const copies =
    sent.length === 1 ? 'the message that carried it' : `the ${sent.length} messages that carried it`;
  return sent.some(({ fate }) => fate === 'delivered')
    ? `the node rejected ${copies}, or exited before appending it`
    : `${copies} never arrived (${reasons})`;
}
