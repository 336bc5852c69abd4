/**
 * Tests that nothing is cut off in a small window: content that does not fit is either hidden completely, or
 * a hint tells the user that there is more.
 */
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { actOnNode } from './harness/cluster-view.ts';
import { startCluster } from './harness/home.ts';
import { waitForIdle } from './harness/idle.ts';
import { chooseInRunMenu } from './harness/navigation.ts';
import { leaderAfter } from './harness/person.ts';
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
      .filter((part) => part.getClientRects().length > 0)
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
    await window.resize(960, 400);
    await startSampleTour(page);
    await page.getByRole('img', { name: /^Timeline.* 5 lanes/ }).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => hiddenPx(page)).toBeGreaterThan(20);
    const below = page.getByRole('button', { name: /clients$/ });
    await below.click();
    await expect.poll(() => hiddenPx(page)).toBeLessThan(2);
    await page.getByRole('button', { name: 'ruler', exact: true }).click();
    await below.waitFor();
    await window.resize(1280, 800);
    await expect.poll(() => below.count()).toBe(0);
  });

  it('shows the whole legend of the cluster, and no message over the panels', async () => {
    const window = await look();
    const { page } = window;
    await window.resize(1024, 700);
    // Home must not ask the user to stop the cluster that is being started.
    const texts = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      const observer = new MutationObserver(() =>
        seen.add(document.querySelector('main')?.textContent ?? ''),
      );
      observer.observe(document.body, { childList: true, subtree: true });
      return { seen, observer };
    });
    await startCluster(page);
    const { number } = await leaderAfter(page, 0);
    const shown = await texts.evaluate(({ seen, observer }) => (observer.disconnect(), [...seen].join()));
    expect(shown).not.toContain('before you start another cluster');

    await chooseInRunMenu(page, 'Legend');
    const legend = page.getByRole('region', { name: 'Legend' });
    await expect.poll(() => legend.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    await chooseInRunMenu(page, 'Legend');

    // The picture and its sentence show a pause, so the message is only for screen readers.
    const message = page.getByTestId('announcement');
    const follower = `n${(number % 5) + 1}`;
    await actOnNode(page, follower, 'Pause');
    await message.filter({ hasText: follower }).waitFor({ state: 'attached' });
    await expect.poll(() => message.getAttribute('class')).toBe('sr-only');

    await chooseInRunMenu(page, 'Log grid');
    await page.keyboard.press('Control+S');
    await message.filter({ hasText: 'saved automatically' }).waitFor();
    const grid = page.getByRole('region', { name: /of all nodes at the cursor/ });
    const measureGap = async () => {
      const { y, height } = await message.boundingBox();
      return (await grid.boundingBox()).y - y - height;
    };
    await expect.poll(measureGap).toBeGreaterThanOrEqual(0);
    await chooseInRunMenu(page, 'Log grid');
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  });

  it('never clips the header or the time bar while the user views the past of a live run', async () => {
    const window = await look();
    const { page } = window;
    const bar = page.getByRole('banner', { name: 'Run' });
    const cut = async () => [
      ...(await cutIn(bar)),
      ...(await cutIn(page.getByRole('region', { name: 'Time bar' }))),
    ];
    await startCluster(page);
    await leaderAfter(page, 0);
    await page.getByRole('button', { name: 'Pause the view' }).click();
    await page.getByRole('button', { name: 'Back to live' }).last().waitFor();
    await page.getByRole('button', { name: /^Speed/ }).click();
    await page.getByText('1/10,000').first().click();
    for (const [width, height] of [
      [1280, 800],
      [1000, 700],
      [960, 600],
    ] as const) {
      await window.resize(width, height);
      await expect.poll(cut, { message: `${width} px wide` }).toEqual([]);
    }

    // Projector density makes text 50% larger.
    const changeDensity = async (): Promise<void> => {
      await page.keyboard.press('Control+K');
      await page.keyboard.type('projector density');
      await page.getByRole('option', { name: /^Toggle projector density/ }).click();
    };
    await window.resize(1024, 700);
    await changeDensity();
    await expect
      .poll(() => page.evaluate(() => document.documentElement.dataset['density']))
      .toBe('projector');
    await expect.poll(cut, { message: 'on a projector' }).toEqual([]);
    await changeDensity();

    // When the run stops, no other button may take the place of "Stop run" under the pointer.
    await window.resize(1280, 800);
    const stop = bar.getByRole('button', { name: 'Stop run' });
    const place = await stop.boundingBox();
    await stop.click();
    await bar.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    const pressed = ([x, y]: readonly [number, number]): string | undefined =>
      document.elementFromPoint(x, y)?.closest('button')?.textContent;
    const middle = [
      (place?.x ?? 0) + (place?.width ?? 0) / 2,
      (place?.y ?? 0) + (place?.height ?? 0) / 2,
    ] as const;
    await waitForIdle(page);
    await expect.poll(() => page.evaluate(pressed, middle)).toBeUndefined();
  });
});
