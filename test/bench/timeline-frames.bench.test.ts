/**
 * Checks that the Timeline does not stutter on a trace of a million events. Measures panning, zooming and
 * playback frame by frame in the real window, and dragging the time bar under the Timeline and the Cluster view.
 *
 * "Script and draw time" is the thread time that the page's main thread spends from a drawn frame to the next
 * frame (see `frame-work.ts`).
 *
 * `quorum-lab bench trace` generates the trace. Set QUORUM_LAB_BENCH_TRACE to use an existing one.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { quantile, sortAscending } from '../../src-main/runtime/quantile.ts';
import { skipIfMissing } from '../runner/missing.ts';
import { launchDesktop, findMissingRequirement } from '../e2e/harness/launch.ts';
import { goTo } from '../e2e/harness/navigation.ts';
import { recordWork, type FrameWork } from './frame-work.ts';
import { driveFrames, type Gesture, type Recorded } from './frames.ts';
import { dragTimeBar } from './time-bar-drag.ts';

const root = path.resolve(import.meta.dirname, '../..');
const EVENTS = 1_000_000;
const FRAMES_MIN = 600;
const PRIMITIVES_MIN = 1_500;
const WAIT_MS = 60_000;

/** The performance limits that each gesture (pan, zoom, playback) must meet. */
const LIMITS = { smoothShareMin: 0.98, smoothMs: 20, longestMs: 100, workMsP95: 8, tilesMsP95: 150 };
/** The limits for dragging the time bar. The view may skip positions, but the handle may not. */
const DRAG_LIMITS = { frameMsP95: 34, lagPx: 1, updatesPerSecondMin: 5, settleMs: 500 };

