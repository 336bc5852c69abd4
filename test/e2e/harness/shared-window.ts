/** Tests that look at one window after the other: opening a window takes longer than most of them. */
import { afterAll, afterEach, beforeEach, describe, expect } from 'vitest';
import { skipIfMissing } from '../../runner/missing.ts';
import { closeAsked } from './close.ts';
import { launch, obstacleTo, type LabWindow, type LaunchOptions, type WindowKind } from './launch.ts';

const OPEN_MS_MAX = 30_000;

/** The window of the tests, opened by the first that asks for it. */
export type Share = (options?: LaunchOptions) => Promise<{ window: LabWindow; isNew: boolean }>;

/**
 * `body` describes the behaviour with `it(…)`. Who comes after a test that failed gets a window of its own. The window is asked for
 * complaints when it is closed.
 */
export function inSharedWindow(kind: WindowKind, title: string, body: (share: Share) => void): void {
  describe(`${title} (${kind})`, () => {
    let shared: LabWindow | undefined;
    const close = async (): Promise<void> => {
      const left = shared;
      shared = undefined;
      const complaints = left === undefined ? [] : await closeAsked(left);
      expect(complaints, 'the window complained').toEqual([]);
    };
    beforeEach((context) => skipIfMissing(context, obstacleTo(kind)));
    afterEach(async ({ task }) => {
      if (task.result?.state === 'fail') await close();
    });
    afterAll(close);

    body(async (options) => {
      const isNew = shared === undefined;
      shared ??= await launch(kind, options);
      return { window: shared, isNew };
    });
  });
}

/** The page loaded anew with a trace, in the view in which it opens, or with none, on Home. */
export type Look = (trace?: string) => Promise<LabWindow>;

/** The same for tests that only look. What the lab keeps is still there for the next: settings, bookmarks, runs. */
export function inOneWindow(kind: WindowKind, title: string, body: (look: Look) => void): void {
  inSharedWindow(kind, title, (share) => {
    /** Where each trace is shown in the window that is open. */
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
        if (!isNew) await openAnother(window, trace);
        // The address names the run first, and the view once the run is open.
        await expect
          .poll(() => new URL(page.url()).searchParams.has('view'), { timeout: OPEN_MS_MAX })
          .toBe(true);
        const there = new URL(page.url());
        for (const name of [...there.searchParams.keys()])
          if (name !== 'run' && name !== 'view') there.searchParams.delete(name);
        addresses.set(trace, there.href);
      }
      return window;
    });
  });
}

/** As a second start of the app hands its file to the first. */
export async function openAnother({ electron }: LabWindow, file: string): Promise<void> {
  if (electron === undefined) throw new Error('a browser opens no file of this machine by its place');
  await electron.evaluate(
    ({ app }, given) => app.emit('second-instance', {}, ['quorum-lab', given], '/'),
    file,
  );
}
