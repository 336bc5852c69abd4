/**
 * The schema for checkpoints: the ordered actions and conditions that make up an exercise objective. Exercise
 * files list them under the key `moments`.
 */
import { z } from 'zod';
import { createRangeErrorOptions } from '../text/limit-errors.ts';
import {
  CONDITION_EXAMPLES,
  describeInvalidCondition,
  parseCondition,
  type Condition,
} from '../scenarios/language/condition.ts';
import { durationSchema } from '../scenarios/language/durations.ts';
import { HEALTHY_TARGETS, nodeAliasSchema } from '../scenarios/language/names.ts';
import { reportFlaw } from '../scenarios/problems/flaw.ts';
import { PLANTED_BUGS } from '../node/planted-bugs.ts';

/** The status of a client operation that was started by an exercise button. */
export type ButtonClientRequestStatus = 'open' | 'acknowledged' | 'failed';
export type ExerciseCondition =
  | Condition
  | { readonly kind: 'offer'; readonly offer: string; readonly standing: ButtonClientRequestStatus }
  /** The read operation started by this button returned this value. */
  | { readonly kind: 'offer-gives'; readonly offer: string; readonly value: string }
  /**
   * True while a client is waiting for a reply. Every acknowledged operation resets this condition, so an
   * exercise can combine it with a duration to test how long clients are stalled.
   */
  | { readonly kind: 'unanswered' }
  /** This node's vote request was rejected because its log is not up to date. */
  | { readonly kind: 'refused-for-log'; readonly node: string }
  /** Every running node has voted in the latest term, and no candidate has a majority. */
  | { readonly kind: 'split-vote' }
  /** The node's process exited with an error. */
  | { readonly kind: 'refuses-to-start'; readonly node: string }
  /** True if the named bug is the one that was selected from the exercise's list of planted bugs. */
  | { readonly kind: 'planted'; readonly bug: string };
/** A parsed exercise condition together with its source phrase. */
export type ParsedExerciseCondition = ExerciseCondition & { readonly sentence: string };

const OFFER_STATUSES = {
  'is open': 'open',
  'is acknowledged': 'acknowledged',
  'has failed': 'failed',
} as const;
const GIVES = /^([a-z][a-z0-9-]*) gives (.+)$/;
const UNANSWERED = 'nobody is answered';
const SPLIT = 'votes are split';
const PLANTED = /^the bug is ([a-z-]+)$/;
const NOT_STARTED = /^(n[1-9]|\$[a-z][a-z0-9-]*) refuses to start$/;
const REFUSED = /^(n[1-9]|\$[a-z][a-z0-9-]*) is refused for its log$/;
const OF_OFFER = new RegExp(`^([a-z][a-z0-9-]*) (${Object.keys(OFFER_STATUSES).join('|')})$`);

/** Examples of the conditions that an exercise can use. `write` and `read` are names of offers. */
export const EXERCISE_CONDITION_EXAMPLES: readonly string[] = [
  ...CONDITION_EXAMPLES,
  UNANSWERED,
  SPLIT,
  'n2 is refused for its log',
  'n2 refuses to start',
  ...Object.keys(OFFER_STATUSES).map((status) => `write ${status}`),
  'read gives blue',
  `the bug is ${PLANTED_BUGS[0]}`,
];

/** A separate instance, so that the JSON Schema can list other examples than for a scenario. */
export const exerciseConditionInputSchema = z.string('expected a condition such as "n2 is leader"');

export const exerciseConditionSchema = exerciseConditionInputSchema.transform(
  (given, context): ParsedExerciseCondition => {
    const condition = parseExerciseCondition(given);
    if (condition !== undefined) return condition;
    reportFlaw(context, describeInvalidCondition(given, EXERCISE_CONDITION_EXAMPLES, parseExerciseCondition));
    return z.NEVER;
  },
);

function parseExerciseCondition(given: string): ParsedExerciseCondition | undefined {
  const sentence = given.trim();
  const [, offer, how] = OF_OFFER.exec(sentence) ?? [];
  const known = parseCondition(sentence);
  if (known !== undefined) return { ...known, sentence };
  if (sentence === UNANSWERED) return { kind: 'unanswered', sentence };
  if (sentence === SPLIT) return { kind: 'split-vote', sentence };
  const [, bug] = PLANTED.exec(sentence) ?? [];
  if (bug !== undefined) return { kind: 'planted', bug, sentence };
  const [, unstarted] = NOT_STARTED.exec(sentence) ?? [];
  if (unstarted !== undefined) return { kind: 'refuses-to-start', node: unstarted, sentence };
  const [, node] = REFUSED.exec(sentence) ?? [];
  if (node !== undefined) return { kind: 'refused-for-log', node, sentence };
  if (offer !== undefined && how !== undefined)
    return { kind: 'offer', offer, standing: OFFER_STATUSES[how as keyof typeof OFFER_STATUSES], sentence };
  const [, read, value] = GIVES.exec(sentence) ?? [];
  if (read !== undefined && value !== undefined) return { kind: 'offer-gives', offer: read, value, sentence };
  return undefined;
}

