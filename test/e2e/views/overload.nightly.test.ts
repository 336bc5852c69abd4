/** Follows a load that was not sustained from an experiment's result into one of its trials. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { goTo, goToReadyMade } from '../harness/navigation.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 40_000 };
const PARTS = /\d+ ms waiting for a free client, and 10\d ms for the cluster's answer/;
const EXPERIMENT = JSON.stringify({
  format: 'quorum-lab/experiment',
  version: 1,
  title: 'Write latency against network delay',
  scenario: {
    cluster: { nodes: 3, profile: 'etcd' },
    workload: { clients: 1, perSecond: 20 },
    steps: [{ delay: { on: 'all', by: '<delay>' } }, { after: '3s', end: 'run' }],
  },
  grid: { delay: ['5ms', '10ms', '20ms', '50ms'] },
  trials: 6,
  quantiles: [50],
  traces: 'none',
  measures: ['writeLatency'],
});

inAnyWindow('a load that is not sustained', (open) => {
  it('is said first in the result, and its trial shows the same two parts', async () => {
    const window = await open();
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await goToReadyMade(page);
    await button('New experiment').click();
    await page.locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(EXPERIMENT);
    await expect.poll(() => page.getByLabel('Trials per configuration').inputValue(), WAIT).toBe('6');
    await button('Run').click();
    await page.getByText('24 trials', { exact: true }).waitFor(WAIT);

    await expect.poll(() => page.getByTestId('conclusion').innerText()).toMatch(/was not sustained.*50 ms/);
    await expect
      .poll(() => page.getByTestId('remarks').innerText())
      .toMatch(/^In a typical trial, 31 of 60 operations/);
    await page.getByRole('paragraph').filter({ hasText: PARTS }).waitFor();
    await button('Statistics and chart options').click();
    await expect
      .poll(() => page.getByTestId('slowest-trial').innerText())
      .toMatch(/^Slowest trial: at least/);
    await expectAccessible(page);
    await checkAllSizes(window, 'overload-result');

    await button('Open this trial').click();
    await page.getByRole('heading', { name: /was not sustained/ }).waitFor(WAIT);
    await page.getByText(PARTS).waitFor(WAIT);
    await page
      .getByRole('list', { name: 'Path of the write' })
      .getByText('Waiting for a free client')
      .waitFor();
    await checkAllSizes(window, 'overload-writes');
    await goTo(page, 'Summary');
    await page.getByText(/never sent.*never lost its leader/).waitFor(WAIT);
    await checkAllSizes(window, 'overload-summary');
  });
});
