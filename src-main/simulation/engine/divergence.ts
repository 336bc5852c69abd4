import { isDeepStrictEqual } from 'node:util';
import type { Configuration, NodeId } from '../../consensus/replica.ts';
import type { SimNode } from './sim-node.ts';

/**
 * Returns a sentence if two nodes have applied the same entries but hold different data, sessions or configurations.
 * The events of a run do not show such a difference until it affects a client.
 */
export function findDivergence(nodes: ReadonlyMap<NodeId, SimNode>): string | undefined {
  const states = [...nodes.values()].map((node) => ({
    id: node.id,
    applied: node.store.applied,
    image: node.store.image(),
    configuration: getAppliedConfiguration(node),
  }));
  for (const one of states)
    for (const other of states) {
      if (one === other || one.applied !== other.applied) continue;
      const both = `${one.id} and ${other.id} have both applied index ${one.applied}`;
      if (!isDeepStrictEqual(one.image, other.image)) return `${both}, but their state machines differ`;
      if (
        one.configuration &&
        other.configuration &&
        !isDeepStrictEqual(one.configuration, other.configuration)
      )
        return `${both}, but their configurations differ`;
    }
  return undefined;
}

/** Returns undefined if the node has a later configuration in its log, or has just joined and knows none. */
function getAppliedConfiguration(node: SimNode): Configuration | undefined {
  const { index, configuration } = node.configuration;
  return index <= node.store.applied && configuration.voters.length > 0 ? configuration : undefined;
}
