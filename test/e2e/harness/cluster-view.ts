/** Uses the menus and panels of the Cluster view as a user does. */
import type { Page } from 'playwright';

/** Chooses an item in the menu of the selected node or link. */
export async function chooseAction(page: Page, name: string): Promise<void> {
  await page.getByTestId('action-menu').getByRole('button', { name, exact: true }).click();
}

/** Clicks a node, and chooses an item such as `Kill` or `Details` in its menu. */
export async function actOnNode(page: Page, node: string, name: string): Promise<void> {
  await page.locator(`button[data-node="${node}"]`).click();
  await chooseAction(page, name);
}

/** Opens the console, and enters a line such as `put lamp on`. */
export async function enterInConsole(page: Page, line: string): Promise<void> {
  await page.getByRole('button', { name: 'Write…' }).click();
  await page.getByRole('textbox', { name: 'Key-value command' }).fill(line);
  await page.keyboard.press('Enter');
}

export async function chooseLoad(page: Page, name: 'Off' | 'Light' | 'Heavy' | 'Maximum'): Promise<void> {
  await page.getByRole('button', { name: /^Load: / }).click();
  await page.getByRole('menuitemradio', { name }).click();
  await page.getByRole('button', { name: `Load: ${name}` }).waitFor();
}

/** Waits until a message is drawn. Checks every frame, because a locator's polls can all fall between heartbeats. */
export async function waitForMessageInFlight(page: Page): Promise<void> {
  await page.waitForFunction(
    () => Number(document.querySelector('[data-testid="topology"]')?.getAttribute('data-flights')) > 0,
  );
}
