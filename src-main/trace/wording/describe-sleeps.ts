import { formatDuration, formatTimestamp } from '../../text/time-format.ts';
import type { MachineSleep } from '../model/queries/queries.ts';

/** Returns one note about all sleeps of a run, or none if the machine stayed awake. */
export function describeSleeps(sleeps: readonly MachineSleep[] = []): string[] {
  const [first] = sleeps;
  if (first === undefined) return [];
  const total = formatDuration(sleeps.reduce((sum, { forNs }) => sum + forNs, 0));
  const amount = sleeps.length === 1 ? `for ${total}` : `${sleeps.length} times for ${total} in total, first`;
  return [
    `The machine slept ${amount} at ${formatTimestamp(first.atNs)}. Times and measures leave the sleep out.`,
  ];
}
