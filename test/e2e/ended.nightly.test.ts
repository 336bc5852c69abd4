/** Tests the time bar of a finished run, with a trace in which the leader is lost. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { openAllRuns } from './harness/home.ts';
import { goTo } from './harness/navigation.ts';
import { takeScreenshot, takeThemeScreenshots } from './harness/pictures.ts';
import { simulatedTrace } from './harness/simulated-trace.ts';
import { readCursorSeconds, timeSlider } from './harness/time-bar.ts';

const WAIT_MS = 30_000;

let file: string;
let lostSeconds: number;
beforeAll(async () => {
  file = await simulatedTrace();
  const trace = openTrace(file);
  lostSeconds = (trace.query('leaderless', {}).leaderless[0]?.fromNs ?? NaN) / 1e9;
  trace.close();
});
afterAll(() => rmSync(path.dirname(file), { recursive: true, force: true }));

inAnyWindow('a finished run', (open) => {
  it('opens where the leader was lost, and its time bar works by mouse and keyboard', async () => {
    const window = await open({ open: [file] });
    const { page } = window;
    const slider = timeSlider(page);
    const expectCursor = (seconds: number, digits = 6) =>
      expect.poll(() => readCursorSeconds(page), { timeout: WAIT_MS }).toBeCloseTo(seconds, digits);

    await expectCursor(lostSeconds);
    await expect
      .poll(() => slider.getAttribute('aria-valuetext'))
      .toMatch(/No working leader\. Failover, .+: n\d was isolated/);
    // The later kill of a follower has no effect, and so no mark.
    await expect.poll(() => page.getByTestId('effect-mark').count()).toBe(1);
    await expect
      .poll(() => page.getByRole('region', { name: 'Time bar' }).getByRole('button').count())
      .toBe(4);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'ended');
    await window.resize(1024, 700);
    await expect.poll(() => page.evaluate(() => innerWidth)).toBe(1024);
    await takeScreenshot(window, 'ended-small');

    await page.getByTestId('violation-mark').click();
    await expectCursor(1.2);
    await page.getByTestId('effect-mark').click();
    await expectCursor(lostSeconds);
    await expect
      .poll(() => page.getByTestId('time-tooltip').textContent())
      .toMatch(/Failover, .+: n\d was isolated/);

    const { x, y, width, height } = (await slider.boundingBox())!;
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * 0.75, y - 100);
    await expectCursor(3, 1);
    await page.mouse.up();
    // After a drag, the arrow keys still step through events.
    await page.keyboard.press('ArrowLeft');
    await expect.poll(() => page.getByTestId('cursor').textContent()).toMatch(/^\d\.\d{6} s$/);

    await slider.focus();
    for (const [key, seconds] of [
      ['Home', 0],
      ['ArrowRight', 0.04],
      ['PageUp', lostSeconds],
      ['End', 4],
      ['PageDown', lostSeconds],
    ] as const) {
      await page.keyboard.press(key);
      await expectCursor(seconds, 3);
    }

    // Dragging the frame pans the Timeline, and leaves the cursor alone.
    await goTo(page, 'Timeline');
    await page.getByRole('img', { name: /^Timeline/ }).waitFor();
    for (let step = 0; step < 2; step++) await page.keyboard.press('+');
    const frame = page.getByTestId('visible-range');
    await frame.hover({ position: { x: 1, y: 5 } });
    await page.mouse.down();
    await page.mouse.move(x, y + height - 8);
    await page.mouse.up();
    await expect.poll(async () => (await frame.boundingBox())!.x - x).toBeLessThan(4);
    await expectCursor(lostSeconds, 3);

    await page.getByRole('button', { name: 'Play backwards' }).click();
    await expectCursor(0);

    // A run with a violation has the tab Checks in every view.
    await goTo(page, 'Checks');
    await openAllRuns(page);
    await page.getByRole('row', { name: /A leader cut off.*Violation/ }).waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'ended-home');
  });
});
