/** Tests what a new user sees before recording any run, and tours. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { readSampleTrace } from '../../src-main/lab/content/sample.ts';
import { parseTour } from '../../src-main/lab/teaching/tour-file.ts';
import { readBundledTour } from '../../src-main/lab/teaching/tours.ts';
import { writeTree } from '../support/write-tree.ts';
import { expectAccessible } from './harness/accessible.ts';
import { saveDownload } from './harness/downloads.ts';
import { drop } from './harness/drop.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { goTo } from './harness/navigation.ts';
import { checkAllSizes } from './harness/pictures.ts';
import { startSampleTour } from './harness/sample.ts';

const WAIT = { timeout: 20_000 };
const { steps } = parseTour('basics.yaml', readBundledTour().text);

const start = (page: Page) => page.getByRole('button', { name: 'Take the tour' });
const panel = (page: Page) => page.getByRole('region', { name: 'Tour' });
const heading = (page: Page, name = '') => panel(page).getByRole('heading', { name });

/** Returns the cursor time from the URL. */
const atNs = (page: Page) => Number(new URL(page.url()).searchParams.get('at'));

/** Returns the ids of the nodes that have an outline. */
const outlined = (page: Page) =>
  page
    .locator('[data-tour-node]')
    .evaluateAll((nodes) =>
      nodes.flatMap((node) =>
        getComputedStyle(node).outlineStyle === 'none' ? [] : node.getAttribute('data-tour-node'),
      ),
    );

const folder = writeTree({});

inAnyWindow('the first launch', (open) => {
  it('leads through the tour to the first exercise by keyboard', async () => {
    const window = await open({ animated: true });
    const { page } = window;
    await start(page).waitFor(WAIT);
    await expect.poll(() => start(page).evaluate((it) => it === document.activeElement)).toBe(true);
    await page.keyboard.press('Enter');
    await heading(page, steps[0]?.title).waitFor(WAIT);
    await expect.poll(() => outlined(page), WAIT).toHaveLength(5);
    await expect.poll(() => page.locator('[data-tour-part=role]').count()).toBe(5);
    await expect.poll(() => page.locator('[data-tour-part]:visible').count()).toBe(0);
    const back = panel(page).getByRole('button', { name: 'Back' });
    const box = await back.boundingBox();

    for (const step of steps.slice(1)) {
      await page.keyboard.press('ArrowRight');
      await heading(page, step.title).waitFor(WAIT);
      await expect.poll(() => back.boundingBox()).toEqual(box);
      if (step.title !== 'A candidate asks for votes') continue;
      await page.keyboard.press('r');
      await expect.poll(() => atNs(page), WAIT).toBe(step.atNs);
      await expect.poll(() => outlined(page)).toEqual([step.highlight[0]?.node]);
      await page.locator('[data-role=candidate] [data-tour-part=term]').waitFor(WAIT);
      await expectAccessible(page);
      await checkAllSizes(window, 'tour');
    }
    await expect.poll(() => atNs(page), WAIT).toBe(steps.at(-1)?.atNs);

    await goTo(page, 'Home');
    await page.getByRole('button', { name: 'Continue the course' }).waitFor(WAIT);
    await page.goBack();
    await back.click();
    await goTo(page, 'Learn');
    await page.getByRole('button', { name: `Continue at step ${steps.length - 1}` }).press('Enter');
    await heading(page, steps.at(-2)?.title).waitFor(WAIT);
    await page.keyboard.press('Enter');
    await panel(page).getByRole('button', { name: 'First exercise' }).press('Enter');
    await page.getByText('LIVE', { exact: true }).waitFor(WAIT);
    await expect.poll(() => panel(page).count()).toBe(0);
  });

  it('plays notes as a tour, and exports a tour that a student opens with its trace', async () => {
    const teacher = await open();
    const { page } = teacher;
    await startSampleTour(page);
    await heading(page, 'leads five nodes').waitFor(WAIT);
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await heading(page, 'is killed').waitFor(WAIT);
    await panel(page).getByRole('button', { name: 'Close the tour' }).click();
    const tour = path.join(folder, 'tour.yaml');
    const trace = path.join(folder, 'run.qlab');
    await page.keyboard.press('Control+K');
    await page.keyboard.type('Export the notes as a tour');
    await saveDownload(teacher, () => page.keyboard.press('Enter'), tour);
    writeFileSync(
      tour,
      `\uFEFF${readFileSync(tour, 'utf8').replace('Five nodes start', '<b>Start</b>')}`,
      'utf16le',
    );
    writeFileSync(trace, await readSampleTrace());

    const { page: student } = await open();
    await start(student).waitFor(WAIT);
    const bad = path.join(folder, 'bad.yaml');
    writeFileSync(bad, 'format: quorum-lab/tour\nversion: 2\n');
    await drop(student, bad);
    await student.getByRole('alert').filter({ hasText: 'bad.yaml:2:' }).waitFor(WAIT);
    await drop(student, tour, trace);
    await heading(student, '<b>Start</b>').waitFor(WAIT);
  });
});
