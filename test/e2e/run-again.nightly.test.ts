/**
 * Tests repeating a run with the other protocol, from What if and from its row on Home, and comparing
 * the two runs.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resolveClusterSetup } from '../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../src-main/scenarios/header.ts';
import { runSimulatedScenario } from '../../src-main/scenarios/run-simulated.ts';
import { readScenarioText } from '../../src-main/scenarios/scenario.ts';
import { sized } from '../support/full-size.ts';
import { expectAccessible } from './harness/accessible.ts';
import { FaultWindow } from './harness/fault-window.ts';
import { openAllRuns, openAllScenarios, openClusterForm } from './harness/home.ts';
import type { WindowKind } from './harness/launch.ts';
import { openSingleRun } from './harness/navigation.ts';
import { takeScreenshot, checkAllSizes, takeThemeScreenshots } from './harness/pictures.ts';
import { inSharedWindow } from './harness/shared-window.ts';

const WAIT_MS = 60_000;
const SCENARIO = `format: quorum-lab/scenario
version: 1
title: The leader crashes
cluster: { nodes: 3, profile: etcd, options: { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 40 } }
workload: { clients: 2, perSecond: 100 }
steps:
  - { after: 800ms, kill: leader }
  - { wait: leader elected }
  - { after: 500ms, end: run }
`;

let folder: string;
let simulated: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-again-'));
  simulated = path.join(folder, 'run.qlab');
  const { scenario } = readScenarioText('crash.yaml', SCENARIO);
  const { protocol, options } = resolveClusterSetup(scenario);
  const { title, cluster } = scenario;
  const plan = { title, protocol, profile: cluster.profile, options, nodes: cluster.nodes, seed: 5 };
  const header = createRunHeader({ ...plan, scenario: SCENARIO });
  await runSimulatedScenario({ scenario, header, options, folder, traceFile: simulated });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

for (const kind of sized<WindowKind[]>(['desktop'], ['desktop', 'browser']))
  inSharedWindow(kind, 'repeating a run', (share) => {
    it('simulates it with Paxos from What if, and compares the cost of both runs', async () => {
      const { window } = await share({ open: [simulated] });
      const { page } = window;
      await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
      await page.keyboard.press('Alt+P');
      const dialog = await openSingleRun(page);
      await dialog.getByLabel(/^Protocol/).selectOption('paxos');
      await dialog.getByText(/Paxos.*preVote/).waitFor({ timeout: WAIT_MS });
      await expectAccessible(page);
      await takeThemeScreenshots(window, 'again-dialog');
      await dialog.getByRole('button', { name: 'Run and compare' }).click();
      await page.getByRole('button', { name: 'Measures' }).click({ timeout: WAIT_MS });
      const figures = page.getByTestId('figures');
      await figures.waitFor({ timeout: WAIT_MS });
      const cost = figures.locator('tbody').first();
      await expect
        .poll(() => cost.innerText(), { timeout: WAIT_MS })
        .toMatch(/round trips per write\s+1\s+1\s+same/);
      await expect.poll(() => cost.innerText()).toMatch(/^Cost\s+messages per command/);
      await expectAccessible(page);
      await checkAllSizes(window, 'again-compare');
    });

    it('offers the same steps with the other protocol in Compare, and opens with a sentence', async () => {
      const { window } = await share();
      const { page } = window;
      await page.keyboard.press('Shift+D');
      await expect.poll(() => page.getByRole('option', { name: /^The same steps/ }).count()).toBe(1);
      await expectAccessible(page);
      await takeThemeScreenshots(window, 'compare-offer');
      const before = page.url();
      await page.getByRole('option', { name: /^The same steps with Paxos/ }).click();
      const dialog = page.getByRole('dialog', { name: 'Run once' });
      await dialog.getByText(/Paxos.*preVote/).waitFor({ timeout: WAIT_MS });
      // The What if view would start its simulations.
      await expect.poll(() => page.url()).toContain('view=compare');
      await dialog.getByRole('button', { name: 'Run and compare' }).click();
      const getOther = (url: string): string | null => new URL(url).searchParams.get('with');
      await expect.poll(() => getOther(page.url()), { timeout: WAIT_MS }).not.toBe(getOther(before));

      await expect
        .poll(() => page.getByTestId('comparison').textContent(), { timeout: WAIT_MS })
        .toMatch(/outage lasted \d+ ms in A and \d+ ms in B \(\d+ writes in/);
      await page.getByText('Single runs also differ by chance.').waitFor();
      await expect.poll(() => page.getByRole('button', { name: 'First difference' }).count()).toBe(0);
    });

    if (kind === 'browser') return;
    it('finds scenarios and runs on Home, repeats a run on real processes, and offers a comparison if the user has left the view', async () => {
      const { window } = await share();
      const { page } = window;
      await openClusterForm(page);
      await page.getByLabel('Number of clients').fill('2');
      await page.getByLabel('Nodes', { exact: true }).fill('3');
      await page.getByLabel(/^Profile/).selectOption({ label: 'etcd' });
      await page.getByLabel(/^Protocol/).selectOption('paxos');
      await page.getByRole('button', { name: 'Start cluster' }).click();
      await new FaultWindow(window).startLightWorkload(2);
      await expect
        .poll(() => page.getByTestId('run-notice').textContent(), { timeout: WAIT_MS })
        .toMatch(/Paxos.*preVote/);
      await page.getByRole('button', { name: /^n\d.*\bleader\b/ }).waitFor({ timeout: WAIT_MS });
      await takeScreenshot(window, 'again-notice');
      await page.keyboard.press('Shift+H');
      await page.getByRole('button', { name: 'Stop the running cluster' }).click();
      await page.getByRole('button', { name: 'Start a cluster' }).waitFor({ timeout: WAIT_MS });

      await openAllScenarios(page);
      const list = page.getByRole('region', { name: 'All scenarios' });
      const groups = () => list.getByRole('heading', { level: 2 }).allTextContents();
      const bugs = list.getByRole('list', { name: 'Planted bugs' });
      const showBugs = list.getByRole('button', { name: /^Show \d+ planted bugs/ });
      await showBugs.waitFor();
      await expect.poll(() => bugs.count()).toBe(0);
      await showBugs.click();
      await bugs.waitFor();
      await list.getByRole('combobox', { name: 'Group of scenarios' }).selectOption('Disks');
      await expect.poll(groups).toEqual(['Disks']);
      await expectAccessible(page);
      await list.getByRole('searchbox').fill('LIVELOCK proposer');
      await expect.poll(groups).toEqual(['Ballots', 'Why?']);
      await list.getByRole('combobox', { name: 'Filter scenarios' }).selectOption('raft');
      await list.getByText('No scenario matches').waitFor();
      await list.getByRole('searchbox').fill('Is there a reason for the jitter in the election timer?');
      await expect.poll(groups).toEqual(['Why?']);
      const question = 'Why does each node pick a random election timeout?';
      await list.getByRole('button', { name: `Watch ${question}` }).click();
      await page.getByRole('heading', { name: question }).waitFor();

      await openAllRuns(page);
      await expect.poll(() => page.getByTestId('data-folder').textContent()).toContain(window.home);
      await expectAccessible(page);
      await page.getByRole('searchbox', { name: 'Find a run' }).fill('raft');
      const rows = page.getByRole('button', { name: /^Open (The leader crashes|3 Paxos nodes)/ });
      await expect.poll(() => rows.count()).toBe(1);
      await page.getByRole('searchbox', { name: 'Find a run' }).fill('paxos');
      await expect.poll(() => rows.count()).toBe(3);
      await takeThemeScreenshots(window, 'again-home');
      await page.getByRole('button', { name: /^More actions for 3 Paxos nodes/ }).press('Enter');
      await page.getByRole('menuitem', { name: 'What if' }).press('Enter');
      const dialog = await openSingleRun(page);
      await dialog.getByLabel(/^Protocol/).selectOption('raft');
      await dialog
        .getByText('The commands that were entered by hand are repeated')
        .waitFor({ timeout: WAIT_MS });
      await dialog.getByLabel('Seed').press('Enter');
      await page.getByText('LIVE', { exact: true }).waitFor({ timeout: WAIT_MS });
      await page.keyboard.press('Shift+H');
      const offer = page.getByRole('button', { name: 'Compare runs' });
      await offer.waitFor({ timeout: WAIT_MS });
      await takeScreenshot(window, 'again-offer');
      await offer.click();
      await page.getByTestId('comparison').waitFor({ timeout: WAIT_MS });
    });
  });
