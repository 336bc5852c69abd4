/** Takes screenshots of the window for visual review, and checks that nothing overflows it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect } from 'vitest';
import { sized } from '../../support/full-size.ts';
import { waitForFrames } from './frames.ts';
import type { LabWindow } from './launch.ts';

const picturesFolder = path.resolve(import.meta.dirname, '../../.results/screenshots');
/** Only `npm run campaign -- screenshots` takes screenshots, because they make the tests 50% slower. */
const areWanted = process.env['QUORUM_LAB_PICTURES'] === 'screenshots';

const SIZES = [
  { name: '1024', width: 1024, height: 700, zoom: 1 },
  // The other two sizes leave less room, in both directions.
  ...sized([], [{ name: '1366', width: 1366, height: 768, zoom: 1 }]),
  // Projector density also makes everything 50% larger.
  { name: '1366-zoom150', width: 1366, height: 768, zoom: 1.5 },
] as const;

const LOOKS_MAX = 3;
/**
 * The maximum number of screenshot attempts for a live view. Such a view never stops changing, but the second
 * attempt already shows the requested theme and size.
 */
export const LIVE_ATTEMPTS_MAX = 2;

/**
 * Saves a screenshot as `<name>-<kind>.png` in {@link picturesFolder}, if screenshots are enabled. Retries
 * until two consecutive screenshots are identical, because pending responses and changes of theme or size
 * take a few frames to appear.
 */
export async function takeScreenshot(window: LabWindow, name: string, looksMax = LOOKS_MAX): Promise<void> {
  if (!areWanted) return;
  mkdirSync(picturesFolder, { recursive: true });
  let before = await nextPicture(window);
  for (let look = 1; look < looksMax; look++) {
    const picture = await nextPicture(window);
    if (picture.equals(before)) break;
    before = picture;
  }
  writeFileSync(path.join(picturesFolder, `${name}-${window.kind}.png`), before);
}

/** Saves a full-length screenshot of a page that is not a lab window, if screenshots are enabled. */
export async function takePageScreenshot(page: Page, name: string): Promise<void> {
  if (!areWanted) return;
  await page.screenshot({ path: path.join(picturesFolder, `${name}.png`), fullPage: true });
}

/**
 * Takes a large screenshot in the light theme and a small one in the dark theme. These two show most of what
 * all four combinations of size and theme would.
 */
export async function takeThemeScreenshots(window: LabWindow, name: string): Promise<void> {
  if (!areWanted) return;
  for (const { theme, width, height } of [
    { theme: 'light', width: 1920, height: 1080 },
    { theme: 'dark', width: 1280, height: 800 },
  ] as const) {
    await window.resize(width, height);
    await window.page.emulateMedia({ colorScheme: theme });
    await takeScreenshot(window, `${name}-${theme}`);
  }
}

/**
 * Asserts that nothing overflows the window at any common size, and takes screenshots of each size in both
 * themes.
 */
export async function checkAllSizes(window: LabWindow, name: string, looksMax?: number): Promise<void> {
  for (const size of SIZES) {
    await window.resize(size.width, size.height);
    await window.zoom(size.zoom);
    await expect
      .poll(() => findOverflow(window.page, size.width / size.zoom), { message: `${name} ${size.name} fits` })
      .toEqual([]);
    if (!areWanted) continue;
    for (const theme of ['light', 'dark'] as const) {
      await window.page.emulateMedia({ colorScheme: theme });
      await takeScreenshot(window, `${name}-${theme}-${size.name}`, looksMax);
    }
  }
  await window.zoom(1);
  await window.resize(1280, 800);
}

/**
 * Returns the layout problems at the given width. The page must not scroll in either direction, and no
 * control may be outside the window unless it is in a scrollable list. A page that has not reached this width
 * yet also counts as a problem.
 */
function findOverflow(page: Page, width: number): Promise<string[]> {
  return page.evaluate((wanted) => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    const problems: string[] = [];
    if (Math.abs(window.innerWidth - wanted) > 1) problems.push(`the page is ${window.innerWidth} px wide`);
    if (scrollWidth > clientWidth) problems.push(`the page is ${scrollWidth - clientWidth} px too wide`);
    if (scrollHeight > clientHeight) problems.push(`the page is ${scrollHeight - clientHeight} px too tall`);
    const scrolls = (element: HTMLElement): boolean =>
      element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY);
    for (const control of document.querySelectorAll<HTMLElement>(
      'header button, nav button, [aria-label="Time bar"] button',
    )) {
      const { right, bottom, width: shown } = control.getBoundingClientRect();
      if (shown === 0) continue;
      let list = control.parentElement;
      while (list !== null && !scrolls(list)) list = list.parentElement;
      const lowest = list === null ? bottom : list.getBoundingClientRect().bottom;
      if (right > clientWidth + 1 || lowest > clientHeight + 1)
        problems.push(`${control.ariaLabel ?? control.textContent} is outside the window`);
    }
    return problems;
  }, width);
}

async function nextPicture(window: LabWindow): Promise<Buffer> {
  await waitForFrames(window.page, 3);
  return window.screenshot();
}
