import path from 'node:path';
import { expect, it } from 'vitest';
import { runCli } from '../cluster/harness/run-cli.ts';
import { writeTree } from '../support/write-tree.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { chooseInRunMenu } from './harness/navigation.ts';
import { ACTIONS_MAX, leaderAfter, Person, WAIT_MS } from './harness/person.ts';
import { takeScreenshot } from './harness/pictures.ts';

const folder = writeTree({});

inAnyWindow('the main workflow', (open) => {
  it('can be completed with the keyboard alone, and saved as a scenario and an exercise', async () => {
    const window = await open();
    const { page } = window;
    const person = new Person(page);
    await person.enterOn(page.getByRole('button', { name: 'Start a cluster' }));
    const first = await leaderAfter(page, 0);
    await person.press(String(first.number));
    await person.press('K');
    await leaderAfter(page, first.term);
    await person.press('Shift+S');
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await person.enterOn(page.getByRole('button', { name: 'Home' }));
    await person.enterOn(page.getByRole('button', { name: 'Open 5 nodes, workshop' }));
    await person.press('Shift+E');
    await expect
      .poll(() => page.getByRole('status').textContent(), { timeout: WAIT_MS })
      .toMatch(/^\d.*n\d.* term \d/);
    expect(person.actions).toBeLessThanOrEqual(ACTIONS_MAX);
    await takeScreenshot(window, 'journey-end');

    await page.keyboard.press('Alt+f');
    const dialog = page.getByTestId('by-hand');
    await dialog.waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await takeScreenshot(window, 'by-hand');
    await person.enterOn(dialog.getByRole('button', { name: 'Save as scenario' }));
    await page.locator('.cm-line', { hasText: `kill: n${first.number}` }).waitFor({ timeout: WAIT_MS });
    const scenario = path.join(window.home, 'scenarios', '5-nodes-workshop-again.yaml');
    const trace = path.join(folder, 'again.qlab');
    const again = await runCli('run', scenario, '--engine', 'simulation', '--trace', trace, '--json');
    const result = JSON.parse(again.stdout) as { elections: { leader: string }[] };
    expect(result).toMatchObject({ ok: true, failure: null, nodes: 5 });
    // Accept either of the last two leaders, because the scenario kills the leader again, and a successor may
    // or may not be elected before the run ends.
    const leaders = result.elections.map(({ leader }) => leader);
    expect(leaders.slice(-2)).toContain(`n${first.number}`);

    // Drafting is CPU-bound, so only the test's own timeout limits it.
    const see = (text: string) =>
      page.getByRole('region', { name: 'Exercise' }).getByText(text).waitFor({ timeout: 0 });
    await page.goBack();
    await chooseInRunMenu(page, 'Make an exercise');
    await see('Kill the leader. Check that a new leader is elected');
  });
});
