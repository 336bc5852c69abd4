import { z } from 'zod';
import { AXIS_SCALES, EXPERIMENT_FIGURE_KINDS } from './figure-choice.ts';

// The window's content security policy forbids the `eval` with which zod tests for its JIT.
z.config({ jitless: true });

/** Validates a `FigureChoice` from the window or from a file, and drops unknown fields. */
export const figureChoiceSchema = z
  .object({
    measure: z.string().max(200),
    chart: z.enum(EXPERIMENT_FIGURE_KINDS),
    x: z.string().max(200),
    statistic: z.string().max(40),
    parameterScale: z.enum(AXIS_SCALES),
    measureScale: z.enum(AXIS_SCALES),
  })
  .partial();
