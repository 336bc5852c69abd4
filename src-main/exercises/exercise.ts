/** Exercises: a prepared cluster, what is to be brought about in it, and the proof that this can be done. */
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { withLimits } from '../trace/model/limit-words.ts';
import { durationSchema } from '../scenarios/language/durations.ts';
import { stepSchema, stepTiming } from '../scenarios/language/step.ts';
import { PLANTED_BUGS } from '../node/planted-bugs.ts';
import { scenarioSchema } from '../scenarios/scenario.ts';
import { FileError, readText } from '../scenarios/text-file.ts';
import { readYaml } from '../scenarios/yaml-file.ts';
import { resourceFolder } from '../runtime/resources.ts';
import { culpritForm } from './culprit-form.ts';
import { expanded, scenarioFields } from './exercise-scenario.ts';
import { ACTS, IN_PANEL, momentForm, wantedForm } from './moments.ts';

const id = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,40}$/, 'a short name of lower-case letters, digits and hyphens');
const line = z.string().trim().min(1).max(400);

/** How a part is read that belongs to the scenario which is made of the exercise. */
type Reading = (schema: z.ZodType) => z.ZodType<unknown>;

/** Checked, and kept as it was written: the scenario is checked once more, as a whole. */
const asWritten: Reading = (schema) =>
  z.unknown().superRefine((value, context) => {
    const checked = schema.safeParse(value);
    for (const issue of checked.error?.issues ?? []) context.issues.push({ ...issue, input: value } as never);
  });

const { cluster, workload } = scenarioSchema.shape;
const { at, after, when, within } = stepTiming;

function fieldsRead(as: Reading) {
  /** A step of a scenario, or the press of a button that the exercise offers. */
  const press = z.strictObject({ offer: id, at, after, when, within });
  /** A question is answered rightly, which is known only when the exercise was drawn. */
  const answer = z.strictObject({ answer: id, at, after, when, within });
  const steps = as(z.array(z.union([press, answer, stepSchema])).min(1, 'at least one step'));
  return z.strictObject({
    format: z.literal('quorum-lab/exercise', 'an exercise begins with "format: quorum-lab/exercise"'),
    version: z.literal(1, 'this version of Quorum Lab reads exercises of version 1'),
    title: z.string().trim().min(1).max(80),
    group: z.string().trim().min(1).max(40).default('Exercises'),
    /** The place in the course. */
    order: z.int().min(1).max(999).default(999),
    minutes: z.int(withLimits('whole minutes')).min(1).max(60),
    /** The idea that it teaches, in a sentence. It tells the answers. */
    goal: line,
    /** What people take for true before. */
    misconception: line,
    /** Where to read about it. */
    source: line,
    /** On which it can be done: the simulation has no disks to damage. */
    engines: scenarioSchema.shape.engines,
    /** A scenario without an end: after its last step the cluster is handed over. */
    setup: z
      .strictObject({
        cluster: as(cluster),
        workload: as(workload).optional(),
        patience: durationSchema.optional(),
        steps: as(z.array(stepSchema)).optional(),
      })
      .optional(),
    /** Instead of a set-up: one of these planted bugs, brought out by its scenario, and drawn by the seat. */
    bugs: z
      .array(
        z.strictObject({
          bug: z.enum(PLANTED_BUGS, `a planted bug is one of ${PLANTED_BUGS.join(', ')}`),
          /** The first event that breaks a rule. */
          culprit: culpritForm,
          /** The last one: where to look. */
          hint: line,
          explain: z.string().trim().min(1).max(1_000),
        }),
      )
      .min(2, 'at least two: with one there is nothing to find')
      .max(20)
      .optional(),
    /** What happens to the logs is the point: they stand below the cluster. */
    logs: z.boolean('true or false').default(false),
    /** Everything else is refused. */
    tools: z.array(z.enum(ACTS, `a tool is one of ${ACTS.join(', ')}`)).default([]),
    /** Buttons, so that nobody has to type. */
    offers: z
      .record(
        id,
        z.strictObject({
          label: line,
          do: as(stepSchema.or(z.array(stepSchema).min(1).max(10))),
          /** Only while one of these objectives is the next one: earlier or later it would spoil the attempt. */
          during: id
            .transform((one) => [one])
            .or(z.array(id).min(1))
            .optional(),
        }),
      )
      .default({}),
    /** Asked before anything is done, unless said. */
    questions: z
      .array(
        z.strictObject({
          id,
          ask: line,
          /** It is asked once this objective is met, again and again until the answer is right. */
          after: id.optional(),
          /** Right is what comes about first. */
          choices: z
            .array(
              z.strictObject({
                say: line,
                when: wantedForm,
                while: wantedForm.optional(),
                for: durationSchema.optional(),
              }),
            )
            .min(2)
            .max(6),
        }),
      )
      .max(1, 'one question')
      .default([]),
    /** In this order: each begins where the one before was met. */
    objectives: z
      .array(
        z.strictObject({
          id,
          text: line,
          moments: z.array(momentForm).min(1).max(10),
          /** A sentence for a usual mistake. */
          misses: z.array(z.strictObject({ when: wantedForm, say: line })).default([]),
          /** For who is early: the exercise is solved without it. */
          bonus: z.boolean('true or false').default(false),
          /** Of a bonus: what one knows once it is met. */
          explain: line.optional(),
        }),
      )
      .min(1)
      .max(10),
    /** The attempt has failed as soon as this is so. */
    never: z.array(wantedForm).default([]),
    /** Where to look; what to do; which clicks. */
    hints: z.array(line).max(3).default([]),
    explain: z.string().trim().min(1).max(4_000),
    solution: steps,
    /** What the solution goes on with, so that the bonus is met, too. */
    further: steps.optional(),
    /** What must not be enough, and the objectives that it leaves unmet. */
    decoys: z.array(z.strictObject({ name: line, unmet: z.array(id).min(1), steps })).default([]),
  });
}

