/** The timer rings and the image exports, on the sample run, which was recorded on real processes. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeTree } from '../../support/write-tree.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { waitForMessageInFlight } from '../harness/cluster-view.ts';
import { saveDownload } from '../harness/downloads.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { withoutIdleWait } from '../harness/idle.ts';
import { chooseInRunMenu } from '../harness/navigation.ts';
import { openSample } from '../harness/sample.ts';

const folder = writeTree({});

inAnyWindow('images of a run', (open) => {
  it('show the election timers, and are exported as SVG, PNG and GIF', async () => {
    const window = await open({ animated: true });
    const { page } = window;
    await openSample(page);
    const running = page.locator('button[data-role="follower"][data-status="running"]');
    await expect.poll(() => running.count()).toBeGreaterThanOrEqual(3);
    const followers = await running.count();
    await expect.poll(() => page.locator('[data-tour-part="timer"]').count()).toBe(followers);
    await expectAccessible(page);
    const ring = page.locator('button[data-role="follower"]:has([data-tour-part="timer"])').first();
    await ring.locator('[data-tour-part="timer"]').hover();
    await expect.poll(() => ring.getAttribute('title')).toMatch(/^Election timer: .* left of /);
    await chooseInRunMenu(page, 'Legend');
    await page.getByText('runs down until a message from the leader resets it').waitFor();
    await expectAccessible(page);
    await page.getByRole('button', { name: 'Close the legend' }).click();

    // Heartbeats are visible at normal speed.
    await page.keyboard.press('Shift+Space');
    await waitForMessageInFlight(page);
    await page.keyboard.press('Space');
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+V');
    await page.locator('button[data-role="leader"][data-status="running"]').waitFor();

    const dialog = page.getByRole('dialog', { name: 'Export image' });
    const submit = () => dialog.getByRole('button', { name: 'Export' }).click();
    const choose = async (format: string): Promise<void> => {
      await chooseInRunMenu(page, 'Export image…');
      await dialog.getByRole('radio', { name: format }).click();
    };
    const save = async (name: RegExp): Promise<Buffer> => {
      const file = path.join(folder, 'exported');
      expect(await saveDownload(window, submit, file)).toMatch(name);
      await dialog.waitFor({ state: 'hidden' });
      return readFileSync(file);
    };

    await choose('SVG');
    const svg = String(await save(/-cluster\.svg$/));
    expect(svg.match(/data-tour-part="timer"/g)).toHaveLength(followers);
    expect(svg).toContain('>leader<');
    expect(svg).not.toContain('var(--');
    await choose('PNG');
    expect((await save(/-cluster\.png$/)).readUInt32BE(16)).toBe(1920);

    await choose('Animated GIF');
    await expectAccessible(page);
    await dialog.getByLabel('End in seconds').fill('0');
    await submit();
    await dialog.getByText('The end must be later than the start.').waitFor();
    await dialog.getByLabel('End in seconds').fill('9');
    await dialog.getByRole('radio', { name: '30 s' }).click();
    await withoutIdleWait(page, async () => {
      await submit();
      await dialog.getByRole('progressbar').waitFor();
      await dialog.getByRole('button', { name: 'Cancel' }).click();
    });

    // The cancelled export must not deliver a file, or this download would have the wrong name.
    await page.keyboard.press('Shift+T');
    await page.getByRole('img', { name: /^Timeline from/ }).waitFor();
    await choose('Animated GIF');
    await dialog.getByRole('radio', { name: '5 s' }).click();
    const gif = await save(/-timeline\.gif$/);
    expect(gif.toString('latin1', 0, 6)).toBe('GIF89a');
    // Each frame starts with a graphic control extension.
    expect(gif.toString('latin1').split('\x21\xf9\x04').length - 1).toBeGreaterThanOrEqual(50);
    await choose('SVG');
    expect(String(await save(/-timeline\.svg$/))).toContain('>n5<');
  });
});
