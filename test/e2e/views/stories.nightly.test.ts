/** Tests that typical user questions can be answered with a few clicks. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { itInCampaign } from '../../support/full-size.ts';
import { brokenTrace } from '../harness/broken-trace.ts';
import { enterInConsole } from '../harness/cluster-view.ts';
import { inWindow } from '../harness/every-window.ts';
import { chooseInRunMenu, goTo } from '../harness/navigation.ts';
import { recordedCrash } from '../harness/recorded-crash.ts';

const WAIT_MS = 40_000;

inWindow('browser', 'answering a user’s question', (open) => {
  // Runs only in the exhaustive campaign, because `timeline.slow.test.ts` already selects an election.
  itInCampaign('why was there no leader for so long?', async () => {
    const { page } = await open({ open: [await recordedCrash(3)] });
    await goTo(page, 'Timeline');
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+E');
    const happened = page.getByRole('region', { name: 'What happened' });
    await happened
      .getByRole('button', { name: /^Term \d+, .*\b\d votes/ })
      .last()
      .waitFor({ timeout: WAIT_MS });
    await happened.getByRole('button', { name: 'Show the full table' }).click();
    await page.getByRole('region', { name: 'Rounds' }).waitFor();
  });

  // Runs only in the exhaustive campaign, because `follow.slow.test.ts` already traces a write in a live run.
  itInCampaign('what happened to my write?', async () => {
    const { page } = await open();
    await page.getByRole('button', { name: 'Start a cluster' }).click({ timeout: WAIT_MS });
    await page.locator('button[data-role="leader"]').waitFor({ timeout: WAIT_MS });
    await enterInConsole(page, 'put lamp on');
    await page.getByRole('button', { name: /^Follow this operation/ }).click({ timeout: WAIT_MS });
    await page
      .getByTestId('outcome')
      .getByText(/^Committed\..*acknowledged after [\d.]+ ms/)
      .waitFor({ timeout: WAIT_MS });
    // To show the write, the cursor has left the live position.
    await page.getByText('PAST', { exact: true }).waitFor();
    const fates = page.getByTestId('fates');
    await fates.getByText(/Committed.*[\d.]+ s\b.*[\d.]+ .?s\b.*\bn\d\b/).waitFor();
    for (const node of ['n1', 'n2', 'n3', 'n4', 'n5'])
      await fates.getByRole('button', { name: `${node} has the entry` }).waitFor({ timeout: WAIT_MS });
  });

  it('why did that node start an election while the clocks were stopped?', async () => {
    const { page } = await open();
    const press = (name: string | RegExp) =>
      page.getByRole('button', { name }).first().click({ timeout: WAIT_MS });
    await press('Start a cluster');
    await page.locator('button[data-role="leader"]').waitFor({ timeout: WAIT_MS });
    // Pick a follower that is up to date, because one that lacks the leader's first entry would get no votes.
    const follower = page.locator('button[data-role="follower"]', { hasNotText: 'behind' }).first();
    await follower.waitFor({ timeout: WAIT_MS });
    await chooseInRunMenu(page, 'Freeze and step');
    await page.getByTestId('frozen').waitFor({ timeout: WAIT_MS });
    const node = await follower.getAttribute('data-node');
    await follower.click();
    await press('More faults');
    await page.locator('[data-command="cluster.campaign"]').click();
    await page.locator('button[data-role="candidate"]').waitFor({ timeout: WAIT_MS });
    await press('Resume');
    await page.locator(`button[data-node="${node}"][data-role="leader"]`).waitFor({ timeout: WAIT_MS });
    await page
      .getByTestId('cluster-sentence')
      .getByText(new RegExp(`${node}`))
      .first()
      .waitFor({ timeout: WAIT_MS });
    await press('Replay the election');
    await page
      .getByRole('region', { name: 'What happened' })
      .getByText(new RegExp(`${node}[^.]*asked`))
      .waitFor({ timeout: WAIT_MS });
  });

  // Runs only in the exhaustive campaign, because `checks.slow.test.ts` already covers findings.
  itInCampaign('what did this Raft implementation do wrong?', async () => {
    const broken = await brokenTrace();
    onTestFinished(() => rmSync(path.dirname(broken), { recursive: true, force: true }));
    const { page } = await open({ open: [broken] });
    await goTo(page, 'Timeline');
    await page.getByRole('region', { name: 'Violations' }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Home');
    await page.keyboard.press('f');
    const finding = page.getByTestId('selected-finding');
    await finding.getByRole('heading', { level: 3 }).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => finding.innerText()).toMatch(/n\d/);
    await finding.getByRole('button', { name: 'All violations' }).click();
    await page
      .getByRole('region', { name: 'Violations in time order' })
      .getByRole('article')
      .first()
      .waitFor();
  });

  // Runs only in the exhaustive campaign, because `experiments.slow.test.ts` runs the same experiment with fewer trials.
  itInCampaign('is 150–300 ms better than 150–155 ms?', async () => {
    const { page } = await open();
    await page.getByRole('button', { name: /^Experiments/ }).click();
    await page.getByRole('button', { name: 'Ready-made' }).click();
    await page.getByRole('button', { name: 'Compare two ranges' }).click({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Compare', exact: true }).click({ timeout: WAIT_MS });
    await page
      .getByTestId('conclusion')
      .getByText(/\d% longer with the range 150–155 ms than with the range 150–300 ms/)
      .waitFor({ timeout: WAIT_MS });
    await page.getByText(/no winner.*\d%.*150–300 ms.*\d%.*150–155 ms/).waitFor();
  });
});
