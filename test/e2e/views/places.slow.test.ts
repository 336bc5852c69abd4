/** Tests that Reload, Back and Forward keep the user's place. */
import { expect, it } from 'vitest';
import { inWindow } from '../harness/every-window.ts';
import { openAllScenarios } from '../harness/home.ts';
import { goTo } from '../harness/navigation.ts';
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
    await goTo(page, 'Experiments');
    await button('Describe my network').click();
    await page.getByRole('spinbutton').first().fill('3');
    await page.reload();
    await expect.poll(() => page.getByRole('spinbutton').first().inputValue()).toBe('3');
    await page.goBack();
    await heading('Experiments');
    await page.goBack();
    await page.locator('[data-item="command:window.palette"]').waitFor(WAIT);
    await page.evaluate(() => history.go(-2));
    await expect.poll(() => scroller.evaluate(({ scrollTop }) => scrollTop), WAIT).toBe(300);
    await page.evaluate(() => history.go(4));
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
});
