/** Counts the controls and the words that a user sees. */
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

/** Asserts that the window shows at most `most` words, with numbers and the values of fields. A failure lists them. */
export async function expectWords(page: Page, most: number): Promise<void> {
  await waitForIdle(page);
  await expect
    .poll(
      async () => {
        const words = await listVisibleWords(page);
        return words.length > most ? `${words.length}: ${words.join(' ')}` : '';
      },
      { message: `more than ${most} words are visible` },
    )
    .toBe('');
}

/** Leaves out announcements, which are only for screen readers or disappear after a moment. */
function listVisibleWords(page: Page): Promise<string[]> {
  return page
    .locator('#app *:not(option, [role=status], [role=status] *, .sr-only)')
    .evaluateAll((elements) =>
      elements
        .filter((element) => element.checkVisibility({ visibilityProperty: true }))
        .flatMap((element) => {
          if (element instanceof HTMLSelectElement) return element.selectedOptions[0]?.text ?? '';
          if (element instanceof HTMLInputElement) return element.value;
          return [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : []));
        })
        .flatMap((text) => text.split(/\s+/).filter((word) => /\w/.test(word))),
    );
}
