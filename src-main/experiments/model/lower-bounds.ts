/** How the statistics treat a measure whose trials gave only lower bounds. */

/** A trial leaves these open because it went badly, so the other trials say nothing about their ends. */
const OPEN_WHEN_HARMED: ReadonlySet<string> = new Set([
  ...['commit', 'write', 'read'].flatMap((kind) => [`${kind}Latency`, `${kind}LatencyP99`]),
  'downtime',
  'unavailable',
]);

/** True if a lower bound means that the trial timed out before its event, so that the Kaplan-Meier estimate applies. */
export function isCensoredMeasure(id: string): boolean {
  return !OPEN_WHEN_HARMED.has(id);
}

/** Names the trials that gave only a lower bound of a measure, as a heading. */
export function labelLowerBounds(id: string): string {
  return isCensoredMeasure(id) ? 'timed out' : 'lower bounds';
}
