/** Runs the same tests in each kind of window that this machine can open. */
import { afterEach, beforeEach, describe, expect } from 'vitest';
import { isFullSize } from '../../support/full-size.ts';
import { skipIfMissing } from '../../runner/missing.ts';
import { findMissingRequirement, type LabWindow, type LaunchOptions, type WindowKind } from './launch.ts';
import { borrowWindow, closeSpareWindowAtEnd, returnWindow } from './spare-window.ts';

/** Opens a window. When the test ends, the window is checked for problems, and closed or reset. */
type Open = (options?: LaunchOptions) => Promise<LabWindow>;

const kinds: readonly WindowKind[] = ['desktop', 'browser'];

/** Runs the tests that `body` declares in both the desktop app and a browser. */
export function inEveryWindow(title: string, body: (open: Open, kind: WindowKind) => void): void {
  for (const kind of kinds) inWindow(kind, title, body);
}

/**
 * Runs tests of behaviour that is the same in the desktop app and a browser. The regular suites use the
 * desktop app if it is available, and otherwise a browser. The exhaustive campaign uses both.
 */
export function inAnyWindow(title: string, body: (open: Open, kind: WindowKind) => void): void {
  if (isFullSize) inEveryWindow(title, body);
  else inWindow(findMissingRequirement('desktop') === undefined ? 'desktop' : 'browser', title, body);
}

/**
 * Runs the tests that `body` declares in only one kind of window (desktop app or browser), for behaviour that
 * is specific to that kind.
 */
export function inWindow(
  kind: WindowKind,
  title: string,
  body: (open: Open, kind: WindowKind) => void,
): void {
  describe(`${title} (${kind})`, () => {
    const opened: LabWindow[] = [];
    closeSpareWindowAtEnd();
    beforeEach((context) => skipIfMissing(context, findMissingRequirement(kind)));
    afterEach(async ({ task }) => {
      const windows = opened.splice(0);
      const complaints: string[] = [];
      for (const window of windows) complaints.push(...(await returnWindow(window, task)));
      expect(complaints, 'a window reported problems').toEqual([]);
    });
    body(async (options) => {
      const window = await borrowWindow(kind, options);
      opened.push(window);
      return window;
    }, kind);
  });
}
