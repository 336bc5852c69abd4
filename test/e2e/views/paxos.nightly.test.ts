/** Tests that the window describes a Paxos run in terms of ballots, promises and slots. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { openClusterForm } from '../harness/home.ts';
import { showLogs } from '../harness/navigation.ts';
import { paxosTrace, type PaxosTrace } from '../harness/paxos-trace.ts';
import { LIVE_ATTEMPTS_MAX, takeScreenshot, takeThemeScreenshots } from '../harness/pictures.ts';
import { inOneWindow } from '../harness/shared-window.ts';

const WAIT_MS = 30_000;
/**
 * The timeout for live clusters. On a busy machine with few cores, node processes are slow to start and to
 * elect a leader.
 */
const LIVE_MS = 90_000;

let trace: PaxosTrace;
beforeAll(async () => {
  trace = await paxosTrace();
});
afterAll(() => rmSync(path.dirname(trace.file), { recursive: true, force: true }));

/** Goes to a location in the Timeline of the open trace. */
async function goTo(page: Page, place: Readonly<Record<string, string | number>>): Promise<void> {
  const there = new URL(page.url());
  for (const [name, value] of Object.entries({ view: 'timeline', ...place }))
    there.searchParams.set(name, String(value));
  await page.goto(there.href);
  await showLogs(page);
}

inOneWindow('desktop', 'a Paxos run', (look) => {
  it('shows slots instead of logs, and marks holes', async () => {
    const window = await look(trace.file);
    const { page } = window;
    const { node, slot, fromNs, toNs } = trace.hole;
    await goTo(page, { at: Math.floor((fromNs + toNs) / 2) });
    const slots = page.getByRole('region', { name: 'Slots of all nodes at the cursor' });
    await slots.getByText(`${node}, slot ${slot}: a hole, still empty`).waitFor({ timeout: WAIT_MS });
    const behind = slots.getByRole('button', { name: `Follow ${node}, slot ${slot + 1} of ballot` });
    await expect.poll(() => behind.getAttribute('aria-label')).toMatch(/of ballot \d+\.n[123].*\(chosen\)$/);
    const marks = slots.getByRole('list', { name: 'Slot legend' });
    await expect.poll(() => marks.getByRole('listitem').count()).toBeGreaterThan(5);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'paxos-slots');
  });

  it('describes the slots in words in the table view', async () => {
    const window = await look(trace.file);
    const { page } = window;
    const { node, slot, fromNs, toNs } = trace.hole;
    await goTo(page, { at: Math.floor((fromNs + toNs) / 2) });
    await page
      .getByRole('region', { name: 'Slots of all nodes at the cursor' })
      .getByText(`${node}, slot ${slot}: a hole`)
      .waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('t');
    const table = page.getByRole('table', { name: 'Slots as a table' });
    const row = table
      .getByRole('row')
      .filter({ has: page.getByRole('button', { name: `Follow slot ${slot}` }) });
    await row.getByRole('cell', { name: /^nothing; does not know/ }).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => row.getByRole('cell').first().innerText()).toMatch(/^put k c\d\/\d+$/);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'paxos-slots-in-words');
    await page.keyboard.press('t');
  });

  it('follows the value of a slot through the ballots that proposed it', async () => {
    const window = await look(trace.file);
    const { page } = window;
    const { slot, atNs, proposer } = trace.adopted;
    await goTo(page, { at: atNs });
    const slots = page.getByRole('region', { name: 'Slots of all nodes at the cursor' });
    const cell = slots.getByRole('button', { name: `Follow ${proposer}, slot ${slot} of ballot` });
    await cell.focus({ timeout: WAIT_MS });
    await page.keyboard.press('Enter');
    const steps = page.getByRole('list', { name: 'Steps' });
    await steps.getByText(/^n\d proposed in \d+\.n\d$/).waitFor({ timeout: WAIT_MS });
    const told = async () => (await steps.getByRole('listitem').allInnerTexts()).join('\n');
    for (const step of ['re-proposed in', 'accepted in', 'chosen', 'applied'])
      await expect.poll(told).toContain(step);
    await takeThemeScreenshots(window, 'paxos-followed');
  });

  it('shows in the inspector which node won a ballot, and its progress as the cursor moves', async () => {
    const window = await look(trace.file);
    const { page } = window;
    const { atNs, slot } = trace.adopted;
    await goTo(page, { select: 'election:2', at: atNs - 1 });
    await page
      .getByRole('heading', { name: /^n[123] leads ballot \d+\.n[123]$/ })
      .waitFor({ timeout: WAIT_MS });
    const inspector = page.getByRole('complementary');
    await inspector.getByText('Details', { exact: true }).click();
    await expect.poll(() => inspector.innerText()).toContain('promises from');
    await expect.poll(() => inspector.innerText()).not.toMatch(/\bterm\b|\bvotes?\b/);
    const [promises, acceptances] = ['promises', 'acceptances'].map((name) =>
      inspector.getByTestId('ballot-phase').filter({ hasText: name }),
    );
    await promises?.getByText('1 of 2 needed').waitFor({ timeout: WAIT_MS });
    await acceptances?.getByText('nothing proposed').waitFor();
    await inspector.getByRole('button', { name: 'Replay the election' }).click();
    await promises?.getByText('Quorum reached.').waitFor({ timeout: WAIT_MS });
    await acceptances?.getByRole('button', { name: /^for slot \d+$/ }).waitFor({ timeout: WAIT_MS });
    const again = inspector.getByTestId('taken-up').filter({ hasText: 're-proposed' });
    await again
      .getByRole('button', { name: String(slot) })
      .first()
      .waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'paxos-ballot');
  });

  it('shows the progress of a ballot when one of its events is selected', async () => {
    const { page } = await look(trace.file);
    const { atNs, event } = trace.adopted;
    await goTo(page, { select: `event:${event}`, at: atNs });
    const inspector = page.getByRole('complementary');
    await inspector.getByRole('heading', { name: /^Ballot \d+\.n[123] at / }).waitFor({ timeout: WAIT_MS });
    await inspector.getByTestId('ballot-phase').getByText('2 of 2 needed').first().waitFor();
  });
});

