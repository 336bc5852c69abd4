/** Tests the list of all runs, and double clicks on buttons. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Locator } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { inWindow } from './harness/every-window.ts';
import { openAllRuns, openAllScenarios } from './harness/home.ts';
import { goToReadyMade } from './harness/navigation.ts';
import { WAIT_MS } from './harness/person.ts';
import { takeScreenshot } from './harness/pictures.ts';
import { cli } from './harness/recorded-crash.ts';

const WAIT = { timeout: WAIT_MS };
const SCENARIOS = ['why/two-leaders', 'why/persist-vote', 'why/no-op'];

/** Double-clicks as a person does, slowly enough for the page to change between the clicks. */
async function doubleClick(target: Locator, waitForChange: () => Promise<unknown>): Promise<void> {
  await target.click(WAIT);
  await waitForChange();
  await target.page().mouse.down({ clickCount: 2 });
  await target.page().mouse.up({ clickCount: 2 });
}

inWindow('browser', 'all runs', (open) => {
  it('shows the results of runs that were never opened, and forgets a deleted run', async () => {
    const home = mkdtempSync(path.join(tmpdir(), 'all-runs-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const lab = async (...args: string[]) => {
      const env = { ...process.env, QUORUM_LAB_HOME: home };
      return JSON.parse(
        (await promisify(execFile)(process.execPath, [cli, ...args, '--json'], { env })).stdout,
      );
    };
    const headlines: string[] = [];
    for (const name of SCENARIOS) {
      const { trace } = await lab('run', name, '--engine', 'simulation');
      headlines.unshift((await lab('diagnose', trace.file)).headline);
    }
    const window = await open({ home });
    const { page } = window;
    await openAllRuns(page);
    const rows = page.locator('tbody tr');
    await expect.poll(() => rows.locator('td:nth-child(3) > p').allTextContents(), WAIT).toEqual(headlines);
    await takeScreenshot(window, 'all-runs');

    for (const at of [0, 1]) await rows.nth(at).getByRole('checkbox').check();
    await rows
      .first()
      .getByRole('button', { name: /^More actions/ })
      .click();
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    const confirm = page.getByRole('button', { name: 'Delete', exact: true });
    // The second click is on a row, as it is in a list that reaches under the dialog.
    await doubleClick(confirm, async () => {
      await expect.poll(() => rows.count()).toBe(2);
      await rows.last().getByRole('cell').nth(2).hover();
    });
    await page.getByRole('button', { name: 'Compare: select one more' }).waitFor();
    await rows.last().getByRole('checkbox').check();
    await expect.poll(() => page.url()).not.toContain('run=');
    await page.getByRole('button', { name: 'Compare selected runs' }).click();
    await expect.poll(() => page.url()).toContain('view=compare');
  });
});

inWindow('browser', 'a double click', (open) => {
  it('presses a button once, and leaves open the dialog or menu that it opened', async () => {
    const { page } = await open();
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await openAllScenarios(page);
    await page.getByText('Leader crash', { exact: true }).click(WAIT);
    await button('View Leader crash').click();
    await button('Duplicate').dblclick(WAIT);
    await page.getByText('My scenarios · Saved').waitFor(WAIT);
    await button('More actions for this file').dblclick();
    await page.getByRole('menuitem', { name: 'Rename the file…' }).dblclick();
    const name = page.getByRole('textbox', { name: 'File name' });
    await expect.poll(() => name.inputValue()).toBe('leader-crash-copy');
    await name.fill('My Pause Test');
    await button('Rename').dblclick();
    await page.getByText('The file is now “my-pause-test”, because a name consists of').waitFor();

    await openAllRuns(page);
    await button('Free up space…').dblclick();
    await page
      .getByRole('dialog', { name: 'Free up space' })
      .getByRole('button', { name: /^(Cancel|Close)/ })
      .click();
  });

  it('on Resume starts an experiment once', async () => {
    const { page } = await open();
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await goToReadyMade(page);
    const question = page.getByRole('listitem', { name: 'How long does an election take?' });
    await question.getByRole('button', { name: 'Options' }).click();
    await page.getByLabel('Trials per configuration').fill('1000');
    await page.keyboard.press('Enter');
    await button('Stop').click(WAIT);
    await button('Resume').dblclick(WAIT);
    await button('Stop').waitFor(WAIT);
    await expect.poll(() => page.getByText('is already running').count()).toBe(0);
    await button('Stop').click();
    await button('Resume').waitFor(WAIT);
  });
});
