/** Tests the Timeline in the desktop app. All tests of a saved run share one window and one trace. */
import type { Locator, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, it, afterEach } from 'vitest';
import { skipIfMissing } from '../../runner/missing.ts';
import type { DrawnFrame } from '../../../src-renderer/features/timeline/frame-log.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import { keepFailure } from '../harness/keep-failure.ts';
import { launchDesktop, findMissingRequirement, type LabWindow } from '../harness/launch.ts';
import { chooseInViewMenu } from '../harness/navigation.ts';
import { takeScreenshot } from '../harness/pictures.ts';
import { recordedCrash } from '../harness/recorded-crash.ts';

const WAIT_MS = 30_000;
/** The width of the gutter to the left of the plot. */
const GUTTER_PX = 124;

const timelineOf = (page: Page): Locator => page.getByRole('img', { name: /^Timeline/ });

async function openTimeline(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Timeline', exact: true }).first().click();
  await timelineOf(page).waitFor({ timeout: WAIT_MS });
}

/** Runs an action, and returns the resulting frame once it is drawn with the correct data. */
async function nextRight(page: Page, act: () => Promise<unknown>): Promise<DrawnFrame> {
  await page.evaluate(() => {
    window.timelineFrames = [];
  });
  await act();
  const found = await page.waitForFunction(() => {
    const last = window.timelineFrames?.at(-1);
    return last?.isRight && last;
  });
  return (await found.jsonValue()) as DrawnFrame;
}

const spanOf = ({ fromNs, toNs }: DrawnFrame): number => toNs - fromNs;

