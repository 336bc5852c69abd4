/** The window must not mistake nodes that shut down at the end of a run for failed nodes. */
import { beforeEach, expect, it } from 'vitest';
import { createSSRApp } from 'vue';
import { renderToString } from 'vue/server-renderer';
import type { ClusterState, NodeState } from '../../../../src-main/api/index.ts';
import ClusterInspector from '../../../../src-renderer/features/inspector/ClusterInspector.vue';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useThrottledClusterStateStore } from '../../../../src-renderer/stores/displayed.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { clusterState, node, openWindow, RUN, settle, summary, type FakeLab } from '../fake-lab.ts';

let lab: FakeLab;
beforeEach(() => ({ lab } = openWindow()));

async function told(
  statuses: readonly NodeState['status'][],
  faults: ClusterState['faults'] = [],
): Promise<string> {
  const nodes = statuses.map((status, at) => node(`n${at + 1}`, { status }));
  lab.onQuery('stateAt', ({ atNs }: { atNs: number }) => ({ ...clusterState(atNs, nodes), faults }));
  lab.setRuns(summary());
  useClusterState();
  useThrottledClusterStateStore();
  await useRunStore().open(RUN);
  await settle();
  return renderToString(createSSRApp(ClusterInspector));
}

it('does not report a lost quorum at the end of a run, even if a node was killed earlier or some still run', async () => {
  expect(await told(['stopped', 'killed', 'stopped'])).toMatch(/\brun\b[^.<]*\bended/);
  expect(await told(['running', 'stopped', 'stopped'])).toMatch(/\brun\b[^.<]*\bended/);
});

it('reports a lost quorum if faults stopped the nodes', async () => {
  const stop = (id: string, target: string) => ({
    id,
    type: 'stop',
    targets: [target],
    parameters: {},
    startedNs: 0,
  });
  const text = await told(['running', 'stopped', 'stopped'], [stop('f1', 'n2'), stop('f2', 'n3')]);
  expect(text).toMatch(/quorum[^.<]*\b2\b/);
});
