/** Answers an exam question in the window: whether logs are possible, who can win, and what is safe. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 60_000 };

inWindow('desktop', 'Start from given logs', (open) => {
  it('answers while the user types, shows the votes for each candidate, and starts again', async () => {
    const window = await open({});
    const { page } = window;
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const heading = (name: string) => page.getByRole('heading', { name }).waitFor(WAIT);
    const sentence = () => page.getByTestId('cluster-sentence').innerText();
    await click('Learn');
    await click('Start from given logs');
    const box = page.getByRole('textbox', { name: 'One log per line' });
    for (const [text, answer] of [
      ['1 3 2', 'These logs are impossible'],
      ['1 x', 'These logs cannot be read'],
      ['1\n2\n3', 'No history was found for these three nodes'],
      ['1\n1 5\n1 5\n1 7\n1 8\n3\n3', 'These logs are undecided'],
    ] as const) {
      await box.fill(text);
      await heading(answer);
      await expect.poll(() => page.getByRole('button', { name: 'Start this cluster' }).count()).toBe(0);
    }
    await box.fill('Question 4\nindex 10 11 12\nS1: 2 3 3\nS2: 2 7 7');
    await page.getByText('They are possible in a cluster of three or more.').waitFor(WAIT);
    await page
      .getByText('Read as two logs, with the indexes from line 2. “Question 4” was skipped.')
      .waitFor();
    await expect.poll(() => page.getByText('Can win', { exact: true }).count()).toBe(0);
    await click('Add one empty log');
    await expect.poll(() => box.evaluate((field) => field === document.activeElement)).toBe(true);
    await page
      .getByText('only index 10 is safe to apply. S1 can win, and overwrite index 11 of S2.')
      .waitFor();

    await click('Figure 7');
    const winners = () =>
      page
        .getByRole('row')
        .filter({ has: page.getByText('Can win', { exact: true }) })
        .getByRole('rowheader')
        .allInnerTexts();
    await expect.poll(winners).toEqual(['top n1', '(a) n2', '(c) n4', '(d) n5']);
    await page.getByText('In a cluster of seven, indexes 1 to 9 are safe to apply.').waitFor();
    await checkAllSizes(window, 'given-logs');
    await click('Hide the answers');
    await expect
      .poll(() => page.getByRole('main').innerText())
      .not.toMatch(/Can win|possible|Safe|to apply|arise/);
    await click('Show the answers');

    await box.fill('S1: [5, 6, 7]\nS2:\t5\t8\nS3: 5, 8');
    await heading('These logs are possible');
    await page.getByText('One way in which these logs can arise').click();
    await page.getByRole('row', { name: 'Term 8 S2 wins with the vote of S3.' }).waitFor();
    await expectAccessible(page);

    await click('Start this cluster');
    await click('Time out n1');
    await expect
      .poll(sentence, WAIT)
      .toMatch(/^n1 loses the election of term 9\. It needs 2 votes, and gets only its own/);
    await page.getByText('n2 and n3 refuse: the log of n1 ends in an older term (7, not 8).').waitFor(WAIT);
    await expectAccessible(page);
    await click('Time out n2');
    await expect.poll(sentence, WAIT).toMatch(/^n2 wins term 10\. It needs 2 votes, and gets 3,/);
    await click('Start again from the given logs');
    await expect.poll(sentence, WAIT).toMatch(/^The nodes have the given logs, and are in term 8\./);
    await click('Summary');
    await heading('The nodes have the given logs, and no node has been elected yet');
  });
});
