import type { Page } from 'playwright';

/**
 * Resolves after the page has drawn `count` frames. An action is drawn in the next frame, which can take a
 * long time on a busy machine.
 */
export function waitForFrames(page: Page, count: number): Promise<void> {
  return page.evaluate(
    (frames) =>
      new Promise<void>((resolve) => {
        const pass = (left: number) => (left === 0 ? resolve() : requestAnimationFrame(() => pass(left - 1)));
        pass(frames);
      }),
    count,
  );
}
