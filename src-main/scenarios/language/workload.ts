/** The workload of a scenario or a step, in which a rate implies clients. */
import { z } from 'zod';
import { CLIENTS_MAX, WORKLOAD_FIELDS, workloadRequestSchema } from '../../trace/model/commands/workload.ts';

const IMPLIED_CLIENTS_MIN = 8;
/** A client has one operation in flight, so it keeps this rate while an operation takes up to 100 ms. */
const RATE_PER_IMPLIED_CLIENT = 10;

interface Clients {
  clients: number;
  /** Set if the file gives a rate but no number of clients. */
  impliesClients?: true;
}

function addClients<T extends { clients?: number | undefined; perSecond?: number | undefined }>({
  clients,
  ...rest
}: T): Clients & Omit<T, 'clients'> {
  if (clients !== undefined || rest.perSecond === undefined) return { clients: clients ?? 0, ...rest };
  const needed = Math.max(IMPLIED_CLIENTS_MIN, Math.ceil(rest.perSecond / RATE_PER_IMPLIED_CLIENT));
  return { clients: Math.min(needed, CLIENTS_MAX), ...rest, impliesClients: true };
}

export const scenarioWorkloadSchema = z
  .strictObject({
    clients: WORKLOAD_FIELDS.clients.optional(),
    perSecond: WORKLOAD_FIELDS.perSecond.optional(),
    keys: WORKLOAD_FIELDS.keys.default(100),
    valueBytes: WORKLOAD_FIELDS.valueBytes.default(128),
    readRatio: WORKLOAD_FIELDS.readRatio.default(0),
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
