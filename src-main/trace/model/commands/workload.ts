/** The schema of the client workload, shared by scenarios, the UI and traces. */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../../text/limit-errors.ts';
import { DURATION_MS_MAX } from '../../../text/parse-duration.ts';
import { CLIENTS_MAX } from '../load/clients-max.ts';

// Disable zod's JIT before any schema is created. Otherwise zod tests whether `eval` is available, which
// violates the content security policy of the UI, where this module is also loaded.
z.config({ jitless: true });

export const WORKLOAD_FIELDS = {
  /** The number of clients. Each has at most one operation in flight. */
  clients: z.number().int().min(0).max(CLIENTS_MAX),
  /**
   * The target rate across all clients. If absent, each client sends its next request as soon as it gets a
   * reply.
   */
  perSecond: z
    .number(createRangeErrorOptions('a number of operations per second'))
    .min(0.1, 'the rate must be at least 0.1 operations per second')
    .max(100_000),
  keys: z.number().int().min(1).max(1_000_000),
  valueBytes: z.number().int().min(1).max(65_536),
  /** The fraction of operations that are reads. */
  readRatio: z.number().min(0).max(1),
  /** The mode of the reads. Defaults to the cluster's option `reads`. Stale reads go to each node in turn. */
  read: z.enum(['log', 'read-index', 'lease', 'stale'], 'expected log, read-index, lease or stale'),
  /**
   * With `leader`, the clients of another system bypass the followers, which would forward their requests. The
   * lab's own nodes redirect clients to the leader in any case.
   */
  sendTo: z.enum(['any', 'leader'], 'sendTo must be any or leader'),
};

const pauseBoundMs = z.number().min(0).max(DURATION_MS_MAX);

/** The schema of a workload as it is requested and recorded, without defaults. */
export const workloadRequestSchema = z.strictObject({
  clients: WORKLOAD_FIELDS.clients,
  perSecond: WORKLOAD_FIELDS.perSecond.optional(),
  /** The range of a client's random think time before each operation, if there is no rate. */
  pauseMs: z.strictObject({ min: pauseBoundMs, max: pauseBoundMs }).optional(),
  keys: WORKLOAD_FIELDS.keys.optional(),
  valueBytes: WORKLOAD_FIELDS.valueBytes.optional(),
  readRatio: WORKLOAD_FIELDS.readRatio.optional(),
  read: WORKLOAD_FIELDS.read.optional(),
  sendTo: WORKLOAD_FIELDS.sendTo.optional(),
});
export type WorkloadRequest = z.infer<typeof workloadRequestSchema>;
