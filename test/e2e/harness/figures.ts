import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator } from 'playwright';
import { expect } from 'vitest';
import { saveDownload } from './downloads.ts';
import type { LabWindow } from './launch.ts';

/** Saves a chart as an SVG figure with the keyboard, and returns the SVG. `menu` is the chart's export button. */
export async function exportFigure(window: LabWindow, menu: Locator) {
  const { page, home } = window;
  await menu.press('Enter');
  await page.getByRole('menuitem', { name: 'Figure' }).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Export figure' });
  const file = path.join(home, `figure-${performance.now()}.svg`);
  await saveDownload(window, () => dialog.getByRole('button', { name: 'Save SVG' }).press('Enter'), file);
  await dialog.getByRole('button', { name: 'Close' }).press('Enter');
  await dialog.waitFor({ state: 'detached' });
  await expect.poll(() => menu.evaluate((button) => button === document.activeElement)).toBe(true);
  return readFileSync(file, 'utf8');
}
