import type { Page } from 'playwright';

/** Fills the open dialog of a note, and waits until the note is saved. */
export async function writeNote(page: Page, text: string): Promise<void> {
  const field = page.getByRole('textbox', { name: 'Note', exact: true });
  await field.fill(text);
  await field.press('Control+Enter');
  await field.waitFor({ state: 'detached', timeout: 30_000 });
}
