/**
 * Tests the Timeline canvas with the pointer: leases and log strips on the lanes, pinch to zoom, and
 * double-clicking items.
 */
import { rm } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { LabWindow } from '../harness/launch.ts';
import { simulatedTrace } from '../harness/simulated-trace.ts';
import { takeScreenshot } from '../harness/pictures.ts';
import { inOneWindow } from '../harness/shared-window.ts';

/** The width of the gutter to the left of the plot. */
const GUTTER_PX = 124;
const LEASE_PX = 3;
/** The visible time range, in seconds. */
interface Shown {
  from: number;
  to: number;
}

let plain: string;
let leased: string;
beforeAll(async () => {
  plain = await simulatedTrace();
  leased = await simulatedTrace({ reads: 'lease', checkQuorum: true });
});
afterAll(async () => {
  for (const trace of [plain, leased]) await rm(path.dirname(trace), { recursive: true, force: true });
});

const timelineOf = (page: Page) => page.getByRole('img', { name: /^Timeline/ });

async function onTimeline({ page }: LabWindow): Promise<Page> {
  await page.getByRole('img', { name: /^Timeline.* from .* 3 lanes/ }).waitFor();
  await page.evaluate(() => (window.timelineFrames = []));
  await page.keyboard.press('+');
  await page.keyboard.press('0');
  await drawn(page);
  return page;
}

/** Waits until the Timeline has drawn the data for the visible range, and returns that range. */
async function drawn(page: Page): Promise<Shown> {
  const found = await page.waitForFunction(() => {
    const last = window.timelineFrames?.at(-1);
    return last?.isRight ? last : undefined;
  });
  const frame = (await found.jsonValue())!;
  return { from: frame.fromNs / 1e9, to: frame.toNs / 1e9 };
}

async function boxOf(page: Page): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await timelineOf(page).boundingBox();
  if (!box) throw new Error('the Timeline is not visible');
  return box;
}

/** Runs an action and waits until the visible time range changes. */
async function changed(page: Page, act: () => Promise<unknown>): Promise<Shown> {
  const before = await drawn(page);
  await act();
  let now = before;
  await expect
    .poll(async () => {
      now = await drawn(page);
      return now.from !== before.from || now.to !== before.to;
    })
    .toBe(true);
  return now;
}

/**
 * Moves the pointer over part of the canvas, from top to bottom, until the tooltip matches `title`. Leaves
 * the pointer there.
 */
async function find(
  page: Page,
  title: RegExp,
  { fromY, toY, step = 3 }: { fromY: number; toY: number; step?: number },
): Promise<{ x: number; y: number; text: string }> {
  const found = await timelineOf(page).evaluate(
    async (stage, { source, gutter, from, to, by }) => {
      const box = stage.getBoundingClientRect();
      const wanted = new RegExp(source);
      for (let y = box.top + from; y < Math.min(box.top + to, box.bottom); y += by)
        for (let x = box.left + gutter + 10; x < box.right - 10; x += by) {
          stage.dispatchEvent(new PointerEvent('pointermove', { clientX: x, clientY: y, bubbles: true }));
          // The tooltip updates within the next few microtasks.
          for (let turn = 0; turn < 4; turn++) await Promise.resolve();
          const text = document.querySelector('[data-testid="pointer-tip"]')?.textContent ?? '';
          if (wanted.test(text)) return { x, y };
        }
      return undefined;
    },
    { source: title.source, gutter: GUTTER_PX, from: fromY, to: toY, by: step },
  );
  if (found === undefined) throw new Error(`no tooltip matches ${String(title)}`);
  await page.mouse.move(found.x, found.y);
  const tip = page.getByTestId('pointer-tip');
  await expect.poll(() => tip.textContent()).toMatch(title);
  return { ...found, text: (await tip.textContent()) ?? '' };
}

/** Returns the vertical position and length of each lease line, found by its colour. */
function leaseLines(page: Page): Promise<{ y: number; length: number }[]> {
  return page.evaluate(
    ({ gutter, thickness }) => {
      const canvas = document.querySelector<HTMLCanvasElement>('[aria-label^="Timeline"] canvas');
      const context = canvas?.getContext('2d');
      if (!canvas || !context) throw new Error('the Timeline has no canvas');
      const probe = document.createElement('canvas').getContext('2d');
      if (!probe) throw new Error('cannot create a canvas context');
      probe.fillStyle = getComputedStyle(document.documentElement).getPropertyValue('--accent').trim();
      probe.fillRect(0, 0, 1, 1);
      const [red, green, blue] = probe.getImageData(0, 0, 1, 1).data;
      const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height);
      const lines: { y: number; length: number }[] = [];
      for (let y = 0; y < height; y += 1) {
        let length = 0;
        for (let x = gutter; x < width; x++) {
          const at = 4 * (y * width + x);
          if (data[at] === red && data[at + 1] === green && data[at + 2] === blue) length++;
        }
        if (length < 40) continue;
        const last = lines.at(-1);
        if (last !== undefined && y - last.y < 2 * thickness) continue;
        lines.push({ y, length });
      }
      return lines;
    },
    { gutter: GUTTER_PX, thickness: LEASE_PX },
  );
}

