/** Pictures of the window for people to look at, and what a picture alone cannot show: that nothing hangs out of it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect } from 'vitest';
import { framesPass } from './frames.ts';
import type { LabWindow } from './launch.ts';

const picturesFolder = path.resolve(import.meta.dirname, '../../.results/screenshots');
/** Only `npm run pictures` takes pictures, because they add half to the time of the tests. */
const areWanted = process.env['npm_lifecycle_event'] === 'pictures';

const SIZES = [
  { name: '1280', width: 1280, height: 800, zoom: 1 },
  { name: '1280-zoom150', width: 1280, height: 800, zoom: 1.5 },
  { name: '1920', width: 1920, height: 1080, zoom: 1 },
] as const;

const LOOKS_MAX = 3;
/** A live view never stands still: by the second look it shows the theme and size that it was given. */
export const LIVE_LOOKS_MAX = 2;

/**
 * Keeps a picture of the page as `<name>-<kind>.png` in {@link picturesFolder}, if any are wanted. It is taken once two pictures in a row are
 * the same: answers still under way and a change of theme or size take a few frames to show.
 */
export async function shoot(window: LabWindow, name: string, looksMax = LOOKS_MAX): Promise<void> {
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

/** The same of a page that is no window of the lab: all of it, however long. */
export async function shootPage(page: Page, name: string): Promise<void> {
  if (!areWanted) return;
  await page.screenshot({ path: path.join(picturesFolder, `${name}.png`), fullPage: true });
}

/** Large and light, then small and dark: two pictures that tell most of what four would. */
export async function shootThemes(window: LabWindow, name: string): Promise<void> {
  if (!areWanted) return;
  for (const { theme, width, height } of [
    { theme: 'light', width: 1920, height: 1080 },
    { theme: 'dark', width: 1280, height: 800 },
  ] as const) {
    await window.resize(width, height);
    await window.page.emulateMedia({ colorScheme: theme });
    await shoot(window, `${name}-${theme}`);
  }
}

/** Nothing may hang out of the window at any of the sizes that people have. Pictures of each in both themes. */
export async function shootAll(window: LabWindow, name: string, looksMax?: number): Promise<void> {
  for (const size of SIZES) {
    await window.resize(size.width, size.height);
    await window.zoom(size.zoom);
    await expect
      .poll(() => hangingOut(window.page, size.width / size.zoom), { message: `${name} ${size.name} fits` })
      .toEqual([]);
    if (!areWanted) continue;
    for (const theme of ['light', 'dark'] as const) {
      await window.page.emulateMedia({ colorScheme: theme });
      await shoot(window, `${name}-${theme}-${size.name}`, looksMax);
    }
  }
  await window.zoom(1);
  await window.resize(1280, 800);
}

/**
 * What cannot be reached in a window of this width: the page itself must not scroll sideways or down, and no control may lie outside,
 * unless it is in a list that scrolls to it. Until the page has its new size, that is said as well.
 */
function hangingOut(page: Page, width: number): Promise<string[]> {
  return page.evaluate((wanted) => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    const problems: string[] = [];
    if (Math.abs(window.innerWidth - wanted) > 1) problems.push(`the page is ${window.innerWidth} px wide`);
    if (scrollWidth > clientWidth) problems.push(`the page is ${scrollWidth - clientWidth} px too wide`);
    if (scrollHeight > clientHeight) problems.push(`the page is ${scrollHeight - clientHeight} px too high`);
    const scrolls = (element: HTMLElement): boolean =>
      element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY);
    for (const control of document.querySelectorAll<HTMLElement>(
      'header button, nav button, footer button',
    )) {
      const { right, bottom, width: shown } = control.getBoundingClientRect();
      if (shown === 0) continue;
      let list = control.parentElement;
      while (list !== null && !scrolls(list)) list = list.parentElement;
      const lowest = list === null ? bottom : list.getBoundingClientRect().bottom;
      if (right > clientWidth + 1 || lowest > clientHeight + 1)
        problems.push(`${control.ariaLabel ?? control.textContent} is outside`);
    }
    return problems;
  }, width);
}

async function nextPicture(window: LabWindow): Promise<Buffer> {
  await framesPass(window.page, 3);
  return window.screenshot();
}
