/** One step of a scenario: when it begins, what it does, and for how long. */
import { z } from 'zod';
import { withLimits } from '../../trace/model/limit-words.ts';
import { MESSAGE_TYPES } from '../../trace/model/protocols.ts';
import { workloadForm } from '../../trace/model/workload.ts';
import { durationSchema } from './durations.ts';
import { optionsSchema } from '../options-schema.ts';
import { rangeForm, restForm } from './amounts.ts';
import { CALL_FORMS, type CallField } from './calls.ts';
import { conditionForm } from './condition.ts';
import { expectationForm } from './expectation.ts';
import { FAULT_FIELDS, FAULT_FORMS } from './faults.ts';
import {
  boundName,
  faultTarget,
  givenName,
  heir,
  manyTargets,
  nodeName,
  oneOrMore,
  oneTarget,
  processTarget,
} from './names.ts';
import { nemesisForm } from './nemesis.ts';

const newcomer = z.strictObject(
  {
    node: nodeName,
    as: z.enum(['learner', 'voter'], 'a node joins as learner or as voter').default('learner'),
  },
  {
    error: ({ code }) =>
      code === 'invalid_type' ? 'a node to add is a record such as { node: n6, as: learner }' : undefined,
  },
);

const waitRecord = z
  .strictObject({
    /** That there is a leader, or that this node leads. */
    leader: z
      .union([z.literal('any'), nodeName], { error: 'a leader is any or a node such as n2' })
      .optional(),
    /** Acknowledged to the clients since the step began. */
    operations: z.int(withLimits('a number of operations')).min(1).max(100_000_000).optional(),
    caughtUp: manyTargets.optional(),
    compacted: manyTargets.optional(),
  })
  .refine((fields) => countOf(fields) === 1, {
    error: 'a step waits for exactly one of leader, operations, caughtUp, compacted',
  });
export type WaitFor = z.infer<typeof waitRecord>;

const releaseForm = z
  .strictObject({
    /** The receiver, in whose door they wait. */
    on: oneTarget,
    from: oneTarget.optional(),
    messages: z.array(z.enum(MESSAGE_TYPES)).min(1).optional(),
    /** How many, those that have waited longest; all if absent. */
    count: z.int(withLimits('a number of messages')).min(1).max(200).optional(),
    /** So many that have waited longer go on waiting. */
    skip: z.int(withLimits('a number of messages')).min(0).max(200).optional(),
    /** The messages that came last instead: they overtake the others. */
    newest: z.literal(true, 'only true makes sense').optional(),
    how: z.enum(['deliver', 'drop', 'twice'], 'deliver, drop or twice').default('deliver'),
  })
  .refine(({ newest, count }) => newest === undefined || count !== undefined, {
    path: ['newest'],
    error: 'the newest are so many: give their count',
  })
  .refine(({ newest, skip }) => newest === undefined || skip === undefined, {
    path: ['skip'],
    error: 'either the newest pass, or those behind some that are skipped',
  });
export type ReleaseForm = z.infer<typeof releaseForm>;

const stableForm = z.strictObject({
  /** A connected majority of the voters. */
  healthy: z.array(oneTarget).min(1).max(9),
  commitWithin: durationSchema,
  /** After that nobody is elected for so long; absent: whoever may be. */
  noLeaderChange: durationSchema.optional(),
});
export type StableForm = z.infer<typeof stableForm>;

/** What of a change of membership may stand together in one step, and is made at once. */
export const CHANGES = ['add', 'promote', 'demote', 'remove'] as const;

const nameOfExercise = z.string().regex(/^[a-z0-9-]{1,64}$/, 'the name of an exercise');

