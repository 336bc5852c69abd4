/**
 * Tests forking in the desktop app: a live cluster after a node is killed, and a simulated run with different
 * timers.
 */
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createRunHeader } from '../../src-main/scenarios/header.ts';
import { writeSimulatedTrace } from '../../src-main/simulation/write-trace.ts';
import { itInCampaign } from '../support/full-size.ts';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';
import { simulate } from '../unit/report/report-helpers.ts';
import { createFaultAction, MS, plainSchedule } from '../unit/simulation/plain-schedule.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inWindow } from './harness/every-window.ts';
import { FaultWindow } from './harness/fault-window.ts';
import { openAllRuns, openClusterForm } from './harness/home.ts';
import { chooseInRunMenu, goTo } from './harness/navigation.ts';
import { takeScreenshot } from './harness/pictures.ts';
import { timeSlider } from './harness/time-bar.ts';

const WAIT_MS = 30_000;
const traces = new ExchangeFolder();
let simulated: string;

beforeAll(async () => {
  simulated = traces.file('qlab');
  const schedule = plainSchedule({
    actions: [createFaultAction(2_500 * MS, { type: 'kill', node: '@0' }, 800 * MS)],
    untilMs: 4_000,
  });
  const { options } = schedule;
  const plan = { title: 'A leader dies', profile: 'simulation', options, nodes: 3, seed: 1 };
  await writeSimulatedTrace(schedule, simulated, createRunHeader(plan));
});
afterAll(() => traces.remove());

const boxes = (page: Page) => page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button');
const leader = (page: Page) => page.getByRole('button', { name: /^n\d.*\bleader\b/ });

