/** Builds schema error messages that name the limit a value exceeds. */
import { z } from 'zod';

type Issue = z.core.$ZodIssue | z.core.$ZodRawIssue;

/**
 * Returns the limit that a zod validation issue reports, such as "at most 10,000". Returns undefined if the
 * issue is not about a limit.
 */
export function describeViolatedSchemaLimit(issue: Issue): string | undefined {
  if (issue.code !== 'too_big' && issue.code !== 'too_small') return undefined;
  // For an integer, zod first reports the safe integer range, so use the schema's own, narrower limits
  // instead.
  const own = 'inst' in issue && issue.inst instanceof z.ZodNumber ? issue.inst : undefined;
  const [relation, limit] =
    issue.code === 'too_big'
      ? [issue.inclusive === false ? 'less than' : 'at most', own?.maxValue ?? issue.maximum]
      : [issue.inclusive === false ? 'more than' : 'at least', own?.minValue ?? issue.minimum];
  return `${relation} ${limit.toLocaleString('en-US')}`;
}

/**
 * Returns zod error options for a number schema, so that the message for an out-of-range value includes the
 * limit. A plain error string would omit it.
 *
 * @param what Describes the expected value, such as "a number of times".
 */
export function createRangeErrorOptions(what: string): { error: (issue: z.core.$ZodRawIssue) => string } {
  return {
    error: (issue) => {
      const limit = describeViolatedSchemaLimit(issue);
      return limit === undefined ? `expected ${what}` : `expected ${what} (${limit})`;
    },
  };
}
