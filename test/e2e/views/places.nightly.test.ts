/** Tests that Reload, Back and Forward keep the user's place. */
import { expect, it } from 'vitest';
import { inWindow } from '../harness/every-window.ts';
import { openAllScenarios } from '../harness/home.ts';
import { goTo, goToReadyMade } from '../harness/navigation.ts';
import { WAIT_MS } from '../harness/person.ts';

const WAIT = { timeout: WAIT_MS };

inWindow('browser', 'Reload and Back', (open) => {
  it('return to the sub-page, the scroll position, the form and the step of the tour', async () => {
    const { page } = await open();
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const heading = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor(WAIT);
    const scroller = page.locator('[data-page-scroll]');

    await openAllScenarios(page);
    await button('Run Split vote').waitFor(WAIT);
    await scroller.evaluate((element) => element.scrollTo({ top: 300 }));
    await expect.poll(() => page.evaluate(() => history.state), WAIT).toBe(300);
    await goTo(page, 'Help');
    await button('Keyboard shortcuts').click();
    await goToReadyMade(page);
    await button('Describe my network').click();
    await page.getByRole('spinbutton').first().fill('3');
    await page.reload();
    await expect.poll(() => page.getByRole('spinbutton').first().inputValue()).toBe('3');
    await page.goBack();
    await heading('Ready-made');
    await page.goBack();
    await heading('Experiments');
    await page.goBack();
    await page.locator('[data-item="command:window.palette"]').waitFor(WAIT);
    await page.evaluate(() => history.go(-2));
    await expect.poll(() => scroller.evaluate(({ scrollTop }) => scrollTop), WAIT).toBe(300);
    await page.evaluate(() => history.go(5));
    await heading('Choose timeouts for my network');

    await goTo(page, 'Home');
    await button('Take the tour').click();
    await button('Next').click();
    await button('Next').click();
    await page.waitForURL(/step=3/);
    const entries = await page.evaluate(() => history.length);
    await page.reload();
    await page
      .getByText(/step 3 of|^3 of \d+/i)
      .first()
      .waitFor(WAIT);
    await expect.poll(() => page.evaluate(() => history.length)).toBe(entries);
  });

  it('show no verdict before a search has run, and name a subject that Help lacks', async () => {
    const { page } = await open();
    const search = page.getByRole('searchbox', { name: 'Search Help' });
    const status = page.getByRole('navigation', { name: 'Help pages' }).getByRole('status');
    await goTo(page, 'Help');
    // Typing and reading in one task leaves the index no time to load.
    const early = await search.evaluate(async (field: HTMLInputElement) => {
      field.value = 'quorum';
      field.dispatchEvent(new Event('input'));
      await Promise.resolve();
      return field.closest('nav')?.textContent.trim();
    });
    expect(early).toBe('');
    await status.getByText('20 found').waitFor({ ...WAIT, state: 'attached' });
    await search.fill('What is the difference between Raft and ZAB?');
    await status.getByText('Help has nothing about “ZAB”.').waitFor(WAIT);
  });

  it('return to the results of a search, which lead to questions, exercises and claims', async () => {
    const { page } = await open();
    const search = page.getByRole('searchbox', { name: 'Search Help' });
    const results = page.getByRole('navigation', { name: 'Help pages' }).getByRole('button');
    async function chooseInPalette(typed: string, kind: string): Promise<void> {
      await page.keyboard.press('Control+K');
      await page.getByTestId('palette').getByRole('textbox').fill(typed);
      await page.getByRole('option').first().filter({ hasText: kind }).waitFor(WAIT);
      await page.keyboard.press('Enter');
      await page.getByTestId('palette').waitFor({ state: 'detached' });
    }

    // The first query is typed before the index is ready.
    await page.getByRole('button', { name: 'All scenarios' }).waitFor(WAIT);
    await chooseInPalette('Paxos without a prepare phase?', 'Paxos question');
    await page.waitForURL(/question=two-phases/, WAIT);

    await goTo(page, 'Help');
    await search.fill('voted_for');
    await search.press('Enter');
    await page.waitForURL(/question=persist-vote/, WAIT);
    await page.goBack();
    await results.first().filter({ hasText: 'Raft question' }).waitFor(WAIT);

    await chooseInPalette('Pick the right survivor', 'Raft exercise');
    await page
      .getByRole('button', { name: 'Begin Pick the right survivor' })
      .and(page.locator(':focus'))
      .waitFor(WAIT);

    await chooseInPalette('Does electing a leader take at most two round trips?', 'Claim');
    await page.getByRole('button', { name: 'Two round trips', expanded: true }).waitFor(WAIT);
  });
});
