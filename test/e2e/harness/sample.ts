import type { Page } from 'playwright';
import { WAIT_MS } from './person.ts';

/** Opens the sample run in the Cluster view, paused at its last bookmark, after the failover. */
export async function openSample(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Watch a leader crash' }).click({ timeout: WAIT_MS });
  await page.getByRole('img', { name: /^Timeline from/ }).waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('Shift+C');
  await page.locator('button[data-node]').first().waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('End');
  await page.locator('button[data-status="stopped"]').first().waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('Shift+V');
  await page.locator('button[data-role="leader"][data-status="running"]').waitFor({ timeout: WAIT_MS });
}
