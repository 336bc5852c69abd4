/** Parses and validates schedule files. */
import { z } from 'zod';
import { PROTOCOLS, getProtocol, type ProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { isQuiescenceBug } from '../../node/groups/planted-bugs.ts';
import { SIMULATED_BUGS } from './bias.ts';
import { storedActionsSchema } from './convert-version-1.ts';
import { scheduleFields } from './schedule-schema.ts';
import { SCHEDULE_FORMAT, SCHEDULE_VERSION, type ScheduleAction, type Schedule } from './schedule.ts';

/** A schedule in today's form, and the version that its file had. */
export interface StoredSchedule {
  readonly schedule: Schedule;
  readonly storedVersion: number;
}

const UNKNOWN_VERSION = `only schedule versions 1 to ${SCHEDULE_VERSION} are supported`;

const schedule = z.strictObject({
  format: z.literal(SCHEDULE_FORMAT),
  version: z.int(UNKNOWN_VERSION).min(1, UNKNOWN_VERSION).max(SCHEDULE_VERSION, UNKNOWN_VERSION),
  seed: z.int().nonnegative(),
  protocol: z.enum(Object.keys(PROTOCOLS) as ProtocolId[]),
  // A schedule has one group, which never sleeps.
  bug: z.enum(SIMULATED_BUGS.filter((bug) => !isQuiescenceBug(bug))).nullable(),
  options: z.looseObject({}),
  ...scheduleFields,
  actions: storedActionsSchema,
});

/**
 * Parses a schedule of any version, and converts it to the current version.
 *
 * @throws RangeError that says what is wrong and where.
 */
export function parseStoredSchedule(text: string): StoredSchedule {
  const read = readJson(text, schedule);
  const options = getProtocol(read.protocol).options.resolve(read.options as unknown as ProtocolOptions);
  return {
    schedule: { ...read, version: SCHEDULE_VERSION, options } as Schedule,
    storedVersion: read.version,
  };
}

/** Like {@link parseStoredSchedule}, for a caller that does not need the stored version. */
export function parseSchedule(text: string): Schedule {
  return parseStoredSchedule(text).schedule;
}

/** Returns the notice for a schedule that another version stored, or undefined for one of the current version. */
export function describeOtherVersion(storedVersion: number): string | undefined {
  if (storedVersion === SCHEDULE_VERSION) return undefined;
  return `The schedule is from another version of Quorum Lab (schedule version ${storedVersion}; this is ${SCHEDULE_VERSION}). It can run differently now, so it may no longer reproduce its violation.`;
}

/**
 * Parses a list of actions, or takes them from a whole schedule.
 *
 * @throws RangeError that says what is wrong and where.
 */
export function parseScheduleActions(text: string): ScheduleAction[] {
  const read = readJson(
    text,
    z.union([storedActionsSchema, z.looseObject({ actions: storedActionsSchema })]),
  );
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
