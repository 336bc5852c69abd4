import { afterAll, expect, it, onTestFinished } from 'vitest';
import type { Page } from 'playwright';
import { median } from '../../src-main/runtime/quantile.ts';
import { waitForIdle } from '../e2e/harness/idle.ts';
import { launch } from '../e2e/harness/launch.ts';
import { goTo } from '../e2e/harness/navigation.ts';
import { ExchangeFolder, withTrace } from '../unit/exchange/exchange-helpers.ts';
import { simulate } from '../unit/report/report-helpers.ts';

const ROUNDS = 11;
const LOAD_MS_MAX = 200_000;
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function openRun(elections: number): Promise<Page> {
  const steps = [{ after: '200ms', kill: 'leader' }, { wait: 'leader elected' }, { restart: 'killed' }];
  const file = await simulate(folder, {
    workload: { clients: 1, perSecond: 5 },
    steps: [{ repeat: { times: elections - 1, steps } }, { after: '1s', end: 'run' }],
  });
  expect(withTrace(file, (trace) => trace.query('info', {}).elections)).toBeGreaterThanOrEqual(elections);
  const window = await launch('browser', { open: [file] });
  onTestFinished(() => window.close());
  await window.page
    .getByTestId('summary')
    .getByRole('heading', { level: 1 })
    .waitFor({ timeout: LOAD_MS_MAX });
  await waitForIdle(window.page, LOAD_MS_MAX);
  return window.page;
}

/** Returns the time from a click on the tab until the rounds are painted. The view keeps no data while it is closed. */
async function measureOpeningMs(page: Page): Promise<number> {
  await goTo(page, 'SQL');
  return page.getByRole('button', { name: 'Latency', exact: true }).evaluate(async (tab: HTMLElement) => {
    const startedMs = performance.now();
    tab.click();
    while (!document.querySelector('[aria-label="Rounds"]')) await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - startedMs;
  });
}

it('Latency takes at most twice as long to open with 1,000 elections as with ten', async () => {
  const pages = [await openRun(10), await openRun(1_000)];
  const times: number[][] = [[], []];
  for (let round = 0; round < ROUNDS; round++)
    for (const [at, page] of pages.entries()) times[at].push(await measureOpeningMs(page));
  const [few, many] = times.map((all) => median(all) ?? NaN);
  console.log(`first opening: ${times.map(([ms]) => `${ms.toFixed(0)} ms`).join(' and ')}`);
  console.log(`median: ${few.toFixed(0)} ms with 10 elections, ${many.toFixed(0)} ms with 1,000`);
  expect(many / few).toBeLessThanOrEqual(2);
});
