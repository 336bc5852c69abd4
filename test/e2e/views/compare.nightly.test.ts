/**
 * Tests the Compare view with two recorded runs: they are aligned where their leaders are killed, the first
 * difference is marked, and the metrics match the traces.
 */
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findDivergence, type ComparedRun } from '../../../src-main/trace/model/queries/divergence.ts';
import type { FaultRow } from '../../../src-main/trace/model/queries/rows.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { openAllRuns } from '../harness/home.ts';
import type { LabWindow } from '../harness/launch.ts';
import { recordedCrash } from '../harness/recorded-crash.ts';
import { inOneWindow, type ShowTrace } from '../harness/shared-window.ts';
import { takeScreenshot, checkAllSizes } from '../harness/pictures.ts';

const WAIT_MS = 30_000;

let files: { a: string; b: string };
let traces: { a: TraceHandle; b: TraceHandle };

beforeAll(async () => {
  // Record the runs sequentially, because two clusters on one machine affect each other's timing.
  files = { a: await recordedCrash(3), b: await recordedCrash(4) };
  traces = { a: openTrace(files.a), b: openTrace(files.b) };
});
afterAll(() => {
  for (const trace of Object.values(traces ?? {})) trace.close();
});

const killOf = (trace: TraceHandle): FaultRow => {
  const kill = trace.query('faults', {}).faults.find(({ type }) => type === 'kill');
  if (!kill) throw new Error('the trace has no kill fault');
  return kill;
};

/** Opens both files and returns the window, which then shows `b`. */
async function openBoth(look: ShowTrace): Promise<LabWindow> {
  await look(files.a);
  const window = await look(files.b);
  // The URL contains the run id even before the run has loaded, so wait for its badge instead.
  await window.page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  return window;
}

/**
 * Opens the Compare view with the keyboard. The currently displayed run (the second file opened) becomes run
 * A.
 */
async function compareByKeys(window: LabWindow): Promise<Page> {
  const { page } = window;
  await page.keyboard.press('Shift+D');
  await page.getByRole('dialog', { name: /^Compare/ }).waitFor();
  await page.getByRole('option').first().waitFor();
  await takeScreenshot(window, 'compare-dialog');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: /^Run B/ }).waitFor({ timeout: WAIT_MS });
  await page.getByRole('region', { name: 'Main results' }).waitFor({ timeout: WAIT_MS });
  return page;
}

/**
 * Prepares a trace for `findDivergence`, aligned at its kill fault. In the window, A is the second file and B
 * is the first.
 */
const compared = (trace: TraceHandle): ComparedRun => ({
  alignNs: killOf(trace).fromNs,
  fromNs: 0,
  ask: (params) => Promise.resolve(trace.query('outline', params)),
});

async function figure(page: Page, name: string, group: string): Promise<string[]> {
  // A pattern is case-sensitive, so that a group's title does not match the name of a metric.
  const body = page
    .getByTestId('figures')
    .locator('tbody')
    .filter({ hasText: new RegExp(group) })
    .first();
  const row = body.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });
  return row.getByRole('cell').allTextContents();
}

/** Counts the timelines that the user would have to scroll to see in full. */
function countCutTimelines(page: Page): Promise<number> {
  return page.getByRole('img', { name: /^Timeline from/ }).evaluateAll(
    (timelines) =>
      timelines.filter((timeline) => {
        const { left, bottom } = timeline.getBoundingClientRect();
        return !timeline.contains(document.elementFromPoint(left + 10, bottom - 2));
      }).length,
  );
}

const count = (value: number): string => new Intl.NumberFormat('en').format(value);

