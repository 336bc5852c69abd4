/** Tests the gallery of incidents under Learn. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { goTo } from '../harness/navigation.ts';
import { WAIT_MS } from '../harness/person.ts';

inAnyWindow('the gallery of incidents', (open) => {
  it('plays an incident by keyboard, and compares it with its fix', async () => {
    const { page } = await open({ size: { width: 1024, height: 700 } });
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await goTo(page, 'Learn');
    await button('Famous incidents').press('Enter');
    await page.getByRole('tab', { name: /Cloudflare/ }).press('Enter');
    await page.getByRole('link', { name: /A Byzantine failure/ }).waitFor();
    await expectAccessible(page);

    await button('Watch it').press('Enter');
    const tour = page.getByRole('region', { name: 'Tour' });
    const steps = Number((await tour.getByText(/^1 of \d+$/).innerText()).split(' ').at(-1));
    await page.getByRole('region', { name: 'Client operations' }).waitFor();
    for (let step = 2; step <= steps; step++) {
      await page.keyboard.press('Enter');
      await tour.getByText(`${step} of ${steps}`).waitFor();
    }
    await tour.getByText(/^The fix: .*PreVote/).waitFor();
    await button('Try the fix').press('Enter');
    const progress = page.getByRole('progressbar', { name: 'Finished runs' });
    await progress.waitFor({ timeout: WAIT_MS });
    // Recording and checking ten runs is CPU-bound, so only the test's own timeout limits this wait.
    await progress.waitFor({ state: 'detached', timeout: 0 });
    await page.getByRole('row', { name: /PreVote.*Helps/ }).waitFor();
    await expectAccessible(page);
    await button('Watch a typical run of each').press('Enter');

    const results = page.getByRole('region', { name: 'Main results' });
    await expect
      .poll(() => results.innerText())
      .toMatch(/B has the fix: .*PreVote.*New elections\s+A\s*[1-9]\d*\s*B\s*0\s/s);
    await expectAccessible(page);

    await page.goBack();
    await button('Watch a typical run of each').press('Enter');

    // The notes of the fix use the run that Compare shows.
    await button('Watch the fix').press('Enter');
    await tour.waitFor();
    await goTo(page, 'Home');
    await expect.poll(() => page.getByRole('button', { name: /^Open Cloudflare/ }).count()).toBe(2);
  });
});
