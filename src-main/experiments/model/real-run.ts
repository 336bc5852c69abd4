/** The repetition of a simulated experiment on real processes. */
import { pluralize } from '../../text/words.ts';

export interface RealRun {
  /** The number of trials per grid point. */
  readonly trials: number;
  /** An estimate. Null if the results do not store how long their trials were. */
  readonly seconds: number | null;
  /** The id of the system to run, if the lab's own nodes would have the same limit as the simulation. */
  readonly system?: string;
  /** True if it lacks a limit that the simulated result has. */
  readonly checksLimit: boolean;
}

/** Returns the size of the run, such as `6 trials each, about 2 minutes`. */
export function formatRealRunSize({ trials, seconds }: RealRun): string {
  return `${pluralize(trials, 'trial')} each, ${seconds === null ? 'a few seconds per trial' : `about ${formatRoughDuration(seconds)}`}`;
}

function formatRoughDuration(seconds: number): string {
  if (seconds < 85) return pluralize(10 * Math.max(1, Math.round(seconds / 10)), 'second');
  const minutes = Math.max(2, Math.round(seconds / 60));
  return minutes < 120 ? pluralize(minutes, 'minute') : pluralize(Math.round(minutes / 60), 'hour');
}
