/**
 * The only UI test in the quick suite. `keyboard-journey.slow.test.ts` runs the same workflow with the
 * keyboard.
 */
import { expect, it } from 'vitest';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { ACTIONS_MAX, leaderAfter, MS_MAX, Person, WAIT_MS } from './harness/person.ts';

inAnyWindow('the main workflow', (open) => {
  it('starts a cluster, kills the leader, waits for a new one, stops the run, reopens the trace and steps to the election', async () => {
    const { page } = await open();
    const person = new Person(page);
    await person.click(page.getByRole('button', { name: 'Start a cluster' }));
    const first = await leaderAfter(page, 0);
    await person.press(String(first.number));
    await person.press('K');
    const second = await leaderAfter(page, first.term);
    expect(second.number).not.toBe(first.number);
    await person.click(page.getByRole('button', { name: 'Stop run' }));
    await page.getByText('REPLAY', { exact: true }).waitFor({ timeout: WAIT_MS });
    await person.click(page.getByRole('button', { name: 'Home' }));
    await person.click(page.getByRole('button', { name: 'Open 5 nodes, workshop' }));
    await person.press('Shift+E');
    await expect
      .poll(() => page.getByRole('status').textContent(), { timeout: WAIT_MS })
      .toMatch(/^\d.*n\d.* term \d|n\d is elected/);
    expect(person.actions).toBeLessThanOrEqual(ACTIONS_MAX);
    expect(person.elapsedMs).toBeLessThan(MS_MAX);
    await page
      .getByRole('heading', { name: /n\d.*term \d|election/i })
      .first()
      .waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
  });
});
