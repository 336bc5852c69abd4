/** Tests the Elections half of the Latency view, in a live run and in its saved trace. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { saveDownload } from '../harness/downloads.ts';
import { inEveryWindow, inWindow } from '../harness/every-window.ts';
import { startCluster } from '../harness/home.ts';
import { goTo } from '../harness/navigation.ts';
import { checkAllSizes, takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT = { timeout: 40_000 };

inWindow('browser', 'the elections of a run', (open) => {
  it('appear as leaders are killed, and lead to their rounds and messages', async () => {
    const window = await open();
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const bars = page.getByTestId('failover');
    const rounds = page.getByRole('region', { name: 'Rounds' });
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    const findNode = async (role: string): Promise<string> =>
      (await page
        .locator(`button[data-role="${role}"][data-status="running"]`)
        .first()
        .getAttribute('data-node', WAIT)) ?? '';

    await startCluster(page);
    const leader = await findNode('leader');
    await page.locator(`button[data-node="${leader}"]`).click();
    await goTo(page, 'Latency');
    await page.getByRole('radio', { name: 'Elections' }).click();
    await rounds.waitFor(WAIT);
    await expect.poll(() => inspector.count()).toBe(0);
    await page.keyboard.press('k');
    await rounds
      .filter({ hasText: `${leader} was killed` })
      .getByText(/committed its first/)
      .waitFor(WAIT);

    // With three of five nodes down, the next failover stays open.
    await goTo(page, 'Cluster');
    await page.keyboard.press('Escape');
    for (const role of ['follower', 'leader']) {
      await actOnNode(page, await findNode(role), 'Kill');
      await page.keyboard.press('Escape');
    }
    await goTo(page, 'Latency');
    await page.getByRole('heading', { name: /another has not ended yet/ }).waitFor(WAIT);
    const before = await bars.last().innerText();
    await expect.poll(() => bars.last().innerText()).not.toBe(before);
    await rounds.getByRole('button', { expanded: false }).first().click(WAIT);
    await expect.poll(() => rounds.getByRole('row').count()).toBeGreaterThan(5);

    await button('Stop run').click();
    await page.getByRole('heading', { name: /another had not ended/ }).waitFor(WAIT);
    await bars.filter({ hasText: `${leader} was killed` }).press('Enter');
    await rounds.getByText(/^Won/).waitFor();
    await expect.poll(() => inspector.count()).toBe(0);
    await checkAllSizes(window, 'elections');
    await rounds.getByRole('button', { name: /^✓:/ }).first().click();
    await inspector.getByRole('heading', { name: 'RequestVoteReply' }).waitFor();
    await page.waitForURL(/select=message/);
    await page.reload();
    await rounds.getByRole('button', { pressed: true }).waitFor(WAIT);
    await expectAccessible(page);

    const file = path.join(window.home, 'failovers.csv');
    await button('Export: Failovers').click();
    await saveDownload(window, () => page.getByRole('menuitem', { name: 'CSV' }).click(), file);
    expect(readFileSync(file, 'utf8').split('\r\n')[0]).toBe(
      'leader,term,time (s),leaderless (ms),detection (ms),campaign (ms),first commit (ms),client downtime (ms),split votes,previous leader,candidates,votes from',
    );

    await button('First election').click();
    await goTo(page, 'Timeline');
    await button('Show the full table').click();
    await bars.filter({ hasText: 'First election' }).waitFor();
    await goTo(page, 'Summary');
    await button('Show the election').click();
    await rounds.getByText(/was killed/).waitFor();
  });
});

inEveryWindow('the election in the sample of server logs', (open) => {
  it('shows the votes that the servers logged', async () => {
    const window = await open();
    const { page } = window;
    await page.getByRole('button', { name: 'Sample', exact: true }).click(WAIT);
    await page.getByRole('button', { name: 'Show the election', exact: true }).click(WAIT);
    const round = page.getByRole('region', { name: 'Rounds' }).getByRole('row', { name: /Won with 2 votes/ });
    await round.waitFor(WAIT);
    await takeThemeScreenshots(window, 'logged-rounds');
    await round.getByRole('button', { name: /^ignored: alpha/ }).click();
    await page
      .getByRole('complementary', { name: 'Inspector' })
      .getByRole('heading', { name: 'RequestVote' })
      .waitFor();
  });
});
