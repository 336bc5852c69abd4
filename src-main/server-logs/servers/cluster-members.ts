/** Lists the members of a cluster, and decides how far that list can be trusted. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { ServerLogSummary } from './log-survey.ts';
import { getDomainName, getMemberRefKind, type MemberRegistry } from './member-registry.ts';
import type { ServerWithLogs } from './servers.ts';

export interface ClusterMembers {
  /** All members, including those without a log. */
  readonly nodes: readonly NodeId[];
  /** Undefined if the logs show that `nodes` lists every member once. */
  readonly clusterSize: Coverage['clusterSize'];
}

export function listMembers(servers: readonly ServerWithLogs[], members: MemberRegistry): ClusterMembers {
  const logs = servers.flatMap((server) => server.logs);
  const listNamed = ({ met, peers }: ServerLogSummary): NodeId[] =>
    [...met, ...peers].map((ref) => members.nodeOf(ref));
  // After a cluster ID mismatch, a log may name another server by an id that this server does not use.
  const isMismatched = logs.some(({ hasClusterMismatch }) => hasClusterMismatch);
  const trusted = logs.filter(
    (log) =>
      !isMismatched || servers.every((one) => one.logs.includes(log) || listNamed(log).includes(one.node)),
  );
  const found = new Set(servers.map(({ node }) => node));
  for (const { met } of trusted) for (const ref of met) found.add(members.nodeOf(ref));
  const differ = (one: NodeId, other: NodeId): boolean => areDifferent(one, other, servers, members);
  // A peer that takes no part in an election is added only if it cannot be a listed member under another name.
  for (const ref of trusted.flatMap(({ others, peers }) => [...others, ...peers])) {
    const peer = members.nodeOf(ref);
    if (getDomainName(ref) === ref || [...found].every((node) => differ(peer, node))) found.add(peer);
  }
  // Gossip may name a leader whose log is missing, and whom Raft's lines know only by an address or an id.
  const unlogged = [...found].filter((node) => !servers.some((server) => server.node === node));
  const leaders = new Set(
    trusted.flatMap(({ announced }) => announced.map(({ leader }) => members.nodeOf(leader))),
  );
  // A server has one name in gossip, so any other name there is that of another server.
  const areAllNamed = [...found].every((node) => leaders.has(node));
  for (const node of leaders)
    if (areAllNamed || unlogged.some((other) => !differ(node, other))) found.add(node);
  const nodes = [...found].sort(compareNodeIds);
  if (!nodes.every((node, at) => nodes.slice(at + 1).every((other) => differ(node, other))))
    return { nodes, clusterSize: 'unknown' };
  return { nodes, clusterSize: isComplete(trusted, nodes.length) ? undefined : 'at-least' };
}

/** True if two nodes cannot be one server that is known by its id in one line, and by its address or file in another. */
export function areDifferent(
  one: NodeId,
  other: NodeId,
  servers: readonly ServerWithLogs[],
  members: MemberRegistry,
): boolean {
  const findLogs = (node: NodeId): readonly ServerLogSummary[] =>
    servers.find((server) => server.node === node)?.logs ?? [];
  const listKinds = (node: NodeId): string[] => members.refsOfNode(node).map(getMemberRefKind);
  const names = (writer: NodeId, peer: NodeId): boolean =>
    findLogs(writer).some(({ others, peers }) =>
      [...others, ...peers].some((ref) => members.nodeOf(ref) === peer),
    );
  return (
    listKinds(one).some((kind) => listKinds(other).includes(kind)) ||
    (findLogs(one).length > 0 && findLogs(other).length > 0) ||
    names(one, other) ||
    names(other, one)
  );
}

/** True if the logs show that the cluster has no more than `count` members. */
function isComplete(logs: readonly ServerLogSummary[], count: number): boolean {
  return logs.some(
    ({ hasAskedAll, hasConfiguration, quorum, system, mayBeFiltered }) =>
      (hasAskedAll && count >= 3) ||
      (quorum > 1 && count >= 2 * quorum - 1) ||
      // A server that won alone may add peers later, but an unfiltered log would name them.
      (quorum === 1 && count === 1 && !mayBeFiltered) ||
      // A hashicorp/raft follower logs only the configuration that it starts with, when the cluster may be forming.
      (hasConfiguration && (system !== 'hashicorp/raft' || count >= 3)),
  );
}
