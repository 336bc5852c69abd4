/**
 * The schema for an exercise's `culprit` field, which identifies the first incorrect event that a planted bug
 * causes.
 */
import { z } from 'zod';
import { EVENT_FIELD_SCHEMAS } from '../formats/events/event-field-schemas.ts';
import type { FieldSchema } from '../formats/events/field-schema.ts';
import { STATE_CHANGING_EVENT_KINDS } from '../trace/model/state/reducer.ts';
import { describeUnknownWord, reportFlaw } from '../scenarios/problems/flaw.ts';
import { findNearestName } from '../text/nearest-name.ts';

const KINDS = [...STATE_CHANGING_EVENT_KINDS].sort();
/**
 * Event fields that hold human-readable text. Patterns may not match on them, because their wording can
 * change between versions.
 */
const TEXT_FIELDS: readonly string[] = ['reason', 'error', 'refused'];

export const eventPatternSchema = z
  .strictObject({
    node: z
      .string()
      .regex(/^(n[1-9]|load|lab)$/, 'expected a node such as n2, or load for a client event')
      .describe('the node that recorded the event'),
    event: z
      .enum(KINDS, `the event kind must be one of ${KINDS.join(', ')}`)
      .describe('the kind of the event'),
    where: z
      .record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()]))
      .optional()
      .describe('the values that the event’s fields must have'),
  })
  .superRefine(({ event, where = {} }, context) => {
    const forms: Readonly<Record<string, FieldSchema>> = EVENT_FIELD_SCHEMAS[event];
    const names = Object.keys(forms).filter((name) => !TEXT_FIELDS.includes(name));
    for (const [name, value] of Object.entries(where)) {
      const path = ['where', name];
      const flaw = names.includes(name) ? forms[name]?.validate(value) : undefined;
      if (flaw !== undefined)
        reportFlaw(context, {
          path,
          message: `${name} ${flaw}`,
          word: String(value),
          suggestion: findNearestName(String(value), forms[name]?.words ?? []),
        });
      if (!names.includes(name))
        reportFlaw(context, {
          ...describeUnknownWord('field', name, names),
          message: `${name} cannot be matched in a ${event} event`,
          path,
          isKey: true,
        });
    }
  });

export type EventPattern = z.infer<typeof eventPatternSchema>;

/** A sentence is kept as it is written, because the id of an exercise is a hash that covers it. */
export const faultyEventSchema = z.union([eventPatternSchema, z.string().trim().min(1).max(400)]);
