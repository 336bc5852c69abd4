/** Makes every action of a test wait until the window has loaded and drawn its result. */
import type { Page } from 'playwright';
import { inject } from 'vitest';
import './provided.ts';

const IDLE_MS_MAX = 60_000;

/** Locators and pages perform these actions through their frame. */
const FRAME_ACTIONS = [
  'check',
  'click',
  'dblclick',
  'dispatchEvent',
  'dragAndDrop',
  'fill',
  'goto',
  'hover',
  'press',
  'selectOption',
  'setInputFiles',
  'type',
  'uncheck',
] as const;

const notWaiting = new WeakSet<Page>();

/**
 * Waits until the window has no activity (`src-renderer/bridge/activity.ts`) before and after a frame. A live run
 * or playback never stops loading, so then it waits only for the frame.
 */
export async function waitForIdle(page: Page, timeoutMs = IDLE_MS_MAX): Promise<void> {
  const pending = await page
    .evaluate(async (limitMs) => {
      const listPending = (): string[] => {
        const names = window.quorumLabActivities?.() ?? [];
        return names.includes('running') ? [] : names;
      };
      const deadlineMs = performance.now() + limitMs;
      while (performance.now() < deadlineMs) {
        const wasIdle = listPending().length === 0;
        if (wasIdle) await new Promise(requestAnimationFrame);
        // After a frame, the timer lets its resize observers run, which may start new loads.
        await new Promise((resolve) => setTimeout(resolve, wasIdle ? 0 : 5));
        if (wasIdle && listPending().length === 0) break;
      }
      return listPending();
    }, timeoutMs)
    .catch(async (error: unknown) => {
      if (!String(error).includes('Execution context was destroyed')) throw error;
      // The action led to another document, as the redirect after a login does.
      await page.waitForLoadState();
      await waitForIdle(page, timeoutMs);
      return [];
    });
  if (pending.length > 0)
    throw new Error(
      `The window is still busy after ${timeoutMs} ms: ${pending.join(', ')}. If the test expects that, use withoutIdleWait.`,
    );
}

/** Adds `waitForIdle` to the actions of the page and of its locators. */
export function waitAfterActions(page: Page): void {
  if (inject('isBenchmark')) return;
  function addWait<T>(target: T, names: readonly (keyof T)[]): void {
    for (const name of names) {
      const act = target[name] as (...args: unknown[]) => Promise<unknown>;
      target[name] = (async (...args: unknown[]) => {
        const result = await act.apply(target, args);
        if (!notWaiting.has(page)) await waitForIdle(page);
        return result;
      }) as T[keyof T];
    }
  }
  addWait(page.mainFrame(), FRAME_ACTIONS);
  addWait(page.keyboard, ['insertText', 'press', 'type']);
  // `mouse.dblclick` calls `mouse.click`.
  addWait(page.mouse, ['click', 'move', 'up', 'wheel']);
  addWait(page, ['goBack', 'goForward', 'reload']);
}

/** Runs steps that must not wait, because they look at work in progress or interrupt it. */
export async function withoutIdleWait(page: Page, steps: () => Promise<unknown>): Promise<void> {
  notWaiting.add(page);
  try {
    await steps();
  } finally {
    notWaiting.delete(page);
  }
}
