/** Drives the main workflow as a user does, and counts the user's actions. */
import type { Locator, Page } from 'playwright';
import { expect } from 'vitest';

/** The main workflow must not take more actions than this. */
export const ACTIONS_MAX = 8;
export const WAIT_MS = 20_000;

/** Performs and counts user actions. Each click or key press is one action. */
export class Person {
  actions = 0;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async click(target: Locator): Promise<void> {
    this.actions++;
    await target.click({ timeout: WAIT_MS });
  }

  async press(key: string): Promise<void> {
    this.actions++;
    await this.#page.keyboard.press(key);
  }

  /** Presses Tab until the target has the focus, then presses Enter. Only Enter counts as an action. */
  async enterOn(target: Locator): Promise<void> {
    await target.waitFor({ timeout: WAIT_MS });
    const isThere = () => target.evaluate((element) => element === document.activeElement);
    for (let tabs = 0; !(await isThere()); tabs++) {
      if (tabs > 61) throw new Error('the target cannot be reached with Tab');
      await this.#page.keyboard.press('Tab');
    }
    await this.press('Enter');
  }
}

const nodeBoxes = (page: Page) => page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button');

/** Waits for a leader in a term higher than `term`, and returns its node number and term. */
export async function leaderAfter(page: Page, term: number): Promise<{ number: number; term: number }> {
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
