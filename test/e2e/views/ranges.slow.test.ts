/** Tests the Ranges view, in the app and in a replay page. The stored trace holds range 2, and range 0 has a violation. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { listCrampedWords } from '../harness/cramped-words.ts';
import { inWindow } from '../harness/every-window.ts';
import { runScenario } from '../harness/home.ts';
import { goTo } from '../harness/navigation.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';
import { openReplayPage, writeReplayPage } from '../harness/replay-page.ts';
import { readCursorSeconds } from '../harness/time-bar.ts';

const WAIT = { timeout: 30_000 };
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inWindow('browser', 'the Ranges view', (open) => {
  it('opens another range at the same time, except in a replay page', async () => {
    const window = await open({ size: { width: 1024, height: 700 } });
    const { page } = window;
    const read = (testId: string): Promise<string | null> => page.getByTestId(testId).textContent();
    await runScenario(page, 'A lease that outlasts its sleep');
    await expect.poll(() => read('ranges'), WAIT).toContain('The run found violations in range 0.');
    await page.getByRole('button', { name: 'Go to the peak' }).click();
    await expect.poll(() => read('range-counts')).toMatch(/[1-3] ranges? in an outage.* n\d is paused/);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'ranges');
    const seconds = await readCursorSeconds(page);

    await page.getByTestId('range-grid').press('ArrowRight');
    await expect.poll(() => read('announcement')).toMatch(/On n1\. Range 1 is /);
    await page.keyboard.press('Enter');
    await page.waitForURL(/view=cluster/, WAIT);
    await expect.poll(() => read('run-range'), WAIT).toBe('Range 1');
    await expect.poll(() => readCursorSeconds(page)).toBe(seconds);
    await expect.poll(() => read('checks-mark')).toContain('violations in range 0');

    const stored = await folder.unpacked(path.resolve(import.meta.dirname, '../../golden/traces/v8.qlab.gz'));
    const replay = await openReplayPage(page.context().browser()!, await writeReplayPage(stored));
    await goTo(replay.page, 'Ranges');
    await expect
      .poll(() => replay.page.getByTestId('ranges-obstacle').textContent())
      .toContain('events of range 2 only');
    await replay.page.getByRole('radio', { name: 'Table' }).click();
    const table = replay.page.getByRole('region', { name: 'Ranges as a table', exact: true });
    await expect
      .poll(() => table.getByRole('row').nth(1).innerText())
      .toMatch(/^Range 0\s.*n5 \(paused\)\s+unavailable.*2$/s);
    await expect.poll(() => table.getByRole('button').allInnerTexts()).toEqual(['Range 2']);
    await replay.page.setViewportSize({ width: 390, height: 844 });
    await expect.poll(() => listCrampedWords(replay.page)).toEqual([]);
    expect(await replay.problems.all()).toEqual([]);
  });
});
