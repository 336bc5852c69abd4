/** What may be expected: here and now, in a step, or of the whole run. */
import { z } from 'zod';
import { withLimits } from '../../trace/model/limit-words.ts';
import { LINEARIZABILITY, RULE_IDS } from '../../checks/model/rule-book.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols.ts';
import { durationSchema } from './durations.ts';
import { sizeSchema } from '../size.ts';
import { conditionForm } from './condition.ts';
import { givenName, nodeName, oneTarget } from './names.ts';

const names = z.array(nodeName).max(9, 'at most 9 nodes');
const count = z.int(withLimits('a number')).min(0, 'not negative').max(1_000_000_000);
const during = givenName;
const only = (literal: true) => z.literal(literal, 'only true makes sense');

/** A time from now on, or the time that a fault of that name acted. */
const stretch = <S extends z.core.$ZodShape>(more: S) =>
  z
    .union(
      [
        durationSchema,
        z.strictObject({ for: durationSchema.optional(), during: during.optional(), ...more }),
      ],
      {
        error: 'a stretch is a duration such as 2s, or a record such as { during: cut }',
      },
    )
    .transform(
      (form) => (typeof form === 'number' ? { for: form } : form) as Stretch & Record<string, unknown>,
    )
    .refine(({ for: forMs, during: named }) => (forMs === undefined) !== (named === undefined), {
      error: 'a stretch is either for a time or during a fault',
    });
interface Stretch {
  readonly for?: number | undefined;
  readonly during?: string | undefined;
}

const configuration = z
  .strictObject({ voters: names.min(1, 'somebody must have a vote'), learners: names.default([]) })
  .superRefine(({ voters, learners }, context) => {
    const both = learners.find((node) => voters.includes(node));
    if (both !== undefined)
      context.addIssue({ code: 'custom', path: ['learners'], message: `${both} is both voter and learner` });
  });

const bounds = z
  .strictObject({ atLeast: count.optional(), atMost: count.optional(), during: during.optional() })
  .refine(({ atLeast, atMost }) => atLeast !== undefined || atMost !== undefined, {
    error: 'say atLeast or atMost',
  });
export type Bounds = z.infer<typeof bounds>;

const FINDINGS = [...RULE_IDS, LINEARIZABILITY] as const;
const ruleId = z.enum(FINDINGS, `a rule is one of ${FINDINGS.join(', ')}`);

const shape = {
  newLeaderWithin: durationSchema.optional(),
  acknowledgedWritesLost: z.literal(0, 'only 0 makes sense: no acknowledged write may be lost').optional(),
  /** This node, or any. */
  leader: z.union([z.literal('any'), nodeName], { error: 'a leader is any or a node such as n2' }).optional(),
  /** The last that was committed. */
  configuration: configuration.optional(),
  /** At the end each member has a snapshot, and its log begins later than the first entry. */
  logCompacted: only(true).optional(),
  /** From now on. */
  leaderWithin: durationSchema.optional(),
  /** For so long nobody, or none of these nodes, leads or is elected. */
  noLeader: z
    .union(
      [durationSchema, z.strictObject({ for: durationSchema, among: z.array(oneTarget).min(1).max(9) })],
      {
        error: 'a duration such as 2s, or a record such as { for: 2s, among: [n1, n2] }',
      },
    )
    .transform((form) => (typeof form === 'number' ? { for: form, among: undefined } : form))
    .optional(),
  /** No write is acknowledged; those that were under way get `after` to end. */
  writesStop: stretch({ after: durationSchema.optional() }).optional(),
  writesGoOn: stretch({ atLeast: count.optional() }).optional(),
  logsIdentical: only(true).optional(),
  /** The terms of a node's entries, from the first one in its log on. */
  log: z
    .strictObject({ node: oneTarget, terms: z.array(z.int(withLimits('a term')).min(0)).max(200) })
    .optional(),
  /** At least one of several; that the others are found too is no harm. */
  finding: z
    .union([z.literal('any'), ruleId, z.array(ruleId).min(1)], {
      error: `a finding is any, or of ${FINDINGS.join(', ')}`,
    })
    .transform((given) => (Array.isArray(given) ? given : given === 'any' ? [...FINDINGS] : [given]))
    .optional(),
  noFinding: only(true).optional(),
  /** A write that is invoked from now on is committed. */
  commitWithin: durationSchema.optional(),
  noLeaderChange: stretch({}).optional(),
  leaderChanges: bounds.optional(),
  /** Terms that candidates stood in and nobody won. */
  termsWithoutLeader: bounds.optional(),
  /** Where nobody leads: ballots that a higher one stopped. */
  ballotsOutbid: bounds.optional(),
  gaps: z.literal(0, 'only 0 makes sense').optional(),
  /** No process of the run ever held more. */
  memoryUnder: sizeSchema.optional(),
  /** It is down, and its last sentence holds this text. */
  nodeDown: z.strictObject({ node: oneTarget, saying: z.string().min(1).optional() }).optional(),
  that: conditionForm.optional(),
};
export const EXPECTATIONS = Object.keys(shape) as readonly (keyof typeof shape)[];

export const expectationForm = z
  .strictObject({
    ...shape,
    /** Only where this protocol runs: the same steps may end otherwise with another one. */
    under: z.enum(PROTOCOL_IDS, `a protocol is ${PROTOCOL_IDS.join(' or ')}`).optional(),
  })
  .refine(
    ({ under: _, ...fields }) => Object.values(fields).filter((value) => value !== undefined).length === 1,
    {
      error: `an expectation is exactly one of ${EXPECTATIONS.join(', ')}`,
    },
  );
export type Expectation = z.infer<typeof expectationForm>;

/** @param protocol of a run; one that this lab does not know is none that a scenario names */
export function isExpectedUnder({ under }: Expectation, protocol: string): boolean {
  return under === undefined || under === protocol;
}

/** Judged when all is over, from the trace and the disks. */
const OF_THE_WHOLE = [
  'newLeaderWithin',
  'acknowledgedWritesLost',
  'logCompacted',
  'finding',
  'noFinding',
  'leaderChanges',
  'termsWithoutLeader',
  'ballotsOutbid',
  'gaps',
  'memoryUnder',
] as const;

export function isOfTheWhole(expectation: Expectation): boolean {
  if (OF_THE_WHOLE.some((name) => expectation[name] !== undefined)) return true;
  const { writesStop, writesGoOn, noLeaderChange } = expectation;
  return [writesStop, writesGoOn, noLeaderChange].some((stretched) => stretched?.during !== undefined);
}
