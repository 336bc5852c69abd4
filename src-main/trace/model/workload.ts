/** What clients do by themselves, in the words of scenarios, windows and traces. */
import { z } from 'zod';
import { withLimits } from './limit-words.ts';

// Before the first schema: zod's probe for `eval` would violate the content security policy of the window, which reads this too.
z.config({ jitless: true });

export const WORKLOAD_FIELDS = {
  /** Each has one operation under way at most. */
  clients: z.number().int().min(0).max(256),
  /** Operations that are due a second, over all clients; absent: each client calls again when it was answered. */
  perSecond: z.number(withLimits('operations a second')).min(0.1, 'one in ten seconds at least').max(100_000),
  keys: z.number().int().min(1).max(1_000_000),
  valueBytes: z.number().int().min(1).max(65_536),
  /** Share of reads. */
  readRatio: z.number().min(0).max(1),
};

/** As it is asked for, which is how it is recorded. */
export const workloadForm = z.strictObject({
  clients: WORKLOAD_FIELDS.clients,
  perSecond: WORKLOAD_FIELDS.perSecond.optional(),
  keys: WORKLOAD_FIELDS.keys.optional(),
  valueBytes: WORKLOAD_FIELDS.valueBytes.optional(),
  readRatio: WORKLOAD_FIELDS.readRatio.optional(),
});
export type WorkloadAsked = z.infer<typeof workloadForm>;
