/**
 * The schema for expectations (assertions), which are checked either at a particular step or for the whole
 * run.
 */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../text/limit-errors.ts';
import { LINEARIZABILITY_CHECK_ID, RULE_IDS } from '../../checks/model/rule-book.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols/protocols.ts';
import { appliesToSystem, systemRestrictionSchema } from './system-id.ts';
import { durationSchema } from './durations.ts';
import { byteSizeSchema } from '../size.ts';
import { fractionSchema } from './amounts.ts';
import { conditionSchema } from './condition.ts';
import { anyOrNodeSchema, faultNameSchema, nodeNameSchema, singleNodeTargetSchema } from './names.ts';

const names = z.array(nodeNameSchema).max(9, 'at most 9 nodes');
const count = z.int(createRangeErrorOptions('a number')).min(0, 'must not be negative').max(1_000_000_000);
const during = faultNameSchema;
const only = (literal: true) => z.literal(literal, 'the only valid value is true');

/** An interval: either a duration that starts at the step, or the active period of a named fault. */
const intervalSchema = <S extends z.core.$ZodShape>(more: S) =>
  z
    .union(
      [
        durationSchema,
        z.strictObject({ for: durationSchema.optional(), during: during.optional(), ...more }),
      ],
      {
        error: 'expected a duration such as 2s, or a mapping such as { during: cut }',
      },
    )
    .transform(
      (form) => (typeof form === 'number' ? { for: form } : form) as Interval & Record<string, unknown>,
    )
    .refine(({ for: forMs, during: named }) => (forMs === undefined) !== (named === undefined), {
      error: 'specify exactly one of "for" and "during"',
    });
interface Interval {
  readonly for?: number | undefined;
  readonly during?: string | undefined;
}

const configuration = z
  .strictObject({ voters: names.min(1, 'at least one voter is required'), learners: names.default([]) })
  .superRefine(({ voters, learners }, context) => {
    const both = learners.find((node) => voters.includes(node));
    if (both !== undefined)
      context.addIssue({
        code: 'custom',
        path: ['learners'],
        message: `${both} is listed as both a voter and a learner`,
      });
  });

const bounds = z
  .strictObject({ atLeast: count.optional(), atMost: count.optional(), during: during.optional() })
  .refine(({ atLeast, atMost }) => atLeast !== undefined || atMost !== undefined, {
    error: 'specify atLeast or atMost',
  });
export type CountBounds = z.infer<typeof bounds>;

const latencyBounds = z
  .strictObject(
    { atLeast: durationSchema.optional(), atMost: durationSchema.optional() },
    {
      error: ({ code }) =>
        code === 'invalid_type' ? 'expected a mapping such as { atMost: 50ms }' : undefined,
    },
  )
  .refine(({ atLeast, atMost }) => (atLeast ?? atMost) !== undefined, { error: 'specify atLeast or atMost' })
  .optional();

const FINDINGS = [...RULE_IDS, LINEARIZABILITY_CHECK_ID] as const;
const ruleId = z.enum(FINDINGS, `the rule must be one of ${FINDINGS.join(', ')}`);

