/** Tests the way from a slowdown to one of its writes, in a saved run with many fast reads and in a live run. */
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { simulate } from '../../unit/report/report-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { startCluster } from '../harness/home.ts';
import { chooseInRunMenu, goTo } from '../harness/navigation.ts';
import { checkAllSizes } from '../harness/pictures.ts';
import { inOneWindow } from '../harness/shared-window.ts';

const WAIT = { timeout: 40_000 };
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inOneWindow('browser', 'slow writes', (look) => {
  it('lead from the chart to a waterfall, and on to the Timeline', async () => {
    const trace = await simulate(folder, {
      cluster: { nodes: 3, profile: 'tikv' },
      workload: { clients: 8, perSecond: 100, readRatio: 0.6 },
      steps: [
        // A planned failover must not make Latency open on Elections.
        { after: '200ms', transfer: 'follower' },
        { after: '200ms', let: { $leader: 'leader' } },
        { let: { $a: 'other' } },
        { let: { $b: 'other' } },
        { after: '3s', slowDisk: { node: '$a', write: '40ms' } },
        { slowDisk: { node: '$b', write: '40ms' } },
        { after: '2s', end: 'run' },
      ],
    });
    const window = await look(trace);
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const chosen = page.getByRole('region', { name: 'Selected write' });
    const label = () => chosen.getByText(/^put /).innerText();

    await goTo(page, 'Latency');
    await page.getByRole('heading', { name: /times slower/ }).waitFor();
    await chosen.getByRole('heading', { name: /disk of n\d/ }).waitFor();
    await expect
      .poll(() =>
        page
          .getByRole('list', { name: 'Faults' })
          .getByText(/slow disk/)
          .count(),
      )
      .toBe(2);
    await checkAllSizes(window, 'writes');

    const chart = page.getByRole('application');
    await chart.click({ position: { x: 200, y: 130 } });
    await page.waitForURL(/write=/);
    await chosen.getByRole('heading', { name: /(took|its) \d\.\d+ ms/ }).waitFor();
    const clicked = await label();
    await page.reload();
    await expect.poll(label).toBe(clicked);
    await chart.press('ArrowRight');
    await expect.poll(label).not.toBe(clicked);

    await page.keyboard.press('Control+k');
    await page.keyboard.type('slowest');
    await page.getByRole('option', { name: /show the slowest acknowledged write/ }).click();
    await button('Typical against slowest writes').click();
    const slowest = page.getByRole('group', { name: 'Slowest acknowledged writes' }).getByRole('button');
    await expect.poll(() => slowest.first().getAttribute('aria-pressed')).toBe('true');
    await expectAccessible(page);

    await button('Show on the Timeline').click();
    await page.getByRole('complementary').getByRole('list', { name: 'Path of the write' }).waitFor();
    await goTo(page, 'Cluster');
    await page
      .getByTestId('current-load')
      .getByText(/slowest \d\d/)
      .waitFor();
    await expect
      .poll(() => page.getByTestId('cluster-sentence').innerText())
      .toMatch(
        /^Syncs on n\d and n\d were delayed by 40 ms\. Writes are [\d.]+ times slower\. Show the writes$/,
      );

    // A tab that was added for a view stays where it is.
    const tabs = () =>
      page.getByRole('navigation', { name: 'Views of the run' }).getByRole('button').allInnerTexts();
    const usual = await tabs();
    await chooseInRunMenu(page, /^Checks/);
    await goTo(page, 'Cluster');
    await button('Show the writes').click();
    await page.getByRole('heading', { name: /times slower/ }).waitFor();
    await expect.poll(tabs).toEqual([...usual, 'Checks']);
  });

  it('are shown in a live run, with no old latency once the quorum is lost', async () => {
    const { page } = await look();
    await startCluster(page);
    await page.locator('button[data-role="leader"]').first().waitFor(WAIT);
    await goTo(page, 'Latency');
    await page.getByRole('radio', { name: 'Writes' }).click();
    await page.getByRole('button', { name: 'Start a light workload' }).click();
    await page.getByRole('list', { name: 'Path of the write' }).waitFor(WAIT);
    await goTo(page, 'Cluster');
    const load = page.getByTestId('current-load');
    await load.getByText(/\d per second/).waitFor(WAIT);
    // A shortcut acts on the node that has the focus, unless another node was selected since.
    const box = (node: string) => page.locator(`button[data-node="${node}"]`);
    const listKilled = () =>
      page
        .locator('button[data-status="killed"]')
        .evaluateAll((all) => all.map((one) => one.getAttribute('data-node')));
    await box('n1').press('k');
    await expect.poll(listKilled, WAIT).toEqual(['n1']);
    for (const key of ['2', 'k']) await page.keyboard.press(key);
    await expect.poll(listKilled, WAIT).toEqual(['n1', 'n2']);
    await page.keyboard.press('Escape');
    await actOnNode(page, 'n3', 'Kill');
    await page.keyboard.press('Escape');
    await expect.poll(() => load.innerText(), WAIT).toMatch(/^\D*none acknowledged$/);
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor(WAIT);
  });
});
