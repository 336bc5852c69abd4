/** Compares a student's action with the action that a checkpoint requires. */
import type { NodeId } from '../consensus/replica.ts';
import { isHealthyTarget } from '../scenarios/language/names.ts';
import { findMinoritySides, listEndpoints, listHealthyNodes } from '../scenarios/performing/healthy-nodes.ts';
import type { AttemptState } from './attempt.ts';
import type { ExerciseCheckpoint } from './checkpoints.ts';
import type { PerformedAction } from './recorded-actions.ts';

type Attempt = Pick<AttemptState, 'state' | 'leader' | 'named'>;

/**
 * Returns the action's nodes in the order in which `did` lists them, or undefined if the action does not match.
 *
 * @param attempt The state before the action takes effect.
 */
export function matchAction(
  did: NonNullable<ExerciseCheckpoint['did']>,
  action: PerformedAction,
  attempt: Attempt,
): readonly NodeId[] | undefined {
  const { act, nodes, offer, links = [], endedFault } = action;
  if (typeof did === 'string') return offer === did || act === did ? nodes : undefined;
  const partitions = attempt.state.faults.filter(({ type }) => type === 'partition');
  const remaining = partitions.filter(({ id }) => id !== endedFault);
  const endsPartition = remaining.length < partitions.length;
  // Reconnecting one of several isolated nodes leaves a new partition.
  if (endsPartition && Array.isArray(did.partition))
    return matchSides(
      did.partition,
      remaining.flatMap(({ targets }) => targets),
      attempt,
    );
  const wanted = act && did[act];
  if (wanted === undefined) return undefined;
  if (wanted === 'network') return endsPartition && remaining.length === 0 ? [] : undefined;
  if (typeof wanted === 'string') {
    const node = nodes.find((one) => isTarget(one, wanted, attempt));
    return node === undefined ? undefined : [node];
  }
  return matchSides(wanted, links, attempt);
}

/** Returns the sides that the links cut off from the majority, or undefined if they do not split the cluster. */
export function findSeparateSides(links: readonly string[], { state }: Attempt): NodeId[][] | undefined {
  // A bridge has two sides too, but leaves a node connected to both.
  const ends = listEndpoints(links);
  const hasBridge = state.nodes.some(({ id, status }) => status === 'running' && !ends.includes(id));
  return hasBridge ? undefined : findMinoritySides(links);
}

function matchSides(
  wanted: readonly (readonly string[])[],
  links: readonly string[],
  attempt: Attempt,
): NodeId[] | undefined {
  const sides = findSeparateSides(links, attempt);
  if (sides === undefined) return undefined;
  return pairUp(wanted, sides, (targets, side) =>
    pairUp(targets, side, (target, node) => (isTarget(node, target, attempt) ? [node] : undefined)),
  );
}

function isTarget(node: NodeId, target: string, { state, leader, named }: Attempt): boolean {
  if (isHealthyTarget(target)) return listHealthyNodes(state, target).includes(node);
  if (target === 'leader') return node === leader;
  return target === 'follower' ? node !== leader : node === (named.get(target) ?? target);
}

/** Matches each wanted item with a different given one, leaving none over. Returns the nodes of all matches. */
function pairUp<Wanted, Given>(
  [first, ...rest]: readonly Wanted[],
  given: readonly Given[],
  match: (wanted: Wanted, given: Given) => NodeId[] | undefined,
): NodeId[] | undefined {
  if (first === undefined) return given.length === 0 ? [] : undefined;
  for (const [at, candidate] of given.entries()) {
    const nodes = match(first, candidate);
    const others = nodes && pairUp(rest, given.toSpliced(at, 1), match);
    if (nodes && others) return [...nodes, ...others];
  }
  return undefined;
}
