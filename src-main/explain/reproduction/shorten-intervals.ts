/** Decides how much of an interval without a new fault a model repeats, so that its runs stay short. */
import type { Nanoseconds } from '../../trace/model/events.ts';

interface Interval {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

/** An interval whose end is null lasts forever. */
type OpenInterval = Pick<Interval, 'fromNs'> & { readonly toNs: Nanoseconds | null };

export const INTERVAL_MS_MAX = 120_000;
/** After this many of the longest election timeouts, and this time, a working cluster has settled. */
const SETTLED = { timeouts: 8, ns: 15e9 } as const;

/** @param timeoutNs The longest election timeout, or Infinity if the model must suit any. */
export function getModelledLengthNs(
  interval: Interval,
  outages: readonly OpenInterval[],
  timeoutNs: Nanoseconds,
): Nanoseconds {
  const { fromNs, toNs } = interval;
  const troubledUntilNs = outages
    .filter((outage) => outage.fromNs < toNs)
    .reduce((latest, outage) => Math.max(latest, outage.toNs ?? Infinity), fromNs);
  const settledNs = troubledUntilNs + Math.max(SETTLED.timeouts * timeoutNs, SETTLED.ns);
  return Math.min(toNs - fromNs, settledNs - fromNs, INTERVAL_MS_MAX * 1e6);
}

export function sumOverlapsNs({ fromNs, toNs }: Interval, others: readonly OpenInterval[]): Nanoseconds {
  return others.reduce(
    (sum, other) =>
      sum + Math.max(Math.min(toNs, other.toNs ?? Infinity) - Math.max(fromNs, other.fromNs), 0),
    0,
  );
}
