/**
 * Takes the manual's screenshots in the real window. Only `npm run docs:pictures` writes the files; the campaign checks that the views still
 * open.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, it } from 'vitest';
import { duelTrace, type DuelTrace } from '../unit/trace/duel-trace.ts';
import { inWindow } from './harness/every-window.ts';
import { framesPass } from './harness/frames.ts';

const FOLDER = path.resolve(import.meta.dirname, '../../resources/docs/images');
/** npm says by which name it was asked to run this. */
const areWritten = process.env['npm_lifecycle_event'] === 'docs:pictures';
const WAIT_MS = 30_000;
/** With the inspector beside it the Timeline is as wide then as a page of Help. */
const SIZE = { width: 1168, height: 620 };
const HEIGHT_MAX = 330;

let duel: DuelTrace;
beforeAll(async () => {
  duel = await duelTrace();
});
afterAll(() => rmSync(duel.folder, { recursive: true, force: true }));

/** As `<name>.png` and `<name>-dark.png`: Help shows the one that fits its theme. */
async function takeTimeline(page: Page, name: string): Promise<void> {
  const drawing = page.getByRole('img', { name: /^Timeline from/ });
  await drawing.waitFor({ timeout: WAIT_MS });
  const box = await drawing.boundingBox();
  if (box === null) throw new Error('the Timeline has no place');
  if (!areWritten) return;
  mkdirSync(FOLDER, { recursive: true });
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await framesPass(page, 10);
    const picture = await page.screenshot({ clip: { ...box, height: Math.min(box.height, HEIGHT_MAX) } });
    writeFileSync(path.join(FOLDER, `${name}${theme === 'dark' ? '-dark' : ''}.png`), picture);
  }
}

inWindow('browser', 'the pictures of the manual', (open) => {
  it('show a leader that is killed and replaced', async () => {
    const { page } = await open({ size: SIZE });
    await page.getByRole('button', { name: 'Watch a leader crash' }).click({ timeout: WAIT_MS });
    await page.getByText('leads five nodes').first().waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('g');
    await page.keyboard.press('e');
    await page.keyboard.press('z');
    await takeTimeline(page, 'timeline');
  });

  it('show two proposers that outbid each other', async () => {
    const { page } = await open({ open: [duel.file], size: SIZE });
    await page.getByRole('button', { name: 'Timeline', exact: true }).first().click({ timeout: WAIT_MS });
    await takeTimeline(page, 'ballots');
  });
});
