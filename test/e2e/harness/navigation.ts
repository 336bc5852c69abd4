/** Moves around the window as a user does. */
import type { Locator, Page } from 'playwright';

const RAIL = ['Home', 'Learn', 'Experiments', 'Run', 'Help'];

/** Clicks an entry of the rail or a tab of the open run. SQL is in the run's menu. */
export async function goTo(page: Page, name: string): Promise<void> {
  const place = (label: string) => page.getByRole('navigation', { name: label, exact: true });
  const click = (label: string, text: string) =>
    place(label).getByRole('button', { name: text, exact: true }).click();
  if (RAIL.includes(name)) return click('Main', name);
  if (!(await place('Views of the run').isVisible())) await click('Main', 'Run');
  if (name === 'SQL') await chooseInRunMenu(page, name);
  else await click('Views of the run', name);
}

/** Shows the ready-made experiments and the user's experiment files. */
export async function goToReadyMade(page: Page): Promise<void> {
  await goTo(page, 'Experiments');
  await page.getByRole('button', { name: 'Ready-made', exact: true }).click();
}

/** Chooses an item in the Timeline's "View" menu. */
export async function chooseInViewMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'View', exact: true }).click();
  await page.getByRole('menu').getByText(name, { exact: true }).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

/** Chooses an item in the run's "More" menu. */
export async function chooseInRunMenu(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: 'More actions for this run' }).click();
  await page.getByRole('menuitem', { name }).or(page.getByRole('menuitemcheckbox', { name })).click();
}

/** Chooses an item in the "Classroom" menu of Learn. */
export async function chooseInClassroomMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Classroom' }).click();
  await page.getByRole('menu').getByText(name, { exact: true }).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

/** Opens every chapter of the course on Learn. */
export async function openChapters(page: Page): Promise<void> {
  await page.getByTestId('course-progress').waitFor();
  const closed = page.getByRole('heading', { level: 3 }).getByRole('button', { expanded: false });
  while ((await closed.count()) > 0) await closed.first().click();
}

/** Opens the dialog for a single run from the What if view. */
export async function openSingleRun(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Run once…' }).press('Enter');
  return page.getByRole('dialog', { name: 'Run once' });
}

/** Opens the Timeline's grid of logs or slots, unless an earlier test in the same window has left it open. */
export async function showLogs(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: /^(Logs|Slots)$/ });
  if ((await button.getAttribute('aria-pressed')) !== 'true') await button.click();
  // With the focus on the button, Space would close the grid instead of starting playback.
  await button.blur();
}