const exerciseFields = fieldsRead(asWritten);
export type ExerciseFields = z.infer<typeof exerciseFields>;

/** Without its name: that is the file's. */
export const exerciseSchema = exerciseFields.superRefine((exercise, context) => {
  const say = (path: PropertyKey[], message: string): void => {
    context.addIssue({ code: 'custom', path, message });
  };
  if ((exercise.setup === undefined) === (exercise.bugs === undefined))
    return say([], 'an exercise has either a setup or bugs, one of which is drawn');
  for (const { path, message } of [...unknownNames(exercise), ...flawsOfBonus(exercise)]) say(path, message);
  const lists = [
    ['solution', exercise.solution],
    ['further', furtherPlay(exercise)],
    ...exercise.decoys.map((decoy, at) => [`decoys.${at}.steps`, decoy.steps] as const),
  ] as const;
  for (const [field, steps] of lists) {
    const all = scenarioFields(exercise, { exercise: 'check' }, expanded(exercise, steps));
    const [issue] = scenarioSchema.safeParse(all).error?.issues ?? [];
    if (issue !== undefined) say(field.split('.'), `${issue.message} (${issue.path.join('.')})`);
  }
});

/** The solution and what meets the bonus after it; the solution alone where there is none. */
export function furtherPlay({
  solution,
  further = [],
}: Pick<ExerciseFields, 'solution' | 'further'>): unknown[] {
  return [...(solution as unknown[]), ...(further as unknown[])];
}

interface Flaw {
  readonly path: PropertyKey[];
  readonly message: string;
}

/** It comes after all that solves the exercise, and is proved, too. */
function* flawsOfBonus({ objectives, further }: ExerciseFields): Generator<Flaw> {
  const first = objectives.findIndex(({ bonus }) => bonus);
  if (first === 0)
    yield {
      path: ['objectives', 0, 'bonus'],
      message: 'the first objective cannot be a bonus: nothing would solve the exercise',
    };
  for (const [at, { bonus, explain }] of objectives.entries())
    if (bonus !== (explain !== undefined))
      yield {
        path: ['objectives', at],
        message: 'a bonus, and nothing else, has "explain": what one knows once it is met',
      };
  const late = objectives.findIndex(({ bonus }, at) => first >= 0 && at > first && !bonus);
  if (late > 0)
    yield {
      path: ['objectives', late],
      message: 'a bonus comes after every objective that solves the exercise',
    };
  if (first >= 0 && further === undefined)
    yield {
      path: ['objectives', first, 'bonus'],
      message: 'a bonus needs "further": the steps after the solution that meet it',
    };
  if (first < 0 && further !== undefined)
    yield {
      path: ['further'],
      message: 'no objective is a bonus, so nothing is to be done after the solution',
    };
}