const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-frames-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function traceFile(): string {
  const given = process.env['QUORUM_LAB_BENCH_TRACE'];
  if (given) return given;
  const file = path.join(folder, 'long.qlab');
  if (existsSync(file)) return file;
  const cli = path.join(root, 'src-main/cli/main.ts');
  execFileSync(
    process.execPath,
    [cli, 'bench', 'trace', '--events', String(EVENTS), '--trace', file, '--json'],
    {
      cwd: root,
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  );
  return file;
}

interface Figures {
  readonly gesture: Gesture;
  readonly frames: number;
  /** The number of animation frames, whether or not the Timeline was drawn. */
  readonly pageFrames: number;
  readonly smoothShare: number;
  readonly longestMs: number;
  readonly workMsP95: number;
  /**
   * The 95th percentile of the work per frame in wall-clock time, including waiting for the compositor and
   * for a free CPU.
   */
  readonly clockMsP95: number;
  readonly work: FrameWork;
  readonly drawMsP95: number;
  readonly tilesMsP95: number;
  readonly primitivesMin: number;
  readonly primitivesMedian: number;
  readonly lanesMin: number;
}

function figuresOf(gesture: Gesture, recorded: Recorded, work: FrameWork): Figures {
  const { frames, intervalsMs, inputsMs } = recorded;
  const right = frames.filter(({ isRight }) => isRight).map(({ atMs, drawMs }) => atMs + drawMs);
  const tilesMs = inputsMs.map((atMs) => (right.find((shownMs) => shownMs >= atMs) ?? Infinity) - atMs);
  const primitives = frames.map((frame) => frame.primitives);
  return {
    gesture,
    frames: frames.length,
    pageFrames: intervalsMs.length,
    smoothShare: intervalsMs.filter((ms) => ms < LIMITS.smoothMs).length / intervalsMs.length,
    longestMs: Math.max(...intervalsMs),
    workMsP95: quantile(sortAscending(work.workMs), 0.95),
    clockMsP95: quantile(sortAscending(work.clockMs), 0.95),
    work,
    drawMsP95: quantile(sortAscending(frames.map(({ drawMs }) => drawMs)), 0.95),
    tilesMsP95: quantile(sortAscending(tilesMs), 0.95),
    primitivesMin: Math.min(...primitives),
    primitivesMedian: quantile(sortAscending(primitives), 0.5),
    lanesMin: Math.min(...frames.map(({ lanes }) => lanes)),
  };
}

function line(of: Figures): string {
  return [
    of.gesture.padEnd(9),
    `${of.frames} drawn of ${of.pageFrames} frames, ${(of.smoothShare * 100).toFixed(2)}% under ${LIMITS.smoothMs} ms, longest ${of.longestMs.toFixed(1)} ms`,
    `script and draw p95 ${of.workMsP95.toFixed(2)} ms, median ${quantile(sortAscending(of.work.workMs), 0.5).toFixed(2)} (wall clock p95 ${of.clockMsP95.toFixed(2)}, Timeline drawing p95 ${of.drawMsP95.toFixed(2)})`,
    `mean by category: ${[...of.work.partsMs].map(([part, ms]) => `${part} ${ms.toFixed(2)}`).join(', ')}`,
    `input to correct tiles p95 ${of.tilesMsP95.toFixed(0)} ms`,
    `primitives at least ${of.primitivesMin}, median ${of.primitivesMedian}, lanes at least ${of.lanesMin}`,
  ].join('; ');
}

async function openTimeline(page: Page): Promise<number> {
  await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  await goTo(page, 'Timeline');
  const stage = page.getByRole('img', { name: /^Timeline/ });
  // Shortcuts work only once the Timeline has been drawn.
  await expect.poll(() => stage.getAttribute('aria-description'), { timeout: WAIT_MS }).toMatch(/shading/);
  await stage.focus();
  await page.keyboard.press('b');
  await page.keyboard.press('0');
  await expect
    .poll(() => stage.getAttribute('aria-description'), { timeout: WAIT_MS })
    .toMatch(/heartbeats drawn as shading/);
  const label = (await stage.getAttribute('aria-label')) ?? '';
  return Number(/(\d+) lanes/.exec(label)?.[1]);
}

it('A timeline of a million events pans, zooms and plays without stuttering', async (context) => {
  skipIfMissing(context, findMissingRequirement('desktop'));
  const window = await launchDesktop({ open: [traceFile()], size: { width: 1280, height: 800 } });
  onTestFinished(() => window.close());
  const { page, electron } = window;
  if (!electron) throw new Error('only the desktop app can record a Chromium trace');
  const lanes = await openTimeline(page);
  const all: Figures[] = [];
  onTestFinished(() => console.log(all.map(line).join('\n')));
  for (const gesture of ['pan', 'zoom', 'playback'] as const) {
    const { of, work } = await recordWork(electron, () => driveFrames(page, gesture, FRAMES_MIN));
    all.push(figuresOf(gesture, of, work));
  }

  for (const figures of all) {
    const { gesture } = figures;
    expect(figures.frames, `${gesture}: frames drawn`).toBeGreaterThanOrEqual(FRAMES_MIN);
    expect(figures.lanesMin, `${gesture}: lanes in each frame`).toBe(lanes);
    expect(figures.primitivesMin, `${gesture}: primitives in each frame`).toBeGreaterThanOrEqual(
      PRIMITIVES_MIN,
    );
    expect(figures.smoothShare, `${gesture}: share of smooth frames`).toBeGreaterThanOrEqual(
      LIMITS.smoothShareMin,
    );
    expect(figures.longestMs, `${gesture}: longest frame`).toBeLessThanOrEqual(LIMITS.longestMs);
    expect(figures.work.workMs.length, `${gesture}: frames measured`).toBeGreaterThanOrEqual(FRAMES_MIN);
    expect(figures.workMsP95, `${gesture}: script and drawing`).toBeLessThanOrEqual(LIMITS.workMsP95);
    expect(figures.tilesMsP95, `${gesture}: latency from input to correct tiles`).toBeLessThanOrEqual(
      LIMITS.tilesMsP95,
    );
  }
}, 400_000);

it('The time bar of a million events follows the pointer, and the view catches up', async (context) => {
  skipIfMissing(context, findMissingRequirement('desktop'));
  const window = await launchDesktop({ open: [traceFile()], size: { width: 1280, height: 800 } });
  onTestFinished(() => window.close());
  const { page } = window;
  await openTimeline(page);
  // Zoom in, so that the Timeline must scroll and load data to follow the cursor.
  for (let step = 0; step < 4; step++) await page.keyboard.press('+');
  for (const view of ['Timeline', 'Cluster']) {
    await goTo(page, view);
    const { intervalsMs, lagPxMax, updatesPerSecond, settleMs } = await dragTimeBar(page, FRAMES_MIN);
    const frameMsP95 = quantile(sortAscending(intervalsMs), 0.95);
    console.log(
      `drag, ${view}: frames median ${quantile(sortAscending(intervalsMs), 0.5).toFixed(1)} ms, p95 ${frameMsP95.toFixed(1)} ms, longest ${Math.max(...intervalsMs).toFixed(1)} ms; handle at most ${lagPxMax.toFixed(1)} px behind; ${updatesPerSecond.toFixed(1)} view updates per second; settled after ${settleMs.toFixed(0)} ms`,
    );
    expect.soft(frameMsP95, `${view}: frame time`).toBeLessThanOrEqual(DRAG_LIMITS.frameMsP95);
    expect.soft(lagPxMax, `${view}: lag of the handle`).toBeLessThanOrEqual(DRAG_LIMITS.lagPx);
    expect.soft(updatesPerSecond, `${view}: updates`).toBeGreaterThanOrEqual(DRAG_LIMITS.updatesPerSecondMin);
    expect.soft(settleMs, `${view}: time to catch up`).toBeLessThanOrEqual(DRAG_LIMITS.settleMs);
  }
}, 400_000);
