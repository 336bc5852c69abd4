/** Decides how long the sentence of a live run stays before the next one replaces it. */
import type { Topic } from './happening.ts';
import type { Narration } from './load-narration.ts';

/** The time to read a sentence. */
export const READING_MS = 2_500;
/** An election, a ballot or a write that ends sooner than this is narrated only by its result. */
export const SETTLING_MS = 500;

/** These can follow each other faster than anyone reads. Any other happening changes the picture, and never waits. */
const FREQUENT_TOPICS: readonly Topic[] = ['candidacy', 'ballot', 'stored', 'committed'];

/** Returns how much longer `shown` stays. A narration that arrives meanwhile takes the place of `next`. */
export function getHoldMs(shown: Narration, next: Narration, shownForMs: number): number {
  const [before, latest] = [shown.happenings.at(-1), next.happenings.at(-1)];
  const isOutdated = shown.pending !== null && shown.pending.text !== next.pending?.text;
  if (latest === undefined || isOutdated) return 0;
  const openMs = latest.openSinceNs === undefined ? Infinity : (next.atNs - latest.openSinceNs) / 1e6;
  const isAnother =
    FREQUENT_TOPICS.includes(latest.topic) &&
    latest.topic === before?.topic &&
    latest.subject !== before.subject;
  return Math.max(0, SETTLING_MS - openMs, isAnother ? READING_MS - shownForMs : 0);
}
