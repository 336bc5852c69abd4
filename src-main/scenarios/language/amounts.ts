/** Schemas for durations, fractions and distributions in scenario files. */
import { z } from 'zod';
import type { DelayDistribution } from '../../trace/model/faults/fault.ts';
import { REGIONS } from '../../trace/model/faults/regions.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import { durationSchema, getNegativeDurationError } from './durations.ts';
import { delayDistributionSchema } from '../../trace/model/faults/fault-schema.ts';
import { correctPhrase, reportFlaw } from '../problems/flaw.ts';

export const networkRegionSchema = z.enum(REGIONS, `the region must be one of ${REGIONS.join(', ')}`);

/** A duration that may be negative. Parses to milliseconds. */
export const signedDurationSchema = z
  .union([z.string(), z.literal(0)], 'expected a duration such as 250ms or -2s')
  .transform((text, context) => {
    if (text === 0) return 0;
    const sign = text.startsWith('-') ? -1 : 1;
    const ms = parseDuration(text.replace(/^[+-]/, ''));
    if (ms !== undefined) return sign * ms;
    context.addIssue({
      code: 'custom',
      message: `"${text}" is not a valid duration; use a value such as 250ms or -2s`,
    });
    return z.NEVER;
  });

/** A duration greater than zero. */
export const positiveDurationSchema = durationSchema.refine((ms) => ms > 0, {
  error: 'must be greater than 0',
  abort: true,
});

export const fractionInputSchema = z.union([z.string(), z.number()], {
  error: 'expected a fraction such as 10% or 0.1',
});

/** A fraction from 0 to 1, written as `10%` or `0.1`. */
export const fractionSchema = fractionInputSchema.transform((value, context) => {
  const percent = typeof value === 'string' ? /^(\d+(?:\.\d+)?)\s*%$/.exec(value.trim())?.[1] : undefined;
  const share = typeof value === 'number' ? value : Number(percent) / 100;
  if (share >= 0 && share <= 1) return share;
  const lacksSign = typeof value === 'number' && value > 1 && value <= 100;
  reportFlaw(context, {
    ...(lacksSign && { word: String(value), suggestion: `${value}%` }),
    message: Number.isNaN(share)
      ? `"${value}" is not a valid fraction; use a value such as 10% or 0.1`
      : `${value} is out of range; ${lacksSign ? `for a percentage, write ${value}%` : 'it must be at least 0 and at most 100%'}`,
  });
  return z.NEVER;
});

const forms = z.union(
  [
    durationSchema,
    z.strictObject({ uniform: z.strictObject({ min: durationSchema, max: durationSchema }) }),
    z.strictObject({ normal: z.strictObject({ mean: durationSchema, deviation: durationSchema }) }),
    z.strictObject({ exponential: z.strictObject({ mean: durationSchema }) }),
    z.strictObject({
      pareto: z.strictObject({
        min: durationSchema,
        shape: z
          .number()
          .gt(1, 'the shape must be greater than 1, or the distribution has no finite mean')
          .max(100),
      }),
    }),
    /** The upper edge of each bucket, and the number of values in that bucket alone. */
    z.strictObject({ histogram: z.record(z.string(), z.number()) }),
    z.strictObject({ wan: z.strictObject({ from: networkRegionSchema, to: networkRegionSchema }) }),
  ],
  {
    error: ({ input }) =>
      getNegativeDurationError(input) ??
      'expected a duration such as 20ms, or one of { uniform: { min, max } }, { normal: { mean, deviation } }, { exponential: { mean } }, { pareto: { min, shape } }, { histogram: { 1ms: 90, 8ms: 10 } }, { wan: { from, to } }',
  },
);

/** A distribution of durations, such as `20ms` or `{ normal: { mean: 20ms, deviation: 5ms } }`. */
export const distributionSchema = forms.transform((form, context): DelayDistribution => {
  if (typeof form === 'number') return { kind: 'fixed', ms: form };
  if ('uniform' in form) {
    const { min: minMs, max: maxMs } = form.uniform;
    if (minMs > maxMs)
      context.addIssue({
        code: 'custom',
        path: ['uniform', 'min'],
        message: 'min must not be greater than max',
      });
    return { kind: 'uniform', minMs, maxMs };
  }
  if ('normal' in form)
    return { kind: 'normal', meanMs: form.normal.mean, deviationMs: form.normal.deviation };
  if ('exponential' in form) return { kind: 'exponential', meanMs: form.exponential.mean };
  if ('pareto' in form) return { kind: 'pareto', minMs: form.pareto.min, shape: form.pareto.shape };
  if ('histogram' in form) return parseHistogram(form.histogram, context);
  return { kind: 'wan', ...form.wan };
});