/** Objectives, buttons and bugs that are spoken of and are not there. */
function* unknownNames({ objectives, offers, questions, decoys, bugs }: ExerciseFields): Generator<Flaw> {
  const ids = objectives.map((one) => one.id);
  const noObjective = (name: string): string =>
    `there is no objective "${name}"; there are ${ids.join(', ')}`;
  for (const [at, { unmet }] of decoys.entries())
    for (const one of unmet)
      if (!ids.includes(one)) yield { path: ['decoys', at, 'unmet'], message: noObjective(one) };
  for (const [at, { after, choices }] of questions.entries()) {
    if (after !== undefined && !ids.includes(after))
      yield { path: ['questions', at, 'after'], message: noObjective(after) };
    for (const [place, { when: wanted }] of choices.entries())
      if (wanted.kind === 'planted' && !bugs?.some(({ bug }) => bug === wanted.bug))
        yield {
          path: ['questions', at, 'choices', place],
          message: `this exercise does not have the bug ${wanted.bug}`,
        };
  }
  for (const [name, { during = [] }] of Object.entries(offers))
    for (const one of during)
      if (!ids.includes(one)) yield { path: ['offers', name, 'during'], message: noObjective(one) };
  const acts: readonly string[] = [...ACTS, ...IN_PANEL];
  for (const [at, { moments }] of objectives.entries())
    for (const [place, { did, when: wanted }] of moments.entries()) {
      const names = [
        typeof did === 'string' && !acts.includes(did) ? did : undefined,
        wanted !== undefined && 'offer' in wanted ? wanted.offer : undefined,
      ];
      for (const name of names)
        if (name !== undefined && offers[name] === undefined)
          yield {
            path: ['objectives', at, 'moments', place],
            message: `"${name}" is no act and no offer; there are ${[...acts, ...Object.keys(offers)].join(', ')}`,
          };
    }
}

/** The form of the file, for editors. */
export const exerciseForm: z.ZodType = fieldsRead((schema) => schema);

export interface Exercise extends ExerciseFields {
  /** Its file's name. */
  readonly id: string;
  /** Which of its bugs, from 1 on; the first one unless said. */
  readonly drawn?: number;
}

/** The same exercise with one of its bugs; any other as it is. @param number another one gives another bug */
export function drawnFrom(exercise: Exercise, number: number): Exercise {
  const { bugs, hints, explain } = exercise;
  const place = number % (bugs?.length ?? 1);
  const one = bugs?.[place];
  if (one === undefined) return exercise;
  const told = { hints: [...hints, one.hint], explain: `${one.explain} ${explain}` };
  return { ...exercise, ...told, drawn: place + 1 };
}

/** Throws {@link FileError} with file, line and column. */
export function readExercise(file: string): Exercise {
  return parseExercise(file, readText(file));
}

export function parseExercise(file: string, text: string): Exercise {
  const { value } = readYaml(file, text, exerciseSchema);
  return { ...value, id: nameOf(file) };
}

/** What the hand-over can name: a file or a title may be anything. */
export function nameOf(file: string): string {
  const title = path.basename(file);
  const name = title
    .replace(/\.ya?ml$/i, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const isWhole = /^[\x20-\x7e]*$/.test(title);
  // Two titles in another script are two exercises.
  const told = isWhole ? '' : createHash('sha256').update(title).digest('hex').slice(0, 8);
  return [name.slice(0, 48), told].filter((part) => part !== '').join('-') || 'exercise';
}

/** In the order of the course. */
export function shippedExercises(): Exercise[] {
  const folder = path.join(resourceFolder(), 'exercises');
  return readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => readExercise(path.join(folder, file)))
    .sort((a, b) => a.order - b.order || a.id.localeCompare(b.id));
}

/** Throws {@link FileError} for a name that is none of them. */
export function shippedExercise(name: string): Exercise {
  const all = shippedExercises();
  const found = all.find((one) => one.id === name);
  if (found !== undefined) return found;
  throw new FileError(`There is no exercise "${name}"; there are ${all.map((one) => one.id).join(', ')}.`);
}
