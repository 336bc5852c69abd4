/**
 * Tests the Experiments view: running an experiment, viewing its results, and opening the trace of a trial.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow, inWindow } from './harness/every-window.ts';
import { saveDownload } from './harness/downloads.ts';
import { exportFigure } from './harness/figures.ts';
import { expectControls, expectWords } from './harness/controls.ts';
import { goTo, goToReadyMade } from './harness/navigation.ts';
import { checkAllSizes } from './harness/pictures.ts';

const WAIT_MS = 40_000;
const TRIALS = 4;
const POINTS = 6;
const FOLD = 'Statistics and chart options';

async function takeAlong(page: Page, chart: string, form: string): Promise<void> {
  await page.getByRole('button', { name: `Export: ${chart}` }).press('Enter');
  await page.getByRole('menuitem', { name: form }).press('Enter');
}

inWindow('desktop', 'an experiment', (open) => {
  it('can be run with the keyboard, plots its results over the published ones, and opens the trace of a trial', async () => {
    const window = await open();
    const { page } = window;
    await page.keyboard.press('Shift+M');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await button('Ready-made').press('Enter');
    const question = page.getByRole('listitem', { name: 'How long does an election take?' });
    await question.waitFor();
    await expectAccessible(page);
    await question.getByRole('button', { name: 'Options' }).press('Enter');
    await page.getByLabel('Trials per configuration').fill(String(TRIALS));
    await page.keyboard.press('Enter');

    const trials = page.getByText(`${TRIALS * POINTS} trials`, { exact: true });
    await trials.waitFor({ timeout: WAIT_MS });
    await page.getByRole('img', { name: /distributions for 6 configurations/ }).waitFor();
    await expect.poll(() => page.getByTestId('conclusion').innerText()).toContain('12–24 ms');
    await expectControls(page, 12);
    for (const section of [FOLD, 'Trials']) await button(section).press('Enter');
    await button('Open this trial').waitFor();
    const points = page.getByRole('region', { name: 'Configurations' }).getByRole('row');
    await expect.poll(() => points.count()).toBe(POINTS + 2);
    await expectAccessible(page);
    await checkAllSizes(window, 'experiment', 1);

    // The chart can be exported, and the exported data matches it.
    const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-charts-'));
    const kept = (form: string): string => path.join(folder, form);
    const chart = 'Time to elect a new leader';
    await saveDownload(window, () => takeAlong(page, chart, 'CSV chart data'), kept('csv'));
    const rows = readFileSync(kept('csv'), 'utf8').trim().split('\r\n');
    expect(rows).toHaveLength(POINTS + 1);
    expect(rows.find((row) => row.startsWith('150-300'))).toMatch(/^150-300,4,\d+/);
    await takeAlong(page, chart, 'Figure');
    const dialog = page.getByRole('dialog', { name: 'Export figure' });
    await dialog.getByLabel('Series 1', { exact: true }).fill('Renamed');
    for (const form of ['SVG', 'PDF', 'PNG']) {
      const save = dialog.getByRole('button', { name: `Save ${form}` });
      await saveDownload(window, () => save.press('Enter'), kept(form));
    }
    expect(readFileSync(kept('SVG'), 'utf8')).toMatch(/^<svg [^>]*width="240pt".*>Renamed</s);
    for (const form of ['PDF', 'PNG']) expect(readFileSync(kept(form)).subarray(1, 4).toString()).toBe(form);
    expect(readFileSync(kept('PDF'), 'latin1')).toMatch(/\/FontName \/\w{6}\+Arimo/);
    await dialog.getByRole('button', { name: 'Close' }).press('Enter');
    await dialog.waitFor({ state: 'detached' });
    // The PNG states its resolution: 23,622 pixels per metre are 600 per inch.
    const png = readFileSync(kept('PNG'));
    expect(png.readUInt32BE(png.lastIndexOf('pHYs', 200) + 4)).toBe(23_622);
    rmSync(folder, { recursive: true });
    const figureOf = (name: string) =>
      exportFigure(window, page.getByRole('button', { name: `Export: ${name}` }));
    expect(await figureOf('All trials')).toContain('>Trial<');
    expect(await figureOf('Breakdown by phase')).toContain('>campaign<');

    await page.getByRole('button', { name: '150–300 ms', exact: true }).press('Enter');
    await page.getByRole('spinbutton', { name: 'Longer than' }).fill('1');
    await page.getByText(`${TRIALS} of ${TRIALS} trials`).waitFor();
    await page
      .getByRole('button', { name: /^Open trial/ })
      .first()
      .press('Enter');
    // The trace of a simulated trial is generated on demand. It opens on the rounds of its failover.
    await page.getByText(/^Election latency, range 150-300, trial \d$/).waitFor({ timeout: WAIT_MS });
    await expect.poll(() => page.url(), { timeout: WAIT_MS }).toMatch(/view=latency.*select=election/);
    await page.getByRole('region', { name: 'Rounds' }).getByText(/^Won/).waitFor();

    // One failover has no distribution until a curve is overlaid.
    await expect.poll(() => page.getByLabel('Measure', { exact: true }).count()).toBe(0);
    await page.keyboard.press('Shift+Y');
    await page.getByRole('button', { name: '150-300 ms' }).press('Enter');
    await page.getByRole('button', { name: 'Done' }).press('Enter');
    await page.getByRole('img', { name: /^Distribution of “Detection \+ campaign”: 2 curves/ }).waitFor();
    expect(await figureOf('Distribution')).toContain('>150-300 ms, published<');
    expect(await figureOf('Failovers')).toContain('>Duration (ms)<');
    await expectAccessible(page);

    await page.keyboard.press('Shift+M');
    await page.keyboard.press('Backspace');
    await page.getByRole('region', { name: 'Results' }).getByText('complete').waitFor();
    await button('Back').press('Enter');
    await button('Ready-made').press('Enter');
    await button('Tested claims').press('Enter');
    await page
      .getByRole('list', { name: 'Claims' })
      .getByRole('button', { name: 'etcd' })
      .press('Enter', { timeout: WAIT_MS });
    await page.getByRole('region', { name: 'Method' }).waitFor();
    await expectAccessible(page);
    const all = page.getByRole('button', { name: 'Run all in the simulation' });
    await all.press('Enter');
    await page.getByText('Running: cockroachdb, ').first().waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Stop', exact: true }).first().press('Enter');
    await all.waitFor({ timeout: WAIT_MS });
  });
});

const OWN = `format: quorum-lab/experiment
version: 1
title: My own study
scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  steps:
    - expect: [{ noLeader: 1ms }]
    - kill: leader
    - wait: leader elected
    - end: run
grid: { nodes: [3, 5, 7] }
trials: 6
quantiles: [50]
measures: [election]
`;

/** Drops a file on the window, as if it were dragged from a file manager. */
async function drop(page: Page, name: string, text: string): Promise<void> {
  const dropped = await page.evaluateHandle(
    ([called, content]) => {
      const data = new DataTransfer();
      data.items.add(new File([content], called));
      return data;
    },
    [name, text] as const,
  );
  await page.dispatchEvent('#app', 'drop', { dataTransfer: dropped });
}

