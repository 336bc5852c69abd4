/** One description of behaviour, tested in every real window that this machine can open. */
import { afterEach, beforeEach, describe, expect } from 'vitest';
import { closeAsked } from './close.ts';
import { launch, obstacleTo, type LabWindow, type LaunchOptions, type WindowKind } from './launch.ts';

/** Opens a window that is closed, and asked for complaints, when the test ends. */
export type Open = (options?: LaunchOptions) => Promise<LabWindow>;

const kinds: readonly WindowKind[] = ['desktop', 'browser'];

/** `body` describes the behaviour with `it(…)`; it holds for the desktop and for the browser. */
export function inEveryWindow(title: string, body: (open: Open, kind: WindowKind) => void): void {
  for (const kind of kinds) inWindow(kind, title, body);
}

/** The same for one kind of window, where the behaviour is only its own. */
export function inWindow(
  kind: WindowKind,
  title: string,
  body: (open: Open, kind: WindowKind) => void,
): void {
  describe(`${title} (${kind})`, () => {
    const opened: LabWindow[] = [];
    beforeEach((context) => {
      const obstacle = obstacleTo(kind);
      if (obstacle) context.skip(obstacle);
    });
    afterEach(async () => {
      const windows = opened.splice(0);
      const complaints: string[] = [];
      for (const window of windows) complaints.push(...(await closeAsked(window)));
      expect(complaints, 'a window complained').toEqual([]);
    });
    body(async (options) => {
      const window = await launch(kind, options);
      opened.push(window);
      return window;
    }, kind);
  });
}