inOneWindow('desktop', 'comparing two runs', (look) => {
  it('aligns the runs at the kill, and shows the first difference and the metrics of both', async () => {
    const window = await openBoth(look);
    const page = await compareByKeys(window);

    await expect.poll(() => page.getByTestId('figures').or(page.getByTestId('divergence')).count()).toBe(0);
    await checkAllSizes(window, 'compare-opened');
    await window.resize(1024, 700);
    await expect.poll(() => countCutTimelines(page)).toBe(0);
    await window.resize(1280, 800);
    const ranges = () =>
      page
        .getByRole('img', { name: /^Timeline from/ })
        .evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
    await expect.poll(ranges).toSatisfy(([a, b]) => a !== undefined && a === b);

    await page.getByRole('button', { name: 'Measures' }).click();
    await page.getByRole('button', { name: 'First difference' }).click();
    await expect
      .poll(() => page.getByTestId('divergence').textContent(), { timeout: WAIT_MS })
      .toContain('First difference');

    const kills = { a: killOf(traces.b), b: killOf(traces.a) };
    for (const side of ['A', 'B'] as const) {
      const chosen = () =>
        page
          .getByRole('combobox', { name: `Align ${side} at` })
          .evaluate((select: HTMLSelectElement) => select.selectedOptions[0]?.textContent);
      await expect
        .poll(chosen)
        .toContain(`kill ${kills[side.toLowerCase() as 'a' | 'b'].targets[0]}, the leader`);
    }

    const sources = ['n1', 'n2', 'n3', 'n4', 'n5', 'lab'];
    const found = await findDivergence(compared(traces.b), compared(traces.a), {
      sources,
      scope: 'everything',
    });
    const words = () => page.getByTestId('divergence').textContent();
    await expect.poll(words).toContain(`First difference (${found?.first.source}):`);
    if (found?.first.a) await expect.poll(words).toContain(found.first.a.text);
    if (found?.first.b) await expect.poll(words).toContain(found.first.b.text);

    const [a, b] = [traces.b.query('figures', {}), traces.a.query('figures', {})];
    const okOf = (of: typeof a): number => of.operations.find(({ outcome }) => outcome === 'ok')?.count ?? 0;
    await expect
      .poll(async () => (await figure(page, 'acknowledged', 'Operations')).slice(0, 2))
      .toEqual([count(okOf(a)), count(okOf(b))]);
    const sent = (of: typeof a): number =>
      of.messages.find(({ type }) => type === 'AppendEntries')?.sent ?? 0;
    const more = sent(b) - sent(a);
    await expect
      .poll(async () => (await figure(page, 'AppendEntries', 'Messages sent')).slice(0, 4))
      .toEqual([
        count(sent(a)),
        count(sent(b)),
        more === 0 ? 'same' : `${more > 0 ? '+' : '−'}${count(Math.abs(more))}`,
        more === 0 ? '' : `×${Number((sent(b) / sent(a)).toPrecision(3))}`,
      ]);
    await expect
      .poll(async () => (await figure(page, 'highest term', 'Run')).slice(0, 2))
      .toEqual([count(a.termMax), count(b.termMax)]);
    const elections = [traces.b, traces.a].map((trace) => trace.query('elections', {}).elections);
    await expect
      .poll(async () => (await figure(page, 'elections', 'failed multi-candidate terms')).slice(0, 2))
      .toEqual(elections.map((rows) => count(rows.length)));
    await expectAccessible(page);
    await checkAllSizes(window, 'compare');
  });

  it('can be opened, navigated and closed with the keyboard alone', async () => {
    const window = await openBoth(look);
    const page = await compareByKeys(window);
    const { runId } = traces.a.query('info', {});
    await expect.poll(() => page.url()).toContain(`with=${runId}`);

    // The X key jumps to the first difference, which is then marked, selected and explained.
    await page.keyboard.press('X');
    await page.getByTestId('parts-here').first().waitFor({ timeout: WAIT_MS });
    await page.getByRole('heading', { name: 'Event', exact: true }).waitFor({ timeout: WAIT_MS });

    // Make B the active run. Stepping moves its cursor, and the cursor of A moves by the same amount.
    await page.keyboard.press('B');
    const explained = () => page.getByRole('complementary').first().textContent();
    const before = await explained();
    const cursorBefore = await page.getByTestId('cursor').textContent();
    await page.keyboard.press('E');
    await expect.poll(explained, { timeout: WAIT_MS }).not.toBe(before);
    // The first election may be so close that the rounded time stays the same, so step to the failover too.
    await page.keyboard.press('E');
    await expect.poll(() => page.getByTestId('cursor').textContent()).not.toBe(cursorBefore);
    await page.keyboard.press('T');
    await page.getByTestId('figures').waitFor();

    // The URL holds the whole state, so it survives a reload.
    await expect.poll(() => page.url()).toMatch(/view=compare.*from=\d+/);
    await page.reload();
    await page.getByRole('region', { name: 'Main results' }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('region', { name: /^Run B/ }).waitFor();
    await page.keyboard.press('Shift+T');
    await page.getByRole('region', { name: /^Run B/ }).waitFor({ state: 'detached' });
  });

  it('can be started by selecting two runs on Home', async () => {
    const window = await openBoth(look);
    const { page } = window;
    await openAllRuns(page);
    const boxes = page.getByRole('checkbox', { name: /for comparison$/ });
    await expect.poll(() => boxes.count(), { timeout: WAIT_MS }).toBe(2);
    for (const box of await boxes.all()) await box.check();
    await takeScreenshot(window, 'compare-home');
    await page.getByRole('button', { name: 'Compare selected runs' }).click();
    await page.getByRole('region', { name: 'Main results' }).waitFor({ timeout: WAIT_MS });
  });
});
