/** Builds schema error messages that name the limit a value exceeds. */
import { z } from 'zod';

type Issue = z.core.$ZodIssue | z.core.$ZodRawIssue;

/** Returns the limit that the issue reports, such as "at most 10,000". Returns undefined for any other kind of issue. */
export function describeLimit(issue: Issue): string | undefined {
  if (issue.code !== 'too_big' && issue.code !== 'too_small') return undefined;
  // An integer schema first reports the range of safe integers, which is wider than its own range.
  const own = 'inst' in issue && issue.inst instanceof z.ZodNumber ? issue.inst : undefined;
  const [relation, limit] =
    issue.code === 'too_big'
      ? [issue.inclusive === false ? 'less than' : 'at most', own?.maxValue ?? issue.maximum]
      : [issue.inclusive === false ? 'more than' : 'at least', own?.minValue ?? issue.minimum];
  return `${relation} ${limit.toLocaleString('en-US')}`;
}

/**
 * Returns the error parameter for a number schema that has limits. With a plain string, zod would report only that string for a value that is
 * out of range.
 *
 * @param what describes the expected value: "a number of times"
 */
export function errorWithLimits(what: string): { error: (issue: z.core.$ZodRawIssue) => string } {
  return {
    error: (issue) => {
      const limit = describeLimit(issue);
      return limit === undefined ? `expected ${what}` : `expected ${what} (${limit})`;
    },
  };
}
