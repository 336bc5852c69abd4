/** Tests the questions under Learn. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inEveryWindow } from '../harness/every-window.ts';
import { goTo } from '../harness/navigation.ts';

inEveryWindow('the questions of Why?', (open) => {
  it('plays a question by keyboard, without its rule and with it', async () => {
    const { page } = await open({ size: { width: 1024, height: 700 } });
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const tour = page.getByRole('region', { name: 'Tour' });
    const rows = async (label: string) =>
      (await page.getByRole('region', { name: label }).getByRole('row').allInnerTexts()).map((text) =>
        text.replace(/\s+/g, ' ').trim(),
      );
    await goTo(page, 'Learn');
    await button('Why?').press('Enter');
    // The arrow keys lead from the last question of a group to the first of the next.
    await page.getByRole('tab', { name: /more nodes/ }).press('ArrowDown');
    await page
      .getByRole('tab', { name: /random election timeout/, description: 'Elections', selected: true })
      .waitFor();
    await page.getByRole('tab', { name: /two phases/ }).press('Enter');
    await page.getByRole('tabpanel').getByText('Paxos Made Simple, §2.2').waitFor();
    await expectAccessible(page);

    await button('Watch').press('Enter');
    await tour.getByText('1 of 3').waitFor();
    await page.keyboard.press('Enter');
    await tour.getByText('2 of 3').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('Two values were chosen for one slot').waitFor();
    const without = [
      'Node Slot 1',
      'n1 promised 1.n1 1.n1 x=red (chosen)',
      'n2 promised 1.n3 (differs) 1.n3 y=blue',
      'n3 promised 1.n3 (differs) 1.n3 y=blue (chosen)',
    ];
    await expect.poll(() => rows('Without Prepare')).toEqual(without);
    await page
      .getByRole('row', { name: 'x=red at n1 (differs) acknowledged · lost acknowledged · chosen' })
      .waitFor();
    await expectAccessible(page);

    await page.reload();
    await expect.poll(() => rows('Without Prepare')).toEqual(without);
    await button('Back').press('Enter');
    await tour.getByText('2 of 3').waitFor();
    await page.getByRole('region', { name: 'Without Prepare' }).waitFor({ state: 'detached' });
    await button('Next').press('Enter');

    await button('Watch with Prepare').press('Enter');
    await tour.getByText('With Prepare', { exact: true }).waitFor();
    await tour.getByText('1 of 3').waitFor();
    await button('Next').press('Enter');
    await tour.getByText('2 of 3').waitFor();
    await button('Next').press('Enter');
    await tour.getByRole('button', { name: /adopt the reported value/ }).press('Enter');
    await page.getByRole('heading', { name: /adopt the reported value/ }).waitFor();

    // Watching the run with the rule has added no third run.
    await goTo(page, 'Home');
    await expect.poll(() => page.getByRole('button', { name: /^Open Why does Paxos/ }).count()).toBe(2);

    // After the related question has been watched, Back still leads to the tables of the first one.
    await page.goBack();
    await button('Watch').press('Enter');
    await tour.getByText('1 of 3').waitFor();
    await page.goBack();
    await page.goBack();
    await tour.getByRole('heading', { name: 'Prepare finds what may already be chosen' }).waitFor();
    await page.getByRole('region', { name: 'Without Prepare' }).waitFor();
  });
});
