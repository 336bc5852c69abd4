/** Formats the values of a fault exactly. Each function throws if a value is malformed, as in an external trace. */
import type { DelayDistribution } from '../../model/faults/fault.ts';

/** Describes a delay distribution: `20 ms ± 5 ms`. */
export function describeDelayDistribution(distribution: DelayDistribution): string {
  switch (distribution.kind) {
    case 'fixed':
      return phrase`${distribution.ms} ms`;
    case 'uniform':
      return phrase`${distribution.minMs} to ${distribution.maxMs} ms`;
    case 'normal':
      return phrase`${distribution.meanMs} ms ± ${distribution.deviationMs} ms`;
    case 'exponential':
      return phrase`${distribution.meanMs} ms on average (exponential)`;
    case 'pareto':
      return phrase`at least ${distribution.minMs} ms (Pareto, shape ${distribution.shape})`;
    case 'histogram':
      return phrase`up to ${distribution.buckets.findLast(({ count }) => count > 0)?.upToMs} ms (histogram)`;
    case 'wan':
      return phrase`the WAN latency from ${distribution.from} to ${distribution.to}`;
  }
}

export function times(nth: number | undefined): string {
  return nth === undefined || nth === 1 ? '' : phrase` (occurrence ${nth})`;
}

export function percent(share: number): string {
  return phrase`${Number((share * 100).toPrecision(3))}%`;
}

/** A template tag that validates its values with {@link field}. */
export function phrase(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  return String.raw({ raw: parts }, ...values.map(field));
}

/**
 * Converts a field of a fault to a string.
 *
 * @throws TypeError unless the value is a string or a finite number.
 */
export function field(value: unknown): string {
  if (typeof value === 'string' || Number.isFinite(value)) return String(value);
  throw new TypeError('A field of the fault is missing or has the wrong type.');
}
