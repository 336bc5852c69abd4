/**
 * Moves the Timeline on every frame, as a user would, and records what each frame drew and how long it took.
 */
import type { Page } from 'playwright';
import type { DrawnFrame } from '../../src-renderer/features/timeline/frame-log.ts';

export type Gesture = 'pan' | 'zoom' | 'playback';

export interface Recorded {
  /** The statistics that the Timeline reports, one item per drawn frame. */
  readonly frames: readonly DrawnFrame[];
  /** The intervals between consecutive animation frames. */
  readonly intervalsMs: readonly number[];
  /** The times of the input events, on the page's clock. */
  readonly inputsMs: readonly number[];
}

/** Performance marks around the measured frames, which identify them in a Chromium trace. */
export const GESTURE_BEGAN = 'gesture began';
export const GESTURE_ENDED = 'gesture ended';

const STAGE = '[role=img][aria-label^="Timeline"]';

export async function driveFrames(page: Page, gesture: Gesture, frames: number): Promise<Recorded> {
  // Focus the Timeline, because a focused button would intercept the Space key.
  await page.locator(STAGE).focus();
  await page.keyboard.press('0');
  if (gesture === 'playback') await startPlayback(page);
  const recorded = await page.evaluate(drive, {
    gesture,
    frames,
    stage: STAGE,
    began: GESTURE_BEGAN,
    ended: GESTURE_ENDED,
  });
  if (gesture === 'playback') await page.keyboard.press('Space');
  return recorded;
}

/** Starts real-time playback from the beginning, in a range of a few seconds that scrolls with the cursor. */
async function startPlayback(page: Page): Promise<void> {
  await page.keyboard.press('Home');
  for (let step = 0; step < 4; step++) await page.keyboard.press('+');
  await page.keyboard.press('Space');
  await page.evaluate(async () => {
    window.timelineFrames = [];
    // The view starts to scroll only after the cursor has advanced far enough.
    while ((window.timelineFrames ?? []).length < 90) await new Promise((resolve) => setTimeout(resolve, 50));
    delete window.timelineFrames;
  });
}

/** Performs the gesture and records its frames. This function runs inside the browser page. */
async function drive(given: {
  gesture: Gesture;
  frames: number;
  stage: string;
  began: string;
  ended: string;
}): Promise<Recorded> {
  const stage = document.querySelector(given.stage);
  if (!stage) throw new Error('the page has no Timeline');
  const box = stage.getBoundingClientRect();
  const move = (deltaX: number, deltaY: number): void => {
    stage.dispatchEvent(
      new WheelEvent('wheel', {
        deltaX,
        deltaY,
        clientX: box.left + box.width * 0.6,
        clientY: box.top + box.height * 0.5,
        bubbles: true,
        cancelable: true,
      }),
    );
  };
  const nextFrame = () => new Promise<number>((resolve) => requestAnimationFrame(resolve));
  if (given.gesture === 'pan') {
    for (let step = 0; step < 25; step++) {
      await nextFrame();
      move(0, -40);
    }
  }
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  const intervalsMs: number[] = [];
  const inputsMs: number[] = [];
  const drawn: NonNullable<typeof window.timelineFrames> = [];
  window.timelineFrames = drawn;
  let lastMs = await nextFrame();
  performance.mark(given.began);
  for (let frame = 0; drawn.length < given.frames + 5 && frame < given.frames * 3; frame++) {
    const atMs = await nextFrame();
    intervalsMs.push(atMs - lastMs);
    lastMs = atMs;
    inputsMs.push(performance.now());
    const phase = frame % 240;
    if (given.gesture === 'pan') move(phase < 120 ? 9 : -9, 0);
    else if (given.gesture === 'zoom') move(0, phase < 120 ? -9 : 9);
  }
  performance.mark(given.ended);
  delete window.timelineFrames;
  // Omit the last inputs, because the data that they requested may not have arrived yet.
  return { frames: drawn, intervalsMs, inputsMs: inputsMs.slice(0, -30) };
}