const actions = {
  ...optional(FAULT_FORMS),
  resume: processTarget.optional(),
  restart: processTarget.optional(),
  /** Faults by their names, or everything. */
  heal: z
    .union([z.literal('all'), givenName, z.array(givenName).min(1).max(50)], {
      error: 'what is healed is all, or faults by the names that steps gave them (as: cut)',
    })
    .optional(),
  release: releaseForm.optional(),
  /** Every clock stands still and every message waits until it is its turn. */
  stepping: z.enum(['on', 'off'], 'on or off').optional(),
  /** So many messages, the one that has waited longest in the whole cluster first. */
  step: z.int(withLimits('a number of messages')).min(1).max(1_000).optional(),
  copyDisk: faultTarget.optional(),
  workload: workloadForm.optional(),
  /** Every node goes by these from now on; what is left out stays. */
  options: optionsSchema.optional(),
  ...optional(CALL_FORMS),
  add: oneOrMore(newcomer).optional(),
  promote: oneOrMore(nodeName).optional(),
  demote: oneOrMore(oneTarget).optional(),
  remove: oneOrMore(oneTarget).optional(),
  leave: z.literal('joint').optional(),
  replace: nodeName.optional(),
  transfer: heir.optional(),
  snapshot: manyTargets.optional(),
  campaign: oneTarget.optional(),
  forgetLeader: oneTarget.optional(),
  let: z.record(boundName, oneTarget, 'names for nodes, such as { $old: leader }').optional(),
  wait: z.union([conditionForm, waitRecord]).optional(),
  nemesis: nemesisForm.optional(),
  /** From now on these are healthy, so that something must happen and something else must not. */
  stable: stableForm.optional(),
  expect: z.array(expectationForm).min(1).max(20).optional(),
  /** A caption, for who watches. */
  say: z.string().trim().min(1).max(400).optional(),
  /** Everything is ready: what follows is done by whoever does this exercise. */
  handOver: z
    .strictObject({
      exercise: nameOfExercise,
      /** The steps that follow are these of its file, and nobody does them. */
      played: z.string().trim().min(1).max(80).optional(),
      /** Which of its set-ups this is, from 1 on. */
      drawn: z.int().min(1).max(20).optional(),
    })
    .optional(),
  /** In place of whoever does an exercise: the event that should not have been is pointed at. */
  point: z.literal('right', 'a step can only point at the right event').optional(),
  /** In place of whoever does an exercise: a question is answered, by the place of the choice. */
  answer: z.strictObject({ question: nameOfExercise, choice: z.int().min(1).max(6) }).optional(),
  end: z.literal('run').optional(),
};

export const stepTiming = {
  /** From the start of the steps, in a block from the start of the block. */
  at: durationSchema.optional(),
  /** From when the step before was done. */
  after: restForm.optional(),
  when: conditionForm.optional(),
  /** How long it may take until it is done, and until what it waits for comes about. */
  within: durationSchema.optional(),
};
const circumstances = {
  /** A fault ends by itself after so long. */
  for: durationSchema.optional(),
  /** A name for the fault or the operation. */
  as: givenName.optional(),
  transition: z
    .enum(['auto', 'simple', 'joint', 'joint-explicit'], 'auto, simple, joint or joint-explicit')
    .optional(),
  /** false: a leader is asked once for a change of membership, whatever it says, and nobody is stopped. */
  awaited: z.literal(false, 'only false makes sense').optional(),
  /** The step must be refused, or may be; a text: it must, with a sentence that holds it. */
  refused: z.union([z.enum(['expected', 'allowed']), z.string().min(1)]).optional(),
};

const plainStep = z.strictObject({ ...stepTiming, ...circumstances, ...actions });
type PlainStep = z.infer<typeof plainStep>;

export interface RepeatBlock {
  readonly times?: number | undefined;
  /** Milliseconds. */
  readonly for?: number | undefined;
  readonly every?: { readonly min: number; readonly max: number } | undefined;
  readonly soak?: true | undefined;
  readonly steps: readonly ScenarioStep[];
}

export interface ScenarioStep extends PlainStep {
  readonly repeat?: RepeatBlock | undefined;
  readonly parallel?: readonly (readonly ScenarioStep[])[] | undefined;
}

const block: z.ZodType<ScenarioStep[]> = z.lazy(() =>
  z.array(stepSchema).min(1, 'at least one step').max(100),
);

const blocks = {
  repeat: z
    .strictObject({
      times: z.int(withLimits('a number of times')).min(1).max(10_000).optional(),
      for: durationSchema.optional(),
      /** From the start of one round to that of the next, if it is over by then. */
      every: rangeForm.optional(),
      /** Once; or, where the run is given a time (`lab run --for 10m`), until that is over. The last round's nemesis ends in time. */
      soak: z.literal(true, 'only true makes sense').optional(),
      steps: block,
    })
    .refine(({ times, for: forMs, soak }) => times !== undefined || forMs !== undefined || soak === true, {
      error: 'say how often (times: 3) or for how long (for: 10s); soak: true is for as long as the run',
    })
    .refine(
      ({ times, for: forMs, every, soak }) => soak !== true || (times ?? forMs ?? every) === undefined,
      {
        path: ['soak'],
        error: 'a soak lasts as long as the run: leave times, for and every away',
      },
    )
    .optional(),
  parallel: z.array(block).min(1).max(9).optional(),
};

