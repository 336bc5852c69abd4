/** Tests solving an exercise with the mouse on a real cluster, and the tools for teachers. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { readCourse } from '../../src-main/exercises/course.ts';
import type { GradedRun } from '../../src-main/exercises/model/graded.ts';
import { parseStudentResults, serializeStudentResults } from '../../src-main/exercises/results-file.ts';
import { EXERCISE_TEXT } from '../unit/exercises/exercise-fixtures.ts';
import { expectAccessible } from './harness/accessible.ts';
import { chooseAction } from './harness/cluster-view.ts';
import { expectControls } from './harness/controls.ts';
import { inAnyWindow, inEveryWindow } from './harness/every-window.ts';
import { FaultWindow } from './harness/fault-window.ts';
import { saveDownload } from './harness/downloads.ts';
import { chooseInClassroomMenu, chooseInRunMenu, goTo } from './harness/navigation.ts';
import { takeThemeScreenshots } from './harness/pictures.ts';

const WAIT_MS = 40_000;
const PACK = 'format: quorum-lab/pack\nversion: 1\ntitle: An evening\n';

const SOLVED: GradedRun = {
  runId: '01a29eef-0000-7000-8000-000000000001',
  exercise: 'duel',
  drawn: null,
  solved: true,
  played: null,
  beganNs: 1,
  tookMs: 60_000,
  objectives: [],
  bonus: [],
  questions: [],
  help: { hints: 0, stuckMs: 0, isStuck: false },
  quiz: null,
  understood: false,
  picks: 0,
};

const panel = (page: Page) => page.getByRole('region', { name: 'Exercise', exact: true });
const press = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name }).first().click({ timeout: WAIT_MS });

const giveFiles = (page: Page, files: Record<string, string>) =>
  page.getByLabel('Exercise pack or results files').setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    })),
  );

const NODES = { leader: '[data-role=leader][data-status=running]', down: '[data-status=killed]' };
const clickNode = (page: Page, state: keyof typeof NODES) =>
  page.locator(`button${NODES[state]}`).click({ timeout: WAIT_MS });
const expectInstruction = (page: Page, text: string) =>
  page.getByTestId('instruction').filter({ hasText: text }).waitFor({ timeout: WAIT_MS });

const expectFewControls = (page: Page) => expectControls(page, 25);

inAnyWindow('an exercise', (open) => {
  it('can be started, predicted, solved, explained and restarted, with at most 25 controls', async () => {
    const window = await open();
    const { page } = window;
    await window.resize(1366, 768);
    await goTo(page, 'Learn');
    await page.getByRole('heading', { name: 'The course' }).waitFor();
    await expectAccessible(page);
    await chooseInClassroomMenu(page, 'For teachers');
    await giveFiles(page, { 'pack.yaml': `${PACK}exercises: [see-an-election, duel]` });
    await page.getByRole('heading', { name: 'An evening' }).waitFor();
    await press(page, 'Begin See an election');

    // Actions are withheld, with an explanation, until the student has answered the question.
    await panel(page).getByText('There is no penalty for a wrong guess').waitFor({ timeout: WAIT_MS });
    await clickNode(page, 'leader');
    await page.getByTestId('action-menu').getByText('Answer the question first.').waitFor();
    await expect
      .poll(() => page.getByRole('button', { name: /^(Kill|Isolate|Partition…|Heal all)/ }).count())
      .toBe(0);
    const box = await panel(page).boundingBox();
    await expectFewControls(page);
    await expectAccessible(page);
    await press(page, 'Immediately, because the other nodes are notified');

    await expectInstruction(page, 'Click the leader (the node with the star), then choose Kill.');
    await press(page, 'Hint');
    await panel(page).getByText('The ring on each follower').waitFor();
    await press(page, 'Signal the teacher');
    await page.getByText('This red frame is a sign for the teacher').waitFor();
    await expect.poll(() => page.title()).toBe('Teacher needed · Quorum Lab');
    await press(page, 'Stop signalling');

    // A wrong target is explained, and one click undoes it.
    await page.locator('button[data-role=follower][data-status=running]').first().click();
    await chooseAction(page, 'Kill');
    await panel(page)
      .getByText('(a follower), but this step asks you to kill the leader.')
      .waitFor({ timeout: WAIT_MS });
    await expectFewControls(page);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'exercise-wrong-target');
    await window.resize(1366, 768);
    await press(page, 'Undo the fault');
    await expectInstruction(page, 'Click the leader (the node with the star), then choose Kill.');
    await page.locator(`button${NODES.down}`).waitFor({ state: 'detached', timeout: WAIT_MS });

    await clickNode(page, 'leader');
    await expectFewControls(page);
    await chooseAction(page, 'Kill');
    await expectInstruction(page, 'Click a node that is down, then choose Restart.');
    await clickNode(page, 'down');
    await expectFewControls(page);
    // The countdown lasts two seconds, so it may be over when the action returns.
    const countdown = panel(page)
      .getByRole('timer')
      .getByText(/^Wait [12] s$/);
    await Promise.all([countdown.waitFor({ timeout: WAIT_MS }), chooseAction(page, 'Restart')]);
    await page.getByTestId('exercise-solved').waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() => panel(page).textContent())
      .toMatch(/You predicted: Immediately.*Wrong prediction\s*Correct answer: After a second/s);
    await expectFewControls(page);
    await expectAccessible(page);

    // The final question can still be answered after the run has stopped.
    await chooseInRunMenu(page, 'Stop and leave');
    await press(page, 'Answer the final question');
    await press(page, 'Elect a new leader immediately');
    await page.getByTestId('quiz-feedback').getByText('Nothing tells the followers').waitFor();
    await expectAccessible(page);
    await expect.poll(() => panel(page).boundingBox()).toEqual(box);
    await takeThemeScreenshots(window, 'exercise-solved');

    // The saved run links to the events that solved the exercise.
    await panel(page).getByRole('button', { name: 'Back' }).click();
    await press(page, /^Step 1 done at/);
    await expect.poll(() => new URL(page.url()).searchParams.get('at')).not.toBeNull();

    await panel(page).getByRole('button', { name: 'Replay in slow motion' }).focus();
    await page.keyboard.press('Enter');
    await expect.poll(() => new URL(page.url()).searchParams.get('view')).toBe('timeline');
    await page.getByRole('button', { name: /^Speed \S+: shown \d+× slower/ }).waitFor();
    await page.getByRole('button', { name: 'Pause the view' }).waitFor();
    await takeThemeScreenshots(window, 'exercise-slowly');

    await chooseInRunMenu(page, 'Start again');
    await panel(page).getByText('There is no penalty for a wrong guess').waitFor({ timeout: WAIT_MS });

    // After the wrong answer above, the correct answer in a new run does not earn "understood".
    await press(page, 'After a second or more');
    await expectInstruction(page, 'choose Kill');
    await clickNode(page, 'leader');
    await chooseAction(page, 'Kill');
    await expectInstruction(page, 'choose Restart');
    await clickNode(page, 'down');
    await chooseAction(page, 'Restart');
    await press(page, 'Final question');
    await press(page, 'Elect a new leader after a timeout');
    await page.getByTestId('quiz-feedback').getByText('Correct.', { exact: true }).waitFor();
    await expectFewControls(page);
    await expect.poll(() => page.getByTestId('exercise-understood').count()).toBe(0);
    await goTo(page, 'Learn');
    await page.getByText('1 of 2 solved', { exact: true }).waitFor();

    // Leaving a solved exercise stops its cluster.
    await goTo(page, 'Home');
    await page.getByRole('button', { name: 'Start a cluster' }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('region', { name: 'Recent' }).getByText('Solved', { exact: true }).first().waitFor();
    await press(page, 'Continue the course');

    await chooseInClassroomMenu(page, 'Hand in results');
    const results = path.join(window.home, 'results.json');
    await saveDownload(window, () => press(page, 'Save results'), results);
    await giveFiles(page, { 'results.json': readFileSync(results, 'utf8') });
    await page.getByRole('row', { name: 'Elect a new leader immediately wrong 1 of 1' }).waitFor();
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'class-answers');
  });

  it('offers to stop a running cluster, and then begins', async () => {
    const window = await open();
    const { page } = window;
    await new FaultWindow(window).start();
    await goTo(page, 'Learn');
    await press(page, 'Begin See an election');
    await page.getByRole('dialog', { name: /is running$/ }).waitFor();
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'stop-and-begin');
    await press(page, 'Cancel');
    await press(page, 'Begin See an election');
    await press(page, 'Stop it and begin');
    await panel(page).getByText('There is no penalty for a wrong guess').waitFor({ timeout: WAIT_MS });
  });

  it('asks several questions one at a time, and ends a pack with handing in', async () => {
    const window = await open();
    const { page } = window;
    const expectText = (text: string) => panel(page).getByText(text).waitFor({ timeout: WAIT_MS });
    await window.resize(1366, 768);
    await goTo(page, 'Learn');
    const lamp = readFileSync(new URL('../unit/exercises/many-questions.yaml', import.meta.url), 'utf8');
    await giveFiles(page, { 'pack.yaml': `${PACK}exercises: [lamp]`, 'lamp.yaml': lamp });
    await page.getByRole('heading', { name: 'An evening' }).waitFor();
    await press(page, 'Begin The lamp');
    await press(page, 'Only the leader');
    await press(page, 'Hint');
    await expectText('Use the button above.');
    await expectText('You predicted');
    await expect.poll(() => panel(page).textContent()).not.toMatch(/Wrong|survive/);
    await press(page, 'Write lamp');

    await expectText('One copy would not survive a crash.');
    await expect.poll(() => panel(page).textContent()).not.toMatch(/Check the lamp|Read lamp/);
    await expect
      .poll(() => page.getByTestId('node-value').allTextContents())
      .toEqual(Array(3).fill('lamp = lit'));
    await expectFewControls(page);
    await takeThemeScreenshots(window, 'second-prediction');
    await press(page, 'The new value');
    await press(page, 'Read lamp');
    await expectText('Right prediction');
    await press(page, 'Final questions');
    await press(page, 'It survives');
    await expectText('A majority has stored it.');
    await press(page, 'Next question');
    await expectText('2 of 2');

    await chooseInRunMenu(page, 'Stop and leave');
    await press(page, 'Answer the final question');
    await press(page, 'Five nodes');
    await press(page, 'Finish and hand in');
    await page.getByText('You have finished this pack.').waitFor();
    const results = path.join(window.home, 'results.json');
    await saveDownload(window, () => press(page, 'Save results'), results);
    await giveFiles(page, { 'results.json': readFileSync(results, 'utf8') });
    await page.getByRole('row', { name: 'Three nodes correct 0 of 1' }).waitFor();
    await page.getByRole('row', { name: 'Guessed correctly 1 of 2' }).waitFor();
  });
});

// Run this test in both the desktop app and the browser, because they save files differently.
inEveryWindow('exercise packs and results', (open) => {
  it('loads a pack, saves results, and combines the results of a group', async () => {
    const window = await open();
    const { page } = window;
    await goTo(page, 'Learn');
    await chooseInClassroomMenu(page, 'For teachers');
    const give = (file: string, text: string) => giveFiles(page, { [file]: text });

    await give('pack.yaml', `${PACK}exercises: [duel, nobody]\n`);
    await page.getByRole('alert').getByText('pack.yaml:4:19: unknown exercise "nobody"').waitFor();
    await giveFiles(page, {
      'pack.yaml': `${PACK}exercises: [mine]\n`,
      'mine.yaml': EXERCISE_TEXT.replace(/, workload: \{.*?\}/, ''),
    });
    await page.getByRole('heading', { name: 'An evening' }).waitFor();
    await expect.poll(() => page.getByRole('button', { name: /^Begin / }).count()).toBe(1);
    await expect.poll(() => page.getByRole('button', { name: /^(Edit|View) / }).count()).toBe(0);
    await press(page, 'Back to the built-in course');
    await page.getByRole('button', { name: 'Begin See an election' }).waitFor();
    await page.getByRole('button', { name: 'Edit A test' }).waitFor();
    await takeThemeScreenshots(window, 'my-exercises');

    await press(page, 'Make a pack…');
    for (const name of ['A test', 'See an election', 'Duelling proposers'])
      await page.getByRole('checkbox', { name }).check();
    await press(page, 'Move A test down');
    await page.keyboard.press('Enter');
    await expectAccessible(page);
    const pack = path.join(window.home, 'saved.yaml');
    await press(page, 'Save pack');
    await page
      .getByRole('alert')
      .getByText('“A test” did not pass its check.')
      .waitFor({ timeout: 2 * WAIT_MS });
    await takeThemeScreenshots(window, 'make-a-pack');
    await saveDownload(window, () => press(page, 'Save anyway'), pack);
    expect(readCourse(pack).exercises.map(({ title }) => title)).toEqual([
      'See an election',
      'Duelling proposers',
      'A test',
    ]);

    await chooseInClassroomMenu(page, 'Hand in results');
    await page.getByRole('textbox', { name: 'Name (optional)' }).fill('Ada');
    const own = path.join(window.home, 'saved.json');
    const name = await saveDownload(window, () => press(page, 'Save results'), own);
    expect(name).toMatch(/^results-[A-Z0-9]{4}\.json$/);
    const saved = parseStudentResults(name, readFileSync(own, 'utf8'));
    expect(saved.name).toBe('Ada');
    // Another student submits the same run as Ada.
    await give(name, serializeStudentResults({ ...saved, attempts: [SOLVED] }));
    await give(
      'b.json',
      serializeStudentResults({ ...saved, seat: 'B', name: '<b>Bo</b>', attempts: [SOLVED] }),
    );
    const table = page.getByRole('region', { name: 'Group results' });
    await table.getByRole('cell', { name: '<b>Bo</b>' }).waitFor();
    await table.getByText('was submitted from several seats').waitFor();
    await table.getByRole('cell', { name: '1 of 1' }).waitFor();
    await giveFiles(page, {
      'cut.json': serializeStudentResults({ ...saved, seat: 'C' }).slice(0, 60),
      'empty.json': '',
      'last.json': serializeStudentResults({ ...saved, seat: 'D', name: 'Di' }),
    });
    await table.getByRole('cell', { name: 'Di', exact: true }).waitFor();
    const unreadable = table.getByRole('region', { name: /^2 files could not be read/ });
    for (const file of ['cut.json', 'empty.json']) await unreadable.getByText(file).waitFor();
    await expect.poll(() => table.textContent()).not.toMatch(/Guessed|Understood/);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'group-results');
    await unreadable.getByText('Ask the student to send it again').first().waitFor();
    await give('cut.json', serializeStudentResults({ ...saved, seat: 'C' }));
    await table.getByRole('region', { name: /^1 file could not be read/ }).waitFor();

    await expect.poll(() => page.getByRole('heading', { name: 'The course' }).count()).toBe(0);
    await table.getByRole('button', { name: 'Close' }).click();
    await press(page, 'Timer');
    await press(page, '8 minutes');
    await expect.poll(() => page.getByRole('timer').textContent()).toContain('8 min');
    await page.keyboard.press('Escape');
  });
});