/** Counts the solid (committed) and pale (appended) pixels in the log strip under each lane. */
function logStrips(page: Page): Promise<{ full: number; pale: number }[]> {
  return page.evaluate((gutter) => {
    const canvas = document.querySelector<HTMLCanvasElement>('[aria-label^="Timeline"] canvas');
    if (!canvas) throw new Error('the Timeline has no canvas');
    const { width, height } = canvas;
    const probe = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
    if (!probe) throw new Error('cannot create a canvas context');
    const [line = [], ink = []] = ['--s3', '--t3'].map((token) => {
      probe.fillStyle = getComputedStyle(document.documentElement).getPropertyValue(token).trim();
      probe.fillRect(0, 0, 1, 1);
      return [...probe.getImageData(0, 0, 1, 1).data].slice(0, 3);
    });
    probe.clearRect(0, 0, 1, 1);
    probe.drawImage(canvas, 0, 0);
    const { data } = probe.getImageData(0, 0, width, height);
    /**
     * Returns the opacity of whatever is drawn over the log strip at a pixel. 0 means that only the strip's
     * background is there.
     */
    const inkAt = (at: number): number => {
      const shares = line.map((under, of) => ((data[at + of] ?? 0) - under) / ((ink[of] ?? 0) - under));
      return Math.max(...shares) - Math.min(...shares) < 0.03 ? (shares[0] ?? 0) : NaN;
    };
    const strips: { y: number; full: number; pale: number }[] = [];
    for (let y = 0; y < height; y++) {
      const inks = Array.from({ length: width - gutter }, (_, x) => inkAt(4 * (y * width + gutter + x)));
      const isLine = inks.filter((share) => Math.abs(share) < 0.01).length > inks.length / 4;
      if (!isLine || strips.at(-1)?.y === y - 1) continue;
      const full = inks.filter((share) => share > 0.97).length;
      strips.push({ y, full, pale: inks.filter((share) => share > 0.3 && share < 0.6).length });
    }
    return strips.map(({ full, pale }) => ({ full, pale }));
  }, GUTTER_PX);
}

inOneWindow('desktop', 'the Timeline canvas', (look) => {
  it('shows under each lane where entries were appended (pale) and committed (solid)', async () => {
    const page = await onTimeline(await look(plain));
    const drawnStrip = expect.toSatisfy(({ full, pale }) => full > 20 && pale > 5);
    await expect.poll(() => logStrips(page)).toEqual([drawnStrip, drawnStrip, drawnStrip]);
  });

  it('shows when each leader held and lost its lease, and draws no leases if they are disabled', async () => {
    const window = await look(leased);
    const page = await onTimeline(window);
    // There are two successive leaders, so two lanes have a lease line.
    await expect.poll(async () => (await leaseLines(page)).length).toBe(2);
    await takeScreenshot(window, 'timeline-leases');
    const lost = await find(page, /lease lost/, { fromY: 60, toY: 500 });
    expect(lost.text).toMatch(/n\d: lease lost.*at [01]\.\d+ s/s);
    const other = await onTimeline(await look(plain));
    await expect.poll(() => leaseLines(other)).toEqual([]);
  });

  it('zooms in and out around a pinch gesture, at a different rate than the wheel', async () => {
    const page = await onTimeline(await look(plain));
    const box = await boxOf(page);
    const plot = box.width - GUTTER_PX;
    await page.mouse.move(box.x + GUTTER_PX + plot * 0.3, box.y + 200);
    const whole = await drawn(page);
    await page.keyboard.down('Control');
    const closer = await changed(page, () => page.mouse.wheel(0, -60));
    const factor = (closer.to - closer.from) / (whole.to - whole.from);
    expect(factor).toBeCloseTo(Math.exp(-60 * 4 * 0.0022), 1);
    const under = ({ from, to }: Shown): number => from + (to - from) * 0.3;
    expect(Math.abs(under(closer) - under(whole))).toBeLessThan((closer.to - closer.from) * 0.02);
    const again = await changed(page, () => page.mouse.wheel(0, 60));
    await page.keyboard.up('Control');
    expect(again.to - again.from).toBeCloseTo(whole.to - whole.from, 1);
    // The pinch has not zoomed the page itself.
    await expect.poll(() => page.evaluate(() => window.devicePixelRatio)).toBe(1);
  });

  it('zooms to an election, a message or an operation on double-click', async () => {
    const page = await onTimeline(await look(plain));
    const whole = await drawn(page);

    const election = await find(page, /term \d+/, { fromY: 20, toY: 80 });
    const framed = await changed(page, () => page.mouse.dblclick(election.x, election.y));
    expect(framed.to - framed.from).toBeLessThan((whole.to - whole.from) / 3);
    await page
      .getByRole('heading', { name: /term \d/ })
      .first()
      .waitFor();

    const message = await find(page, /^\w+ n\d → n\d/, { fromY: 60, toY: 500 });
    const sentS = Number(/sent (\d+\.\d+) s/.exec(message.text)?.[1]);
    const close = await changed(page, () => page.mouse.dblclick(message.x, message.y));
    expect(close.to - close.from).toBeLessThan(0.05);
    // The tooltip rounds the time to what the zoom level shows.
    expect(close.from).toBeLessThan(sentS + 0.005);
    expect(close.to).toBeGreaterThan(sentS - 0.005);

    await page.keyboard.press('0');
    for (let zoom = 0; zoom < 4; zoom++) await changed(page, () => page.keyboard.press('+'));
    const { height } = await boxOf(page);
    const operation = await find(page, /^put k by c/, {
      fromY: Math.min(height - 80, 400),
      toY: height,
      step: 2,
    });
    const before = await drawn(page);
    const one = await changed(page, () => page.mouse.dblclick(operation.x, operation.y));
    expect(one.to - one.from).toBeLessThan((before.to - before.from) / 2);
  });
});
