import { afterEach, expect, it, vi } from 'vitest';
import { createSSRApp } from 'vue';
import { renderToString } from 'vue/server-renderer';
import VerificationBadge from '../../../src-renderer/shell/VerificationBadge.vue';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { openWindow, RUN, summary } from './fake-lab.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('opens an external trace before it is verified, and shows a badge until then', async () => {
  const { lab } = openWindow();
  const render = () => renderToString(createSSRApp(VerificationBadge));
  lab.setRuns(summary({ verification: { state: 'waiting' } }));
  await useRunStore().open(RUN);
  expect(useRunStore().info).not.toBeNull();
  expect(await render()).toContain('>not verified yet<');
  lab.setRuns(summary({ verification: { state: 'verifying', share: 0.25, bytes: 1, ofBytes: 4 } }));
  expect(await render()).toContain('>verifying 25%<');
  lab.setRuns(summary({ verification: { state: 'sound' } }));
  expect(await render()).not.toContain('<span');
});
