/** Answers exam questions in the window, on Raft logs and on Paxos acceptors. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 60_000 };

inWindow('desktop', 'Exam questions', (open) => {
  it('answers while the user types, shows the votes for each candidate, and starts again', async () => {
    const window = await open({});
    const { page } = window;
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const heading = (name: string) => page.getByRole('heading', { name }).waitFor(WAIT);
    const sentence = () => page.getByTestId('cluster-sentence').innerText();
    await click('Learn');
    await click('Exam questions');
    const box = page.getByRole('textbox', { name: 'One log per line' });
    for (const [text, answer] of [
      ['1 3 2', 'These logs are impossible'],
      ['1 x', 'These logs cannot be read'],
      ['Server\tLast index\tLast term\nA\t6\t2\nB\t4\t3\nC\t4\t3', 'B and C can win, and A cannot'],
      ['A (leader, term 2): 1 2\nB: 1 2 2\nC: 1', 'This state is impossible'],
      ['A: 1; B: 1; C: 1. B has lost its disk.', 'These logs cannot be read'],
      ['1\n2\n3', 'These logs are impossible with three nodes'],
      ['1\n1 5\n1 5\n1 7\n1 8\n3\n3', 'No history was found for these seven nodes'],
    ] as const) {
      await box.fill(text);
      await heading(answer);
      await expect.poll(() => page.getByRole('button', { name: 'Start this cluster' }).count()).toBe(0);
    }
    await box.fill('Question 4\nindex 10 11 12\nS1: 2 3 3\nS2: 2 7 7');
    await page.getByText('The logs are possible in a cluster of three or more.').waitFor(WAIT);
    await page
      .getByText('Read as two logs, with the indexes from line 2. “Question 4” was skipped.')
      .waitFor();
    await expect.poll(() => page.getByText('Can win', { exact: true }).count()).toBe(0);
    await click('Add one empty log');
    await expect.poll(() => box.evaluate((field) => field === document.activeElement)).toBe(true);
    await page
      .getByText('only index 10 is safe to apply. S1 can win, and overwrite index 11 of S2.')
      .waitFor();

    await box.fill('How many can be elected?\nn0: 1 1 2\nn1: 1 1\nn2: 1 1 2\na) 1\nb) 2\nD. None');
    await page.getByText('In the cluster, n0, n1 and n2 become n1, n2 and n3.').waitFor(WAIT);
    await expect
      .poll(async () => (await page.getByRole('rowheader').allInnerTexts()).map((name) => name.trim()))
      .toEqual(['Index', 'n0', 'n1', 'n2', 'Safe']);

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

  it('offers a text to the protocol that it is about, and answers both forms of a question on Paxos', async () => {
    const window = await open({});
    const { page } = window;
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const heading = (name: string) => page.getByRole('heading', { name }).waitFor(WAIT);
    const box = page.getByRole('textbox');
    await click('Learn');
    await click('Exam questions');
    await box.fill('A1: (2, 7)\nA2: (2, 9)\nA3: -');
    await heading('This looks like Paxos acceptors');
    await expect.poll(() => page.getByRole('main').innerText()).not.toMatch(/possible/);
    await click('Read it as Paxos acceptors');
    await heading('This state is impossible');

    await box.fill('There are five acceptors, and three reply.\nA1: (7, plum)\nA2: (3, fig)\nA3: none');
    await heading('With these replies, the proposer must send plum, which may already be chosen');
    await page.getByRole('row', { name: 'A5 unknown' }).waitFor();

    await click('States');
    await heading('This state is possible, and nothing is chosen yet');
    await page.getByRole('row', { name: 'A2 and any other pear' }).waitFor();
    await page.getByText('How it can happen').click();
    await page.getByRole('row', { name: 'Ballot 2 A2 and A3 promise.' }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'given-acceptors');

    await click('Messages');
    await heading('Accept (3, A) on S1 is illegal');
    await expectAccessible(page);
    await click('Hide the answers');
    await heading('Is every step legal, and when is a value chosen?');
    await expect.poll(() => page.getByRole('table').textContent()).not.toMatch(/chosen|rule/);
    await expect.poll(() => page.getByRole('main').innerText()).not.toMatch(/must|on S1|in ballot/);
    await click('Show the answers');

    await box.fill('');
    await page.evaluate(
      (text) => navigator.clipboard.writeText(text),
      `S1: 1 1 2\nS2: 1 1\n${'Who can win? '.repeat(20)}`,
    );
    await box.press('ControlOrMeta+V');
    await heading('This looks like Raft logs');
    await expect.poll(() => box.evaluate((field) => field.scrollLeft)).toBe(0);
    await click('Read it as Raft logs');
    await heading('These logs are possible');
  });
});
