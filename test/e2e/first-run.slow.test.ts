/** Tests what a new user sees before recording any run. */
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { takeScreenshot, checkAllSizes } from './harness/pictures.ts';

const WAIT_MS = 20_000;
const TITLE = 'Sample: a leader crashes';

const watch = (page: Page) => page.getByRole('button', { name: 'Watch a leader crash' });
const guide = (page: Page) => page.getByRole('region', { name: 'About this sample' });
const rows = (page: Page) => page.getByRole('button', { name: `Open ${TITLE}` });

/** Returns the cursor time from the URL. */
const atNs = (page: Page) => Number(new URL(page.url()).searchParams.get('at'));

inAnyWindow('the first launch', (open) => {
  it('opens the sample crash with one click, plays it with captions, and offers to start a cluster', async () => {
    const window = await open();
    const { page } = window;
    await watch(page).waitFor({ timeout: WAIT_MS });
    expect(await page.getByTestId('data-folder').textContent()).toContain(window.home);
    await expectAccessible(page);
    await checkAllSizes(window, 'first-run');

    await watch(page).click();
    await guide(page).getByText('leads five nodes').waitFor({ timeout: WAIT_MS });
    await page.getByRole('heading', { name: TITLE }).waitFor();
    await expect.poll(() => new URL(page.url()).searchParams.get('view')).toBe('timeline');
    await expectAccessible(page);
    await takeScreenshot(window, 'sample');

    await guide(page).getByRole('button', { name: 'Play' }).click();
    for (const caption of [
      'The other nodes are not notified',
      'is the new leader',
      'becomes a follower and catches up',
    ])
      await guide(page).getByText(caption).waitFor({ timeout: WAIT_MS });
    await guide(page).getByRole('button', { name: 'Start a cluster' }).click({ timeout: WAIT_MS });
    await page.getByText('LIVE', { exact: true }).waitFor({ timeout: WAIT_MS });
    expect(await guide(page).count()).toBe(0);
  });

  it('opens the sample with Enter, plays it with Space, and reopens it without creating a duplicate', async () => {
    const { page } = await open();
    await watch(page).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => watch(page).evaluate((it) => it === document.activeElement)).toBe(true);
    await page.keyboard.press('Enter');
    await guide(page).getByText('leads five nodes').waitFor({ timeout: WAIT_MS });
    await expect.poll(() => atNs(page)).toBeGreaterThan(0);
    const begunNs = atNs(page);
    await page.keyboard.press('Space');
    await guide(page).getByText('The other nodes are not notified').waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Space');

    await page.keyboard.press('Control+K');
    await page.keyboard.type('watch the sample');
    await page.keyboard.press('Enter');
    await guide(page).getByText('leads five nodes').waitFor({ timeout: WAIT_MS });
    await expect.poll(() => atNs(page)).toBe(begunNs);

    await page.keyboard.press('Shift+H');
    await rows(page).waitFor({ timeout: WAIT_MS });
    expect(await rows(page).count()).toBe(1);
    await page.getByRole('button', { name: `More actions for ${TITLE}` }).press('Enter');
    await page.getByRole('menuitem', { name: 'Delete…' }).press('Enter');
    await page.getByRole('button', { name: 'Delete', exact: true }).press('Enter');
    await watch(page).press('Enter', { timeout: WAIT_MS });
    await guide(page).getByText('leads five nodes').waitFor({ timeout: WAIT_MS });
  });
});
