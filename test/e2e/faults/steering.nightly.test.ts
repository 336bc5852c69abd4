/** Tests where the focus is, and so what the Space key does, after the playback cursor has moved. */
import { rm } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster } from '../harness/home.ts';
import { waitForIdle, withoutIdleWait } from '../harness/idle.ts';
import { goTo } from '../harness/navigation.ts';
import { simulatedTrace } from '../harness/simulated-trace.ts';
import { inOneWindow } from '../harness/shared-window.ts';
import { readCursorSeconds } from '../harness/time-bar.ts';

let trace: string;
beforeAll(async () => (trace = await simulatedTrace()));
afterAll(() => rm(path.dirname(trace), { recursive: true, force: true }));

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const readFocus = (page: Page) =>
  page.evaluate(() => document.activeElement?.ariaLabel ?? document.activeElement?.textContent?.trim());

/** Waits for the trace to load, then steps from the start to the first election. */
async function toElection(page: Page): Promise<void> {
  await page.getByTestId('effect-mark').first().waitFor();
  await page.keyboard.press('Home');
  await expect.poll(() => readCursorSeconds(page)).toBe(0);
  await page.keyboard.press('E');
  await expect.poll(() => readCursorSeconds(page)).toBeGreaterThan(0);
}

inOneWindow('browser', 'Space', (look) => {
  it('pauses and resumes a replay that a button started', async () => {
    const { page } = await look(trace);
    await toElection(page);
    await button(page, /^Replay (the|this) election/)
      .first()
      .click();
    for (const name of ['Play', 'Pause the view', 'Play']) {
      await page.keyboard.press('Space');
      await button(page, name).waitFor();
    }
    const pausedAt = await readCursorSeconds(page);
    await page.keyboard.press('Space');
    await button(page, 'Pause the view').waitFor();
    await expect.poll(() => readCursorSeconds(page)).toBeGreaterThan(pausedAt);
  });

  it('starts playback after the user steps or changes the speed with the mouse', async () => {
    const { page } = await look(trace);
    await toElection(page);
    for (const steer of [
      () => button(page, 'Next incident').click(),
      async () => {
        await button(page, /^Speed/).click();
        await page.getByRole('menuitem', { name: 'shown 10× slower' }).click();
        await page.getByRole('menu').waitFor({ state: 'hidden' });
      },
    ]) {
      await steer();
      await expect.poll(() => readFocus(page)).toBe('Play');
      await page.keyboard.press('Space');
      await button(page, 'Pause the view').waitFor();
      await page.keyboard.press('Space');
      await button(page, 'Play').waitFor();
    }
  });

  it('activates a button again if the button was focused with the keyboard', async () => {
    const { page } = await look(trace);
    await toElection(page);
    await button(page, 'Next incident').focus();
    const moments = new Set([await readCursorSeconds(page)]);
    for (let step = 0; step < 2; step++) {
      await page.keyboard.press('Space');
      await expect.poll(async () => moments.has(await readCursorSeconds(page))).toBe(false);
      moments.add(await readCursorSeconds(page));
    }
    await expect.poll(() => button(page, 'Play').count()).toBe(1);
  });

  it('pauses playback after the user clicks a tab', async () => {
    const { page } = await look(trace);
    await toElection(page);
    // At this speed, playback cannot reach the end of the trace during the test.
    await button(page, /^Speed/).click();
    await page.getByRole('menuitem', { name: 'shown 200× slower' }).click();
    await button(page, 'Play').click();
    await goTo(page, 'Cluster');
    await expect.poll(() => readFocus(page)).toBe('Pause the view');
    await page.keyboard.press('Space');
    await button(page, 'Play').waitFor();
  });

  it('stays with a clicked button when a run that has ended places its cursor', async () => {
    const { page } = await look();
    await startCluster(page);
    await page.locator('button[data-role="leader"]').waitFor();
    // The cursor is placed once this query is answered, so hold it until after the click.
    const release = await page.evaluateHandle(() => {
      const { send } = WebSocket.prototype;
      const { promise, resolve } = Promise.withResolvers();
      WebSocket.prototype.send = function (data) {
        if (String(data).includes('keyMoments')) void promise.then(() => send.call(this, data));
        else send.call(this, data);
      };
      return resolve;
    });
    await withoutIdleWait(page, async () => {
      await button(page, 'Stop run').click();
      await button(page, 'Stop run').waitFor({ state: 'detached' });
      await goTo(page, 'Latency');
    });
    await release.evaluate((resolve) => resolve(undefined));
    await waitForIdle(page);
    await expect.poll(() => readFocus(page)).toBe('Latency');
  });
});
