import type { Nanoseconds } from '../../src-main/api/index.ts';

export type PlaybackDirection = 1 | -1;

/** The playback speeds, fastest first. 1 is real time, and 1/200 is 200 times slower. */
export const PLAYBACK_SPEEDS = [100, 10, 1, 1 / 10, 1 / 50, 1 / 200, 1 / 1_000, 1 / 10_000] as const;

interface PlaybackFrameInput {
  atNs: Nanoseconds;
  rate: number;
  direction: PlaybackDirection;
  /** The wall-clock time since the last frame, in milliseconds. */
  elapsedMs: number;
  /** The end of the recording. */
  endNs: Nanoseconds;
}

/** Returns the cursor position after one frame, and which end of the recording it reached, if any. */
export function advanceCursor(playback: PlaybackFrameInput): {
  atNs: Nanoseconds;
  met: 'start' | 'end' | null;
} {
  const movedNs = Math.max(1, Math.round(playback.elapsedMs * 1e6 * playback.rate));
  const atNs = playback.atNs + playback.direction * movedNs;
  if (atNs <= 0 && playback.direction < 0) return { atNs: 0, met: 'start' };
  if (atNs >= playback.endNs) return { atNs: playback.endNs, met: 'end' };
  return { atNs, met: null };
}

/** Formats a playback speed, such as `100×`, `1×`, `1/200` or `1/10,000`. */
export function formatSpeed(rate: number): string {
  return rate >= 1 ? `${Math.round(rate)}×` : `1/${Math.round(1 / rate).toLocaleString('en')}`;
}

/** Describes a playback speed: `real time`, `shown 200× slower` or `shown 10× faster`. */
export function describeSpeed(rate: number): string {
  if (rate > 1) return `shown ${Math.round(rate).toLocaleString('en')}× faster`;
  return rate === 1 ? 'real time' : `shown ${Math.round(1 / rate).toLocaleString('en')}× slower`;
}
