/** Starts a real etcd from the window, and steps through its election. */
import type { Page } from 'playwright';
import { expect } from 'vitest';
import { chooseInRunMenu } from './navigation.ts';
import { leaderAfter, WAIT_MS } from './person.ts';
import { openClusterForm } from './home.ts';

const STEPS_MAX = 40;
/** etcd does not answer every message, and nothing shows that it will not. */
const ANSWER_MS = 3_000;

/** Starts three members from the form on Home, and returns the first leader. */
export async function startEtcd(page: Page): Promise<{ number: number; term: number }> {
  const form = await openClusterForm(page);
  await form.getByLabel('System').selectOption('etcd', { timeout: WAIT_MS });
  await form.getByLabel('Nodes', { exact: true }).fill('3');
  await form.getByRole('button', { name: 'Start cluster' }).click();
  return leaderAfter(page, 0);
}

export async function freezeAndKill(page: Page, node: number): Promise<void> {
  await chooseInRunMenu(page, 'Freeze and step');
  await page.getByTestId('frozen').waitFor({ timeout: WAIT_MS });
  await page.keyboard.press(String(node));
  await page.keyboard.press('k');
  await page.locator(`button[data-node="n${node}"][data-status="killed"]`).waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('Escape');
}

/** Clicks Step until a message of this type is held. */
export async function stepUntilHeld(page: Page, type: string): Promise<void> {
  const banner = page.getByTestId('frozen');
  const listHeld = (): Promise<string[]> =>
    page
      .locator('[data-held]')
      .evaluateAll((rows) =>
        rows.map((row) => `${row.getAttribute('data-type')} ${row.getAttribute('data-held')}`),
      );
  for (let steps = 0; steps < STEPS_MAX; steps++) {
    const before = await listHeld();
    if (before.some((row) => row.startsWith(`${type} `))) return;
    await page.getByRole('button', { name: 'Step', exact: true }).click();
    await expect.poll(listHeld, { timeout: WAIT_MS }).not.toEqual(before);
    await banner.getByText('The cluster is frozen').waitFor({ timeout: WAIT_MS });
    // The list can be empty until etcd answers. Another step would then deliver the answer before it is seen.
    await page
      .locator('[data-held]')
      .first()
      .waitFor({ timeout: ANSWER_MS })
      .catch(() => undefined);
  }
  throw new Error(`No ${type} was held after ${STEPS_MAX} steps.`);
}
