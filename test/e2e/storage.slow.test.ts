/** Tests the window on a disk that fills up while a cluster runs. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createFillableDisk } from '../support/full-disk.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inWindow } from './harness/every-window.ts';
import { startCluster } from './harness/home.ts';
import { goTo } from './harness/navigation.ts';
import { WAIT_MS } from './harness/person.ts';
import { takeThemeScreenshots } from './harness/pictures.ts';

inWindow('browser', 'a full disk', (open) => {
  it('is reported, and freeing space keeps the run until its events are recovered', async () => {
    const parent = mkdtempSync(path.join(tmpdir(), 'storage-'));
    onTestFinished(() => rmSync(parent, { recursive: true }));
    const disk = createFillableDisk(parent);
    for (const [name, value] of Object.entries(disk.env)) vi.stubEnv(name, value);
    const window = await open({ home: disk.folder }).finally(() => vi.unstubAllEnvs());
    const { page } = window;
    const dialog = page.getByRole('dialog', { name: 'Free up space' });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
    const see = (text: string | RegExp) => page.getByText(text).first().waitFor({ timeout: WAIT_MS });
    const listRuns = () => readdirSync(path.join(disk.folder, 'runs'));

    await click('Settings');
    await page.getByLabel('Keep clusters running').check();
    await expect
      .poll(() => readFileSync(path.join(disk.folder, 'settings.json'), 'utf8'), { timeout: WAIT_MS })
      .toContain('"keepsRunning":true');
    await page.keyboard.press('Escape');
    await expect.poll(() => page.getByTestId('large-folder').count()).toBe(0);
    await startCluster(page);
    await page.getByRole('region', { name: 'Time bar' }).waitFor({ timeout: WAIT_MS });
    disk.fill();
    await see(`The lab stopped this run. The disk that holds ${disk.folder} is full`);
    await takeThemeScreenshots(window, 'storage-stopped');

    await goTo(page, 'Home');
    await see('Stopped: The disk');
    await click('Settings');
    await see(/Data folder\s+[\d.]+ [kM]B/);
    await see(/Little space is left for the data folder: .* 0 B free/);
    await takeThemeScreenshots(window, 'storage-home');
    await click('Free up space…');
    await dialog.getByLabel('Saved runs').selectOption('Delete all');
    await see('it has events that are not in its trace yet');
    await click('Cancel');

    disk.free();
    await page.getByRole('button', { name: /^Open 5 nodes/ }).click();
    await see(`The disk that holds ${disk.folder} was full.`);
    await click('Settings');
    await click('Free up space…');
    await dialog.getByRole('cell', { name: 'Node disks' }).waitFor();
    await dialog.getByLabel('Saved runs').selectOption('Delete all');
    await see(/This will permanently delete 1 item .* including 1 saved run/);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'storage-dialog');
    expect(listRuns()).toHaveLength(1);
    await click('Delete permanently');
    await see('Deleted 1 item');
    expect(listRuns()).toEqual([]);
  });
});
