import { expect, it } from 'vitest';
import { canAllPropose } from '../../../src-main/scenarios/performing/connected.ts';
import { initialState } from '../../../src-main/trace/model/reducer.ts';
import type { NodeState } from '../../../src-main/trace/model/state.ts';

/** Returns three nodes. The last ones have the given statuses, and the others are running proposers. */
function proposersBut(...others: NodeState['status'][]): NodeState[] {
  const { nodes } = initialState(['n1', 'n2', 'n3']);
  return nodes.map((node, at) => {
    const status = others[at - nodes.length + others.length] ?? 'running';
    return { ...node, status, port: null, role: status === 'running' ? 'proposer' : node.role };
  });
}

it('treats a cluster as ready if all nodes can propose, except those that a fork leaves down or paused', () => {
  expect(canAllPropose(proposersBut())).toBe(true);
  expect(canAllPropose(proposersBut('killed'))).toBe(true);
  expect(canAllPropose(proposersBut('paused'))).toBe(true);
  expect(canAllPropose(proposersBut('starting'))).toBe(false);
  expect(canAllPropose(proposersBut('killed', 'killed'))).toBe(false);
});
