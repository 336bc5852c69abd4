/** Parses and validates schedule files. */
import { z } from 'zod';
import { PROTOCOLS, getProtocol, type ProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { createLegacyFaultSchemas } from '../version-1/schemas.ts';
import { SIMULATED_BUGS } from './bias.ts';
import { plannedFaultSchema } from './planned-fault.ts';
import {
  SCHEDULE_FORMAT,
  SCHEDULE_VERSION,
  SCHEDULE_VERSIONS,
  type ScheduleAction,
  type Schedule,
} from './schedule.ts';

const ns = z.number().nonnegative();
const share = z.number().min(0).max(1);
const range = z.strictObject({ min: ns, max: ns });
const node = z.string().min(1);
const transition = z.enum(['auto', 'simple', 'joint', 'joint-explicit']);

const quality = z.strictObject({ delayNs: range, loss: share, duplicate: share, straggle: share });

const call = z.strictObject({
  number: z.int().nonnegative(),
  afterNs: ns,
  call: z.enum(['put', 'get', 'delete', 'cas']),
  key: z.string().min(1),
  read: z.enum(['log', 'read-index', 'lease', 'stale']),
  node: node.optional(),
});

const client = z.strictObject({
  id: z.string().min(1),
  calls: z.array(call),
  attemptNs: ns,
  attemptsMax: z.int().positive(),
});

const change = z.strictObject({ kind: z.enum(['add-voter', 'add-learner', 'remove']), node });

const command = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('change-membership'), changes: z.array(change), transition }),
  z.strictObject({ kind: z.literal('leave-joint') }),
  z.strictObject({ kind: z.literal('transfer-leadership'), to: node }),
  z.strictObject({ kind: z.enum(['campaign', 'snapshot', 'forget-leader']), node }),
]);

const at = { atNs: ns };

const action = z.discriminatedUnion('kind', [
  z.strictObject({ ...at, kind: z.literal('fault'), fault: plannedFaultSchema, forNs: ns.optional() }),
  ...createLegacyFaultSchemas(quality),
  z.strictObject({ ...at, kind: z.literal('join'), node }),
  z.strictObject({ ...at, kind: z.literal('operator'), command }),
  z.strictObject({ ...at, kind: z.literal('options'), options: z.looseObject({}) }),
  z.strictObject({
    ...at,
    kind: z.literal('fork'),
    from: z.strictObject({ runId: z.string(), title: z.string(), atNs: ns }),
    endsStablePhase: z.boolean(),
    seed: z.int().nonnegative().optional(),
  }),
]);

const stable = z.strictObject({
  atNs: ns,
  rest: z.array(z.enum(['crash', 'cut', 'bridge'])).min(1),
  commitWithinNs: ns,
  settleWithinNs: ns,
  calmNs: ns,
  probeNs: ns.refine((value) => value > 0, 'must be greater than 0'),
});

const schedule = z.strictObject({
  format: z.literal(SCHEDULE_FORMAT),
  version: z.literal(SCHEDULE_VERSIONS, `only schedule versions 1 to ${SCHEDULE_VERSION} are supported`),
  seed: z.int().nonnegative(),
  protocol: z.enum(Object.keys(PROTOCOLS) as ProtocolId[]),
  bug: z.enum(SIMULATED_BUGS).nullable(),
  options: z.looseObject({}),
  voters: z.array(node).min(1),
  environment: z.strictObject({
    links: quality,
    clientLinks: quality,
    writeNs: range,
    turnNs: ns,
    drift: share,
  }),
  clients: z.array(client),
  actions: z.array(action),
  stable: stable.nullable(),
  untilNs: ns,
});

/**
 * Parses a schedule.
 *
 * @throws RangeError that says what is wrong and where.
 */
export function parseSchedule(text: string): Schedule {
  const read = readJson(text, schedule);
  const { resolve } = getProtocol(read.protocol).options;
  return {
    ...read,
    options: resolve(read.options as unknown as ProtocolOptions),
  } as Schedule;
}

/**
 * Parses a list of actions, or takes them from a whole schedule.
 *
 * @throws RangeError that says what is wrong and where.
 */
export function parseScheduleActions(text: string): ScheduleAction[] {
  const read = readJson(text, z.union([z.array(action), z.looseObject({ actions: z.array(action) })]));
  return (Array.isArray(read) ? read : read.actions) as ScheduleAction[];
}

function readJson<T extends z.ZodType>(text: string, schema: T): z.infer<T> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new RangeError(`invalid JSON: ${getErrorMessage(error)}`, { cause: error });
  }
  const read = schema.safeParse(value);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw new RangeError(
    `${issue?.path.join('.') || 'top level'}: ${issue?.message ?? 'not a valid schedule'}`,
  );
}
