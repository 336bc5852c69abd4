/** Drags the handle of the time bar on every frame, and records how the handle and the view keep up. */
import type { Page } from 'playwright';

interface RecordedDrag {
  /** The intervals between consecutive animation frames. */
  readonly intervalsMs: readonly number[];
  /** The greatest distance between the handle and the pointer, one frame after a move. */
  readonly lagPxMax: number;
  /** How often the view changed during the drag. */
  readonly updatesPerSecond: number;
  /** The time from the last move to the last change of the view. A queue of requests would make it long. */
  readonly settleMs: number;
}

export async function dragTimeBar(page: Page, frames: number): Promise<RecordedDrag> {
  const slider = page.getByRole('slider', { name: 'Time', exact: true });
  await slider.hover();
  await page.mouse.down();
  const recorded = await slider.evaluate(drag, frames);
  await page.mouse.up();
  return recorded;
}

/** Sweeps over the whole run and back every four seconds. This function runs inside the browser page. */
async function drag(slider: Element, frames: number): Promise<RecordedDrag> {
  const handle = slider.querySelector<HTMLElement>('[data-testid=time-handle]');
  const view = document.querySelector('main');
  if (!handle || !view) throw new Error('the page has no time bar');
  const box = slider.getBoundingClientRect();
  const nextFrame = () => new Promise<number>((resolve) => requestAnimationFrame(resolve));
  const changesMs: number[] = [];
  const observer = new MutationObserver(() => changesMs.push(performance.now()));
  observer.observe(view, { subtree: true, childList: true, characterData: true, attributes: true });
  const drawn: NonNullable<typeof window.timelineFrames> = [];
  window.timelineFrames = drawn;
  const intervalsMs: number[] = [];
  let lagPxMax = 0;
  const beganMs = await nextFrame();
  let lastMs = beganMs;
  for (let frame = 0; frame < frames; frame++) {
    const x = box.width * Math.abs((((frame + 60) % 240) - 120) / 120);
    const at = { clientX: box.left + x, clientY: box.top + box.height / 2 };
    slider.dispatchEvent(new PointerEvent('pointermove', { ...at, bubbles: true }));
    const atMs = await nextFrame();
    // Reading the style does not force a layout, which would distort the frame times.
    lagPxMax = Math.max(lagPxMax, Math.abs(new DOMMatrix(handle.style.transform).e - x));
    intervalsMs.push(atMs - lastMs);
    lastMs = atMs;
  }
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  observer.disconnect();
  delete window.timelineFrames;
  const updatesMs = drawn.length > 0 ? drawn.map(({ atMs }) => atMs) : changesMs;
  return {
    intervalsMs,
    lagPxMax,
    updatesPerSecond: (1_000 * updatesMs.filter((ms) => ms <= lastMs).length) / (lastMs - beganMs),
    settleMs: Math.max(lastMs, ...updatesMs) - lastMs,
  };
}