describe('the Timeline of a saved run (desktop)', () => {
  let lab: LabWindow;
  let page: Page;

  beforeAll(async () => {
    if (findMissingRequirement('desktop')) return;
    lab = await launchDesktop({ open: [await recordedCrash(3)] });
    page = lab.page;
    await openTimeline(page);
  });
  afterAll(async () => {
    if (findMissingRequirement('desktop')) return;
    const complaints = await lab.problems.all();
    await lab.close();
    expect(complaints, 'the window reported problems').toEqual([]);
  });
  afterEach(({ task }) => keepFailure(task, lab));
  beforeEach((context) => skipIfMissing(context, findMissingRequirement('desktop')));

  /**
   * Zooms to the last election of the run and moves the cursor to its start. That time range contains every
   * kind of item that the Timeline draws.
   */
  const frameElection = (): Promise<DrawnFrame> =>
    nextRight(page, async () => {
      for (const key of ['Escape', '0', 'End', 'Shift+E', 'Z']) await page.keyboard.press(key);
    });

  async function plotPoint(share: number, y: number): Promise<{ x: number; y: number }> {
    const box = await timelineOf(page).boundingBox();
    if (!box) throw new Error('the Timeline is not visible');
    return { x: box.x + GUTTER_PX + (box.width - GUTTER_PX) * share, y: box.y + y };
  }

  it('draws one lane per node, and shows the whole run as shading instead of sampling it', async () => {
    const frame = await nextRight(page, async () => {
      await page.keyboard.press('+');
      await page.keyboard.press('0');
    });
    expect(frame.fromNs).toBe(0);
    expect(frame.lanes).toBe(5);
    expect(frame.primitives).toBeGreaterThan(500);
    await expect
      .poll(() => timelineOf(page).getAttribute('aria-description'))
      .toMatch(/entries drawn as shading/);
    await page.getByText(/messages with entries drawn as shading; zoom in to see arrows/).waitFor();
    await takeScreenshot(lab, 'timeline-whole');
  });

  it('draws individual messages when zoomed in, and shows the fate of the selected message', async () => {
    await frameElection();
    await expect
      .poll(() => timelineOf(page).getAttribute('aria-description'))
      .toMatch(/^[1-9]\d* messages drawn as arrows/);
    await takeScreenshot(lab, 'timeline-election');
    await page.keyboard.press('Shift+ArrowRight');
    await page
      .getByText(/^(delivered|arrived|dropped|lost|in flight)$/i)
      .first()
      .waitFor({ timeout: WAIT_MS });
  });

  it('switches between time order and causal order with a toggle or a key', async () => {
    await frameElection();
    await chooseInViewMenu(page, 'Causal order');
    await expect.poll(() => timelineOf(page).getAttribute('aria-label')).toMatch(/^Timeline in causal order/);
    await expectAccessible(page);
    await takeScreenshot(lab, 'timeline-causal');
    await page.emulateMedia({ colorScheme: 'light' });
    await takeScreenshot(lab, 'timeline-causal-light');
    await page.emulateMedia({ colorScheme: 'dark' });
    await timelineOf(page).focus();
    await page.keyboard.press('M');
    await expect.poll(() => timelineOf(page).getAttribute('aria-label')).toMatch(/^Timeline from/);
  });

  it('switches the ruler between run time, relative time and wall-clock time', async () => {
    const from = async (): Promise<string> =>
      /from (\S+(?: \S+)?) to/.exec((await timelineOf(page).getAttribute('aria-label')) ?? '')?.[1] ?? '';
    await expect.poll(from).toMatch(/^\d+\.\d+ s$/);
    await page.keyboard.press('S');
    await expect.poll(from).toMatch(/^[+−]\d+(\.\d+)? (s|ms|µs|ns)$/);
    await takeScreenshot(lab, 'timeline-relative');
    await page.keyboard.press('S');
    await expect.poll(from).toMatch(/^\d\d:\d\d:\d\d\.\d+$/);
    await chooseInViewMenu(page, 'Run time');
    await timelineOf(page).focus();
    await expect.poll(from).toMatch(/^\d+\.\d+ s$/);
  });

  it('zooms with the wheel around the pointer, with keys, by dragging in the ruler and by double-clicking', async () => {
    await timelineOf(page).focus();
    const start = await frameElection();
    const at = await plotPoint(0.25, 300);
    await page.mouse.move(at.x, at.y);
    const wheeled = await nextRight(page, () => page.mouse.wheel(0, -300));
    expect(spanOf(wheeled)).toBeLessThan(spanOf(start) * 0.6);
    const under = (frame: DrawnFrame): number => frame.fromNs + spanOf(frame) * 0.25;
    expect(Math.abs(under(wheeled) - under(start))).toBeLessThan(spanOf(wheeled) * 0.01);
    const keyed = await nextRight(page, () => page.keyboard.press('-'));
    expect(spanOf(keyed) / spanOf(wheeled)).toBeCloseTo(1 / 0.6, 1);
    const left = await plotPoint(0.4, 12);
    const right = await plotPoint(0.6, 12);
    const dragged = await nextRight(page, async () => {
      await page.mouse.move(left.x, left.y);
      await page.mouse.down();
      await page.mouse.move(right.x, right.y, { steps: 4 });
      await page.mouse.up();
    });
    expect(spanOf(dragged) / spanOf(keyed)).toBeCloseTo(0.2, 1);
    const ground = await plotPoint(0.5, 12);
    const pressed = await nextRight(page, () => page.mouse.dblclick(ground.x, ground.y));
    expect(spanOf(pressed) / spanOf(dragged)).toBeCloseTo(0.25, 1);
  });

  it('pans by dragging and by scrolling horizontally', async () => {
    const before = await frameElection();
    const from = await plotPoint(0.6, 300);
    const panned = await nextRight(page, async () => {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(from.x - 150, from.y, { steps: 5 });
      await page.mouse.up();
    });
    expect(spanOf(panned)).toBeCloseTo(spanOf(before), -3);
    expect(panned.fromNs).toBeGreaterThan(before.fromNs);
    const wheeled = await nextRight(page, () => page.mouse.wheel(-150, 0));
    expect(wheeled.fromNs).toBeLessThan(panned.fromNs);
  });

  it('zooms in to one microsecond with nanosecond labels, and back out to the whole run', async () => {
    const closest = await nextRight(page, async () => {
      for (let step = 0; step < 40; step++) await page.keyboard.press('+');
    });
    expect(spanOf(closest)).toBeLessThan(1_001);
    await expect.poll(() => timelineOf(page).getAttribute('aria-label')).toMatch(/from \d+\.\d{9} s to/);
    await takeScreenshot(lab, 'timeline-microsecond');
    const whole = await nextRight(page, () => page.keyboard.press('0'));
    expect(whole.fromNs).toBe(0);
    expect(spanOf(whole)).toBeGreaterThan(5e9);
  });

  it('keeps a clicked time under the pointer while the inspector opens', async () => {
    await page.keyboard.press('Escape');
    await page.getByRole('complementary').waitFor({ state: 'detached' });
    const whole = await nextRight(page, async () => {
      await page.keyboard.press('+');
      await page.keyboard.press('0');
    });
    const widthOf = async (): Promise<number> =>
      ((await timelineOf(page).boundingBox())?.width ?? 0) - GUTTER_PX;
    const nsPerPx = spanOf(whole) / (await widthOf());
    // The middle of the first lane's bar.
    const bar = await plotPoint(0.55, 102);
    const opened = await nextRight(page, async () => {
      await page.mouse.click(bar.x, bar.y);
      await page.getByRole('complementary').waitFor();
    });
    expect(opened.fromNs).toBe(whole.fromNs);
    await expect.poll(async () => spanOf(opened) / (await widthOf()) / nsPerPx).toBeCloseTo(1, 2);

    // The first click of a double-click opens the inspector under the pointer.
    await page.keyboard.press('Escape');
    await page.getByRole('complementary').waitFor({ state: 'detached' });
    await expect.poll(widthOf).toBeCloseTo(spanOf(whole) / nsPerPx, 0);
    const covered = await plotPoint(0.85, 102);
    const panned = await nextRight(page, async () => {
      await page.mouse.click(covered.x, covered.y);
      await page.getByRole('complementary').waitFor();
    });
    const zoomed = await nextRight(page, async () => {
      await page.mouse.down({ clickCount: 2 });
      await page.mouse.up({ clickCount: 2 });
    });
    expect(zoomed.toNs).not.toBe(panned.toNs);
  });

  it('shows a table that opens at the cursor and scrolls beyond its first rows', async () => {
    await frameElection();
    await page.keyboard.press('T');
    await page.getByRole('grid', { name: /events of the run/ }).waitFor({ timeout: WAIT_MS });
    await page
      .getByRole('row', { name: /is elected|leader/ })
      .first()
      .waitFor({ timeout: WAIT_MS });
    const grid = page.getByRole('grid');
    const current = grid.locator('[aria-current]');
    const isInView = () =>
      current.evaluate((row) => {
        const { x, y } = row.getBoundingClientRect();
        return row.contains(document.elementFromPoint(x + 9, y + 9));
      });
    await expect.poll(isInView, { timeout: WAIT_MS }).toBe(true);
    const scrollDown = async () => {
      await grid.evaluate(({ parentElement }) => parentElement?.scrollBy({ top: 9_000 }));
      return current.count();
    };
    await expect.poll(scrollDown, { timeout: WAIT_MS }).toBe(0);
    // The key is handled before the scroll event, which arrives with the next frame.
    await grid.evaluate(({ parentElement }) => {
      parentElement.scrollBy({ top: -50 });
      document.activeElement.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Home', code: 'Home', bubbles: true }),
      );
    });
    await expect.poll(isInView, { timeout: WAIT_MS }).toBe(true);
    await page.keyboard.press('T');
    await timelineOf(page).waitFor();
  });
});

