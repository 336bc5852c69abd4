/** Saves the window's position and size across restarts, in a file in the data folder. */
import { z } from 'zod';
import { writeFileAtomically } from '../runtime/atomic-write.ts';
import { ignoreFullDisk } from '../runtime/full-disk.ts';
import { tryReadJson } from '../runtime/try-read-json.ts';

const shape = z.object({
  format: z.literal('quorum-lab-window'),
  version: z.literal(1),
  bounds: z.object({
    x: z.int(),
    y: z.int(),
    width: z.int().min(640).max(16_384),
    height: z.int().min(400).max(16_384),
  }),
  maximized: z.boolean(),
  /** The page's background colour, so that the window does not flash when it opens or is resized. */
  background: z.string().regex(/^#[0-9a-f]{6}$/),
});

type WindowState = z.infer<typeof shape>;
type Rectangle = WindowState['bounds'];

/**
 * Returns the saved state, or undefined if it is missing or unreadable. The window then opens with its
 * defaults.
 */
export function readWindowState(file: string): WindowState | undefined {
  return tryReadJson(file, shape);
}

export function writeWindowState(file: string, state: Omit<WindowState, 'format' | 'version'>): void {
  const whole: WindowState = { format: 'quorum-lab-window', version: 1, ...state };
  ignoreFullDisk(() => writeFileAtomically(file, JSON.stringify(whole)));
}

/**
 * True if enough of a window with these bounds is on screen for the user to drag it. A display may have been
 * disconnected since the bounds were saved.
 */
export function isWindowOnScreen(bounds: Rectangle, displays: readonly Rectangle[]): boolean {
  const GRIP_PX = 80;
  return displays.some(
    (display) =>
      bounds.x + bounds.width >= display.x + GRIP_PX &&
      bounds.x <= display.x + display.width - GRIP_PX &&
      bounds.y >= display.y &&
      bounds.y <= display.y + display.height - GRIP_PX,
  );
}

/**
 * Converts a computed colour such as `rgb(15, 19, 24)` to `#0f1318`. Returns undefined for any other value.
 */
export function toHexColour(computed: unknown): string | undefined {
  if (typeof computed !== 'string') return undefined;
  const match = /^rgb\((\d{1,3}), (\d{1,3}), (\d{1,3})\)$/.exec(computed);
  if (!match) return undefined;
  return `#${match
    .slice(1)
    .map((part) => Math.min(255, Number(part)).toString(16).padStart(2, '0'))
    .join('')}`;
}
