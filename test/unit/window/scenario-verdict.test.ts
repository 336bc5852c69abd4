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

it('is told once the run is over', async () => {
  const text = 'It was ended before its steps were done. Not judged: no finding.';
  expect(await shown({ verdict: { ok: false, text } })).toContain(`Scenario: ${text}`);
});

it('is not spoken of where there was no scenario', async () => {
  expect(await shown({})).not.toContain('Scenario:');
});