/**
 * The actions that a student can perform with the mouse. The `tools` field of an exercise file uses these
 * names to list the allowed actions.
 */
export const EXERCISE_ACTIONS = [
  'kill',
  'restart',
  'pause',
  'resume',
  'partition',
  'heal',
  'release',
  'campaign',
  'transfer',
  'workload',
  'add',
  'promote',
  'remove',
  'replace',
  'force-new-cluster',
  'lying-disk',
] as const;
export type ExerciseAction = (typeof EXERCISE_ACTIONS)[number];

/**
 * The actions that a student performs in the exercise panel: submitting an event (`point`) and answering a
 * question (`answer`). They count towards an objective only if the event or answer is correct.
 */
export const EXERCISE_PANEL_ACTIONS = ['point', 'answer'] as const;
export type ExercisePanelAction = (typeof EXERCISE_PANEL_ACTIONS)[number];

const actForm = z.enum(EXERCISE_ACTIONS, `the action must be one of ${EXERCISE_ACTIONS.join(', ')}`);
const EXPECTED_TARGET = 'expected leader, follower or a node such as n2';
const targetForm = z.union(
  [
    z.enum(['leader', 'follower', ...HEALTHY_TARGETS]),
    z.string().regex(/^n[1-9]$/, { abort: true }),
    nodeAliasSchema,
  ],
  EXPECTED_TARGET,
);
/** The sides of a partition that are not a majority. */
const sidesForm = z.array(z.array(targetForm).min(1).max(4)).min(1).max(9);
const didForm = z.union(
  [
    z
      .string()
      .regex(/^[a-z][a-z0-9-]*$/)
      .meta({ examples: [...EXERCISE_ACTIONS, ...EXERCISE_PANEL_ACTIONS] }),
    z
      .partialRecord(actForm, z.union([targetForm, sidesForm, z.literal('network')], EXPECTED_TARGET))
      .refine(
        (did) =>
          Object.entries(did).every(([act, target]) =>
            Array.isArray(target) ? act === 'partition' : target !== 'network' || act === 'heal',
          ),
        { error: 'only partition takes a list of sides, and only heal takes "network"' },
      ),
  ],
  {
    error:
      'expected an action such as kill, an action on a node such as { kill: leader }, or the name of an offer',
  },
);

export const checkpointSchema = z
  .strictObject({
    did: didForm
      .optional()
      .describe(
        'An action of the student that is not rejected, such as `kill` or `{ kill: leader }`, or the name of a button. Performing the button’s action in another way also counts.',
      ),
    when: exerciseConditionSchema.optional().describe('A condition that must become true.'),
    none: exerciseConditionSchema
      .optional()
      .describe('A condition that must stay false for the time in `for`.'),
    for: durationSchema.optional().describe('How long the condition must hold.'),
    within: durationSchema
      .optional()
      .describe('The time limit, measured from the previous item. After it, the objective starts over.'),
    times: z
      .int(createRangeErrorOptions('a number of times'))
      .min(1)
      .max(100)
      .optional()
      .describe('How many times the item must occur.'),
    while: exerciseConditionSchema
      .optional()
      .describe(
        'A condition that must hold from the previous item until this one, or the objective starts over.',
      ),
    as: nodeAliasSchema
      .or(z.array(nodeAliasSchema).min(1).max(9))
      .optional()
      .describe('A name for the target of the action, such as `$old`, or one for each node of a partition.'),
  })
  .refine(({ did, when, none }) => [did, when, none].filter((one) => one !== undefined).length === 1, {
    error: 'a moment must have exactly one of did, when and none',
  })
  .refine(({ none, for: forMs }) => none === undefined || forMs !== undefined, {
    path: ['for'],
    error: '"none" requires a duration in "for"',
  });
export type ExerciseCheckpoint = z.infer<typeof checkpointSchema>;

/** Returns the action or the offer that a checkpoint asks for, if any. */
export function getActionName({ did }: Pick<ExerciseCheckpoint, 'did'> = {}): string | undefined {
  return typeof did === 'object' ? Object.keys(did)[0] : did;
}

/** Returns the targets of a checkpoint's action, in the order in which `as` names them. */
export function listActionTargets({ did }: ExerciseCheckpoint): string[] {
  return typeof did === 'object' ? Object.values(did).flat(2) : [];
}

const keptNodes = z
  .array(
    z.union(
      [z.string().regex(/^n[1-9]$/, { abort: true }), nodeAliasSchema],
      'expected a node such as n2 or $old',
    ),
  )
  .min(1)
  .max(9);

export const keptFaultsSchema = z.strictObject({
  down: keptNodes.optional(),
  paused: keptNodes.optional(),
  /** The sides of a partition that are not a majority. */
  cutOff: z.array(keptNodes).min(1).max(9).optional(),
});
export type KeptFaults = z.infer<typeof keptFaultsSchema>;
