/** Schemas for client calls in steps, including the expected reply. */
import { z } from 'zod';
import { WORKLOAD_FIELDS } from '../../trace/model/commands/workload.ts';
import { durationSchema } from './durations.ts';
import { singleNodeTargetSchema } from './names.ts';

const key = z
  .union([z.string().min(1).max(200), z.number(), z.boolean()], { error: 'the key must be a string' })
  .transform(String);
const value = z
  .union([z.string().max(65_536), z.number(), z.boolean()], {
    error: ({ input }) =>
      input === null
        ? 'the value cannot be null; write "null" in quotes to store that string, or use delete to remove the key'
        : 'the value must be a string',
  })
  .transform(String);
const outcome = z
  .enum(['ok', 'fail', 'unknown', 'not ok'], 'the outcome must be ok, fail, unknown or not ok')
  .optional();

const how = {
  /** The node to contact first. The client follows redirects to other nodes. */
  node: singleNodeTargetSchema.optional(),
  /** If true, only `node` is contacted, and a rejected call is not retried elsewhere. */
  only: z.boolean('expected true or false').optional(),
  outcome,
  /** How long the step waits for the reply, after which it counts the outcome as unknown. */
  patience: durationSchema.optional(),
  /** If false, the step finishes as soon as the operation has started. */
  awaited: z.boolean('expected true or false').optional(),
};

const isNamed = ({ node, only }: { node?: unknown; only?: boolean | undefined }): boolean =>
  only !== true || node !== undefined;
const UNNAMED = { path: ['only'], error: '"only" requires a node; add one, such as node: n2' };

const putStepSchema = z.strictObject({ key, value, ...how }).refine(isNamed, UNNAMED);
const deleteStepSchema = z.strictObject({ key, ...how }).refine(isNamed, UNNAMED);
const compareAndSetStepSchema = z
  .strictObject({ key, from: value, to: value, ...how })
  .refine(isNamed, UNNAMED);
const readStepSchema = z
  .strictObject({
    key,
    /**
     * The read mode. Defaults to the mode set in the cluster's options. A `stale` read returns the contacted
     * node's local value, which may be out of date.
     */
    read: WORKLOAD_FIELDS.read.optional(),
    ...how,
    /** The expected value. Null means that the key does not exist. */
    value: z.union([value, z.null()]).optional(),
    /**
     * The expected result of the read: `current` if it must return the value of this scenario's last
     * acknowledged write to the key, or `stale` if it must not.
     */
    answer: z.enum(['current', 'stale'], 'the answer must be current or stale').optional(),
  })
  .refine(isNamed, UNNAMED);

export const CLIENT_CALL_SCHEMAS = {
  put: putStepSchema,
  get: readStepSchema,
  cas: compareAndSetStepSchema,
  delete: deleteStepSchema,
} as const;
export type ClientCallName = keyof typeof CLIENT_CALL_SCHEMAS;
export type ClientCallSpec<F extends ClientCallName> = z.infer<(typeof CLIENT_CALL_SCHEMAS)[F]>;

const TEXTS: readonly unknown[] = ['key', 'value', 'from', 'to'];

/**
 * True if the field at `path` is a key or value of a client call, and therefore always a string.
 *
 * @param path The field's path in the scenario, or a suffix of it.
 */
export function isClientKeyOrValueField(path: readonly unknown[]): boolean {
  return TEXTS.includes(path.at(-1)) && Object.hasOwn(CLIENT_CALL_SCHEMAS, String(path.at(-2)));
}
