/** The workload of a scenario or a step, in which a rate implies clients. */
import { z } from 'zod';
import { WORKLOAD_FIELDS, workloadRequestSchema } from '../../trace/model/commands/workload.ts';
import { CLIENTS_MAX } from '../../trace/model/load/clients-max.ts';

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

export const scenarioWorkloadSchema = z
  .strictObject({
    clients: WORKLOAD_FIELDS.clients.optional(),
    perSecond: WORKLOAD_FIELDS.perSecond.optional(),
    keys: WORKLOAD_FIELDS.keys.default(100),
    valueBytes: WORKLOAD_FIELDS.valueBytes.default(128),
    readRatio: WORKLOAD_FIELDS.readRatio.default(0),
    read: WORKLOAD_FIELDS.read.optional(),
    sendTo: WORKLOAD_FIELDS.sendTo.optional(),
  })
  .transform(addClients);

export const stepWorkloadSchema = workloadRequestSchema
  .partial({ clients: true })
  .refine(({ clients, perSecond }) => (clients ?? perSecond) !== undefined, {
    error: 'a workload step needs clients or perSecond, as in { perSecond: 20 }',
    abort: true,
  })
  .transform(addClients);
