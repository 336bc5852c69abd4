/** Steps on the page _Change a rule_, which the tests of the window and of the installed app share. */
import type { Page } from 'playwright';

export const SEARCH_WAIT = { timeout: 240_000 };

export async function typeVoteRule(page: Page, expression: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Whose log is good enough for a vote?' }).fill(expression);
  await page.keyboard.press('Enter');
}

/** Types a wrong rule, and watches it up to the tables. */
export async function watchWrongRule(page: Page): Promise<void> {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click(SEARCH_WAIT);
  await click('Learn');
  await click('Change a rule');
  await typeVoteRule(page, 'candidate.lastTerm >= voter.lastTerm');
  await page
    .getByRole('heading', { name: 'With your rule, an acknowledged write is lost' })
    .waitFor(SEARCH_WAIT);
  await click('Watch');
  const tour = page.getByRole('region', { name: 'Tour' });
  await tour.getByText('1 of 4').waitFor(SEARCH_WAIT);
  await click('Next');
  await tour.getByText('Your rule grants the vote, and the standard rule refuses it.').waitFor();
  await click('Next');
  await tour.getByText('3 of 4').waitFor();
  await click('Next');
  await page.getByRole('row', { name: /acknowledged · lost acknowledged · committed/ }).waitFor();
}

/** Types a rule that decides like the standard one, and waits for the answer. */
export async function correctRule(page: Page): Promise<void> {
  await typeVoteRule(
    page,
    'candidate.lastTerm == voter.lastTerm ? candidate.lastIndex >= voter.lastIndex : candidate.lastTerm > voter.lastTerm',
  );
  await page.getByRole('progressbar', { name: 'Progress of the search' }).waitFor();
  await page.getByRole('heading', { name: 'No harm was found' }).waitFor(SEARCH_WAIT);
}