inWindow('desktop', 'the Timeline of a live run', (open) => {
  it('follows live until the user pans, then stays in place until End is pressed, and ends with the run', async () => {
    const live = await open();
    const { page } = live;
    await page.getByRole('button', { name: 'Start a cluster' }).click();
    await page.getByText('LIVE', { exact: true }).waitFor({ timeout: WAIT_MS });
    await openTimeline(page);
    const lastTo = () =>
      page.evaluate(() => {
        window.timelineFrames ??= [];
        return window.timelineFrames.at(-1)?.toNs ?? 0;
      });
    const first = await lastTo();
    await takeScreenshot(live, 'timeline-live');
    await expect.poll(lastTo, { timeout: WAIT_MS }).toBeGreaterThan(first);
    // Zoom in first, because a run that has just started has no earlier range to pan to.
    await page.keyboard.press('+');
    const stood = await nextRight(page, () => page.keyboard.press('A'));
    const edge = () => page.evaluate(() => window.timelineFrames?.length ?? 0);
    await page.evaluate(() => (window.timelineFrames = []));
    // The run continues, so the time bar grows while the visible range stays the same.
    const endS = async () =>
      Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuemax'));
    const beforeS = await endS();
    await expect.poll(endS, { timeout: WAIT_MS }).toBeGreaterThan(beforeS + 0.3);
    const moved = await page.evaluate(() => window.timelineFrames?.map(({ fromNs }) => fromNs) ?? []);
    expect(new Set(moved).size, `${await edge()} frames`).toBeLessThanOrEqual(1);
    await page.keyboard.press('End');
    await expect.poll(lastTo, { timeout: WAIT_MS }).toBeGreaterThan(stood.toNs);
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await openTimeline(page);
    await page.keyboard.press('D');
    await page.keyboard.press('D');
    await expect
      .poll(async () => (await lastTo()) / 1e9 - (await endS()), { timeout: WAIT_MS })
      .toBeCloseTo(0, 2);
  });
});
