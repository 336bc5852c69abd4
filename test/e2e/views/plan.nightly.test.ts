/** Tests the card "Choose timeouts for my network". */
import { expect, it } from 'vitest';
import { MAX_API_CALL_BYTES } from '../../../src-main/api/index.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { withoutIdleWait } from '../harness/idle.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 60_000 };

/** A scrape in which 10 of a million fsyncs took between 1 and 2 seconds, among many other metrics. */
const SCRAPE = [
  ...Array.from({ length: 3_000 }, (_, at) => `grpc_server_handled_total{grpc_method="Method${at}"} 0`),
  ...Object.entries({ '0.002': 0, '0.004': 999_990, '1.024': 999_990, '2.048': 1e6, '+Inf': 1e6 }).map(
    ([edge, count]) => `etcd_disk_wal_fsync_duration_seconds_bucket{le="${edge}"} ${count}`,
  ),
  '',
].join('\n');

inAnyWindow('the plan for a network', (open) => {
  it('names a missing field, can be cancelled, and reads a file of several scrapes', async () => {
    const window = await open({ size: { width: 1024, height: 700 } });
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.keyboard.press('Control+K');
    await page.keyboard.type('timeouts for my network');
    await page.locator('[data-item="command:experiments.plan"]').waitFor();
    await page.keyboard.press('Enter');

    await page.getByLabel('a to b').fill('2');
    await page.getByLabel('a to c').fill('40');
    await page.keyboard.press('Enter');
    const roundTrips = page.getByRole('group', { name: 'Round-trip times' });
    await roundTrips.getByRole('alert').filter({ hasText: 'b-c' }).waitFor(WAIT);
    await page.getByLabel('b to c').fill('41');

    await page.getByRole('radio', { name: 'Prometheus scrape' }).click();
    const buffer = Buffer.from(SCRAPE.repeat(3));
    expect(buffer.length).toBeGreaterThan(MAX_API_CALL_BYTES);
    await page
      .getByLabel('Scrape file')
      .setInputFiles({ name: 'metrics.txt', mimeType: 'text/plain', buffer });
    await page.getByText('metrics.txt').waitFor();
    await page.getByLabel('Fsyncs per second').fill('50');
    await page.getByLabel('stalls for').fill('2670');
    await expectAccessible(page);

    await withoutIdleWait(page, async () => {
      await page.keyboard.press('Enter');
      await page.getByRole('progressbar').waitFor();
    });
    await page.keyboard.press('Enter');
    await page.getByRole('progressbar').waitFor({ state: 'detached' });
    await page.keyboard.press('Enter');

    await page
      .getByRole('region', { name: 'Recommendation' })
      .getByText(/--election-timeout/)
      .first()
      .waitFor(WAIT);
    const recommendation = page.getByRole('region', { name: 'Recommendation' });
    await expect
      .poll(() => recommendation.innerText())
      .toMatch(/to 2900 ms[^]*failover takes [\d.]+ s instead of [\d.]+ s/);
    const answer = await recommendation.innerText();
    await page.reload();
    await expect.poll(() => recommendation.innerText()).toBe(answer);
    await checkAllSizes(window, 'plan');

    await button('Compare settings').press('Enter');
    // A stall of 2.67 s is longer than any timeout that etcd picks by default.
    const byDefault = page.getByRole('row').filter({ hasText: 'default' }).first();
    await expect.poll(() => byDefault.innerText()).toMatch(/\d to [\d,]+\s+100%/);
    await page.getByRole('img', { name: /^Failover time against needless elections/ }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'plan-settings');

    if (window.kind === 'browser')
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await button('Copy').press('Enter');
    await page
      .getByText(/^Copied --heartbeat-interval=\d+ --election-timeout=\d+$/)
      .first()
      .waitFor();
    await button('Edit the network').press('Enter');
    await expect.poll(() => page.getByLabel('b to c').inputValue()).toBe('41');
  });
});