inAnyWindow('a live Paxos cluster', (open) => {
  it('updates slots and ballots while it runs, and survives the loss of its leader', async () => {
    const window = await open();
    const { page } = window;
    await openClusterForm(page);
    await page.getByLabel('Nodes', { exact: true }).fill('3');
    await page.getByLabel('Number of clients').fill('2');
    await page.getByLabel('Protocol').selectOption('paxos');
    await page.getByRole('button', { name: 'Start cluster' }).click();
    await new FaultWindow(window).load(8);
    const boxes = page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button');
    const leader = boxes.filter({ hasText: 'leader' }).first();
    await leader.click({ timeout: LIVE_MS });
    await page.keyboard.press('K');
    await boxes.filter({ hasText: /down/ }).first().waitFor({ timeout: LIVE_MS });
    await leader.waitFor({ timeout: LIVE_MS });
    await page.getByRole('button', { name: 'Timeline', exact: true }).first().click();
    await showLogs(page);
    const slots = page.getByRole('region', { name: 'Slots of all nodes at the cursor' });
    const known = slots.getByRole('button', { name: /^Follow n\d, slot \d+ of ballot \S+.* \(chosen/ });
    await known.first().waitFor({ timeout: LIVE_MS });
    await page.keyboard.press('Shift+E');
    const phases = page.getByRole('complementary').getByTestId('ballot-phase');
    await phases.getByText('2 of 2 needed').first().waitFor({ timeout: LIVE_MS });
    await page.keyboard.press('End');
    await page.getByText('LIVE', { exact: true }).waitFor({ timeout: LIVE_MS });
    await phases
      .filter({ hasText: 'acceptances' })
      .getByRole('button', { name: /^for slot/ })
      .waitFor({ timeout: LIVE_MS });
    await takeScreenshot(window, 'paxos-live', LIVE_ATTEMPTS_MAX);
  }, 300_000);
});