inAnyWindow('a custom experiment file', (open, kind) => {
  it('is rejected with a line and column, and once fixed can be loaded, run and found after a reload', async () => {
    const { page } = await open();
    await drop(page, 'My study.yaml', OWN.replace('kill: leader', 'kil: leader'));
    await page
      .getByRole('alert')
      .filter({ hasText: /^My study\.yaml:8:\d+: unknown step "kil"/ })
      .waitFor();

    await page
      .getByLabel('Experiment file', { exact: true })
      .setInputFiles({ name: 'My study.yaml', mimeType: 'application/yaml', buffer: Buffer.from(OWN) });
    const chosen = page.getByRole('heading', { name: 'My own study' });
    await chosen.waitFor({ timeout: WAIT_MS });
    await expect.poll(() => page.getByLabel('Trials per configuration').inputValue()).toBe('6');
    await expect.poll(() => page.getByRole('alert').count()).toBe(0);
    if (kind === 'desktop') await expectAccessible(page);
    await page.getByText('Choose configurations (3 of 3)').click();
    await page.getByRole('checkbox', { name: '7', exact: true }).uncheck();
    await page.getByRole('button', { name: 'Run', exact: true }).press('Enter');
    await page.getByText('12 trials', { exact: true }).waitFor({ timeout: WAIT_MS });
    await page.getByText('5: 6 of 6 trials did not meet an expectation: no node is the leader').waitFor();
    for (const name of [FOLD, 'Setup']) await page.getByRole('button', { name }).click();
    await page.getByText(/^No safety violation in \d+ checked trials\.$/).waitFor();
    const points = page.getByRole('region', { name: 'Configurations' }).getByRole('row');
    await expect.poll(() => points.last().innerText(), { timeout: WAIT_MS }).toMatch(/^\s*5\s+\d+/);
    await page.getByRole('img', { name: /against Nodes\. Medians/ }).waitFor();

    await page.reload();
    await page.getByText('12 trials', { exact: true }).waitFor({ timeout: WAIT_MS });
    await page.goBack();
    await page.getByLabel('Trials per configuration').waitFor();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await page.getByRole('region', { name: 'Your experiment files' }).getByText('my-study').waitFor();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await page.getByRole('button', { name: 'Earlier results' }).click();
    await page.getByRole('region', { name: 'Results' }).getByText('My own study').waitFor();
  });
});

