import type { Page } from 'playwright';
import { expectAccessible } from './accessible.ts';
import { leaderAfter, Person, WAIT_MS } from './person.ts';

/** Starts a cluster, kills its leader, replays the election and reopens the run. Returns the number of clicks. */
export async function followMainWorkflow(page: Page): Promise<number> {
  const person = new Person(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await person.click(button('Start a cluster'));
  const first = await leaderAfter(page, 0);
  await person.click(page.locator(`button[data-node="n${first.number}"]`));
  await person.click(button('Kill'));
  const second = await leaderAfter(page, first.term);
  const story = new RegExp(`n${first.number} was killed, and n${second.number} took over`);
  await page.getByTestId('cluster-sentence').filter({ hasText: story }).waitFor({ timeout: WAIT_MS });
  await person.click(button('Replay the election'));
  await page
    .getByTestId('cluster-sentence')
    .getByRole('button', { name: 'Back to live' })
    .waitFor({ timeout: WAIT_MS });
  await expectAccessible(page);

  await person.click(button('Stop run'));
  await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  await person.click(button('Home'));
  await person.click(page.getByRole('button', { name: 'Open 5 nodes, workshop' }));
  await page
    .getByRole('region', { name: 'Incidents' })
    .filter({ hasText: story })
    .waitFor({ timeout: WAIT_MS });
  await page.getByText(/^No violations in \d+ rules$/).waitFor({ timeout: WAIT_MS });
  return person.actions;
}
