import type { Page } from 'playwright';
import { waitForIdle } from './idle.ts';

interface Viewport {
  readonly width: number;
  readonly height: number;
  readonly zoom: number;
}

/**
 * Returns a window's `resize` and `zoom`. `request` changes the window and returns its new viewport, which a
 * small screen may limit. The page receives the change later, so both functions wait until it is laid out again.
 */
export function controlViewport(
  page: Page,
  size: Omit<Viewport, 'zoom'>,
  request: (viewport: Viewport) => Promise<Viewport>,
) {
  let viewport = { ...size, zoom: 1 };
  const change = async (changed: Partial<Viewport>): Promise<void> => {
    viewport = { ...viewport, ...changed };
    const granted = await request(viewport);
    await page.waitForFunction(
      ({ width, height, zoom }) =>
        Math.abs(innerWidth - width / zoom) <= 1 && Math.abs(innerHeight - height / zoom) <= 1,
      granted,
    );
    await waitForIdle(page);
  };
  return {
    resize: (width: number, height: number) => change({ width, height }),
    zoom: (zoom: number) => change({ zoom }),
  };
}
