/** Tests that the window names the changed rule of a run. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { runSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { skipIfMissing } from '../../runner/missing.ts';
import { writeTree } from '../../support/write-tree.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { saveDownload } from '../harness/downloads.ts';
import { openAllRuns } from '../harness/home.ts';
import { chooseInRunMenu, goTo } from '../harness/navigation.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';
import { inSharedWindow } from '../harness/shared-window.ts';
import { findMissingRequirement, launchChromium } from '../harness/launch.ts';
import { openReplayPage, writeReplayPage } from '../harness/replay-page.ts';

const WAIT = { timeout: 60_000 };
const SENTENCE = 'This run uses a changed rule: vote = candidate.lastIndex >= voter.lastIndex.';
const SCENARIO = `format: quorum-lab/scenario
version: 1
title: The longest log wins
cluster: { nodes: 3, options: { rules: { vote: candidate.lastIndex >= voter.lastIndex } } }
workload: { clients: 1, perSecond: 20 }
steps:
  - { after: 500ms, kill: leader }
  - { after: 1s, end: run }
`;

const folder = writeTree({});
const traceFile = path.join(folder, 'run.qlab');
beforeAll(async () => {
  const { scenario } = readScenarioText('longest.yaml', SCENARIO);
  const { protocol, profile, options } = resolveClusterSetup(scenario);
  const plan = { title: scenario.title, protocol, profile, options, nodes: 3, seed: 1, scenario: SCENARIO };
  await runSimulatedScenario({ scenario, header: createRunHeader(plan), options, folder, traceFile });
});

inSharedWindow('desktop', 'a run with a changed rule', (share) => {
  it('names the rule on its first screen, in the checks, in a picture, in Compare and in the list of runs', async () => {
    const { window } = await share({ open: [traceFile] });
    const { page } = window;
    const bars = page.getByTestId('changed-rules');
    await expect.poll(() => bars.allInnerTexts(), WAIT).toEqual([SENTENCE]);
    await page.getByRole('heading', { name: /no working leader/ }).waitFor(WAIT);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'changed-rule-summary');

    await page.keyboard.press('Shift+A');
    await page
      .locator('[data-rule="leader-completeness"]')
      .getByText('not applicable', { exact: true })
      .waitFor(WAIT);
    await takeThemeScreenshots(window, 'changed-rule-checks');

    await goTo(page, 'Cluster');
    await chooseInRunMenu(page, 'Export image…');
    const dialog = page.getByRole('dialog', { name: 'Export image' });
    await dialog.getByRole('radio', { name: 'SVG' }).click();
    const file = path.join(folder, 'cluster.svg');
    await saveDownload(window, () => dialog.getByRole('button', { name: 'Export' }).click(), file);
    expect(readFileSync(file, 'utf8')).toContain('This run uses a changed rule: vote = candidate.lastIndex');
    await dialog.waitFor({ state: 'hidden' });

    await page.keyboard.press('Shift+D');
    await page.getByRole('option', { name: /^The same steps with Paxos/ }).click();
    await page.getByText(/Options ignored because Paxos does not have them: .*rules/).waitFor(WAIT);
    await page.getByRole('button', { name: 'Run and compare' }).click();
    await page.getByRole('region', { name: /^Run B/ }).waitFor(WAIT);
    await page
      .getByRole('region', { name: /^Run A/ })
      .getByText(SENTENCE)
      .waitFor(WAIT);
    await expect.poll(() => bars.count()).toBe(1);
    await takeThemeScreenshots(window, 'changed-rule-compare');

    await openAllRuns(page);
    await page.getByRole('row').getByText(SENTENCE).waitFor(WAIT);
    await takeThemeScreenshots(window, 'changed-rule-runs');
  });
});

it('names the rule on the replay page', async (context) => {
  skipIfMissing(context, findMissingRequirement('browser'));
  const browser = await launchChromium();
  try {
    const { page } = await openReplayPage(browser, await writeReplayPage(traceFile));
    await expect.poll(() => page.getByTestId('changed-rules').allInnerTexts(), WAIT).toEqual([SENTENCE]);
  } finally {
    await browser.close();
  }
});
