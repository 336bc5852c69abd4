/** Generates the manual's list of exercises, and the tables of fields of exercise, pack and tour files. */
import { z } from 'zod';
import { EXERCISE_ACTIONS, checkpointSchema } from '../../../src-main/exercises/checkpoints.ts';
import { exercisePackFileSchema } from '../../../src-main/exercises/course.ts';
import { OBJECTIVES_MAX, exerciseFields } from '../../../src-main/exercises/exercise-fields.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { tourSchema } from '../../../src-main/lab/teaching/tour-file.ts';
import { code, formatList, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

const EXERCISE_FIELDS = {
  title: 'The name that students see.',
  group: 'The chapter in the built-in course.',
  order: 'The position in the built-in course.',
  minutes: 'How long the exercise takes.',
  summary: 'What the student will do, in one sentence that does not reveal the outcome.',
  goal: 'The idea that the exercise teaches, in one sentence.',
  misconception: 'The common misconception that the exercise corrects.',
  source: 'A reference for further reading.',
  engines:
    '`[process]` marks an exercise that the simulation cannot run, for example because it damages disks.',
  setup:
    'The `cluster`, `workload`, `patience` and `steps` of a scenario. An exercise needs either `setup` or `bugs`.',
  bugs: 'The planted bugs of a [find-the-bug exercise](#find-the-bug-exercises).',
  logs: '`true` shows the nodes’ logs below the cluster.',
  showKey:
    'Labels each node with the value of the last `put` of this key in the applied part of its log. It reads the last 500 entries, so use it without a workload.',
  tools: `The actions that the student may use, out of ${formatList(EXERCISE_ACTIONS.map(code))}.`,
  oneAtATime: '`true` counts only deliveries of a single held message, and hides _Deliver all_.',
  offers: 'The [buttons](#buttons) of the exercise.',
  questions: '[Questions and predictions](#questions-and-predictions).',
  objectives: `Up to ${OBJECTIVES_MAX} [objectives](#objectives), in order.`,
  never: 'Conditions that end the attempt.',
  hints: 'Up to three hints: where to look, then what to do, then what to click.',
  explain:
    'The text that the student reads after solving the exercise. It should hold for every way to meet the objectives.',
  quiz: '[The final question](#the-final-question).',
  solution: 'The steps that meet the required objectives.',
  further: 'The steps that meet the [bonus objectives](#bonus-objectives).',
  decoys: 'Wrong solutions. Each has a `name`, its `steps`, and the objectives that it must leave `unmet`.',
};

const OBJECTIVE_FIELDS = {
  id: 'The name by which questions, buttons and decoys refer to the objective.',
  text: 'The task, as the student reads it.',
  moments: 'The events that meet the objective.',
  keeps: 'The [faults that must stay active](#faults-that-a-step-needs).',
  hints: 'Up to three hints, which _Hint_ shows before those of the whole exercise.',
  misses:
    'Messages for common mistakes, each with a condition in `when` and a text in `say`. A text that contains “Start again” in quotation marks replaces the instruction and the buttons of the step. With `fails: true`, the attempt also fails for good.',
  onlyOne:
    '`release`, `campaign` or `partition` [fails the attempt](#steps-that-fail-or-stall) on a second target.',
  bonus: '`true` makes it a [bonus objective](#bonus-objectives).',
  explain: 'The text that the student reads after meeting a bonus objective.',
};

const PACK_FIELDS = {
  title: 'The heading of the course on **Learn**.',
  minutes: 'The length of the workshop.',
  showAfter: 'The time in an exercise after which _Show the solution_ is offered. `exercise run` ignores it.',
  exercises:
    'Up to 100 [names of exercises](teaching.md#which-exercises-are-there) or complete inline exercises.',
  files: 'Complete exercises by name. _Make a pack…_ copies your own exercises here.',
};

const TOUR_FIELDS = new Map([
  ['title', 'The name of the tour.'],
  ['run', 'The id of the recorded run, which `quorum-lab trace info run.qlab` prints.'],
  ['then', 'With `exercises`, the last step has a button that starts the first exercise.'],
  ['steps', '1 to 100 steps.'],
]);

/** Lists the fields of an object schema, except for the file's header. Throws if one has no description. */
function fields(schema: z.ZodType, meanings: Readonly<Record<string, string>> = {}): string {
  if (!(schema instanceof z.ZodObject)) throw new Error('Only an object schema has fields.');
  const rows = Object.entries<z.ZodType>(schema.shape)
    .filter(([name]) => name !== 'format' && name !== 'version')
    .map(([name, field]) => {
      const meaning = meanings[name] ?? field.description;
      if (meaning === undefined) throw new Error(`The field ${name} has no description.`);
      return [code(name), field.safeParse(undefined).success ? '' : 'yes', meaning];
    });
  return table(['field', 'required', 'meaning'], rows);
}

function exercises(): string {
  const rows = listBuiltInExercises().map(({ id, title, group, minutes, summary = '' }, at, all) => [
    group === all[at - 1]?.group ? '' : group,
    `**${title}** ${code(id)}`,
    minutes,
    summary,
  ]);
  return table(['chapter', 'exercise', 'minutes', 'task'], rows);
}

export const exerciseTables: Readonly<Record<string, TableMaker>> = {
  exercises,
  'exercise-fields': () => fields(exerciseFields, EXERCISE_FIELDS),
  'objective-fields': () => fields(exerciseFields.shape.objectives.element, OBJECTIVE_FIELDS),
  'moment-fields': () => fields(checkpointSchema),
  'pack-fields': () => fields(exercisePackFileSchema, PACK_FIELDS),
  'tour-fields': () => fields(tourSchema, Object.fromEntries(TOUR_FIELDS)),
  'tour-step-fields': () => fields(tourSchema.shape.steps.element),
};
