/** Tests "Reproduce in the lab" on the logs of a real cluster. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { KEPT_RUNS, readRuns, writeLogs } from '../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { WAIT_MS } from '../harness/person.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';
import { inSharedWindow } from '../harness/shared-window.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inSharedWindow('desktop', 'reproducing an incident', (share) => {
  it('shows the assumptions, and that PreVote would have prevented a disruptive election', async () => {
    const input = folder.file('logs');
    writeLogs(input, readRuns(path.join(KEPT_RUNS, 'consul-1.7-json-disruptive-member'))[0]!.logs);
    const { window } = await share({ open: [(await folder.imported(input)).out] });
    const { page } = window;
    const button = page.getByRole('button', { name: 'Reproduce in the lab' });
    await button.waitFor({ timeout: WAIT_MS });
    await takeThemeScreenshots(window, 'reproduce-summary');
    await button.click();
    const dialog = page.getByRole('dialog', { name: 'Reproduce in the lab' });
    await expect.poll(() => dialog.innerText()).toMatch(/n2 is beta[^]*It assumes[^]*beta was cut off/);
    await dialog.getByLabel('PreVote').check();
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'reproduce-dialog');
    await dialog.getByRole('button', { name: 'Simulate both and compare' }).click();
    await expect
      .poll(() => page.getByTestId('figures').allInnerTexts(), { timeout: WAIT_MS })
      .toEqual([expect.stringMatching(/\nelections\s+2\s+1\s/)]);
    await takeThemeScreenshots(window, 'reproduce-compare');

    await page.getByRole('button', { name: 'More actions for this run' }).click();
    await page.getByRole('menuitem', { name: 'Try other settings…' }).click();
    await dialog.getByRole('button', { name: 'Simulate', exact: true }).click();
    await page
      .getByTestId('summary')
      .getByText(/expectation/)
      .first()
      .waitFor({ timeout: WAIT_MS });
  });
});
