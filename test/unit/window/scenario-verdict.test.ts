/** Tests how the cluster inspector shows the verdict of a scenario. */
import { beforeEach, expect, it } from 'vitest';
import { createSSRApp } from 'vue';
import { renderToString } from 'vue/server-renderer';
import ClusterInspector from '../../../src-renderer/features/inspector/ClusterInspector.vue';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { openWindow, RUN, settle, summary, type FakeLab } from './fake-lab.ts';

let lab: FakeLab;
beforeEach(() => ({ lab } = openWindow()));

async function shown(more: Parameters<typeof summary>[0]): Promise<string> {
  lab.setRuns(summary(more));
  await useRunStore().open(RUN);
  await settle();
  return renderToString(createSSRApp(ClusterInspector));
}

it('shows the verdict once the run has ended', async () => {
  const text = 'The run was stopped before all steps had finished.';
  expect(await shown({ verdict: { ok: false, text } })).toContain(`Scenario: ${text}`);
});

it('shows no verdict for a run without a scenario', async () => {
  expect(await shown({})).not.toContain('Scenario:');
});