const shape = {
  newLeaderWithin: durationSchema.optional(),
  acknowledgedWritesLost: z
    .literal(0, 'the only valid value is 0: no acknowledged write may be lost')
    .optional(),
  /** The node that is expected to be the leader, or `any`. */
  leader: anyOrNodeSchema.optional(),
  /** The expected members of the last committed configuration. */
  configuration: configuration.optional(),
  /** At the end of the run, every member has a snapshot and has compacted its log. */
  logCompacted: only(true).optional(),
  /** There is a leader within this time. */
  leaderWithin: durationSchema.optional(),
  /** No node (or none of the listed nodes) is leader or is elected during this time. */
  noLeader: z
    .union(
      [
        durationSchema,
        z.strictObject({ for: durationSchema, among: z.array(singleNodeTargetSchema).min(1).max(9) }),
      ],
      {
        error: 'expected a duration such as 2s, or a mapping such as { for: 2s, among: [n1, n2] }',
      },
    )
    .transform((form) => (typeof form === 'number' ? { for: form, among: undefined } : form))
    .optional(),
  /**
   * No write is acknowledged during the interval. The `after` field sets a grace period for writes that are
   * already in flight.
   */
  writesStop: intervalSchema({ after: durationSchema.optional() }).optional(),
  writesGoOn: intervalSchema({ atLeast: count.optional() }).optional(),
  /** Bounds on percentiles of the latency of the writes in the measured time, or during a fault. */
  writeLatency: z
    .strictObject({ p50: latencyBounds, p99: latencyBounds, max: latencyBounds, during: during.optional() })
    .refine(({ p50, p99, max }) => (p50 ?? p99 ?? max) !== undefined, { error: 'specify p50, p99 or max' })
    .optional(),
  /** Bounds on the number of snapshots that nodes received from other nodes and installed. */
  snapshotsInstalled: bounds.optional(),
  logsIdentical: only(true).optional(),
  /** The terms of a node's log entries, starting with the first entry that has not been compacted. */
  log: z
    .strictObject({
      node: singleNodeTargetSchema,
      terms: z.array(z.int(createRangeErrorOptions('a term')).min(0)).max(200),
    })
    .optional(),
  /**
   * Expects at least one of the listed rules to be violated. A violation of a rule that is not listed fails
   * the run.
   */
  finding: z
    .union([z.literal('any'), ruleId, z.array(ruleId).min(1)], {
      error: `expected any, or one or more of ${FINDINGS.join(', ')}`,
    })
    .transform((given) => (Array.isArray(given) ? given : given === 'any' ? [...FINDINGS] : [given]))
    .optional(),
  noFinding: only(true).optional(),
  /** At least this number of operations succeeded in the run, or this percentage of those due in the measured time. */
  acknowledged: z
    .union([count, z.string().regex(/^(?:100|\d{1,2}(?:\.\d+)?)%$/)], {
      error: 'expected a number of operations such as 10, or a percentage such as 90%',
    })
    .optional(),
  /** A write that starts after this step is committed within this time. */
  commitWithin: durationSchema.optional(),
  noLeaderChange: intervalSchema({}).optional(),
  leaderChanges: bounds.optional(),
  /** Bounds on the number of terms that had a candidate but no winner. */
  termsWithoutLeader: bounds.optional(),
  /** For basic Paxos: bounds on the number of ballots preempted by a higher ballot. */
  ballotsOutbid: bounds.optional(),
  /** With many groups: bounds on the largest fraction of the ranges that were unavailable at the same time. */
  unavailableShare: z
    .strictObject(
      { atLeast: fractionSchema.optional(), atMost: fractionSchema.optional() },
      {
        error: ({ code }) =>
          code === 'invalid_type' ? 'expected a mapping such as { atMost: 15% }' : undefined,
      },
    )
    .refine(({ atLeast, atMost }) => (atLeast ?? atMost) !== undefined, {
      error: 'specify atLeast or atMost',
    })
    .refine(({ atLeast = 0, atMost = 1 }) => atLeast <= atMost, {
      error: 'atLeast must not be greater than atMost',
    })
    .optional(),
  /** With many groups: every range that became unavailable had a leader again within this time. */
  rangesRecoverWithin: durationSchema.optional(),
  gaps: z.literal(0, 'the only valid value is 0').optional(),
  /** Expects the memory use of every process to stay below this size for the whole run. */
  memoryUnder: byteSizeSchema.optional(),
  /** The node is down, and its last error message contains the text given in the `saying` field. */
  nodeDown: z.strictObject({ node: singleNodeTargetSchema, saying: z.string().min(1).optional() }).optional(),
  that: conditionSchema.optional(),
};
export const EXPECTATION_NAMES = Object.keys(shape) as readonly (keyof typeof shape)[];

export const expectationSchema = z
  .strictObject({
    ...shape,
    /**
     * Restricts the expectation to one protocol, since the same steps can have different outcomes in
     * different protocols.
     */
    under: z.enum(PROTOCOL_IDS, `the protocol must be ${PROTOCOL_IDS.join(' or ')}`).optional(),
    /** Restricts the expectation to these systems. */
    system: systemRestrictionSchema.optional(),
  })
  .refine(
    ({ under: _, system: _system, ...fields }) =>
      Object.values(fields).filter((value) => value !== undefined).length === 1,
    {
      error: 'each item must have exactly one expectation',
      params: { details: `Available expectations: ${EXPECTATION_NAMES.join(', ')}.` },
    },
  );
export type Expectation = z.infer<typeof expectationSchema>;

/**
 * True if the expectation applies to a run with this protocol: either it is not restricted to a protocol, or
 * its `under` field names this one.
 */
export function appliesToProtocol({ under }: Expectation, protocol: string): boolean {
  return under === undefined || under === protocol;
}

/** The protocol and system of a run. Without a system, it is a run of the lab's own nodes. */
export interface RunKind {
  readonly protocol: string;
  readonly system?: { readonly id: string } | undefined;
}

/** True unless the expectation is restricted to another protocol or to other systems. */
export function appliesToRun(expectation: Expectation, { protocol, system }: RunKind): boolean {
  return appliesToProtocol(expectation, protocol) && appliesToSystem(expectation, system?.id);
}

/** Expectations that are evaluated from the trace and the disks after the run has ended. */
const WHOLE_RUN_EXPECTATIONS = [
  'newLeaderWithin',
  'acknowledgedWritesLost',
  'logCompacted',
  'finding',
  'noFinding',
  'acknowledged',
  'leaderChanges',
  'termsWithoutLeader',
  'ballotsOutbid',
  'writeLatency',
  'snapshotsInstalled',
  'unavailableShare',
  'rangesRecoverWithin',
  'gaps',
  'memoryUnder',
] as const;

export function isWholeRunExpectation(expectation: Expectation): boolean {
  if (WHOLE_RUN_EXPECTATIONS.some((name) => expectation[name] !== undefined)) return true;
  const { writesStop, writesGoOn, noLeaderChange } = expectation;
  return [writesStop, writesGoOn, noLeaderChange].some((interval) => interval?.during !== undefined);
}
