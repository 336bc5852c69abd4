import { expect, it } from 'vitest';
import { canAllNodesPropose } from '../../../src-main/scenarios/performing/connected.ts';
import { createInitialClusterState } from '../../../src-main/trace/model/state/reducer.ts';
import type { NodeState } from '../../../src-main/trace/model/state/state.ts';
import { MAJORITY_QUORUMS } from '../../../src-main/trace/model/quorums.ts';

/** Returns three nodes. The last ones have the given statuses, and the others are running proposers. */
function proposersBut(...others: NodeState['status'][]): NodeState[] {
  const { nodes } = createInitialClusterState(['n1', 'n2', 'n3']);
  return nodes.map((node, at) => {
    const status = others[at - nodes.length + others.length] ?? 'running';
    return { ...node, status, port: null, role: status === 'running' ? 'proposer' : node.role };
  });
}

it('treats a cluster as ready if all nodes can propose, except those that a fork leaves down or paused', () => {
  expect(canAllNodesPropose(proposersBut(), MAJORITY_QUORUMS)).toBe(true);
  expect(canAllNodesPropose(proposersBut('killed'), MAJORITY_QUORUMS)).toBe(true);
  expect(canAllNodesPropose(proposersBut('paused'), MAJORITY_QUORUMS)).toBe(true);
  expect(canAllNodesPropose(proposersBut('starting'), MAJORITY_QUORUMS)).toBe(false);
  expect(canAllNodesPropose(proposersBut('killed', 'killed'), MAJORITY_QUORUMS)).toBe(false);
});
