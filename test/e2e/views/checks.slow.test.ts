/** Tests the Checks view with a run that has no violations, a run that has some, and a live run. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { brokenTrace } from '../harness/broken-trace.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow, inWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { openClusterForm } from '../harness/home.ts';
import type { LabWindow } from '../harness/launch.ts';
import { goTo } from '../harness/navigation.ts';
import { simulatedTrace } from '../harness/simulated-trace.ts';
import { takeScreenshot, checkAllSizes } from '../harness/pictures.ts';

const WAIT_MS = 30_000;
let clean: string;
let broken: string;
beforeAll(async () => {
  clean = await simulatedTrace();
  broken = await brokenTrace();
});
afterAll(() => {
  for (const trace of [clean, broken]) rmSync(path.dirname(trace), { recursive: true, force: true });
});

const verdictOf = (page: Page, rule: string) => page.locator(`[data-rule="${rule}"] td`).first();
const mark = (page: Page) => page.getByTestId('checks-mark');

async function openChecks(window: LabWindow): Promise<Page> {
  const { page } = window;
  await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('Shift+A');
  await page.getByRole('region', { name: 'Rules and violations' }).waitFor();
  return page;
}

inAnyWindow('the Checks view for a run with a violation', (open) => {
  it('shows the violated rule and its evidence, and links from the contradiction to the Timeline', async () => {
    const window = await open({ open: [broken] });
    const page = await openChecks(window);
    await expect
      .poll(() => verdictOf(page, 'lease-and-read-index').textContent(), { timeout: WAIT_MS })
      .toMatch(/violated/);
    // Violated rules are listed above the rules that hold.
    await expect
      .poll(async () => {
        const rules = await page.locator('[data-rule]').allTextContents();
        return (
          rules.findIndex((text) => text.includes('holds')) -
          rules.findLastIndex((text) => text.includes('violated'))
        );
      })
      .toBeGreaterThan(0);

    const finding = page.locator('[data-finding="lease-and-read-index"]').first();
    const before = await page.getByTestId('cursor').textContent();
    await finding.getByRole('listitem').first().getByRole('button').click();
    await expect.poll(() => page.getByTestId('cursor').textContent()).not.toBe(before);
    await page.getByRole('region', { name: 'Event' }).getByRole('heading', { level: 3 }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'checks-broken');

    const drawing = page.getByTestId('contradiction');
    await drawing.scrollIntoViewIfNeeded();
    await drawing.getByText('no valid order from here').waitFor();
    await takeScreenshot(window, 'checks-contradiction');
    await page.keyboard.press('T');
    await page.getByRole('region', { name: 'Operations that contradict each other' }).waitFor();
    await expectAccessible(page);
    await takeScreenshot(window, 'checks-contradiction-table');
    await page.keyboard.press('T');

    const operations = drawing.getByRole('button', { name: /fits no valid order/ });
    await operations.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('region', { name: 'Following' }).waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'checks-followed');
    // The user can step through the findings from the Timeline.
    await page.keyboard.press('Home');
    await page.keyboard.press('F');
    await expect
      .poll(() => page.getByTestId('announcement').textContent(), { timeout: WAIT_MS })
      .toMatch(/returned/);
    await mark(page)
      .filter({ hasText: /\d+ violations?/ })
      .getByRole('button', { name: 'Show the evidence' })
      .click();
    await page.getByRole('region', { name: 'Rules and violations' }).waitFor();
  });
});

inWindow('desktop', 'the Checks view for a run whose events break no rule', (open) => {
  it('shows only the finding that the run stored as a violation', async () => {
    const window = await open({ open: [clean] });
    const page = await openChecks(window);
    await expect
      .poll(() => verdictOf(page, 'linearizability').textContent(), { timeout: WAIT_MS })
      .toMatch(/holds/);
    const rules = page.locator('[data-rule]');
    await expect.poll(() => rules.first().textContent()).toMatch(/^\s*violated\s*leader-lease/);
    await expect
      .poll(() => rules.filter({ hasNotText: /^\s*(holds|not exercised)/ }).allTextContents())
      .toHaveLength(1);
    await expectAccessible(page);
    await checkAllSizes(window, 'checks-clean');
    // The name of a rule links to its full description in Help.
    await page.getByRole('button', { name: 'Log matching' }).click();
    await page.getByRole('article', { name: 'Help' }).locator('#log-matching').waitFor();
    await goTo(page, 'Cluster');
    await mark(page).getByText('1 violation').waitFor();
  });

  it('checks a live run on request', async () => {
    const window = await open();
    const { page } = window;
    await openClusterForm(page);
    await page.getByLabel('Nodes', { exact: true }).fill('3');
    await page.getByLabel('Number of clients').fill('2');
    await page.getByRole('button', { name: 'Start cluster' }).click();
    await new FaultWindow(window).startLightWorkload(2);
    const boxes = page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button');
    await boxes.filter({ hasText: 'leader' }).first().waitFor({ timeout: WAIT_MS });
    await goTo(page, 'Summary');
    await page.getByText(/^No violations in \d+ rules/).click({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Show what was checked' }).click();
    await page.getByRole('button', { name: /Check now|Check in full/ }).click();
    await expect
      .poll(() => verdictOf(page, 'election-safety').textContent(), { timeout: WAIT_MS })
      .toMatch(/holds/);
    await expectAccessible(page);
    await takeScreenshot(window, 'checks-live');
  });
});
