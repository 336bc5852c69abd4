/**
 * Sets up the faults under which liveness is checked. In the stable phase, a random majority is healthy and
 * connected, and the other nodes are crashed, isolated or partly connected. Healing everything at once would hide
 * bugs that show only under a partial failure. The recovery then heals them too.
 */
import { isJointConfiguration, isVoter } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { LinkName } from '../../trace/model/faults/fault.ts';
import { listLinksBetween } from '../../trace/model/faults/links.ts';
import { RandomChoices } from '../schedule/random-choices.ts';
import type { MinorityNodeFailureMode, LivenessCheckPhase } from '../schedule/schedule.ts';
import { findActiveConfigurations, hasQuorumInAllConfigurations, listIntactMembers } from './majorities.ts';
import type { SimNode } from './sim-node.ts';
import type { Simulation } from './simulation.ts';

interface StablePhaseSetup {
  readonly healthy: readonly NodeId[];
  /**
   * True if the protocol's rules give no node a way to disrupt an elected leader, so the leader is expected
   * to stay unchanged.
   */
  readonly isCalm: boolean;
  /** True if one of the other nodes stays connected to some healthy nodes. */
  readonly isBridged: boolean;
}

/**
 * Starts the stable phase, in which a healthy majority must make progress. Returns undefined if the plan
 * has no such phase, if no quorum has intact disks, or if elections could take arbitrarily long.
 */
export function beginStablePhase(
  simulation: Simulation,
  plan: LivenessCheckPhase,
): StablePhaseSetup | undefined {
  if (plan.rest.length === 0) return undefined;
  const { nodes, options } = simulation;
  const dice = new RandomChoices(simulation.streams.of('stable phase'));
  const configurations = findActiveConfigurations(nodes);
  const healthy = pickMajority(dice, [...nodes.keys()], (some) =>
    hasQuorumInAllConfigurations(nodes, configurations, some, simulation.quorums),
  );
  if (healthy === undefined) return undefined;
  const rest = [...nodes.keys()].filter((id) => !healthy.has(id));
  const cause = simulation.record({
    kind: 'operator',
    command: { kind: 'stable-phase', healthy: [...healthy], rest },
    origin: 'schedule',
  });
  const cuts = new Set<LinkName>();
  let isBridged = false;
  rest.forEach((id, at) => {
    const how = plan.rest[at % plan.rest.length] ?? 'cut';
    isBridged ||= how === 'bridge';
    if (how !== 'crash') for (const link of pickBlockedLinks(dice, id, nodes, healthy, how)) cuts.add(link);
    else if (nodes.get(id)?.alive === true) simulation.book.inject({ type: 'kill', node: id }, cause);
  });
  if (cuts.size > 0)
    simulation.book.inject({ type: 'partition', links: [...cuts], shape: 'unhealthy nodes isolated' }, cause);
  if (!canElectInTime(simulation, healthy)) return undefined;
  // A node that does not know it was removed keeps starting elections, which disrupts the leader unless the
  // others use leader stickiness.
  const isQuiet =
    configurations.every((configuration) => !isJointConfiguration(configuration)) &&
    configurations.length === 1 &&
    [...healthy].every((id) => configurations.every((configuration) => isVoter(configuration, id)));
  const isCalm = isQuiet || ('preVote' in options && options.preVote && options.checkQuorum);
  return { healthy: [...healthy], isCalm, isBridged };
}

/**
 * Heals all faults and returns the members, which must all recover. Nodes that were removed or lost their disks are
 * isolated, because they could disrupt the others. Returns undefined if progress cannot be required.
 */
export function beginRecovery(simulation: Simulation): NodeId[] | undefined {
  const { nodes, book } = simulation;
  const cause =
    book.acting.length === 0
      ? undefined
      : simulation.record({ kind: 'operator', command: { kind: 'heal' }, origin: 'schedule' });
  book.endAll(cause);
  const members = listIntactMembers(nodes, 'some');
  const outsiders = [...nodes.keys()].filter((id) => !members.includes(id));
  const links = [...listLinksBetween(members, outsiders), ...listLinksBetween(outsiders, members)];
  if (links.length > 0) book.inject({ type: 'partition', links, shape: 'former members isolated' }, cause);
  const healthy = new Set(members);
  const hasQuorum = hasQuorumInAllConfigurations(
    nodes,
    findActiveConfigurations(nodes),
    healthy,
    simulation.quorums,
  );
  return hasQuorum && canElectInTime(simulation, healthy) ? members : undefined;
}

/**
 * True if PreVote is on, or if all healthy nodes use the same configuration. Otherwise, there is no bound on
 * election time: a node with an outdated configuration can keep starting elections that it cannot win, and
 * each one disrupts the other nodes.
 */
function canElectInTime({ nodes, options }: Simulation, healthy: ReadonlySet<NodeId>): boolean {
  if ('preVote' in options && options.preVote) return true;
  const known = new Set<string>();
  for (const id of healthy) {
    const configuration = nodes.get(id)?.configuration.configuration;
    if (configuration !== undefined && configuration.voters.length > 0)
      known.add(JSON.stringify(configuration));
  }
  return known.size === 1;
}

/**
 * Picks a random set of nodes that contains a quorum. Starting from all nodes, it removes nodes in random
 * order as long as a quorum remains. It may stop early at random, so the set is not always minimal.
 */
function pickMajority(
  dice: RandomChoices,
  ids: readonly NodeId[],
  holds: (some: ReadonlySet<NodeId>) => boolean,
): Set<NodeId> | undefined {
  const healthy = new Set(ids);
  if (!holds(healthy)) return undefined;
  for (const id of dice.sample(ids, ids.length)) {
    healthy.delete(id);
    if (!holds(healthy)) healthy.add(id);
    else if (dice.chance(0.15)) break;
  }
  return healthy;
}

/**
 * Returns the links to block for a node outside the healthy majority. Usually that is all of its links, but a
 * partly connected ("bridged") node keeps its links to some of the majority.
 */
function pickBlockedLinks(
  dice: RandomChoices,
  id: NodeId,
  nodes: ReadonlyMap<NodeId, SimNode>,
  healthy: ReadonlySet<NodeId>,
  how: Exclude<MinorityNodeFailureMode, 'crash'>,
): LinkName[] {
  const reached = how === 'bridge' ? dice.sample([...healthy], dice.integer(1, healthy.size - 1 || 1)) : [];
  const others = [...nodes.keys()].filter((peer) => peer !== id && !reached.includes(peer));
  return [...listLinksBetween([id], others), ...listLinksBetween(others, [id])];
}
