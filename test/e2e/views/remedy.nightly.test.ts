/** Tests the remedy in Summary on the logs of a real cluster. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { WAIT_MS } from '../harness/person.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';
import { inSharedWindow } from '../harness/shared-window.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inSharedWindow('desktop', 'a remedy', (share) => {
  it('is folded, copies the commands of a step, and links to the procedure', async () => {
    const input = folder.file('logs');
    writeLogs(input, readRuns(path.join(KEPT_RUNS, 'etcd-3.4-text-damaged-wal'))[0]!.logs);
    const { window } = await share({ open: [(await folder.imported(input)).out] });
    const { page, electron } = window;
    const { title, steps } = ETCD_REMEDIES['etcd-damaged-data'];
    const copy = page.getByRole('button', { name: 'Copy the commands of step 2' });
    await page.getByText(title).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => copy.isVisible()).toBe(false);
    await page.getByText(title).click();
    await copy.click();
    await expect
      .poll(() => electron?.evaluate(({ clipboard }) => clipboard.readText()))
      .toBe(steps[1]?.command);
    const link = page.getByRole('link', { name: 'data_corruption' });
    await expect.poll(() => link.getAttribute('href')).toBe(steps[3]?.links?.[1]?.url);
    await expect.poll(() => link.getAttribute('target')).toBe('_blank');
    await link.scrollIntoViewIfNeeded();
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'remedy');
  });
});
