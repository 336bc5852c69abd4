import type { TourStep } from './tour.ts';

/** The playback between two notes runs in real time, unless it would then be shorter or longer than this. */
const PLAYBACK_NS_MIN = 2e9;
const PLAYBACK_NS_MAX = 6e9;

export function planPlayback(fromNs: number, toNs: number): TourStep['play'] {
  const spanNs = toNs - fromNs;
  if (spanNs <= 0) return null;
  return { fromNs, rate: spanNs / Math.min(Math.max(spanNs, PLAYBACK_NS_MIN), PLAYBACK_NS_MAX) };
}
