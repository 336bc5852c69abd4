/** Tests where the focus is after an action that removes the control which had it. */
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { actOnNode, enterInConsole } from './harness/cluster-view.ts';
import { inWindow } from './harness/every-window.ts';
import { startCluster } from './harness/home.ts';
import { chooseInRunMenu, goTo } from './harness/navigation.ts';
import { leaderAfter } from './harness/person.ts';

const WAIT = { timeout: 60_000 };

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

const readBottom = (part: Locator) => part.evaluate((it) => it.getBoundingClientRect().bottom);

function expectFocus(page: Page, name: RegExp): Promise<void> {
  const readName = () =>
    page.evaluate(() => {
      const { tagName, ariaLabel, textContent } = document.activeElement ?? document.body;
      return tagName === 'BODY' ? 'nothing' : (ariaLabel ?? textContent).trim();
    });
  return expect.poll(readName, WAIT).toMatch(name);
}

inWindow('browser', 'the focus', (open) => {
  it.each([
    ['keyboard', (control: Locator) => control.press('Enter', WAIT)],
    ['mouse', (control: Locator) => control.click(WAIT)],
  ])('stays on a control of a live cluster, by %s', async (device, use) => {
    const { page } = await open();
    await startCluster(page);
    const { number, term } = await leaderAfter(page, 0);
    await button(page, `n${number} leader, term ${term}, log ends at entry 1`).waitFor(WAIT);

    await actOnNode(page, `n${(number % 5) + 1}`, 'Pause');
    await use(button(page, /^Heal all/));
    await expectFocus(page, /^Partition…$/);

    await chooseInRunMenu(page, 'Freeze and step');
    await enterInConsole(page, 'put lamp on');
    const deliver = page.getByTestId('held').getByRole('button', { name: /^Deliver/ });
    await deliver.nth(3).waitFor(WAIT);
    const following = await deliver.nth(1).getAttribute('aria-label');
    await use(deliver.first());
    await expectFocus(page, new RegExp(`^${following}$`));

    await use(button(page, 'Stop run'));
    await expectFocus(page, /^Share$/);
    if (device === 'mouse') {
      // The user did not choose Share, so Space still starts the playback.
      await page.keyboard.press('Home');
      await page.keyboard.press('Space');
      await button(page, 'Pause the view').waitFor(WAIT);
      await page.keyboard.press('Space');
    }

    await use(button(page, 'More actions for this run'));
    await use(page.getByRole('menuitem', { name: 'Add a note…' }));
    await page.getByRole('textbox', { name: 'Note' }).fill('The lamp is on.');
    await use(button(page, 'Save'));
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await expectFocus(page, /^More actions for this run$/);
  });

  it('moves to the text of the lesson when an exercise turns its page', async () => {
    const { page } = await open({ size: { width: 1024, height: 700 } });
    const lesson = page.getByRole('group', { name: 'Lesson' });
    const instruction = (text: string) => page.getByTestId('instruction').filter({ hasText: text });
    await goTo(page, 'Learn');
    await button(page, 'Begin See an election').click(WAIT);
    await button(page, /^After a second or more/).press('Enter', WAIT);
    await expectFocus(page, /^Lesson$/);

    await instruction('Kill').waitFor(WAIT);
    const leader = `n${(await leaderAfter(page, 0)).number}`;
    await actOnNode(page, leader, 'Kill');
    await instruction('Restart').waitFor(WAIT);
    // The prediction came before the first step.
    await lesson.getByRole('listitem').first().getByText('You predicted').waitFor();
    await actOnNode(page, leader, 'Restart');
    await page.getByTestId('exercise-solved').waitFor(WAIT);
    const replay = lesson.getByRole('button', { name: /^Replay/ });
    await expect.poll(async () => (await readBottom(lesson)) - (await readBottom(replay))).toBeGreaterThan(0);

    await button(page, 'Final question').press('Enter');
    await expectFocus(page, /^Lesson$/);
  });
});