const QUALIFIERS = [...Object.keys(stepTiming), ...Object.keys(circumstances)];
const ACTIONS = [
  'kill',
  'pause',
  'resume',
  'restart',
  'stop',
  'heal',
  ...FAULT_FIELDS.filter((field) => !['kill', 'pause', 'stop'].includes(field)),
  'release',
  'stepping',
  'step',
  'copyDisk',
  'workload',
  'options',
  ...Object.keys(CALL_FORMS),
  'change of membership (add, promote, demote, remove)',
  'leave',
  'replace',
  'transfer',
  'snapshot',
  'campaign',
  'forgetLeader',
  'let',
  'wait',
  'nemesis',
  'stable',
  'expect',
  'repeat',
  'parallel',
  'say',
  'handOver',
  'point',
  'answer',
  'end',
];
const FAULTS_AND_CALLS: readonly string[] = [...FAULT_FIELDS, ...Object.keys(CALL_FORMS)];

export const stepSchema: z.ZodType<ScenarioStep> = z
  .strictObject({ ...plainStep.shape, ...blocks })
  .refine(doesOneThing, { error: `a step does exactly one of ${ACTIONS.join(', ')}` })
  .refine((fields) => fields.transition === undefined || changesMembership(fields), {
    path: ['transition'],
    error: 'a transition belongs to a change of membership (add, promote, demote, remove)',
  })
  .refine(({ awaited, add, ...fields }) => awaited === undefined || (!add && changesMembership(fields)), {
    path: ['awaited'],
    error:
      'only a change of membership that starts no node can go unawaited; of an operation, write it into its record',
  })
  .refine((fields) => fields.for === undefined || faultIn(fields) !== undefined, {
    path: ['for'],
    error: 'only a fault acts for a time',
  })
  .refine((fields) => fields.as === undefined || FAULTS_AND_CALLS.some((field) => hasField(fields, field)), {
    path: ['as'],
    error: 'only a fault or an operation is given a name',
  })
  .refine(({ at, after }) => at === undefined || after === undefined, {
    path: ['after'],
    error: 'a step begins either at a time or after one',
  });

export function changesMembership(fields: { readonly [field: string]: unknown } | ScenarioStep): boolean {
  return CHANGES.some((change) => hasField(fields, change));
}

/** The fault that the step begins, and the field that says so. */
export function faultIn(step: Partial<PlainStep>) {
  for (const field of FAULT_FIELDS) {
    const draft = step[field];
    if (draft !== undefined) return { field, draft };
  }
  return undefined;
}

export function callIn(step: ScenarioStep): CallField | undefined {
  return (Object.keys(CALL_FORMS) as CallField[]).find((field) => step[field] !== undefined);
}

function doesOneThing(step: object): boolean {
  const others = Object.entries(step).filter(
    ([name, value]) =>
      value !== undefined && !QUALIFIERS.includes(name) && !CHANGES.some((change) => change === name),
  );
  return others.length + (changesMembership(step as ScenarioStep) ? 1 : 0) === 1;
}

function hasField(fields: object, field: string): boolean {
  return (fields as Record<string, unknown>)[field] !== undefined;
}

function countOf(fields: object): number {
  return Object.values(fields).filter((value) => value !== undefined).length;
}

function optional<S extends Record<string, z.ZodType>>(forms: S): { [K in keyof S]: z.ZodOptional<S[K]> } {
  return Object.fromEntries(Object.entries(forms).map(([name, form]) => [name, form.optional()])) as {
    [K in keyof S]: z.ZodOptional<S[K]>;
  };
}

/** Whether they leave the cluster to somebody, having no end. */
export function areLeftOpen(steps: readonly ScenarioStep[]): boolean {
  return steps.at(-1)?.end === undefined;
}

/** Whether the lab does an exercise in them, in place of a person. */
export function doAnExercise(steps: readonly ScenarioStep[]): boolean {
  return steps.some(({ handOver }) => handOver?.played !== undefined);
}

/** All steps, those in blocks too. */
export function everyStep(steps: readonly ScenarioStep[]): ScenarioStep[] {
  return steps.flatMap((step) => [
    step,
    ...everyStep(step.repeat?.steps ?? []),
    ...(step.parallel ?? []).flatMap((block) => everyStep(block)),
  ]);
}
