/** Lets consecutive tests share one window, because opening a window takes longer than most tests. */
import { afterAll, afterEach, beforeEach, describe, expect, type RunnerTask } from 'vitest';
import { skipIfMissing } from '../../runner/missing.ts';
import { findMissingRequirement, type LabWindow, type LaunchOptions, type WindowKind } from './launch.ts';
import { borrowWindow, closeSpareWindowAtEnd, openInRunningApp, returnWindow } from './spare-window.ts';

const OPEN_MS_MAX = 30_000;

/** Returns the shared window, and opens it on first use. */
type GetSharedWindow = (options?: LaunchOptions) => Promise<{ window: LabWindow; isNew: boolean }>;

/**
 * Runs the tests that `body` declares in a shared window. After a failure, the next test gets a new window.
 * The window is checked for problems after the last test.
 */
export function inSharedWindow(
  kind: WindowKind,
  title: string,
  body: (share: GetSharedWindow) => void,
): void {
  describe(`${title} (${kind})`, () => {
    let shared: LabWindow | undefined;
    const release = async (task: RunnerTask): Promise<void> => {
      const left = shared;
      shared = undefined;
      const complaints = left === undefined ? [] : await returnWindow(left, task);
      expect(complaints, 'the window reported problems').toEqual([]);
    };
    closeSpareWindowAtEnd();
    beforeEach((context) => skipIfMissing(context, findMissingRequirement(kind)));
    afterEach(async ({ task }) => {
      if (task.result?.state === 'fail') await release(task);
    });
    afterAll(({}, suite) => release(suite));

    body(async (options) => {
      const isNew = shared === undefined;
      shared ??= await borrowWindow(kind, options);
      return { window: shared, isNew };
    });
  });
}

/** Reloads the page so that it shows the given trace in its default view, or Home if no trace is given. */
export type ShowTrace = (trace?: string) => Promise<LabWindow>;

/**
 * Like `inSharedWindow`, but reloads the page for each test. Settings, bookmarks and runs persist between
 * tests. A trace is shown in the Timeline.
 */
export function inOneWindow(kind: WindowKind, title: string, body: (look: ShowTrace) => void): void {
  inSharedWindow(kind, title, (share) => {
    /** The URL of each trace in the open window. */
    const addresses = new Map<string | undefined, string>();
    body(async (trace) => {
      const { window, isNew } = await share(trace === undefined ? {} : { open: [trace] });
      const { page } = window;
      if (isNew) {
        addresses.clear();
        addresses.set(undefined, page.url().replace(/\?.*$/, ''));
      }
      const known = addresses.get(trace);
      if (!isNew) await page.goto(known ?? addresses.get(undefined) ?? '');
      if (known === undefined && trace !== undefined) {
        if (!isNew) await openInRunningApp(window, trace);
        // Wait for the `view` parameter. The app adds the run to the URL first, and adds the view only once
        // the run is open.
        await expect
          .poll(() => new URL(page.url()).searchParams.has('view'), { timeout: OPEN_MS_MAX })
          .toBe(true);
        await page.keyboard.press('Shift+T');
        await page.waitForURL(/view=timeline/, { timeout: OPEN_MS_MAX });
        const there = new URL(page.url());
        for (const name of Array.from(there.searchParams.keys()))
          if (name !== 'run' && name !== 'view') there.searchParams.delete(name);
        addresses.set(trace, there.href);
      }
      return window;
    });
  });
}