inAnyWindow('the default answer', (open) => {
  it('has few words and controls, and a readable chart in a small window', async () => {
    const window = await open({ size: { width: 1440, height: 900 } });
    const { page } = window;
    await goTo(page, 'Experiments');
    await page.getByText('The answer and its chart will appear here.').waitFor();
    await expectControls(page, 16);
    await expectWords(page, 80);
    await page.getByRole('form', { name: 'Ask a question' }).getByRole('button', { name: 'Run' }).click();
    await page
      .getByRole('button', { name: 'Run on real processes', disabled: false })
      .waitFor({ timeout: WAIT_MS });
    // Four of them are the points of the chart.
    await expectControls(page, 23);
    await expectWords(page, 155);

    await window.resize(1024, 700);
    const chart = page.getByRole('img', { name: /^Trials with a leader change against/ });
    await expect.poll(() => chart.getByText(/^\d+ of \d+$/).count()).toBe(4);
    const findY = async (text: string) => (await chart.getByText(text, { exact: true }).boundingBox()).y;
    await expect.poll(async () => (await findY('0%')) - (await findY('100%'))).toBeGreaterThanOrEqual(250);

    await window.resize(1280, 800);
    await page.keyboard.press('T');
    const table = page.getByRole('region', { name: /as a table$/ });
    await expect.poll(() => table.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  });
});

inAnyWindow('a new experiment', (open) => {
  it('sweeps message loss from zero, exports the chosen axes, and leads back to its file', async () => {
    const window = await open();
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await goToReadyMade(page);
    await button('New experiment').click();
    const editor = page.locator('.cm-content');
    await editor.locator('.cm-line', { hasText: '10%' }).click();
    for (const key of ['End', 'ArrowLeft']) await page.keyboard.press(key);
    await page.keyboard.type(', 40%');
    // Typing at the end of a line that has an error must not join it with the next line.
    await editor.locator('.cm-line', { hasText: 'trials:' }).click();
    for (const key of ['End', 'Backspace', 'Backspace', 'Backspace']) await page.keyboard.press(key);
    await editor.getByRole('alert').waitFor({ timeout: WAIT_MS });
    await page.keyboard.type('10');
    await page.keyboard.insertText('\ntraces: none');
    const trials = page.getByLabel('Trials per configuration');
    await expect.poll(() => trials.inputValue(), { timeout: WAIT_MS }).toBe('10');
    await trials.click();
    await trials.fill('2');
    await button('Run').click();
    await page.getByText('18 trials', { exact: true }).waitFor({ timeout: WAIT_MS });

    await button(FOLD).click();
    await page.getByLabel('Measure', { exact: true }).selectOption('election');
    await page.getByLabel('Parameter', { exact: true }).selectOption('loss');
    await page.getByLabel('Statistic', { exact: true }).selectOption('max');
    const logScale = page.getByRole('group', { name: 'Y axis' }).getByLabel('Log scale');
    for (const isLog of [false, true]) await logScale.setChecked(isLog);
    const svg = await exportFigure(window, page.getByRole('button', { name: /^Export: / }));
    expect(svg.replace(/(<[^>]*>\s*)+/g, ' ')).toMatch(/Nodes 3 5 7 0 10 40 .*Loss \(%\).*max, log scale/);

    await page.reload();
    await page
      .getByRole('img', { name: /elect.* against Loss \(%\)\. Maxima/i })
      .waitFor({ timeout: WAIT_MS });
    await button('Edit').click();
    await editor.getByText('40%').waitFor();
    await button('Experiments').click();
    await button('Edit').waitFor();
    await button('Experiments').click();
    await page.getByRole('form', { name: 'Ask a question' }).waitFor();
  });
});
