/** Tests creating a report on a recorded run with two notes, saving it, and opening it as a page. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { NO_PDF_IN_BROWSER } from '../../../src-main/lab/host.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import type { LabWindow } from '../harness/launch.ts';
import { writeNote } from '../harness/notes.ts';
import { recordedCrash } from '../harness/recorded-crash.ts';
import { inOneWindow } from '../harness/shared-window.ts';
import { takeScreenshot, takePageScreenshot } from '../harness/pictures.ts';

const WAIT_MS = 30_000;
const NOTE = 'The leader is killed here.\nNobody notices for a while: <b>detection</b>.';

let folder: string;
let crash: string;

beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-report-'));
  crash = await recordedCrash(3);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function mark(page: Page, step: string, title: string, note: string): Promise<void> {
  const before = await page.getByTestId('cursor').textContent();
  await page.keyboard.press(step);
  await expect.poll(() => page.getByTestId('cursor').textContent(), { timeout: WAIT_MS }).not.toBe(before);
  await page.keyboard.press('N');
  await writeNote(page, `${title}\n${note}`);
}

async function openWithTwoMarks(window: LabWindow): Promise<Page> {
  const { page } = window;
  await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  await page.keyboard.press('Home');
  await expect.poll(async () => parseFloat((await page.getByTestId('cursor').textContent()) ?? '')).toBe(0);
  await mark(page, 'G', 'Kill & silence', NOTE);
  await mark(page, 'E', 'A new leader', 'Elected.');
  return page;
}

/** Stubs the system's save dialog so that it returns `file`, or is cancelled if `file` is null. */
async function answerSaveDialog(window: LabWindow, file: string | null): Promise<void> {
  await window.electron?.evaluate(({ dialog }, given) => {
    dialog.showSaveDialog = ((_window: unknown, options: { defaultPath?: string }) => {
      (globalThis as { offered?: string }).offered = options.defaultPath;
      return Promise.resolve({ canceled: given === null, filePath: given ?? '' });
    }) as typeof dialog.showSaveDialog;
  }, file);
}
const offered = (window: LabWindow) =>
  window.electron?.evaluate(() => (globalThis as { offered?: string }).offered);

inOneWindow('desktop', 'a report', (look) => {
  it('is saved as HTML or PDF at the chosen path, with notes and pictures', async () => {
    const window = await look(crash);
    const page = await openWithTwoMarks(window);
    const file = path.join(folder, 'report.html');

    await answerSaveDialog(window, null);
    await page.keyboard.press('Shift+R');
    const dialog = page.getByRole('dialog', { name: /^Share/ });
    await dialog.waitFor();
    await expectAccessible(page);
    await takeScreenshot(window, 'report-dialog');
    await page.keyboard.press('Enter');
    await expect.poll(() => offered(window), { timeout: WAIT_MS }).toBe('leader-crash-report.html');
    await expect.poll(() => dialog.getByRole('status').textContent(), { timeout: WAIT_MS }).toMatch(/^\s*$/);
    await expect.poll(() => dialog.isVisible()).toBe(true);

    await answerSaveDialog(window, file);
    await dialog.getByRole('button', { name: 'Save…' }).click();
    await dialog.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    const text = readFileSync(file, 'utf8');
    expect(text).toContain('1. Kill &amp; silence');
    expect(text).toContain('2. A new leader');
    expect(text).toContain('&lt;b&gt;detection&lt;/b&gt;');
    expect(text).toMatch(/quorum-lab:\/\/run\/[0-9a-f-]{36}\/timeline\?at=\d+/);

    const pdf = path.join(folder, 'report.pdf');
    await answerSaveDialog(window, pdf);
    await dialog.getByRole('radio', { name: 'PDF' }).check();
    await dialog.getByRole('button', { name: 'Save…' }).click();
    await dialog.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    const bytes = readFileSync(pdf);
    expect(bytes.subarray(0, 5).toString('latin1')).toBe('%PDF-');
    expect(bytes.subarray(-8).toString('latin1')).toContain('%%EOF');
    const { pages, titles } = structureOf(bytes);
    expect(pages).toBeGreaterThanOrEqual(2);
    // The PDF outline lists the headings, which include the incidents and the first lines of the notes.
    expect(titles).toContainEqual(expect.stringMatching(/^n\d\b.*\.$/));
    expect(titles).toContain('1. Kill & silence');
    // This heading is inside a folded section.
    expect(titles).toContain('Node options');
    expect(titles).toContain('2. A new leader');
    expect(window.electron?.windows()).toHaveLength(1);
  });

  it('shows an error in the dialog if the file cannot be written', async () => {
    const window = await look(crash);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await answerSaveDialog(window, path.join(folder, 'no such folder', 'report.html'));
    await page.keyboard.press('Shift+R');
    await page.keyboard.press('Enter');
    const refusal = page.getByRole('dialog', { name: /^Share/ }).getByRole('alert');
    await refusal.waitFor({ timeout: WAIT_MS });
    await expect.poll(() => refusal.textContent()).toMatch(/Cannot write .*report\.html \(ENOENT\)/);
  });
});

