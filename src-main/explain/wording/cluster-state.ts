/** Describes the state of a whole cluster at one time. */
import { hasServerClocks, isOpaqueCluster } from '../../trace/model/coverage/coverage.ts';
import { isUserProgram } from '../../trace/model/coverage/run-system.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import {
  countQuorum,
  formatQuorumCount,
  formsQuorum,
  listVoterSets,
  readQuorums,
  type QuorumRule,
} from '../../trace/model/quorums.ts';
import { getClusterVoters } from '../../trace/model/state/members.ts';
import { findRunningLeader, type ActiveFault, type NodeState } from '../../trace/model/state/state.ts';
import { pluralize } from './format.ts';

/** Formats the size of a quorum: `3`, or `2 and 2` for a joint configuration. */
export function formatQuorumSize(nodes: readonly NodeState[], quorum: QuorumRule): string {
  return listVoterSets(getClusterVoters(nodes), quorum)
    .map(({ needed }) => needed)
    .join(' and ');
}

type Cluster = { readonly nodes: readonly NodeState[]; readonly faults: readonly ActiveFault[] };
type ClusterInfo = Pick<TraceInfo, 'protocol' | 'coverage' | 'options' | 'system'>;

/** Says who leads, or why no node does. */
export function describeClusterState(cluster: Cluster, info: ClusterInfo): string {
  const { nodes } = cluster;
  const { protocol, coverage, options, system } = info;
  if (nodes.every(({ status }) => status === 'absent')) return 'No node has started yet.';
  const words = getVocabulary(protocol, coverage);
  const leader = findRunningLeader(nodes);
  const term = leader && leader.term > 0 ? ` of ${words.named(leader.term)}` : '';
  const leads =
    leader && `${leader.id} is the leader${term}${isUserProgram(system) ? ', judging by its messages' : ''}.`;
  // Members whose logs are missing may be running, and one of them may lead.
  if (hasServerClocks(coverage)) return leads ?? 'The logs show no leader at this time.';

  const idle = describeStartOrEnd(cluster, info) ?? describeMissingQuorum(cluster, info);
  if (idle !== null) return idle;
  if (isOpaqueCluster(coverage)) {
    const running = selectRunning(nodes).size;
    return `${running} of ${pluralize(nodes.length, 'node')} ${running === 1 ? 'is' : 'are'} running. The lab cannot see which one leads.`;
  }
  const quorums = readQuorums(options);
  const count = describeRunningVoters(nodes, info);
  if (!words.isLed)
    return `${count}. Any node may propose, and a value is chosen once ${formatQuorumSize(nodes, quorums.commit)} accept it.`;
  return (
    leads ??
    `There is no leader. ${count}, and electing one takes ${formatQuorumSize(nodes, quorums.elect)} ${words.votes}.`
  );
}

/** Says that too few nodes are running to commit. Returns null if enough are, or if the trace cannot show it. */
export function describeMissingQuorum(cluster: Cluster, info: ClusterInfo): string | null {
  const { nodes } = cluster;
  const { protocol, coverage, options } = info;
  if (hasServerClocks(coverage) || isOpaqueCluster(coverage)) return null;
  if (isQuorumRunning(nodes, info) || describeStartOrEnd(cluster, info) !== null) return null;
  const quorum = formatQuorumSize(nodes, readQuorums(options).commit);
  return `Only ${describeRunningVoters(nodes, info)}. A quorum needs ${quorum}, so nothing can be ${getVocabulary(protocol, coverage).committed}.`;
}

/** Returns a sentence if the nodes are not running only because the run is starting or has ended. */
function describeStartOrEnd({ nodes, faults }: Cluster, info: ClusterInfo): string | null {
  // The nodes of a real system are killed at the end of a run.
  const stopped = info.system ? 'stopped' : 'shut down gracefully';
  if (nodes.every(({ status }) => status === 'stopped')) return `All nodes were ${stopped}.`;
  if (isQuorumRunning(nodes, info)) return null;
  // A node stops without a `stop` fault only at the end of a run.
  const stoppedByFault = new Set(faults.flatMap(({ type, targets }) => (type === 'stop' ? targets : [])));
  if (nodes.some(({ id, status }) => status === 'stopped' && !stoppedByFault.has(id)))
    return `The run has ended. The remaining nodes were ${stopped}.`;
  const isStarting = faults.length === 0 && nodes.some(({ status }) => status === 'starting');
  return isStarting ? 'The nodes are starting.' : null;
}

function selectRunning(nodes: readonly NodeState[]): Set<string> {
  return new Set(nodes.filter(({ status }) => status === 'running').map(({ id }) => id));
}

function isQuorumRunning(nodes: readonly NodeState[], { options }: ClusterInfo): boolean {
  const running = selectRunning(nodes);
  return formsQuorum(getClusterVoters(nodes), readQuorums(options).commit, (id) => running.has(id));
}

/** Returns a clause such as `2 of 3 voters are running`. */
function describeRunningVoters(
  nodes: readonly NodeState[],
  { protocol, coverage, options }: ClusterInfo,
): string {
  const running = selectRunning(nodes);
  const count = countQuorum(getClusterVoters(nodes), readQuorums(options).commit, (id) => running.has(id));
  const isOne = count.sets.length === 1 && count.sets[0]?.counted.length === 1;
  return `${formatQuorumCount(count, getVocabulary(protocol, coverage).voters)} ${isOne ? 'is' : 'are'} running`;
}
