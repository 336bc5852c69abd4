import path from 'node:path';
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { lab } from '../cluster/the-lab.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inEveryWindow } from './harness/every-window.ts';
import { keepHandedOut } from './harness/handed-out.ts';
import { shoot } from './harness/pictures.ts';

/** The main job may cost a person no more than this. */
const ACTIONS_MAX = 8;
const MS_MAX = 60_000;
const WAIT_MS = 20_000;

/** Counts what a person does: a click, or a key. */
class Person {
  actions = 0;
  readonly #page: Page;
  readonly #startedAt = performance.now();

  constructor(page: Page) {
    this.#page = page;
  }

  get elapsedMs(): number {
    return performance.now() - this.#startedAt;
  }

  async click(target: Locator): Promise<void> {
    this.actions++;
    await target.click({ timeout: WAIT_MS });
  }

  async press(key: string): Promise<void> {
    this.actions++;
    await this.#page.keyboard.press(key);
  }

  /** Moves the focus with Tab until it is on the target, then presses Enter. Moving about is not counted, pressing is. */
  async enterOn(target: Locator): Promise<void> {
    await target.waitFor({ timeout: WAIT_MS });
    const isThere = () => target.evaluate((element) => element === document.activeElement);
    for (let tabs = 0; !(await isThere()); tabs++) {
      if (tabs > 60) throw new Error('Tab does not lead there');
      await this.#page.keyboard.press('Tab');
    }
    await this.press('Enter');
  }
}

const nodeBoxes = (page: Page) =>
  page.getByRole('group', { name: 'Nodes of the cluster' }).getByRole('button');

/** Number of the node that leads in a term above `term`, once one does. */
async function leaderAfter(page: Page, term: number): Promise<{ number: number; term: number }> {
  const found: { number: number; term: number }[] = [];
  await expect
    .poll(
      async () => {
        found.length = 0;
        for (const label of await nodeBoxes(page).evaluateAll((boxes) =>
          boxes.map((box) => box.getAttribute('aria-description') ?? ''),
        )) {
          const match = /^n(\d).*\bleader\b.*?term (\d+)/.exec(label);
          if (match && Number(match[2]) > term)
            found.push({ number: Number(match[1]), term: Number(match[2]) });
        }
        return found.length;
      },
      { timeout: WAIT_MS },
    )
    .toBe(1);
  const [leader] = found;
  if (!leader) throw new Error('no leader');
  return leader;
}

inEveryWindow('the main job', (open) => {
  it('starts a cluster, kills its leader by key, sees the new one, stops, reopens the trace and steps to the election', async () => {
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

  it('can be done from the keyboard alone, and what was done is saved as a scenario that does it again', async () => {
    const window = await open();
    const { page } = window;
    const person = new Person(page);
    await person.enterOn(page.getByRole('button', { name: 'Start a cluster' }));
    const first = await leaderAfter(page, 0);
    await person.press(String(first.number));
    await person.press('K');
    await leaderAfter(page, first.term);
    await person.press('Shift+S');
    await page.getByText('REPLAY', { exact: true }).waitFor({ timeout: WAIT_MS });
    await person.enterOn(page.getByRole('button', { name: 'Home' }));
    await person.enterOn(page.getByRole('button', { name: 'Open 5 nodes, workshop' }));
    await person.press('Shift+E');
    await expect
      .poll(() => page.getByRole('status').textContent(), { timeout: WAIT_MS })
      .toMatch(/^\d.*n\d.* term \d|n\d is elected/);
    expect(person.actions).toBeLessThanOrEqual(ACTIONS_MAX);
    await shoot(window, 'journey-end');

    await page.keyboard.press('Alt+f');
    const dialog = page.getByTestId('by-hand');
    await dialog
      .getByTestId('scenario-text')
      .getByText(`kill: n${first.number}`)
      .waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await shoot(window, 'by-hand');
    const scenario = path.join(window.home, 'again.yaml');
    const save = dialog.getByRole('button', { name: 'Save as scenario…' });
    const name = await keepHandedOut(window, () => person.enterOn(save), scenario);
    expect(name).toMatch(/\.yaml$/);
    const trace = path.join(window.home, 'again.qlab');
    const again = await lab('run', scenario, '--engine', 'simulation', '--trace', trace, '--json');
    const result = JSON.parse(again.stdout) as { elections: { leader: string }[] };
    expect(result).toMatchObject({ ok: true, failure: null, nodes: 5 });
    // It is the leader that dies again; whether there is time for another one depends on their timers.
    const leaders = result.elections.map(({ leader }) => leader);
    expect(leaders.slice(-2)).toContain(`n${first.number}`);
  });
});
