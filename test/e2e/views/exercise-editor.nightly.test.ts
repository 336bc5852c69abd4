import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { expectAccessible } from '../harness/accessible.ts';
import { expectControls } from '../harness/controls.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { chooseInClassroomMenu, goTo } from '../harness/navigation.ts';
import { WAIT_MS } from '../harness/person.ts';
import { checkAllSizes, takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT = { timeout: WAIT_MS };
/** A simulation is CPU-bound, so only the test's own timeout limits it. */
const SIMULATION = { timeout: 0 };

inAnyWindow('the exercise page', (open) => {
  it('edits words, questions and steps in the file, with one undo history', async () => {
    const window = await open({ size: { width: 1366, height: 768 } });
    const { page, home } = window;
    const click = (name) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const see = (text, wait = WAIT) => page.getByText(text).filter({ visible: true }).first().waitFor(wait);
    const field = (name) => page.getByRole('textbox', { name, exact: true });
    const readText = () => readFileSync(path.join(home, 'exercises', 'two-leaders-who-wins.yaml'), 'utf8');
    const expectFile = (fields) => expect.poll(() => parse(readText()), WAIT).toMatchObject(fields);
    const expectNoNotice = () =>
      expect.poll(() => page.getByTestId('exercise-notices').innerText(), WAIT).toBe('');

    await goTo(page, 'Learn');
    await chooseInClassroomMenu(page, 'For teachers');
    await click('New exercise');
    await see('Done when');
    await field('Title').click();
    await page.keyboard.press('Control+a');
    await page.keyboard.type('Two leaders: who wins?');
    await expectFile({ title: 'Two leaders: who wins?' });
    const comments = readText().match(/^ *#.*/gm);

    await field('Step 1').click();
    await click('Replace step 1');
    await page.getByRole('menuitem', { name: 'Kill a follower' }).click();
    await see(/Done when a .*follower is killed/, SIMULATION);
    await click('Add a step');
    await takeThemeScreenshots(window, 'exercise-add-step');
    await page.getByRole('menuitem', { name: /^Restart/ }).click();
    await see('Done when the follower from step 1 is restarted and has caught up', SIMULATION);

    await click('Add a question');
    await see('Question 1 is still empty.');
    await takeThemeScreenshots(window, 'exercise-new-question');
    await page.keyboard.type('How many <b>stars</b>? #1\n1\n2');
    await page.getByRole('radio', { name: 'Choice 2 of question 1 is correct' }).check();
    await page.getByLabel('When question 1 is asked').selectOption('Asked before step 2 is shown');
    await click('Add a question');
    await page.keyboard.type('Is the lamp on, or off?\nOff\nOff');
    await see('Question 2 has the same choice twice.');
    await field('Choice 2 of question 2').fill('On');
    await field('Step 2').click();
    await click('Add a hint');
    await page.keyboard.type('Look for the cross.');
    await expectFile({
      objectives: [{}, { id: 'restart-2', hints: ['Look for the cross.'] }],
      questions: [
        {
          before: 'restart-2',
          ask: 'How many <b>stars</b>? #1',
          choices: [{ say: '1' }, { say: '2', right: true }],
        },
        { final: true, choices: [{ say: 'Off', right: true }, { say: 'On' }] },
      ],
    });
    await expectNoNotice();

    await goTo(page, 'Help');
    await field('Title').waitFor({ ...WAIT, state: 'detached' });
    await page.goBack();
    await see('✓ Checked', SIMULATION);
    await field('Step 1').click();
    await expectControls(page, 20);
    await expectAccessible(page);
    await checkAllSizes(window, 'exercise-editor');

    const before = readText();
    await field('Step 1').click();
    await click('Remove step 1');
    await expectFile({ objectives: [{ id: 'restart-2', hints: ['Look for the cross.'] }] });
    await see('Step 1 restarts a node that is not down', SIMULATION);
    await field('Title').press('Control+z');
    await expect.poll(readText, WAIT).toBe(before);

    await field('Step 2').click();
    await click('Remove step 2');
    await see('the version that you opened are outdated', SIMULATION);
    await expectFile({ objectives: [{}], questions: [{ final: true }, { final: true }] });
    expect(readText().match(/^ *#.*/gm)).toEqual(comments);
    await click('Show the file');
    await field('Text of the exercise').press('Control+End');
    await page.keyboard.type(' ');
    await takeThemeScreenshots(window, 'exercise-file');
    await click('Show the exercise');
    await page.keyboard.press('Control+z');
    await field('Title').press('Control+z');
    await expect.poll(readText, WAIT).toBe(before);
    await expectNoNotice();

    // The edit is made in the task that renders the page, so it precedes the first preview.
    await page.reload({ waitUntil: 'commit' });
    await page.evaluate(() =>
      new MutationObserver((_, observer) => {
        const choice = document.querySelector<HTMLElement>(
          '[aria-label="Choice 2 of question 2 is correct"]',
        );
        if (choice !== null) observer.disconnect();
        choice?.click();
      }).observe(document, { childList: true, subtree: true }),
    );
    await see('the version that you opened are outdated', SIMULATION);

    await click('Try as a student');
    await click('Back to the editor');
    await click('Make a pack…');
    await page.getByRole('checkbox', { name: 'Two leaders', checked: true }).waitFor(WAIT);
  });
});