inWindow('browser', 'a report', (open) => {
  it('is downloaded in a browser, opens as a standalone page, and agrees with the Summary view', async () => {
    const window = await open({ open: [crash] });
    const page = await openWithTwoMarks(window);
    await page.keyboard.press('Shift+R');
    const dialog = page.getByRole('dialog', { name: /^Share/ });
    await expect.poll(() => dialog.getByRole('radio', { name: 'PDF' }).isDisabled()).toBe(true);
    await dialog.getByText(NO_PDF_IN_BROWSER).waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: WAIT_MS }),
      dialog.getByRole('button', { name: 'Download' }).click(),
    ]);
    expect(download.suggestedFilename()).toBe('leader-crash-report.html');
    const file = path.join(folder, 'downloaded.html');
    await download.saveAs(file);
    await page.keyboard.press('Escape');

    const shown = await page.context().newPage();
    await shown.goto(`file://${file}`);
    await expect.poll(() => shown.title()).toBe('Leader crash – report');
    const pictures = shown.locator('figure img');
    // Each note has an image that the browser can decode.
    await expect
      .poll(() =>
        pictures.evaluateAll((images: HTMLImageElement[]) => images.map((image) => image.naturalWidth)),
      )
      .toEqual([896, 896]);
    const wide = () =>
      shown.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    await expect.poll(wide).toBeLessThanOrEqual(0);
    await expectAccessible(shown);
    await takePageScreenshot(shown, 'report-page');
    const opening = await shown.locator('h1, .lead').allTextContents();
    const cells = await shown.locator('summary.row > :not(.place, .note)').allInnerTexts();
    const worst = await shown.locator('.effect > [open] .mono').first().textContent();
    const notes = [`Kill & silence\n${NOTE}`, 'A new leader\nElected.'];
    await expect.poll(() => shown.locator('.note > :last-child').allTextContents()).toEqual(notes);
    const settings = shown.getByText('Node options');
    await expect.poll(() => settings.isVisible()).toBe(false);
    await shown.setViewportSize({ width: 390, height: 844 });
    await expect.poll(wide).toBeLessThanOrEqual(0);
    // The picture fits a phone without being scaled down.
    const lanes = shown.locator('.lanes:visible').first();
    await expect
      .poll(() => lanes.evaluate((svg: SVGSVGElement) => svg.clientWidth / svg.viewBox.baseVal.width))
      .toBe(1);
    await takePageScreenshot(shown, 'report-phone');
    await shown.close();

    await page.getByRole('button', { name: 'Summary' }).click();
    const summary = page.getByTestId('summary');
    for (const text of opening) await summary.getByText(text, { exact: true }).waitFor({ timeout: WAIT_MS });
    await expect
      .poll(async () => (await summary.getByTestId('cell').allInnerTexts()).map((text) => text.trim()))
      .toEqual(cells);
    await expect.poll(() => summary.getByTestId('note-text').allTextContents()).toEqual(notes);
    await summary.getByRole('img').first().waitFor();
    await expectAccessible(page);
    await takeScreenshot(window, 'summary');

    const row = summary.getByTestId('effect').filter({ hasText: worst });
    const show = summary.getByRole('button', { name: 'Show on the Timeline' });
    const when = await row.getByTestId('cell').first().textContent();
    await row.press('Enter');
    await show.waitFor({ state: 'detached' });
    await row.press('Space');
    await show.press('Enter');
    await expect.poll(() => page.url()).toContain('view=timeline');
    // Both texts are rounded, each by up to half a unit of its own last digit.
    const rounding = (text) => 0.5 * 10 ** -(/\.(\d+)/.exec(text)?.[1].length ?? 0);
    await expect
      .poll(() => page.getByTestId('cursor').textContent())
      .toSatisfy(
        (cursor) => Math.abs(parseFloat(cursor) - parseFloat(when)) <= rounding(cursor) + rounding(when),
      );
  });
});

describe('the PDF parser of these tests', () => {
  it('finds nothing in a file that has no PDF objects', () => {
    expect(structureOf(Buffer.from('%PDF-1.4 nothing'))).toEqual({ pages: 0, titles: [] });
  });
});

/** Returns the number of pages and the outline titles, read from the objects in the PDF. */
function structureOf(pdf: Buffer): { pages: number; titles: string[] } {
  const text = pdf.toString('latin1');
  const titles = [...text.matchAll(/\/Title\s*(?:\(((?:[^()\\]|\\.)*)\)|<([0-9A-Fa-f]+)>)/g)].map(
    ([, plain, hex]) => (hex === undefined ? plainText(plain ?? '') : utf16(hex)),
  );
  return {
    pages: text.match(/\/Type\s*\/Page\b(?!s)/g)?.length ?? 0,
    titles,
  };
}

function plainText(text: string): string {
  return text.replace(/\\(.)/g, '$1');
}

function utf16(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').subarray(2);
  return bytes.swap16().toString('utf16le');
}
