/** The workload of a scenario or a step, in which a rate implies clients. */
import { z } from 'zod';
import {
  WORKLOAD_FIELDS,
  workloadRequestSchema,
  type WorkloadRequest,
} from '../../trace/model/commands/workload.ts';
import { CLIENTS_MAX } from '../../trace/model/load/clients-max.ts';
import { pauseSchema } from './amounts.ts';

const IMPLIED_CLIENTS_MIN = 8;
const OPERATION_MS_MIN = 100;

interface Clients {
  clients: number;
  /** Set if the file gives a rate but no number of clients. `countClients` then allows for the scenario's delays. */
  impliesClients?: true;
}

/** Returns enough clients for a rate while an operation takes up to `operationMs`, and at least 100 ms. */
export function countClientsForRate(perSecond: number, operationMs = 0): number {
  const needed = Math.ceil(perSecond / (1_000 / Math.max(operationMs, OPERATION_MS_MIN)));
  return Math.min(Math.max(needed, IMPLIED_CLIENTS_MIN), CLIENTS_MAX);
}

function addClients<T extends { clients?: number | undefined; perSecond?: number | undefined }>({
  clients,
  ...rest
}: T): Clients & Omit<T, 'clients'> {
  if (clients !== undefined || rest.perSecond === undefined) return { clients: clients ?? 0, ...rest };
  return { clients: countClientsForRate(rest.perSecond), ...rest, impliesClients: true };
}

function checkPace(
  { perSecond, pause }: { perSecond?: unknown; pause?: unknown },
  context: z.RefinementCtx,
): void {
  if (perSecond === undefined || pause === undefined) return;
  const message =
    'a workload has either perSecond or pause, because each decides when a client sends; delete one';
  context.addIssue({ code: 'custom', path: ['pause'], message });
}

export const scenarioWorkloadSchema = z
  .strictObject({
    clients: WORKLOAD_FIELDS.clients.optional(),
    perSecond: WORKLOAD_FIELDS.perSecond.optional(),
    pause: pauseSchema.optional(),
    keys: WORKLOAD_FIELDS.keys.default(100),
    valueBytes: WORKLOAD_FIELDS.valueBytes.default(128),
    readRatio: WORKLOAD_FIELDS.readRatio.default(0),
    read: WORKLOAD_FIELDS.read.optional(),
    sendTo: WORKLOAD_FIELDS.sendTo.optional(),
  })
  .superRefine(checkPace)
  .transform(addClients);

export const stepWorkloadSchema = workloadRequestSchema
  .omit({ pauseMs: true })
  .extend({ pause: pauseSchema.optional() })
  .partial({ clients: true })
  .refine(({ clients, perSecond }) => (clients ?? perSecond) !== undefined, {
    error: 'a workload step needs clients or perSecond, as in { perSecond: 20 }',
    abort: true,
  })
  .superRefine(checkPace)
  .transform(addClients);

/** Converts a recorded workload to the field `workload` of a scenario file. */
export function toWorkloadField({ pauseMs, ...workload }: WorkloadRequest): object {
  if (pauseMs === undefined || workload.perSecond !== undefined) return workload;
  const bounds = new Set([pauseMs.min, pauseMs.max].map((ms) => `${ms}ms`));
  return { ...workload, pause: [...bounds].join(' to ') };
}
