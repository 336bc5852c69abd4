/** Tests the What if view on the logs of a real cluster. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readLines, toLogs } from '../../servers/causes/log-lines.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../servers/causes/stored-runs.ts';
import { isFullSize } from '../../support/full-size.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { WAIT_MS } from '../harness/person.ts';
import { checkAllSizes } from '../harness/pictures.ts';
import { inSharedWindow } from '../harness/shared-window.ts';

const COMPUTE_MS = 400_000;
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inSharedWindow('desktop', 'What if', (share) => {
  it(
    'starts in one click and can be cancelled; at full size, keeps its answer after Compare and a reload',
    async () => {
      const input = folder.file('logs');
      writeLogs(input, readRuns(path.join(KEPT_RUNS, 'consul-1.7-json-disruptive-member'))[0]!.logs);
      const { window } = await share({ open: [(await folder.imported(input)).out] });
      const { page } = window;
      await page.getByRole('button', { name: 'What would have helped?' }).click({ timeout: WAIT_MS });
      await page.getByRole('progressbar', { name: 'Finished runs' }).waitFor();
      await page.getByRole('button', { name: 'Cancel' }).press('Enter');
      await page.getByText('The runs were cancelled.').waitFor();
      // The usual changes take 200 trials. The test of the famous incidents shows a result after 10.
      if (!isFullSize) return;

      await page.getByRole('button', { name: 'Try again' }).press('Enter');
      await page.getByRole('heading', { name: /PreVote/ }).waitFor({ timeout: COMPUTE_MS });
      const table = page.getByRole('table', { name: 'Changes' });
      await table.getByRole('button', { name: /^PreVote/, expanded: true }).waitFor();
      await expect.poll(() => page.getByTestId('dots-axis').locator('text').count()).toBeGreaterThan(1);
      await expectAccessible(page);
      await checkAllSizes(window, 'what-if');

      await table.getByRole('button', { name: /^Longer timeout/ }).press('Enter');
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await page.waitForURL(/view=compare/, { timeout: WAIT_MS });
      const selected = table.getByRole('button', { name: /^Longer timeout/, expanded: true });
      await page.goBack();
      await selected.waitFor();
      await page.reload();
      await selected.waitFor();
      await page.getByRole('button', { name: 'Watch a typical run of each' }).click();
      await page.getByRole('button', { name: 'Back to What if' }).click({ timeout: WAIT_MS });
      await selected.waitFor();
    },
    COMPUTE_MS,
  );
});

// The store's test and `model-run.nightly.test.ts` cover the same without hundreds of trials.
if (isFullSize)
  inSharedWindow('browser', 'What if without timers', (share) => {
    it(
      'asks for timers that the logs do not state, and then prints a setting',
      async () => {
        const input = folder.file('excerpt');
        const { logs } = readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-disruptive-member'))[0]!;
        writeLogs(input, toLogs(readLines(logs).filter(({ text }) => !text.includes('election-timeout'))));
        const { window } = await share({ open: [(await folder.imported(input)).out] });
        const { page } = window;
        await page.getByRole('button', { name: 'What would have helped?' }).click({ timeout: WAIT_MS });
        const field = page.getByLabel('Your heartbeat interval and election timeout');
        await field.fill('100/1000', { timeout: COMPUTE_MS });
        await field.press('Enter');
        await page.getByText('Your timers were not applied').waitFor();
        await expectAccessible(page);
        await checkAllSizes(window, 'what-if-timers');
        await field.fill('100ms/1s');
        await field.press('Enter');
        await page.getByText('--pre-vote=true').waitFor({ timeout: COMPUTE_MS });
      },
      2 * COMPUTE_MS,
    );
  });
