/**
 * Tests that nothing is cut off in a small window: content that does not fit is either hidden completely, or
 * a hint tells the user that there is more.
 */
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { inOneWindow } from './harness/shared-window.ts';
import { startSampleTour } from './harness/sample.ts';

const WAIT_MS = 20_000;

/** Returns how many pixels of the Timeline are hidden below its frame. */
const hiddenPx = (page: Page) =>
  page.getByRole('img', { name: /^Timeline/ }).evaluate((drawing) => {
    const frame = drawing.parentElement?.getBoundingClientRect();
    return Math.max(0, drawing.getBoundingClientRect().bottom - (frame?.bottom ?? 0));
  });

/** Returns the text of the headings and buttons that overflow the bar or whose text is clipped. */
const cutIn = (bar: Locator) =>
  bar.evaluate((it) => {
    const { right, bottom } = it.getBoundingClientRect();
    return [...it.querySelectorAll('h1, button, [data-testid], .truncate')]
      .filter((part) => part.closest('[inert]') === null && part.getClientRects().length > 0)
      .filter((part) => {
        const box = part.getBoundingClientRect();
        return box.right > right || box.bottom > bottom || part.scrollWidth > part.clientWidth + 1;
      })
      .map((part) => part.textContent);
  });

inOneWindow('browser', 'a small window', (look) => {
  it('names the Timeline rows that are out of view, and scrolls to them and back', async () => {
    const window = await look();
    const { page } = window;
    await window.resize(960, 600);
    await startSampleTour(page);
    await page.getByRole('img', { name: /^Timeline.* 5 lanes/ }).waitFor({ timeout: WAIT_MS });
    expect(await hiddenPx(page)).toBeGreaterThan(20);
    await page.getByRole('button', { name: 'n5, clients' }).click();
    await expect.poll(() => hiddenPx(page)).toBeLessThan(2);
    await page.getByRole('button', { name: 'ruler', exact: true }).click();
    await page.getByRole('button', { name: 'n5, clients' }).waitFor();
    await window.resize(1280, 800);
    await expect.poll(() => page.getByRole('button', { name: 'n5, clients' }).count()).toBe(0);
  });

  it('never clips the run bar while the user views the past of a live run', async () => {
    const window = await look();
    const { page } = window;
    const bar = page.getByRole('banner', { name: 'Run' });
    await page.getByRole('button', { name: 'Start cluster' }).click({ timeout: WAIT_MS });
    await page.getByTestId('election-chip').waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: /^n2/ }).first().click();
    await page.keyboard.press('K');
    await bar.getByText('n2 killed').first().waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Pause the view' }).click();
    await page.getByTestId('past-banner').waitFor();
    for (const rate of ['1/200', '1/10,000']) {
      await page.getByRole('button', { name: /^Speed/ }).click();
      await page.getByRole('menuitem', { name: rate }).click();
      for (const [width, height] of [
        [1280, 800],
        [1000, 700],
        [960, 600],
      ] as const) {
        await window.resize(width, height);
        await expect.poll(() => cutIn(bar), { message: `${width} px wide, speed ${rate}` }).toEqual([]);
        for (const name of ['n2 killed', 'Heal all', 'Stop run'])
          expect(await bar.innerText()).toContain(name);
      }
    }

    // Projector density makes text 50% larger, and a wide window also shows the view names beside the bar.
    const changeDensity = async (): Promise<void> => {
      await page.keyboard.press('Control+K');
      await page.keyboard.type('projector density');
      await page.getByRole('option', { name: /^Toggle projector density/ }).click();
    };
    await window.resize(1920, 1080);
    await changeDensity();
    await expect
      .poll(() => page.evaluate(() => document.documentElement.dataset['density']))
      .toBe('projector');
    await expect.poll(() => cutIn(bar), { message: 'on a projector' }).toEqual([]);
    await changeDensity();

    // When the run stops, no other button may take the place of "Stop run" under the pointer. The remaining
    // actions are also available in a menu.
    await window.resize(1280, 800);
    const stop = bar.getByRole('button', { name: 'Stop run' });
    const place = await stop.boundingBox();
    await stop.click();
    await bar.getByText('REPLAY', { exact: true }).waitFor({ timeout: WAIT_MS });
    const pressed = ([x, y]: readonly [number, number]): string | undefined =>
      document.elementFromPoint(x, y)?.closest('button')?.textContent;
    const middle = [
      (place?.x ?? 0) + (place?.width ?? 0) / 2,
      (place?.y ?? 0) + (place?.height ?? 0) / 2,
    ] as const;
    expect(await page.evaluate(pressed, middle)).toBeUndefined();
    await bar.getByRole('button', { name: 'More actions for this run' }).click();
    await page.getByRole('menuitem', { name: 'Report…' }).click();
    await page
      .getByRole('dialog')
      .getByText(/report/i)
      .first()
      .waitFor();
    await page.keyboard.press('Escape');
  });
});
