import type { Page } from 'playwright';
import { WAIT_MS } from './person.ts';

/** Opens the bundled sample of a leader crash from the command palette. It starts as a tour in the Timeline. */
export async function startSampleTour(page: Page): Promise<void> {
  await page.getByRole('group', { name: 'First steps' }).waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('ControlOrMeta+K');
  await page.keyboard.type('watch the sample');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Tour' }).waitFor({ timeout: WAIT_MS });
}

/** Opens the sample run in the Cluster view, paused at its last bookmark, after the failover. */
export async function openSample(page: Page): Promise<void> {
  await startSampleTour(page);
  await page.getByRole('button', { name: 'Close the tour' }).click();
  for (const key of ['Shift+C', 'End', 'Shift+V']) await page.keyboard.press(key);
  await page.locator('button[data-role="leader"][data-status="running"]').waitFor({ timeout: WAIT_MS });
}
