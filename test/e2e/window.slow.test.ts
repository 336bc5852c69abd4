import { mkdtemp, readFile, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { skipIfMissing } from '../runner/missing.ts';
import { expectAccessible } from './harness/accessible.ts';
import { launchDesktop, findMissingRequirement } from './harness/launch.ts';
import { takeScreenshot } from './harness/pictures.ts';
import { inOneWindow } from './harness/shared-window.ts';

for (const kind of ['desktop', 'browser'] as const)
  inOneWindow(kind, 'the window', (look) => {
    it('opens on Home with its title and no serious accessibility problems', async () => {
      const window = await look();
      await expect.poll(() => window.page.title()).toContain('Quorum Lab');
      await expectAccessible(window.page);
      await takeScreenshot(window, 'home-empty');
    });

    it('exposes no Node or Electron globals, only the bridge', async () => {
      const { page } = await look();
      const found = await page.evaluate(() => ({
        globals: ['process', 'require', 'module', 'global', 'Buffer', 'electron'].filter(
          (name) => name in window,
        ),
        bridge: Object.keys('quorumLab' in window ? (window.quorumLab as object) : {}).sort(),
      }));
      expect(found.globals).toEqual([]);
      expect(found.bridge).toEqual(
        kind === 'desktop' ? ['call', 'host', 'onOpenLink', 'openFile', 'openLogs', 'subscribe'] : [],
      );
    });

    it('still renders after a reload', async () => {
      const { page } = await look();
      await page.reload();
      await page.waitForSelector('#app > *');
      await expect.poll(() => page.title()).toContain('Quorum Lab');
    });

    if (kind !== 'desktop') return;

    it('blocks navigation to other origins and opens no other windows', async () => {
      const { page, electron } = await look();
      const before = page.url();
      await page.evaluate(() => {
        window.open('app://lab/index.html');
        const link = document.createElement('a');
        link.href = 'http://127.0.0.1:9/';
        document.body.append(link);
        link.click();
      });
      await expect.poll(() => page.url()).toBe(before);
      expect(electron?.windows()).toHaveLength(1);
    });

    it('rejects requests for anything but the page’s own files', async () => {
      const { electron } = await look();
      // Fetch from the main process, which can also load app:// URLs. A failed load in the page would log a
      // console error.
      const statuses = await electron?.evaluate(async ({ session }) => {
        const of = async (address: string) => (await session.defaultSession.fetch(address)).status;
        return Promise.all(
          [
            'app://lab/',
            'app://lab/..%2f..%2fpackage.json',
            'app://lab/%2e%2e/main/main.js',
            'app://lab/assets',
            'app://elsewhere/',
          ].map(of),
        );
      });
      expect(statuses).toEqual([200, 404, 404, 404, 405]);
    });

    it('rejects an unknown, invalid or oversized call with a one-sentence error', async () => {
      const { page } = await look();
      const answers = await page.evaluate(async () => {
        const { quorumLab } = window as unknown as {
          quorumLab: { call(method: string, params: unknown): Promise<unknown> };
        };
        const refusal = (method: string, params: unknown) =>
          quorumLab.call(method, params).then(
            () => 'accepted',
            (error: unknown) => (error instanceof Error ? error.message : String(error)),
          );
        return [
          await refusal('dropTables', {}),
          await refusal('startRun', { nodes: 10, profile: 'workshop' }),
          await refusal('help', { name: 'x'.repeat(300_000) }),
        ];
      });
      expect(answers).toEqual([
        'The lab has no method "dropTables".',
        'startRun (nodes): a cluster must have 1 to 9 nodes.',
        'The request exceeds the size limit of 256 KiB.',
      ]);
    });
  });

it('saves the size and background of the window', async (context) => {
  skipIfMissing(context, findMissingRequirement('desktop'));
  const home = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-e2e-'));
  try {
    const first = await launchDesktop({ home });
    await first.electron?.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.setBounds({ x: 40, y: 50, width: 1111, height: 777 }),
    );
    await first.close();
    const state: unknown = JSON.parse(await readFile(path.join(home, 'window.json'), 'utf8'));
    expect(state).toMatchObject({
      bounds: { width: 1111, height: 777 },
      background: expect.stringMatching(/^#(0f1318|f3f5f8)$/) as string,
    });
  } finally {
    await rm(home, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
  }
});