function parseHistogram(counts: Record<string, number>, context: z.RefinementCtx): DelayDistribution {
  const report = (message: string, ...path: string[]): never => {
    context.addIssue({ code: 'custom', path: ['histogram', ...path], message });
    return z.NEVER;
  };
  const buckets = [];
  for (const [edge, count] of Object.entries(counts)) {
    const upToMs = parseDuration(edge);
    if (upToMs === undefined)
      return report(
        `"${edge}" is not a valid bucket edge; use a finite duration with a unit, such as 8ms`,
        edge,
      );
    buckets.push({ upToMs, count });
  }
  buckets.sort((a, b) => a.upToMs - b.upToMs);
  const parsed = delayDistributionSchema.safeParse({ kind: 'histogram', buckets });
  return parsed.data ?? report(parsed.error?.issues[0]?.message ?? 'the histogram is not valid');
}

/**
 * A range to pick random durations from, in milliseconds. A single duration such as `1s` sets both bounds.
 */
export const durationRangeSchema = z
  .union([durationSchema, z.strictObject({ min: durationSchema, max: durationSchema })], {
    error: ({ input }) =>
      getNegativeDurationError(input) ??
      'expected a duration such as 1s or a range such as { min: 500ms, max: 2s }',
  })
  .transform((form, context) => {
    const range = typeof form === 'number' ? { min: form, max: form } : form;
    if (range.min > range.max)
      context.addIssue({ code: 'custom', path: ['min'], message: 'min must not be greater than max' });
    return range;
  });

/**
 * A random delay between `min` and `max`. The `heartbeats` unit uses the heartbeat interval in effect when
 * the step runs.
 */
export interface StepDelay {
  readonly min: number;
  readonly max: number;
  readonly unit: 'ms' | 'heartbeats';
}

export const stepDelayInputSchema = z.union([z.string(), z.number()], {
  error: 'expected a duration such as 2s, or a range such as 1s to 2s or 2 to 3 heartbeats',
});
const HEARTBEATS = /^(\d+(?:\.\d+)?)(?:\s+to\s+(\d+(?:\.\d+)?))?\s+heartbeats?$/;
const BETWEEN = /^(.+?)\s+to\s+(.+)$/;

/** A step's delay: `2s`, `1s to 2s` or `2 to 3 heartbeats`. */
export const stepDelaySchema = stepDelayInputSchema.transform((given, context): StepDelay => {
  const text = String(given).trim();
  const [, least, most = least] = HEARTBEATS.exec(text) ?? [];
  if (least !== undefined) return ordered(Number(least), Number(most), 'heartbeats', context);
  const isRange = (phrase: string): boolean =>
    HEARTBEATS.test(phrase) ||
    BETWEEN.exec(phrase)
      ?.slice(1)
      .every((end) => parseDuration(end) !== undefined) === true;
  const correction = isRange(text) ? {} : correctPhrase(text, ['heartbeats', 'heartbeat', 'to'], isRange);
  if (correction.word !== undefined) {
    reportFlaw(context, { ...correction, message: `"${text}" is not a valid delay` });
    return z.NEVER;
  }
  return parseTimeRange(given, context);
});

export const pauseInputSchema = z.union([z.string(), z.number()], {
  error: 'expected a duration such as 10ms, or a range such as 2ms to 12ms',
});

/** The think time of a client: `10ms` or `2ms to 12ms`. Parses to a range in milliseconds. */
export const pauseSchema = pauseInputSchema.transform((given, context) => {
  const { min, max } = parseTimeRange(given, context);
  return { min, max };
});

function parseTimeRange(given: string | number, context: z.RefinementCtx): StepDelay {
  const ends = BETWEEN.exec(String(given).trim())?.slice(1) ?? [given];
  const [min, max = min] = ends.map((end) => {
    const ms = durationSchema.safeParse(end);
    if (ms.success) return ms.data;
    for (const { message } of ms.error.issues) context.addIssue({ code: 'custom', message });
    return Number.NaN;
  });
  return ordered(min ?? Number.NaN, max ?? Number.NaN, 'ms', context);
}

function ordered(min: number, max: number, unit: StepDelay['unit'], context: z.RefinementCtx): StepDelay {
  if (min > max)
    context.addIssue({ code: 'custom', message: 'the lower bound must not be greater than the upper bound' });
  return { min, max, unit };
}
