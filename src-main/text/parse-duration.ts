/** Parses human-readable durations: `250ms`, `2s`, `1.5 s`, `10m`, `1h`. */

const UNIT_MS = { us: 0.001, ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000 } as const;

/**
 * The longest allowed duration. Timers overflow at 596 hours, and a timer set beyond that fires immediately.
 */
export const DURATION_MS_MAX = 500 * 3_600_000;

/** Returns the duration in milliseconds, or undefined if the text is not a valid duration. */
export function parseDuration(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)\s*(us|ms|s|min|m|h)$/.exec(text.trim().replace(/[µμ]s$/, 'us'));
  if (!match?.[1] || !match[2]) return undefined;
  return Number(match[1]) * UNIT_MS[match[2] as keyof typeof UNIT_MS];
}
