/** The schema for durations in files. */
import { z } from 'zod';
import { DURATION_MS_MAX, parseDuration } from '../../text/parse-duration.ts';

/**
 * The schema for a duration before it is parsed. It accepts bare numbers because 0 needs no unit, and so that
 * the error for any other number can say that the unit is missing.
 */
export const durationInputSchema = z.union([z.string(), z.number()], {
  error: 'expected a duration such as 250ms or 2s',
});
export const DURATION_PATTERN = String.raw`^\d+(\.\d+)?\s*([uµμ]s|ms|s|min|m|h)$`;

/** Returns an error message if the value is a negative duration, and undefined otherwise. */
export function getNegativeDurationError(value: unknown): string | undefined {
  const isNegative = typeof value === 'string' && parseDuration(value.trim().replace(/^-/, '')) !== undefined;
  return isNegative && value.trim().startsWith('-')
    ? `"${value}" is negative; a duration must be zero or more`
    : undefined;
}

/** A duration in a file. Parses to milliseconds. */
export const durationSchema = durationInputSchema.transform((value, context) => {
  if (value === 0) return 0;
  const ms = typeof value === 'string' ? parseDuration(value) : undefined;
  if (ms !== undefined && ms <= DURATION_MS_MAX) return ms;
  context.addIssue({
    code: 'custom',
    message:
      ms === undefined
        ? (getNegativeDurationError(value) ??
          `"${value}" is not a valid duration; include a unit, as in 250ms or 2s`)
        : `"${value}" exceeds the limit of ${DURATION_MS_MAX / 3_600_000}h`,
  });
  return z.NEVER;
});
