/** Recognises an outage whose only cause is that too many nodes were down. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { LostMajority } from '../../../formats/model/diagnosis.ts';
import { compareNodeIds } from '../../../trace/model/state/reducer.ts';
import { listStruckTogether } from '../../wording/fault-phrases.ts';
import { isNodeDown, type Impairment } from './impairments.ts';
import type { QuorumModel } from '../../../trace/model/faults/quorum-model.ts';

/**
 * Returns null unless all the blamed faults took nodes down, and together left no quorum. It also names the nodes
 * that went down together with those.
 *
 * @param all The impairments during the outage, including those that made no difference.
 */
export function findLostMajority(
  blamed: readonly Impairment[],
  all: readonly Impairment[],
  model: QuorumModel,
): LostMajority | null {
  const listNodes = (impairments: readonly Impairment[]): NodeId[] =>
    model.members.filter((node) => impairments.some(({ fault }) => fault.targets.includes(node)));
  const fromNs = Math.max(...blamed.map((impairment) => impairment.fromNs));
  const toNs = Math.min(...blamed.map((impairment) => impairment.toNs));
  if (listNodes(blamed).length < 2 || toNs <= fromNs || !blamed.every(isNodeDown)) return null;
  if (model.election()(blamed, 'usualNs') < Infinity) return null;
  const down = all.filter((other) => isNodeDown(other) && other.fromNs < toNs && other.toNs > fromNs);
  const together = blamed.flatMap(({ fault }) =>
    listStruckTogether(
      fault,
      down.map((other) => other.fault),
    ),
  );
  const named = down.filter(({ fault }) => together.includes(fault));
  const nodes = listNodes(named).sort(compareNodeIds);
  const { voters, outgoing } = model.voters;
  return {
    nodes,
    voters: model.members.length,
    ...(outgoing.length > 0 && { joint: { voters, outgoing } }),
    paused: listNodes(named.filter(({ fault }) => fault.type === 'pause')).length,
    hasMore: listNodes(down).length > nodes.length,
  };
}
