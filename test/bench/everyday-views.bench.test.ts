/** Times the first opening of every view in the browser, until it has loaded and drawn its data. Prints the table of `performance.md`. */
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, expect, it } from 'vitest';
import { createScratchFolder } from '../../src-main/runtime/scratch.ts';
import { VIEW_TITLES, type ViewName } from '../../src-renderer/stores/view.ts';
import { openAllScenarios } from '../e2e/harness/home.ts';
import { waitForIdle } from '../e2e/harness/idle.ts';
import { launch } from '../e2e/harness/launch.ts';
import { createEverydayInputs, formatSeconds, runBuiltLab, SIZES, type Size } from './everyday-inputs.ts';

const LOAD_MS_MAX = 200_000;
const { folder, remove } = createScratchFolder('bench');
afterAll(remove);

const RUN_VIEWS: ViewName[] = ['cluster', 'timeline', 'latency', 'checks', 'query', 'what-if'];
const OTHER_VIEWS: ViewName[] = [
  'home',
  'exercises',
  'why',
  'change-a-rule',
  'given-logs',
  'incidents',
  'stages',
  'experiments',
];

async function measureMs(page: Page, act: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await act();
  await waitForIdle(page, LOAD_MS_MAX);
  return performance.now() - startMs;
}

/** Types a command into the palette, and returns the time from Enter until the window is idle. */
async function measureCommandMs(page: Page, title: string): Promise<number> {
  await page.locator('main').focus();
  await page.keyboard.press('ControlOrMeta+K');
  await page.getByRole('dialog').getByRole('textbox').fill(title);
  await expect.poll(() => page.getByRole('option').first().innerText()).toContain(title);
  // The palette indexes Help when it first opens.
  await waitForIdle(page, LOAD_MS_MAX);
  return measureMs(page, () => page.keyboard.press('Enter'));
}

/** Starts `serve` and a browser, and returns the time until the Summary of the last file is complete. */
async function open(files: string[], use: (page: Page, ms: number) => Promise<void>): Promise<void> {
  const startMs = performance.now();
  const window = await launch('browser', { open: files });
  try {
    const { page } = window;
    await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor({ timeout: LOAD_MS_MAX });
    await waitForIdle(page, LOAD_MS_MAX);
    await use(page, performance.now() - startMs);
  } finally {
    await window.close();
  }
}

async function measureViews(size: Size): Promise<{ events: number; times: Map<ViewName, number> }> {
  const { scenario, trace, events, groups } = createEverydayInputs(folder, size);
  const [other, ranges] = ['other.qlab', 'ranges.qlab'].map((name) => path.join(folder, size, name));
  runBuiltLab(folder, 'run', scenario, '--engine', 'simulation', '--seed', '4', '--trace', other);
  runBuiltLab(folder, 'run', groups, '--seed', '1', '--trace', ranges);
  const times = new Map<ViewName, number>();
  await open([trace], async (page, ms) => {
    times.set('summary', ms);
    for (const name of size === 'small' ? [...RUN_VIEWS, ...OTHER_VIEWS] : RUN_VIEWS)
      times.set(name, await measureCommandMs(page, `Go to ${VIEW_TITLES[name]}`));
    if (size === 'small') times.set('help', await measureCommandMs(page, 'Toggle Help'));
  });
  await open([other, trace], async (page) => {
    await measureCommandMs(page, 'Compare two runs');
    const compare = async () => {
      await page.keyboard.press('Enter');
      await page.getByRole('region', { name: 'Main results' }).waitFor({ timeout: LOAD_MS_MAX });
    };
    times.set('compare', await measureMs(page, compare));
  });
  await open([ranges], async (page, ms) => {
    await measureCommandMs(page, `Go to ${VIEW_TITLES.ranges}`);
    times.set('ranges', ms);
  });
  if (size === 'large') return { events, times };
  await open([], async (page) => {
    await openAllScenarios(page);
    await page.getByText('Leader crash', { exact: true }).click();
    const edit = async () => {
      await page.getByRole('button', { name: 'View Leader crash', exact: true }).click();
      await page.locator('.cm-editor').waitFor();
    };
    times.set('editor', await measureMs(page, edit));
  });
  return { events, times };
}

it('opens every view, in a time that grows no faster than the trace', { timeout: 900_000 }, async () => {
  const [small, large] = [await measureViews(SIZES[0]), await measureViews(SIZES[1])];
  const rows = [...small.times].map(
    ([name, ms]) =>
      `| ${VIEW_TITLES[name]} | ${formatSeconds(ms)} | ${formatSeconds(large.times.get(name))} |`,
  );
  console.log(`Seconds\n| View | Small | Large |\n${rows.join('\n')}`);
  expect([...small.times.keys()].sort()).toEqual(Object.keys(VIEW_TITLES).sort());
  for (const [name, ms] of large.times)
    expect(ms / small.times.get(name)!, name).toBeLessThanOrEqual(large.events / small.events);
});