inWindow('desktop', 'forking a run', (open) => {
  it('continues a live run in a new cluster, in which the killed node stays down', async () => {
    const window = await open();
    const { page } = window;
    await page.getByRole('button', { name: 'Start a cluster' }).click();
    await expect.poll(() => leader(page).count(), { timeout: WAIT_MS }).toBe(1);
    // Until the first commit, the fork would have no entries to compare.
    const cluster = new FaultWindow(window);
    await cluster.until('an entry is committed', async () => {
      return (await cluster.state()).nodes.find(({ commit }) => commit > 0);
    });
    const label = (await leader(page).getAttribute('aria-description')) ?? '';
    const dead = label.startsWith('n1') ? '2' : '1';
    await page.keyboard.press(dead);
    await page.keyboard.press('K');
    const killed = page.locator(`button[data-node="n${dead}"][data-status="killed"]`);
    await killed.waitFor({ timeout: WAIT_MS });
    const first = new URL(page.url()).searchParams.get('run');
    await page.keyboard.press('Shift+B');
    const dialog = page.getByRole('dialog', { name: 'Fork from here' });
    await dialog.getByText(`n${dead} stays down.`).waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'fork-dialog');
    await expectAccessible(page);
    await dialog.getByRole('button', { name: 'Fork', exact: true }).click();
    const answer = page.getByRole('dialog', { name: 'Forked' });
    await answer.waitFor({ timeout: WAIT_MS });
    await answer.getByText(/Leadership is not stored on disk/).waitFor();
    await expect.poll(() => answer.textContent()).toMatch(/committed.*identical.*\bn\d\b/);
    await takeScreenshot(window, 'fork-answer');
    await answer.getByRole('button', { name: 'Continue' }).click();
    await expect.poll(() => new URL(page.url()).searchParams.get('run')).not.toBe(first);
    await killed.waitFor({ timeout: WAIT_MS });
    await expect.poll(() => leader(page).count(), { timeout: WAIT_MS }).toBe(1);
    await expect.poll(() => boxes(page).count()).toBe(5);
    await page.keyboard.press('Shift+S');
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await openAllRuns(page);
    await page
      .getByText(/^forked from “5 nodes, workshop” at/)
      .first()
      .waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'fork-home');
  });

  // Runs only in the exhaustive campaign, because `test/cluster/scenarios/paxos-fork.slow.test.ts` covers these forks
  // and the test above covers the fork dialog.
  itInCampaign('continues a basic Paxos run, and does not ask for an election timeout', async () => {
    const window = await open();
    const { page } = window;
    await openClusterForm(page);
    await page.getByLabel('Protocol').selectOption({ label: 'Basic Paxos' });
    await page.getByLabel('Number of clients').fill('2');
    await page.getByLabel('Heartbeat').fill('60');
    await page.getByRole('button', { name: 'Start cluster' }).click();
    await new FaultWindow(window).startLightWorkload(2);
    await chooseInRunMenu(page, 'Throughput chart');
    const acknowledged = page.getByText(/^[1-9]\d* of \d+$/);
    await acknowledged.first().waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Shift+B');
    const dialog = page.getByRole('dialog', { name: 'Fork from here' });
    await expect.poll(() => dialog.getByLabel('Heartbeat').inputValue({ timeout: WAIT_MS })).toBe('60');
    await expect.poll(() => dialog.getByLabel(/^Election timeout/).count()).toBe(0);
    await dialog.getByRole('button', { name: 'Fork', exact: true }).click();
    const answer = page.getByRole('dialog', { name: 'Forked' });
    await answer.getByText(/^Slots? 1\b.* (is|are) identical on n\d/).waitFor({ timeout: WAIT_MS });
    await answer.getByRole('button', { name: 'Continue' }).click();
    await acknowledged.first().waitFor({ timeout: WAIT_MS });
  });

  it('shows a sleeping range, and continues it alone on real processes', async () => {
    const cluster = { nodes: 50, groups: 20, quiescence: true, profile: 'cockroachdb' };
    const steps = [{ put: { key: 'k014', value: 'red' } }, { after: '20s', end: 'run' }];
    const window = await open({ open: [await simulate(traces, { cluster, steps }, 14)] });
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await goTo(page, 'Cluster');
    await timeSlider(page).click();
    const sleepers = page.locator('button[data-node][aria-description*="asleep"]');
    await expect.poll(() => sleepers.count(), { timeout: WAIT_MS }).toBe(3);
    await takeScreenshot(window, 'sleeping-range');
    await chooseInRunMenu(page, 'Fork from here…');
    const dialog = page.getByRole('dialog', { name: 'Fork from here' });
    await dialog.getByText(/^Range 14 continues alone/).waitFor();
    await dialog.getByRole('button', { name: 'Fork', exact: true }).click();
    const answer = page.getByRole('dialog', { name: 'Forked' });
    await answer.getByText(/^Entries 1 to 2\b.* identical on .*n\d\d/).waitFor({ timeout: WAIT_MS });
    await answer.getByRole('button', { name: 'Continue' }).click();
    await expect.poll(() => leader(page).count(), { timeout: WAIT_MS }).toBe(1);
    await expect.poll(() => sleepers.count()).toBe(0);
  });

  it('replays a simulated run up to the cursor and continues with different timers', async () => {
    const window = await open({ open: [simulated] });
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await page.keyboard.press('Home');
    await page.keyboard.press('G');
    await expect.poll(() => page.getByTestId('cursor').textContent(), { timeout: WAIT_MS }).toContain('2.5');
    await chooseInRunMenu(page, 'Fork from here…');
    const dialog = page.getByRole('dialog', { name: 'Fork from here' });
    await dialog.getByText(/The run is replayed event by event/).waitFor();
    await dialog.getByLabel('Longest election timeout').fill('10');
    await dialog.getByRole('alert').waitFor();
    await dialog.getByLabel('Longest election timeout').fill('900');
    await takeScreenshot(window, 'fork-simulation-dialog');
    await dialog.getByRole('button', { name: 'Fork', exact: true }).click();
    const answer = page.getByRole('dialog', { name: 'Forked' });
    await answer.getByText(/\d+ events.*identical/).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Escape');
    await answer.waitFor({ state: 'detached' });
    await openAllRuns(page);
    await page.getByText(/^forked from “A leader dies” at 2\.50 s$/).waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'fork-simulation');
  });
});
