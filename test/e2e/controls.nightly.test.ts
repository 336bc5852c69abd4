/** Tests that the window shows few controls, and that every released command can still be reached. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { formatShortcut } from '../../src-renderer/commands/keys.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../servers/causes/stored-runs.ts';
import { writeTree } from '../support/write-tree.ts';
import { actOnNode } from './harness/cluster-view.ts';
import { expectControls, expectWords } from './harness/controls.ts';
import { drop } from './harness/drop.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { openAllScenarios, startCluster } from './harness/home.ts';
import { goTo } from './harness/navigation.ts';
import { leaderAfter, WAIT_MS } from './harness/person.ts';

/** The default shortcuts of the commands of release ebc2a31f, by id. Users' settings refer to these ids. */
const RELEASED = JSON.parse(readFileSync(path.join(import.meta.dirname, 'released-commands.json'), 'utf8'));
/**
 * These apply only to a violation, an experiment's result, a running query or a user's program.
 * The tests of those views use them.
 */
const TESTED_ELSEWHERE = [
  'checks.table',
  'experiments.list',
  'experiments.table',
  'query.cancel',
  'timeline.standard-error',
];
const WAIT = { timeout: WAIT_MS };

/** Returns the id and the shortcuts of each command in a list. */
const readCommands = (page: Page) =>
  page
    .locator('[data-item^="command:"]')
    .evaluateAll((rows) =>
      rows.map((row) => [
        row.getAttribute('data-item').replace('command:', ''),
        [...row.querySelectorAll('kbd')].map((key) => key.textContent),
      ]),
    );

const folder = writeTree({});

inAnyWindow('the window at 1366×768', (open) => {
  it('shows few controls, and lists every released command with its shortcuts', async () => {
    const { page } = await open({ size: { width: 1366, height: 768 } });
    const listed = new Map();
    /** Returns the ids in the palette once it has the command, because a view registers its own when it has loaded. */
    const readPalette = async (expected: string) => {
      await page.keyboard.press('Control+K');
      await page.locator(`[data-item="command:${expected}"]`).waitFor(WAIT);
      const commands = await readCommands(page);
      for (const [id, keys] of commands) listed.set(id, keys);
      await page.keyboard.press('Escape');
      await page.getByTestId('palette').waitFor({ state: 'detached' });
      return commands.map(([id]) => id);
    };

    await page.getByRole('button', { name: 'All scenarios' }).waitFor(WAIT);
    await expectControls(page, 16);
    await expectWords(page, 165);
    await openAllScenarios(page);
    await expectControls(page, 75);
    await expectWords(page, 800);
    await goTo(page, 'Learn');
    await page.getByRole('button', { name: 'Begin See an election' }).waitFor(WAIT);
    await expectControls(page, 25);
    await expectWords(page, 200);
    await page.getByRole('button', { name: 'Exam questions' }).click();
    await page.getByRole('button', { name: 'Figure 7' }).click();
    await page.getByText('Can win').first().waitFor(WAIT);
    await expectControls(page, 19);
    await expectWords(page, 350);

    await startCluster(page);
    const first = await leaderAfter(page, 0);
    await actOnNode(page, `n${first.number}`, 'Kill');
    const second = await leaderAfter(page, first.term);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Replay the election' }).waitFor(WAIT);
    await expectControls(page, 29);
    await page.locator(`button[data-node="n${second.number}"]`).click();
    await page.getByTestId('action-menu').waitFor();
    await expectControls(page, 36);
    await expect
      .poll(async () => (await readPalette('cluster.kill')).slice(0, 5), WAIT)
      .toEqual(['cluster.write', 'fault.divide', 'cluster.heal', 'held.freeze', 'cluster.kill']);

    await goTo(page, 'Timeline');
    await readPalette('timeline.logs');
    for (const key of ['L', '0', 'A']) await page.keyboard.press(key);
    await readPalette('timeline.logs-earlier');
    await page.keyboard.press('/');
    await page.keyboard.type('n1');
    await page.keyboard.press('Enter');
    await readPalette('timeline.filter-clear');
    await goTo(page, 'Latency');
    await readPalette('latency.table');
    await page.keyboard.press('Shift+A');
    await readPalette('checks.again');
    await goTo(page, 'SQL');
    await expect.poll(async () => (await readPalette('query.run'))[0], WAIT).toMatch(/^query\./);
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor(WAIT);
    await goTo(page, 'Experiments');
    await expect.poll(async () => (await readPalette('experiments.file'))[0], WAIT).toBe('experiments.file');

    // Dropped logs lead to their cause without a click.
    const [{ logs }] = readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-slow-disk-leader'));
    await drop(page, ...writeLogs(path.join(folder, 'dropped'), logs));
    await page.getByRole('heading', { name: /had no working leader.*slow disk/ }).waitFor(WAIT);

    await page.keyboard.press('Shift+D');
    await page.getByRole('option').first().click();
    await readPalette('compare.fit');

    await goTo(page, 'Home');
    await page.getByRole('button', { name: 'Take the tour' }).click();
    await page.getByRole('button', { name: 'Next', exact: true }).click(WAIT);
    await readPalette('tour.leave');
    await page.getByRole('button', { name: 'Close the tour' }).click();
    await goTo(page, 'Home');
    await page.getByRole('button', { name: 'Sample' }).click();
    await page.getByTestId('summary').getByRole('heading').first().waitFor(WAIT);

    // There are now more runs than Home lists.
    await goTo(page, 'Home');
    await expect.poll(() => page.getByRole('button', { name: /^Open \S/ }).count(), WAIT).toBeGreaterThan(2);
    await expectControls(page, 25);

    // The list of shortcuts also has the commands of all views that do not apply now, such as "Select n9".
    await goTo(page, 'Help');
    await page.getByRole('button', { name: 'Keyboard shortcuts' }).click();
    await page.locator('[data-item="command:window.palette"]').waitFor(WAIT);
    for (const [id, keys] of await readCommands(page)) listed.set(id, keys);

    expect(Object.keys(RELEASED).filter((id) => !listed.has(id))).toEqual(TESTED_ELSEWHERE);
    const lostKeys = Object.entries(RELEASED).filter(
      ([id, keys]) => listed.has(id) && !keys.every((key) => listed.get(id).includes(formatShortcut(key))),
    );
    expect(lostKeys).toEqual([]);
  });
});
