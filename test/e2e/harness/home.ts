/** Uses Home as a user does. Every function first goes to Home, so it works from any view. */
import type { Locator, Page } from 'playwright';
import { goTo } from './navigation.ts';
import { WAIT_MS } from './person.ts';

async function clickOnHome(page: Page, name: string): Promise<void> {
  await goTo(page, 'Home');
  await page.getByRole('button', { name, exact: true }).click({ timeout: WAIT_MS });
}

/** Starts five Raft nodes with slow timers. It does not wait for the cluster. */
export function startCluster(page: Page): Promise<void> {
  return clickOnHome(page, 'Start a cluster');
}

/** Opens and returns the form for a new cluster. Its button is "Start cluster". */
export async function openClusterForm(page: Page): Promise<Locator> {
  await clickOnHome(page, 'Options');
  return page.getByRole('form', { name: 'New cluster' });
}

/** Opens the table of all runs. */
export function openAllRuns(page: Page): Promise<void> {
  return clickOnHome(page, 'All runs');
}

/** Opens the list of all scenarios. */
export function openAllScenarios(page: Page): Promise<void> {
  return clickOnHome(page, 'All scenarios');
}

/** Opens the first run whose title starts with `title`. A saved run opens on Summary. */
export async function openRun(page: Page, title: string): Promise<void> {
  await openAllRuns(page);
  await page
    .getByRole('button', { name: `Open ${title}` })
    .first()
    .click({ timeout: WAIT_MS });
}

/** Starts the bundled scenario with this title. */
export async function runScenario(page: Page, title: string): Promise<void> {
  await openAllScenarios(page);
  await page.getByRole('searchbox', { name: 'Find a scenario' }).fill(title);
  await page.getByRole('button', { name: `Run ${title}`, exact: true }).click({ timeout: WAIT_MS });
}
