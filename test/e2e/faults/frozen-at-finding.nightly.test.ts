/** Tests that a live run freezes for inspection when it violates a rule. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import { openAllScenarios } from '../harness/home.ts';
import { takeScreenshot, takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT_MS = 30_000;

inWindow('desktop', 'a run that is set to freeze at the first violation', (open) => {
  it('freezes when a rule is violated, names the rule, links to the evidence, and can be resumed', async () => {
    const window = await open();
    const { page } = window;
    await openAllScenarios(page);
    await page.getByLabel('Freeze the cluster at the first violation').check();
    // No planted bug is needed: the clock drift in this scenario far exceeds the bound that leases rely on.
    await page.getByRole('button', { name: 'Run Lease reads with excessive clock drift' }).click();
    const note = page.getByTestId('frozen');
    await note.getByText('frozen at a violation: Lease and ReadIndex.').waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'frozen-at-finding');

    await note.getByRole('button', { name: 'Show violation' }).click();
    const finding = page.locator('[data-finding="lease-and-read-index"]').first();
    await finding.waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'frozen-checks');
    const shown = finding.getByRole('listitem').last().getByRole('button');
    await shown.click();
    await page.getByRole('region', { name: 'Event' }).getByRole('heading', { level: 3 }).waitFor();
    await takeScreenshot(window, 'frozen-evidence');

    await page.getByRole('button', { name: 'Cluster', exact: true }).first().click();
    await page.keyboard.press('End');
    await note.getByRole('button', { name: 'Resume' }).click();
    await expect.poll(() => note.count(), { timeout: WAIT_MS }).toBe(0);
  });
});
