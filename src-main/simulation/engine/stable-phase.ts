/**
 * The final phase of a run, in which liveness is checked. A random majority is healthy and connected, and the
 * other nodes are crashed, isolated or partly connected. Healing everything would hide bugs that show only
 * under a partial failure.
 */
import { isJointConfiguration, isVoter } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { LinkName } from '../../trace/model/faults/fault.ts';
import { listLinksBetween } from '../../trace/model/faults/links.ts';
import { RandomChoices } from '../schedule/random-choices.ts';
import type { MinorityNodeFailureMode, LivenessCheckPhase } from '../schedule/schedule.ts';
import { findActiveConfigurations, hasQuorumInAllConfigurations } from './majorities.ts';
import type { SimNode } from './sim-node.ts';
import type { Simulation } from './simulation.ts';

interface StablePhaseSetup {
  readonly healthy: readonly NodeId[];
  /**
   * True if the protocol's rules give no node a way to disrupt an elected leader, so the leader is expected
   * to stay unchanged.
   */
  readonly isCalm: boolean;
}

/**
 * Starts the stable phase, in which a healthy majority must make progress. Returns undefined if progress
 * cannot be required, either because no quorum has intact disks or because elections could take arbitrarily
 * long.
 */
export function beginStablePhase(
  simulation: Simulation,
  plan: LivenessCheckPhase,
  options: ProtocolOptions,
): StablePhaseSetup | undefined {
  simulation.stabilize();
  const { nodes } = simulation;
  const dice = new RandomChoices(simulation.streams.of('stable phase'));
  const configurations = findActiveConfigurations(nodes);
  const healthy = pickMajority(dice, [...nodes.keys()], (some) =>
    hasQuorumInAllConfigurations(nodes, configurations, some, simulation.votersNeeded),
  );
  if (healthy === undefined) return undefined;
  const rest = [...nodes.keys()].filter((id) => !healthy.has(id));
  const cause = simulation.record({
    kind: 'operator',
    command: { kind: 'stable-phase', healthy: [...healthy], rest },
    origin: 'schedule',
  });
  const cuts = new Set<LinkName>();
  rest.forEach((id, at) => {
    const how = plan.rest[at % plan.rest.length] ?? 'cut';
    if (how !== 'crash') for (const link of pickBlockedLinks(dice, id, nodes, healthy, how)) cuts.add(link);
    else if (nodes.get(id)?.alive === true) simulation.book.inject({ type: 'kill', node: id }, cause);
  });
  if (cuts.size > 0)
    simulation.book.inject({ type: 'partition', links: [...cuts], shape: 'unhealthy nodes isolated' }, cause);
  const usesPreVote = 'preVote' in options && options.preVote;
  if (!usesPreVote && !agree(nodes, healthy)) return undefined;
  // A node that does not know it was removed keeps starting elections, which disrupts the leader unless the
  // others use leader stickiness.
  const isQuiet =
    configurations.every((configuration) => !isJointConfiguration(configuration)) &&
    configurations.length === 1 &&
    [...healthy].every((id) => configurations.every((configuration) => isVoter(configuration, id)));
  return { healthy: [...healthy], isCalm: isQuiet || (usesPreVote && options.checkQuorum) };
}

/**
 * True if all healthy nodes use the same configuration. If they do not, and PreVote is off, there is no bound
 * on election time: a node with an outdated configuration can keep starting elections that it cannot win, and
 * each one disrupts the other nodes.
 */
function agree(nodes: ReadonlyMap<NodeId, SimNode>, healthy: ReadonlySet<NodeId>): boolean {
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
