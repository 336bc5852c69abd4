/** Lists the controls that a user sees. */
import type { Page } from 'playwright';
import { expect } from 'vitest';
import { waitForIdle } from './idle.ts';

const ROLES = 'button link menuitem menuitemcheckbox menuitemradio option tab slider checkbox radio switch';
const CONTROLS = [
  'button, a[href], input, select, textarea, summary, [contenteditable=true]',
  ...ROLES.split(' ').map((role) => `[role=${role}]`),
].join();

/**
 * Returns the names of the visible buttons, links, fields, menu items and disclosure headings. A control
 * counts even if the user must scroll to it.
 */
function listVisibleControls(page: Page): Promise<string[]> {
  return page.locator(CONTROLS).evaluateAll((controls) =>
    controls
      .filter((control) => {
        const { width, height } = control.getBoundingClientRect();
        return width > 1 && height > 1 && control.checkVisibility({ visibilityProperty: true });
      })
      .map((control) => (control.ariaLabel ?? control.textContent).trim().slice(0, 40)),
  );
}

/** Asserts that at most `most` controls are visible once the window is idle. A failure lists them. */
export async function expectControls(page: Page, most: number): Promise<void> {
  await waitForIdle(page);
  await expect
    .poll(
      async () => {
        const controls = await listVisibleControls(page);
        return controls.length > most ? controls : [];
      },
      { message: `more than ${most} controls are visible` },
    )
    .toEqual([]);
}
