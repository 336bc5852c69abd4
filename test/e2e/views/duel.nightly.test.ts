/**
 * Tests how the window shows two duelling proposers: which ballot preempted which, which value was chosen,
 * and why.
 */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { duelTrace, type DuelTrace } from '../../unit/trace/duel-trace.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { chooseAction } from '../harness/cluster-view.ts';
import { inAnyWindow, inWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { openClusterForm } from '../harness/home.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT_MS = 30_000;
/** Node processes are slow to start on a busy machine with few cores. */
const LIVE_MS = 90_000;

let duel: DuelTrace;
beforeAll(async () => {
  duel = await duelTrace();
});
afterAll(() => rmSync(duel.folder, { recursive: true, force: true }));

inAnyWindow('a recorded duel', (open) => {
  it('can be inspected ballot by ballot with the keyboard, with the mouse and in a table', async () => {
    const window = await open({ open: [duel.file] });
    const { page } = window;
    const timeline = page.getByRole('button', { name: 'Timeline', exact: true }).first();
    await timeline.click({ timeout: WAIT_MS });
    const drawing = page.getByRole('img', { name: /^Timeline from/ });
    await drawing.waitFor({ timeout: WAIT_MS });
    const inspector = page.getByRole('complementary');

    await page.keyboard.press('Home');
    await page.keyboard.press('e');
    await inspector.getByRole('heading', { name: '1.n1: preempted by 1.n2' }).waitFor({ timeout: WAIT_MS });
    await inspector.getByRole('button', { name: 'Show 1.n2, which preempted it' }).click();
    await inspector.getByRole('heading', { name: '1.n2: preempted by 2.n1' }).waitFor({ timeout: WAIT_MS });
    await takeThemeScreenshots(window, 'duel');

    await page.keyboard.press('t');
    const table = page.getByRole('grid', { name: 'ballots of the run' });
    const won = table.getByRole('row', {
      name: /n1 proposed put colour green for slot 1 .*; it was chosen after/,
    });
    await won.focus({ timeout: WAIT_MS });
    await page.keyboard.press('Enter');
    const chosen = inspector.getByRole('heading', { name: /^\d+\.n1: put colour green is chosen$/ });
    await chosen.waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() => inspector.getByTestId('ballot-value').innerText())
      .toMatch(
        /^The node had to propose put colour green \(the value that n\d accepted in ballot \d+\.n\d\)/,
      );
    const phases = inspector.getByTestId('ballot-phase');
    await phases.filter({ hasText: 'promises' }).waitFor();
    await expectAccessible(page);
    await page.keyboard.press('t');

    // Click the last ballot. It is on the top lane, because n1's own value is chosen last.
    await drawing.waitFor({ timeout: WAIT_MS });
    const box = await drawing.boundingBox();
    if (box === null) throw new Error('the Timeline is not visible');
    const lane = box.y + box.height * 0.24;
    await expect
      .poll(
        async () => {
          await page.mouse.click(box.x + 124 + (box.width - 124) * 0.8, lane);
          return inspector.getByRole('heading', { name: /: put colour red is chosen$/ }).count();
        },
        { timeout: WAIT_MS },
      )
      .toBe(1);
    await expect.poll(() => page.getByText(/no leader|elected|leaderless/i).count()).toBe(0);
  });
});

inWindow('browser', 'a live basic Paxos cluster', (open) => {
  it('shows ballots as they happen, and offers no leadership commands', async () => {
    const window = await open();
    const { page } = window;
    await openClusterForm(page);
    await page.getByLabel('Nodes', { exact: true }).fill('3');
    await page.getByLabel('Number of clients').fill('3');
    await page.getByLabel('Protocol').selectOption('basic-paxos');
    await page.getByRole('button', { name: 'Start cluster' }).click();
    await new FaultWindow(window).load(8);
    const boxes = page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button');
    await boxes.filter({ hasText: 'proposer' }).first().click({ timeout: LIVE_MS });
    const inspector = page.getByRole('complementary');
    await chooseAction(page, 'More faults…');
    await page.locator('[data-command="cluster.snapshot"]').waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() =>
        page.locator('[data-command="cluster.campaign"], [data-command="cluster.transfer"]').count(),
      )
      .toBe(0);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Timeline', exact: true }).first().click();
    await page.keyboard.press('Shift+E');
    await inspector.getByRole('heading', { name: /^\d+\.n\d: / }).waitFor({ timeout: LIVE_MS });
    await page.keyboard.press('t');
    await page
      .getByRole('grid', { name: 'ballots of the run' })
      .getByRole('row', { name: /it was chosen after/ })
      .first()
      .waitFor({ timeout: LIVE_MS });
  }, 300_000);
});
